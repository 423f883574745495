// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

package paramresolver_test

import (
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/exprcheck"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/paramresolver"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/value"
)

// documents have a placeholder {{}} for each expression, and a secret next to it.
var documents = []string{
	`{"a": "{{}}", "password": "HUNTER2", "b": "{{}}"}`,
	`{"auth": {"user": "{{}}", "password": "HUNTER2"}}`,
	`{"auth": {"password": "HUNTER2", "user": "{{}}"}}`,
	"{\n  \"a\": \"{{}}\",\n  \"auth\": {\"password\": \"HUNTER2\"}}",
	`["{{}}", "HUNTER2", "{{}}"]`,
	"a: {{}}\npassword: HUNTER2\nb: {{}}\n",
	"a: '{{}}'\npassword: 'HUNTER2'\nb: '{{}}'\n",
	"- {{}}\n- HUNTER2\n- {{}}\n",
	`{"db": {"auth": {"user": "{{}}", "port": 5432, "password": "HUNTER2"}}, "b": "{{}}"}`,
	`{"db": {"auth": ["{{}}", "HUNTER2"]}}`,
	`{"db":{"auth":{"user":"{{}}","password":"HUNTER2"}}}`,
	"{a: {b: {{}}, password: HUNTER2}}",
	"{a: {b: '{{}}', password: 'HUNTER2'}}",
	`{a: {b: "{{}}", password: "HUNTER2"}, c: {{}}}`,
	"{a: {b: [{{}}, HUNTER2]}}",
	"a = { b = {\n  user = {{}}\n  password = HUNTER2 }}\n",
	"Server={{}};Password=HUNTER2;Database={{}}",
	"{db: {url: Server={{}};Password=HUNTER2}}",
	"host={{}} password=HUNTER2 dbname={{}}",
	"export A={{}}\nexport PASSWORD=HUNTER2\nexport B={{}}\n",
	`export A="{{}}" PASSWORD="HUNTER2" B="{{}}"`,
	"mysql -u {{}} -pHUNTER2 -h {{}}",
	`mysql -u "{{}}" -p"HUNTER2" -h "{{}}"`,
	`mysql -u {{}} -pHUNTER2 -h "{{}}"`,
	"login {{}} HUNTER2 {{}}",
	"postgres://{{}}:HUNTER2@{{}}/db",
	"https://{{}}/?key=HUNTER2&name={{}}",
}

var embeddedExpressions = []string{
	`{{context.resource.name}}`,
	`{{context.resource.name == "S" ? 1 : 2}}`,
	`{{context.resource.name == "S" ? "small" : "large"}}`,
	`{{context.resource.properties.size == null ? "a, b" : "c"}}`,
	`{{lower(context.resource.name, "x") == "S"}}`,
	`{{(context.resource.name == "S") || !context.aws.region}}`,
	`{{context.resource.name == "{{x}}" ? "}}" : 1}}`,
	`{{contxt.resource.name}}`,
	`{{resource.name == "S" ? 1 : 2}}`,
}

// No diagnostic shows the data next to an expression that has typos.
func TestSecretsBesideExpressions(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		document := rapid.SampledFrom(documents).Draw(t, "document")
		count := strings.Count(document, "{{}}")
		broken := rapid.IntRange(0, count-1).Draw(t, "broken")

		for i := range count {
			expression := rapid.SampledFrom(embeddedExpressions).Draw(t, "expression")
			if i == broken {
				expression = addTypos(t, expression)
			}

			document = strings.Replace(document, "{{}}", expression, 1)
		}

		checkSecretIsHidden(t, document)
	})
}

func addTypos(t *rapid.T, s string) string {
	replacements := rapid.SampledFrom([]string{"", "", `"`, " ", "}", "{", "'", "+"})

	for range rapid.IntRange(1, 3).Draw(t, "typos") {
		start := rapid.IntRange(0, len(s)).Draw(t, "start")
		end := rapid.IntRange(start, min(len(s), start+3)).Draw(t, "end")
		s = s[:start] + replacements.Draw(t, "replacement") + s[end:]
	}

	return s
}

func checkSecretIsHidden(t rapid.TB, document string) {
	t.Helper()

	context := value.Map{"resource": value.Map{"name": value.String("orders")}}
	resolver := paramresolver.Resolver{Context: context}

	_, diags := resolver.Resolve(value.String(document))
	diags = append(diags, exprcheck.All(value.Map{document: value.String(document)}, resolver.Read)...)

	for _, d := range diags {
		if strings.Contains(d.Excerpt.Text+d.Text(), "HUNTER2") {
			t.Errorf("a diagnostic about %#q shows the secret:\n%s%s", document, d.Excerpt, d.Text())
		}
	}
}

func TestSafeSource(t *testing.T) {
	const path = "{{context.resource.name"

	tests := map[string]struct{ input, want string }{
		"ordinary error":         {path + ` = "a"}}`, path + ` = "a"}}`},
		"error in a document":    {`{a: {b: ` + path + ` = "a"}}, c: HUNTER2}}`, path + ` = "a"}}`},
		"nested expression":      {path + " == {{x}} }} HUNTER2", path + " == {{x}}"},
		"never closed":           {path + "/HUNTER2", path},
		"closed by a template":   {"postgres://" + path + ":HUNTER2@{{ .Release.Name }}/db", path},
		"closed by a later line": {path + "\nPASSWORD=HUNTER2\nHOST={{ .Values.host }}", path},
		"closed by an object":    {"{db: {dsn: user=" + path + " password=HUNTER2}}", path},
		"braces end a string":    {path + `" x}}" HUNTER2}}`, path},
		"runaway string":         {path + ` == "a}} HUNTER2 "}}`, path + ` == "a}}`},
	}

	for name, test := range tests {
		if got := paramresolver.Scan(test.input).Expressions[0].SafeSource(); got != test.want {
			t.Errorf("%s: SafeSource() = %#q, want %#q", name, got, test.want)
		}
	}
}
