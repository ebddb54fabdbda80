# "make help" lists the targets. docs/development/testing.md describes the test tiers.
SHELL := bash
.SHELLFLAGS := -euo pipefail -c
.DEFAULT_GOAL := help
.DELETE_ON_ERROR:

include hack/make/tools.mk

VERSION       := $(shell git describe --tags --always --dirty 2>/dev/null || echo dev)
LDFLAGS       := -s -w -X zaentrum.io/zae/internal/cli.Version=$(VERSION)
# The supported Kubernetes versions.
OLDEST_K8S    := 1.29
NEWEST_K8S    := 1.37
MAIN_TESTS    := TestMainJob|TestCLI_Lifecycle|TestSelfInstall_Lifecycle
# Builds, tests, linters and tools use the same compiler flags, so that each dependency is compiled once.
# No binary keeps its debug information. GOGC trades memory for CPU, only in the compiler and the linker.
BUILD_FLAGS        := -trimpath -gcflags=all=-dwarf=false '-toolexec=env GOGC=400'
export CGO_ENABLED := 0
export GOFLAGS     := $(filter-out $(BUILD_FLAGS),$(shell GOTOOLCHAIN=local go env GOFLAGS 2>/dev/null)) $(BUILD_FLAGS)
BUILD              := ZAE_LDFLAGS='$(LDFLAGS)' hack/build
# The targets install what their tests need, so a test that lacks a server fails instead of skipping.
export ZAE_TEST_STRICT := 1
# Tests with servers mostly wait, so more of them run at once than there are cores. Beyond four cores, their shared API server is the limit.
CORES         := $(shell cores=$$(getconf _NPROCESSORS_ONLN) && echo $$((cores < 4 ? cores : 4)))
PARALLEL      := -p $(shell echo $$((2 * $(CORES)))) -parallel $(shell echo $$((4 * $(CORES))))
TEST_TIMEOUT  := 45m
# golangci-lint runs vet.
GOTEST         = go run "$(CURDIR)/hack/gotest/main.go" -vet=off -timeout $(if $(ZAE_TEST_ALL)$(ZAE_TEST_VALUES),4h,$(TEST_TIMEOUT)) -toolexec '"$(CURDIR)/hack/toolexec" "$(CACHE)/../zae-test-binaries"'
# CPU limits the speed of the tests and their servers, so they trade memory for it too.
LESS_GC       := GOGC=400
ASSETS        := KUBEBUILDER_ASSETS="$$(cd testbed && go run ./cmd/testbed assets)"
TESTBED_TEST   = cd testbed && ZAE_BIN="$(CURDIR)/bin/zae" $(GOTEST)
E2E_QUIET      = $(TESTBED_TEST) ./e2e -count=1 $(PARALLEL)
E2E            = $(E2E_QUIET) -v
E2E_NEEDS     := need need-browser testbed $(ZAE_HELM) $(SLOW_PROGRAMS) $(call releases,$(if $(ZAE_TEST_ALL),$(RELEASES),$(LATEST))) bin/zae
NODE_TESTS     = $(TESTBED_TEST) ./nodetest -count=1 -v -run '$(or $(RUN),.)'
# Packages with concurrency. CI uses the race detector only where it is cheap.
RACE_FAST     := $(patsubst %,./internal/%,client kube/lastwrite login)
RACE_ALL      := $(patsubst %,./internal/%/...,addon/engine chart client kube/apply kube/lastwrite login operator portal render/worker service/capability telemetry)
# These take longest, so they start first and the others run while they wait.
LONG_TESTS    := $(patsubst %,./internal/%,operator/service operator/addon/backup operator/addon portal operator/template)
# The settings page is built if Node.js is installed; PAGE=no omits it. Images, tests and releases require it.
NODE          := $(shell hack/page node)
PAGE          ?= $(if $(NODE)$(filter image test test-main test-e2e test-testbed test-versions test-node test-cluster test-upgrade e2e snapshot release verify-release,$(MAKECMDGOALS)),yes,no)
NO_PAGE       := the settings page is omitted: $(if $(NODE),PAGE=$(PAGE),it needs Node.js 26 or newer and npm)
# A target with BUILD_ZAE depends on BUILD_NEEDS, and ends with BUILD_END.
BUILD_NEEDS   := need-go $(if $(filter yes,$(PAGE)),need-node,no-page)
BUILD_ZAE     := $(BUILD) $(if $(filter yes,$(PAGE)),page) zae
BUILD_END     := $(if $(filter yes,$(PAGE)),,echo 'note: $(NO_PAGE)')
PAGE_SOURCES  := $(shell find web/src web/public web/index.html web/package.json web/package-lock.json web/tsconfig.json docs/openapi.yaml $(wildcard web/*.ts) \
	-type f ! -name '*.test.*' ! -name '*.gen.ts' 2>/dev/null)

.PHONY: help
help:
	@awk -F ':.*## ' '/^##@ / { printf "%s%s\n", gap, substr($$0, 5); gap = "\n" } /^[a-z0-9-]+:.*## / { printf "  %-17s%s\n", $$1, $$2 }' $(MAKEFILE_LIST)

##@ Start here

.PHONY: build
build: bin/zae ## build bin/zae; with Node.js, also its settings page

bin/zae: $(BUILD_NEEDS)
	@$(BUILD_ZAE)
	@$(BUILD_END)

.PHONY: demo
demo: need-linux $(BUILD_NEEDS) ## run zae on a local control plane; KEEP=1 leaves it running
	@$(if $(REAL),hack/need iproute2)
	@$(if $(CONDA),,echo 'note: without micromamba or conda, the first run also compiles Kubernetes')
	@$(BUILD_ZAE) $(if $(REAL),,testbed) demo
	@bin/demo -zae "$(CURDIR)/bin/zae" -chart "$${CHART:-}" -values "$${VALUES:-}"
	@$(BUILD_END)

# With SHORT=no, each package runs its integration tests too.
.PHONY: test
test: need-linux $(BUILD_NEEDS) ## run the unit tests, the page's tests and the main job
	@$(BUILD_ZAE) testbed
	@MAKE='make -o testbed -o bin/zae' hack/stages .cache/stages/test $(if $(filter no,$(SHORT)),test-integration,test-unit) page-test test-main

.PHONY: check
check: lint web/node_modules/.checked test-unit ## lint, and run the unit tests that a change affects

##@ Build

PREFIX ?= /usr/local
.PHONY: install
install: bin/zae ## build zae and install it in PREFIX/bin; PREFIX=/usr/local
	mkdir -p $(DESTDIR)$(PREFIX)/bin
	install -m 0755 bin/zae $(DESTDIR)$(PREFIX)/bin/zae

# An image is usually for a cluster on this machine, and a deployment for a server.
ARCH         :=
IMAGE_BINARY := bin/zae-linux-$(or $(ARCH),$(shell GOTOOLCHAIN=local go env GOHOSTARCH 2>/dev/null),amd64)
.PHONY: image
image: $(IMAGE_BINARY) ## build bin/zae.image.tar for this processor, or ARCH
	@SOURCE_DATE_EPOCH=$$(git log -1 --format=%ct 2>/dev/null || echo 1) go run ./hack/image -unique $< bin/zae.image.tar '$(VERSION)'

bin/zae-linux-%: page FORCE
	GOOS=linux GOARCH=$* go build -ldflags '$(LDFLAGS)' -o $@ ./cmd/zae

.PHONY: deploy
deploy: bin/zae bin/zae-linux-$(or $(ARCH),amd64) ## build zae for ARCH=amd64, and run zae install with ARGS
	bin/zae install --image-binary bin/zae-linux-$(or $(ARCH),amd64) $(ARGS)

.PHONY: FORCE
FORCE:

.PHONY: page
page: $(BUILD_NEEDS) ## build the settings page
	@$(if $(filter yes,$(PAGE)),$(BUILD) page)

.PHONY: no-page
no-page:
	@echo 'note: $(NO_PAGE)'
	@find web/dist -mindepth 1 ! -name .keep -delete

web/dist/index.html: $(PAGE_SOURCES) web/node_modules/.package-lock.json
	@cd web && npm run --silent build
	@touch $@

web/node_modules/.package-lock.json: web/package-lock.json | need-node
	@echo "installing the settings page's packages"
	@cd web && npm ci --no-progress
	@touch $@

.PHONY: generate
generate: ## generate CRDs, deep copies and roles
	go generate ./...

.PHONY: clean
clean: ## delete build output
	rm -rf bin dist dist-docs web/node_modules
	find web/dist -mindepth 1 ! -name .keep -delete

##@ Lint and test

.PHONY: fmt
fmt: ## format the code
	gofmt -w $$(git ls-files '*.go')

.PHONY: lint
lint: $(GOLANGCI_LINT) ## run gofmt, vet and the other Go linters on both modules
	$(GOLANGCI_LINT) run --allow-parallel-runners ./...
	cd testbed && $(GOLANGCI_LINT) run --allow-parallel-runners --config ../.golangci.yaml ./...

.PHONY: page-check
page-check: web/node_modules/.package-lock.json ## lint and type-check the settings page
	@hack/page check

.PHONY: page-test
page-test: web/node_modules/.package-lock.json ## run the settings page's unit tests
	@hack/page test

web/node_modules/.checked: $(wildcard $(shell git ls-files web 2>/dev/null)) docs/openapi.yaml
	@$(MAKE) --no-print-directory page-check page-test
	@touch $@

.PHONY: testbed
testbed: need-linux need-go ## install the local control plane; KUBERNETES=1.29
	@$(BUILD) testbed

.PHONY: test-unit
test-unit: need-go $(SLOW_PROGRAMS) ## run the unit tests and the CLI's scripts; they need no control plane
	@$(LESS_GC) $(GOTEST) -short ./...

.PHONY: test-main
test-main: testbed bin/zae
	@$(E2E_QUIET) -run '^TestMainJob$$'

# Each stage is a target. FAILED=1 reruns those that have not passed, and SKIP leaves some out.
CI_STAGES   := lint page-check test-race-fast test-testbed test-e2e
# verify-release builds the Debian package that the slow tier of test-e2e installs.
SLOW_STAGES := test-integration page-test test-main crosscheck verify-release $(CI_STAGES) test-race test-versions

.PHONY: test-ci test-slow test-all
test-ci: ## run the linters and the end-to-end tests, as CI does
	@hack/stages .cache/stages/ci $(CI_STAGES)

test-all test-slow: export ZAE_TEST_ALL := 1
test-all test-slow: export RELEASE_ONLY = linux_$(shell go env GOARCH)
test-all test-slow: export ZAE_DEB = $(CURDIR)/dist/zae_*_$(RELEASE_ONLY).deb
test-slow: ## run every stage that needs no root, with the slow tests
	@hack/stages .cache/stages/all $(SLOW_STAGES)

test-all: ## run every stage with the slow tests; FAILED=1, SKIP=stage
	@SKIP="$(SKIP) $$([ "$$(id -u)" -eq 0 ] || echo test-node)" hack/stages .cache/stages/all $(SLOW_STAGES) test-node

# ZAE_TEST_RUN is for tier.Uncached.
.PHONY: test-integration
test-integration: need testbed $(ZAE_HELM) $(RESTIC) $(SLOW_PROGRAMS) ## run the unit tests, and those that need a server
	@$(ASSETS) $(LESS_GC) ZAE_TEST_RUN=$$(date +%s) $(GOTEST) $(PARALLEL) $(LONG_TESTS) ./...

.PHONY: test-race-fast
test-race-fast: need
	ZAE_TEST_ALL= CGO_ENABLED=1 $(GOTEST) -race -short $(RACE_FAST)

# Without -v, a failure's messages stand at the end of the log.
.PHONY: test-e2e
test-e2e: $(E2E_NEEDS)
	$(E2E_QUIET) $(if $(ZAE_TEST_ALL),-v) -skip '^TestMainJob$$'

.PHONY: test-testbed
test-testbed: $(E2E_NEEDS)
	$(TESTBED_TEST) -count=1 $(if $(ZAE_TEST_ALL),,-short) $$(go list ./... | grep -vE '/(e2e|nodetest)$$')

.PHONY: test-node
test-node: TEST_TIMEOUT := 90m
test-node: need-linux need-browser $(SLOW_PROGRAMS) $(if $(ZAE_TEST_ALL),$(call releases,$(RELEASES))) bin/zae ## run the tests with real pods, as root; RUN=Pattern
	@hack/need curl dbus-daemon iproute2 jq libsystemd-shared procps $(if $(ZAE_TEST_ALL),bubblewrap g++ python3)
	$(NODE_TESTS)

.PHONY: test-cluster
test-cluster: export ZAE_TEST_CLUSTER := 1
test-cluster: need-linux bin/zae ## run the tests with real pods on your own cluster
	$(NODE_TESTS)

# The race detector makes these tests CPU-bound, so they run with Go's default parallelism.
.PHONY: test-race
test-race: need testbed $(RESTIC) ## run the concurrent packages' tests with the race detector
	$(ASSETS) ZAE_TEST_ALL= CGO_ENABLED=1 $(GOTEST) -race $(RACE_ALL)

.PHONY: test-versions
test-versions: bin/zae ## run the main tests on the oldest and the newest Kubernetes
	@hack/need bubblewrap
	export KUBERNETES=$(OLDEST_K8S) ZAE_TESTBED_BIN=$(OLDEST_BIN) && $(E2E) -run '$(MAIN_TESTS)'
	export KUBERNETES=$(NEWEST_K8S) ZAE_TESTBED_BIN= && $(E2E) -run '$(MAIN_TESTS)'

.PHONY: test-upgrade
test-upgrade: $(call releases,$(RELEASES)) bin/zae ## upgrade from the released binaries to this one
	@hack/need bubblewrap
	export ZAE_TEST_ALL=1 && $(E2E) -run TestUpgradeFromRelease

.PHONY: e2e
e2e: $(E2E_NEEDS) ## run end-to-end tests; RUN=Pattern, SCREENSHOTS=1
	$(E2E) -run '$(or $(RUN),.)'

.PHONY: chaos
chaos: testbed bin/zae ## run the fault suite at full length; KILLS=300, SEED=n
	export CHAOS=1 KILLS=$(or $(KILLS),300) && $(E2E) -timeout 3h -run '$(or $(RUN),TestFault|TestIdle|TestNamespace|TestKeepValues)'

.PHONY: soak
soak: testbed bin/zae ## run random changes and faults; MINUTES=30, SEED=n
	export SOAK_MINUTES=$(or $(MINUTES),30) && $(E2E) -timeout 0 -run TestSoak

.PHONY: fuzz
fuzz: ## run each fuzz target; FUZZTIME=1m, RUN=Pattern
	hack/fuzz '$(or $(FUZZTIME),1m)' '$(or $(RUN),.)'

include hack/make/release.mk hack/make/measure.mk hack/make/docs.mk
