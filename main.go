// Copyright (c) The paramresolver Authors
// SPDX-License-Identifier: MPL-2.0

// Command terraform-provider-paramresolver serves the provider to Terraform and OpenTofu. Run by
// hand, it checks and renders files.
package main

import (
	"flag"
	"log"
	"os"
	"runtime/debug"
	"strings"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/terraform-plugin-go/tfprotov6/tf6server"

	"github.com/paramresolver/terraform-provider-paramresolver/internal/cli"
	"github.com/paramresolver/terraform-provider-paramresolver/internal/provider"
)

// address is the source address of the provider.
const address = "registry.terraform.io/paramresolver/paramresolver"

// version is stamped in by the release build.
var version = "dev"

func main() {
	if args := os.Args[1:]; isCommand(args) {
		os.Exit(cli.Run(buildVersion(), args, os.Stdout, os.Stderr))
	}

	debugging := flag.Bool("debug", false, "serve a debugger such as Delve")
	flag.Parse()

	if err := serve(*debugging); err != nil {
		log.Fatal(err)
	}
}

// isCommand reports whether a person started the binary. Terraform starts it without arguments and
// with a cookie in the environment. The cookie alone does not decide, because every program below a
// provider inherits it.
func isCommand(args []string) bool {
	if len(args) == 0 {
		return os.Getenv("TF_PLUGIN_MAGIC_COOKIE") == ""
	}

	name, _, _ := strings.Cut(args[0], "=")

	return name != "-debug" && name != "--debug"
}

// buildVersion returns the version of the release, or else the one that go install recorded.
func buildVersion() string {
	info, ok := debug.ReadBuildInfo()
	if version == "dev" && ok && strings.HasPrefix(info.Main.Version, "v") {
		return strings.TrimPrefix(info.Main.Version, "v")
	}

	return version
}

// serve serves the provider until the CLI disconnects.
func serve(debugging bool) error {
	var options []tf6server.ServeOpt

	switch {
	case debugging:
		options = append(options, tf6server.WithManagedDebug())

	case !loggingEnabled(os.Environ()):
		// The framework logs some twenty lines per request, which the CLI discards. That takes
		// longer than handling most requests.
		for _, name := range []string{"TF_LOG_SDK", "TF_LOG_SDK_PROTO", "TF_LOG_SDK_FRAMEWORK"} {
			if err := os.Setenv(name, "off"); err != nil {
				return err
			}
		}

		options = append(options, tf6server.WithGoPluginLogger(hclog.NewNullLogger()))
	}

	return tf6server.Serve(address, provider.NewServer(version), options...)
}

// loggingEnabled reports whether an environment variable enables provider logs.
func loggingEnabled(environment []string) bool {
	for _, variable := range environment {
		name, level, _ := strings.Cut(variable, "=")
		isSubsystem := strings.HasPrefix(name, "TF_LOG_PROVIDER") || strings.HasPrefix(name, "TF_LOG_SDK")

		if level != "" && (name == "TF_LOG" || isSubsystem) {
			return true
		}
	}

	return false
}
