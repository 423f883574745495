.PHONY: help build demo test fuzz lint generate bench snapshot

help: ## List these targets.
	@awk -F ':.*## ' '/^[a-z-]+:.*## / { printf "make %-10s %s\n", $$1, $$2 }' GNUmakefile

build: ## Build the provider into bin/, and print how to use it.
	@scripts/build bin

demo: ## Build the provider, and resolve the parameters of an example.
	@scripts/build bin >/dev/null
	@scripts/demo

test: ## Run all tests. CLI=terraform or CLI=tofu selects the CLI; TESTARGS are passed to go test.
	cli=$$(scripts/find-cli $(CLI)) && TF_ACC_TERRAFORM_PATH=$$cli TF_CLI_CONFIG_FILE=/dev/null go test $(or $(TESTARGS),./...)
	$(if $(TESTARGS),,go test -C tools/download)

fuzz: ## Look for inputs that crash a parser, for 30 seconds each or for TIME.
	for file in $$(grep -rl '^func Fuzz' internal); do \
		go test -run '^$$' -fuzz . -fuzztime $(or $(TIME),30s) -fuzzminimizetime 1x ./$$(dirname $$file) || exit; \
	done

lint: ## Lint the Go code and, where shellcheck is installed, the scripts.
	go tool -modfile=tools/lint/go.mod golangci-lint run
	go tool -C bench -modfile=../tools/lint/go.mod golangci-lint run
	go tool -C tools/download -modfile=../lint/go.mod golangci-lint run
	! command -v shellcheck >/dev/null || shellcheck .ci/run scripts/*

generate: build ## Format the examples, and write docs/.
	scripts/generate

bench: ## Compare the resolver with other engines, and measure the commands.
	go test -C bench -bench .
	go test ./internal/cli -run '^$$' -bench .

snapshot: ## Build the files of a release into dist/, and check them.
	go tool -modfile=tools/release/go.mod goreleaser release --snapshot --clean --skip=sign
	for sums in dist/*_SHA256SUMS; do cp terraform-registry-manifest.json "$${sums%SHA256SUMS}manifest.json"; done
	scripts/check-release dist
