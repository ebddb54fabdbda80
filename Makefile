# make demo   the main job, visibly, on a local control plane
# make test   every test: unit, API server, end to end; what .ci/run calls
# make check  the quick subset: format, vet, lint, unit tests
# make help   the rest
SHELL := bash
.SHELLFLAGS := -euo pipefail -c
.DEFAULT_GOAL := help
.DELETE_ON_ERROR:

# Tools and control plane binaries are built once and kept outside the checkout, by version.
CACHE         := $(or $(XDG_CACHE_HOME),$(HOME)/.cache)/zae-tools
GOLANGCI      := v2.15.0
GOLANGCI_LINT := $(CACHE)/golangci-lint-$(GOLANGCI)/golangci-lint
RELEASER      := v2.15.1
GORELEASER    := $(CACHE)/goreleaser-$(RELEASER)/goreleaser
GOMOD         := v1.10.0
CYCLONEDX     := $(CACHE)/cyclonedx-gomod-$(GOMOD)/cyclonedx-gomod
VERSION       := $(shell git describe --tags --always --dirty 2>/dev/null || echo dev)
LDFLAGS       := -s -w -X zaentrum.io/zae/internal/cli.Version=$(VERSION)
# -race needs a C compiler.
export CGO_ENABLED ?= 1
# The settings page is built where Node.js is; PAGE=no leaves it out. Tests and releases need it, and get Node.js.
NODE          := $(shell hack/page node)
PAGE          ?= $(if $(NODE)$(filter test e2e snapshot release released,$(MAKECMDGOALS)),yes,no)
PAGE_SOURCES  := $(shell find web/src web/public web/index.html web/package.json web/package-lock.json web/tsconfig.json $(wildcard web/*.ts) \
	-type f ! -name '*.test.*' 2>/dev/null)

.PHONY: help
help: ## this list
	@grep -hE '^[a-z0-9-]+:.*## ' $(MAKEFILE_LIST) | sed -E 's/:.*## /\t/' | expand -t 14

.PHONY: build
build: bin/zae ## the binary, bin/zae, with the settings page where Node.js is

# With -trimpath as a release, so that what is compiled for one is for both.
bin/zae: page FORCE
	@mkdir -p bin
	CGO_ENABLED=0 go build -trimpath -ldflags '$(LDFLAGS)' -o $@ ./cmd/zae

.PHONY: image
image: bin/zae ## the binary as a container image for Linux, bin/zae.image.tar
	SOURCE_DATE_EPOCH=$$(git log -1 --format=%ct) go run -trimpath ./hack/image bin/zae bin/zae.image.tar '$(VERSION)'

.PHONY: FORCE
FORCE:

.PHONY: page
ifeq ($(PAGE),yes)
page: web/dist/index.html ## the settings page, when it is out of date
else
page:
	@echo "the settings page is left out: $(if $(NODE),PAGE=$(PAGE),there is no Node.js 20.19 or newer here)"
	@find web/dist -mindepth 1 ! -name .keep -delete
endif

web/dist/index.html: $(PAGE_SOURCES) web/node_modules/.package-lock.json
	@echo "the settings page"
	@cd web && npm run --silent build
	@touch $@

web/node_modules/.package-lock.json: web/package-lock.json | need-node
	@echo "the settings page's packages"
	@cd web && npm ci --no-progress
	@touch $@

.PHONY: page-check
page-check: web/node_modules/.package-lock.json ## lint, types and tests of the settings page
	@hack/page check

.PHONY: generate
generate: ## CRDs, deep copies and roles from the Go types
	go generate ./...

.PHONY: need
need:
	@hack/need gcc libc6-dev git ca-certificates postgresql bash-completion dbus-daemon dbus-bin gnome-keyring rpm

.PHONY: need-node
need-node:
	@hack/page need

.PHONY: need-browser
need-browser:
	@hack/need chromium

$(GOLANGCI_LINT):
	@echo "building golangci-lint $(GOLANGCI), about 2 minutes, once"
	@mkdir -p $(@D)
	@GOBIN=$(@D) GOFLAGS= CGO_ENABLED=0 go install github.com/golangci/golangci-lint/v2/cmd/golangci-lint@$(GOLANGCI)

$(GORELEASER): FROM := github.com/goreleaser/goreleaser/v2@$(RELEASER)
$(CYCLONEDX): FROM := github.com/CycloneDX/cyclonedx-gomod/cmd/cyclonedx-gomod@$(GOMOD)
$(GORELEASER) $(CYCLONEDX):
	@echo "building $(@F) $(lastword $(subst @, ,$(FROM))), once"
	@mkdir -p $(@D)
	@GOBIN=$(@D) GOFLAGS= CGO_ENABLED=0 go install $(FROM)

# Bills of materials are made by a program that goreleaser looks for. In a checkout without a remote it does not find the
# commit, so it is told of one that is nowhere.
RELEASE := PATH="$(dir $(CYCLONEDX)):$$PATH" GIT_CONFIG_COUNT=1 GIT_CONFIG_KEY_0=remote.origin.url GIT_CONFIG_VALUE_0=none \
	$(GORELEASER) release --clean

.PHONY: snapshot
snapshot: page $(GORELEASER) $(CYCLONEDX) ## all that a release is made of, of this commit, in dist
	$(RELEASE) --snapshot

.PHONY: release
release: page $(GORELEASER) $(CYCLONEDX) ## the same, of the tag that is checked out
	$(RELEASE)

# The second time elsewhere, with nothing the same but the files, Go and its cache; FRESH=1 gives it a cache of its own, and
# RELEASE_ONLY=linux_amd64 makes and proves that one only.
export RELEASE_ONLY ?=
.PHONY: released
released: need snapshot ## prove that a release is what docs/releasing.md says, and can be made again
	@echo "the release, again and elsewhere"
	@other=$$(mktemp -d) && trap 'rm -rf "$$other"' EXIT && hack/copy-checkout "$$other/zae" \
		&& (umask 077 && export TZ=Pacific/Auckland $(if $(FRESH),GOCACHE="$$other/cache") && $(MAKE) --no-print-directory -C "$$other/zae" snapshot) \
		&& go run ./hack/verifyrelease -only '$(RELEASE_ONLY)' dist "$$other/zae/dist"

.PHONY: fmt
fmt: ## format the code
	gofmt -w $$(git ls-files '*.go')

.PHONY: lint
lint: $(GOLANGCI_LINT) ## golangci-lint over both modules
	@echo "format"; out=$$(gofmt -l $$(git ls-files '*.go')); if [ -n "$$out" ]; then echo "not formatted: $$out (make fmt)"; exit 1; fi
	@echo "lint"; $(GOLANGCI_LINT) run --allow-parallel-runners ./...
	@cd testbed && $(GOLANGCI_LINT) run --allow-parallel-runners --config ../.golangci.yaml ./...

.PHONY: check
check: need lint page-check ## format, vet, lint, unit tests
	go vet ./...
	go test -short ./...

.PHONY: testbed
testbed: need ## build the local control plane, once per version
	@cd testbed && go run ./cmd/testbed build

# A release for this machine only: compiling everything for five more takes another quarter of an hour on two cores, the first
# time. Of those, the types are checked. make released is run before a tag.
.PHONY: test
test: need need-browser lint page-check testbed bin/zae ## every test
	@echo "the source, as other systems have it"
	go run ./hack/crosscheck darwin/amd64 darwin/arm64 linux/amd64 linux/arm64 windows/amd64 windows/arm64
	@echo "unit tests and tests against an API server"
	KUBEBUILDER_ASSETS="$$(cd testbed && go run ./cmd/testbed assets)" go test -race -timeout 45m ./...
	@echo "the testbed's own tests"
	cd testbed && go test -race -timeout 45m $$(go list ./... | grep -v /e2e)
	@echo "end-to-end tests"
	cd testbed && ZAE_BIN="$(CURDIR)/bin/zae" go test -count=1 -timeout 50m -v ./e2e
	@$(MAKE) --no-print-directory released RELEASE_ONLY=linux_$$(go env GOARCH)

.PHONY: e2e
e2e: testbed need-browser bin/zae ## only the end-to-end tests; RUN=TestName for some of them, SCREENSHOTS=1 for pictures of the page
	cd testbed && ZAE_BIN="$(CURDIR)/bin/zae" go test -count=1 -timeout 50m -v -run '$(or $(RUN),.)' ./e2e/...

.PHONY: chaos
chaos: testbed bin/zae ## the fault suite at length: KILLS=300 kills of the operator, long outages; SEED=n does the same again
	cd testbed && ZAE_BIN="$(CURDIR)/bin/zae" CHAOS=1 KILLS=$(or $(KILLS),300) SEED=$(SEED) \
		go test -count=1 -timeout 3h -v -run '$(or $(RUN),TestFault|TestAnIdle|TestANamespace|TestKeepValues)' ./e2e

.PHONY: bench
bench: ## the benchmarks of docs/performance.md
	go test -run '^$$' -bench . -benchmem -count 6 ./internal/engine/...

.PHONY: load
load: testbed bin/zae ## what 500 addons cost on the local control plane; ADDONS=n, RESYNC=5m
	cd testbed && go run ./cmd/load -zae "$(CURDIR)/bin/zae" -addons $(or $(ADDONS),500) -resync $(or $(RESYNC),5m)

.PHONY: load-api
load-api: testbed bin/zae ## what the API takes with 1,000 addons and 200 event streams; ADDONS=n, STREAMS=n
	cd testbed && go run ./cmd/apiload -zae "$(CURDIR)/bin/zae" -addons $(or $(ADDONS),1000) -streams $(or $(STREAMS),200)

.PHONY: fuzz
fuzz: ## every fuzz target for FUZZTIME, a minute by default; RUN=Pattern for some of them
	hack/fuzz '$(or $(FUZZTIME),1m)' '$(or $(RUN),.)'

.PHONY: demo
demo: need testbed bin/zae ## the main job, visibly; KEEP=1 leaves it running
	@cd testbed && KEEP=$(KEEP) go run ./cmd/demo -zae "$(CURDIR)/bin/zae"

.PHONY: clean
clean: ## what was built in this checkout
	rm -rf bin dist dist-docs web/node_modules
	find web/dist -mindepth 1 ! -name .keep -delete
