// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

// Command gendoc prints the reference of lint rules as a page of the provider's documentation.
package main

import (
	"fmt"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/diag"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/lint"
)

const introduction = `---
page_title: "Rules"
subcategory: ""
description: |-
  The rules of the check function and the check command.
---

# Rules

Every finding of the check function and of the check command names one of these rules. An error makes
deployments fail or misbehave. A warning may be intended.

To suppress a finding, write ` + "`#disable-next-line RULE`" + ` in the Bicep file, above the line of the finding,
above its parameter, or above its recipe. To suppress a rule everywhere, pass ` + "`-ignore RULE`" + ` to the command.
`

func main() {
	fmt.Print(introduction)
	printRules("Errors", diag.Error)
	printRules("Warnings", diag.Warning)
}

func printRules(heading string, severity diag.Severity) {
	fmt.Printf("\n## %s\n", heading)

	for _, rule := range lint.Rules() {
		if rule.Severity == severity {
			fmt.Printf("\n### `%s`\n\n%s\n", rule.ID, rule.Doc)
		}
	}
}
