// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package module_test

import (
	"fmt"
	"testing"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/module"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/analysis/source"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/testing/fixture"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// rejects reports whether a validation block with the given condition rejects a value.
func rejects(t *testing.T, condition string) bool {
	t.Helper()

	code := fmt.Sprintf("variable a {\nvalidation {\ncondition = %s\nerror_message = \"No.\"\n}\n}", condition)

	return len(parse(t, source.NewFile("main.tf", code)).Input("a").Validate(value.Int(1))) > 0
}

func TestFunctions(t *testing.T) {
	for _, truth := range []string{
		`alltrue([]) && alltrue([true, "true"]) && !alltrue([true, null])`,
		`!anytrue([]) && anytrue([null, true])`,
		`cidrhost("10.0.0.0/24", -1) == "10.0.0.255" && !can(cidrhost("10.0.0.0", 0))`,
		`cidrnetmask("10.0.0.0/12") == "255.240.0.0" && !can(cidrnetmask("::/8"))`,
		`cidrsubnet("10.0.0.0/16", 8, 2) == "10.0.2.0/24"`,
		`coalesce(null, "", "a") == "a" && coalesce(null, 1) == 1 && !can(coalesce(""))`,
		`index(["a", "b"], "b") == 1 && !can(index(["a"], "b"))`,
		`length("äb") == 2 && length({ a = 1 }) == 1 && length([]) == 0`,
		`lookup({ a = 1 }, "a") == 1 && lookup({}, "a", null) == null && lookup(tomap({ a = "" }), "b", 1) == "1"`,
		`replace("a/b", "/", "") == "ab" && replace("ab", "/[a]/", "") == "b"`,
		`startswith("ab", "a") && endswith("ab", "b") && !strcontains("ab", "c")`,
		`format("%03d", 1) == "001" && formatlist("%s!", ["a"])[0] == "a!"`,
		`lookup({ a = 1 }, "a", var.other) == 1`,
		`sum([1, "2"]) == 3 && !can(sum([]))`,
		`!startswith("abc", "b") && !endswith("abc", "b") && strcontains("abc", "b")`,
		`!alltrue([false, true]) && anytrue([true, false]) && !anytrue([false])`,
		`index(tolist(["a", "a"]), "a") == 0 && !can(index({ a = 1 }, 1)) && !can(index(toset([1]), 1))`,
		`!can(length("a", "b")) && !can(length(true ? null : { a = 1 })) && !can(sum([1, null]))`,
		`!can(lookup({}, "a")) && !can(lookup({}, "a", 1, 2)) && !can(lookup([], "a", 1))`,
		`!can(lookup(true ? null : { a = 1 }, "a", 1)) && length([var.other]) == 1`,
		`!can(cidrhost("10.0.0.0/24", 0.5)) && !can(cidrhost("10.0.0.0/24", 256))`,
		`cidrhost("fd00:01::/64", 1) == "fd00:1::1" && length(format("%9999s", "")) == 9999`,
	} {
		if !rejects(t, "!("+truth+")") {
			t.Errorf("%s is not true", truth)
		}
	}
}

func TestUncertainConditionIsSkipped(t *testing.T) {
	for _, condition := range []string{
		`can(file("a"))`,
		`can(provider::a::b(1))`,
		`can(data.a.b.c)`,
		`can(var["a"])`,
		`try(var.other.enabled, false)`,
		`try(local.undeclared, false)`,
		`can(cidrhost("010.0.0.0/8", 0))`,
		`alltrue([var.other])`,
		`anytrue([var.other])`,
		`(index([var.other, 1], 1) == 1)`,
		`(coalesce(var.other, "a") == "a")`,
		`can(format("a${var.other}"))`,
		`var.a.b`,
		`can(format("%2000000000s", ""))`,
	} {
		if rejects(t, condition) || rejects(t, "!"+condition) {
			t.Errorf("%s is not skipped", condition)
		}
	}
}

func TestFailingTemplate(t *testing.T) {
	for template, want := range map[string]string{
		"home/${aws:username}":  "${",
		"echo ${HOME}":          "${",
		"${var.name}":           "${",
		"a ${":                  "${",
		"%{User-Agent}i":        "%{",
		"$${HOME} %%{a} $ {":    "",
		"${1 + 1} ${path.root}": "",
		"%{if true}a%{endif}":   "",
	} {
		if got := module.FailingTemplate(value.Text{Source: template}); got != want {
			t.Errorf("FailingTemplate(%q) = %q, want %q", template, got, want)
		}
	}
}

func TestEvaluateTemplatesRemovesEscapes(t *testing.T) {
	got := module.EvaluateTemplates(fixture.Value(t, `{"$${a}": [{"%%{b}": "$${c}"}, 1]}`))
	if want := fixture.Value(t, `{"${a}": [{"%{b}": "${c}"}, 1]}`); !value.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestIncompleteValidationIsSkipped(t *testing.T) {
	for _, argument := range []string{`condition = false`, `error_message = "No."`} {
		m := parse(t, source.NewFile("main.tf", "variable v {\nvalidation {\n"+argument+"\n}\n}"))
		if got := m.Input("v").Validate(value.Int(1)); len(got) > 0 {
			t.Errorf("with only %s: violations = %v, want none", argument, got)
		}
	}
}

func TestRequiresProvider(t *testing.T) {
	for requirement, want := range map[string]bool{
		`paramresolver = { source = "paramresolver/paramresolver", version = "~> 0.1" }`:       true,
		`pr = { configuration_aliases = [pr.a], "source" = "example.com/acme/ParamResolver" }`: true,
		`paramresolver = { source = "paramresolver/other" }`:                                   false,
		`paramresolver = { source = var.source }`:                                              false,
		`paramresolver = { source = null }`:                                                    false,
		`aws = "~> 5.0"`:                                                                       false,
	} {
		code := "variable a {}\nterraform {\nrequired_providers {\n" + requirement + "\n}\n}\nterraform {}"

		if got := parse(t, source.NewFile("main.tf", code)).RequiresProvider; got != want {
			t.Errorf("%s: RequiresProvider = %t, want %t", requirement, got, want)
		}
	}

	const inJSON = `{"variable": {"a": {}}, "terraform": {"required_providers": {"p": {"source": "a/paramresolver"}}}}`

	if !parse(t, source.NewFile("main.tf.json", inJSON)).RequiresProvider {
		t.Error("RequiresProvider = false for a module in JSON, want true")
	}
}
