# Tools are built once per version and cached outside the checkout.
CACHE         := $(or $(XDG_CACHE_HOME),$(HOME)/.cache)/zae-tools
GOLANGCI      := v2.16.0
GOLANGCI_LINT := $(CACHE)/golangci-lint-$(GOLANGCI)/golangci-lint
RELEASER      := v2.15.1
GORELEASER    := $(CACHE)/goreleaser-$(RELEASER)/goreleaser
GOMOD         := v1.10.0
CYCLONEDX     := $(CACHE)/cyclonedx-gomod-$(GOMOD)/cyclonedx-gomod
HELM          := $(shell awk '$$1 == "helm.sh/helm/v3" {print $$2}' go.mod)
export ZAE_HELM ?= $(or $(shell command -v helm),$(CACHE)/helm-$(HELM)/helm)
SERVERS       := $(CACHE)/servers
RESTIC        := $(CACHE)/restic-0.18.1/bin/restic
SLOW_PROGRAMS := $(if $(ZAE_TEST_ALL),$(SERVERS)/bin/vault)
export PATH   := $(dir $(RESTIC)):$(PATH)$(if $(ZAE_TEST_ALL),:$(SERVERS)/bin)
HELM4         ?= $(CACHE)/helm4/bin/helm
CONDA         := $(shell command -v micromamba || command -v mamba || command -v conda)
CONDA_CREATE  := "$(CONDA)" create -qy --override-channels -c conda-forge -p
# The commits that upgrades are tested from. CI uses only LATEST.
RELEASES      := $(shell awk '{print $$2}' testbed/internal/releases/releases.txt)
LATEST        := $(lastword $(RELEASES))
export ZAE_RELEASES := $(CACHE)
releases       = $(patsubst %,$(CACHE)/zae-%/bin/zae,$(1))

.PHONY: need
need:
	@hack/need gcc libc6-dev git ca-certificates postgresql redis-server nginx bash-completion dbus-daemon dbus-bin gnome-keyring bubblewrap busybox shellcheck

.PHONY: need-go
need-go:
	@hack/need-go

.PHONY: need-linux
need-linux:
	@[ "$$(uname -s)" = Linux ] || { echo "the local control plane needs Linux: use a Linux VM, or try make test-unit, or bin/zae addon plan examples/tiny after make build" >&2; exit 1; }

.PHONY: need-node
need-node:
	@hack/page need

.PHONY: need-browser
need-browser:
	@hack/need chromium-headless-shell $(if $(ZAE_TEST_ALL),firefox-esr) $(if $(SCREENSHOTS),fonts-liberation)

$(GOLANGCI_LINT):
	@echo "building golangci-lint $(GOLANGCI), about 2 minutes, once"
	@mkdir -p $(@D)
	@GOBIN=$(@D) go install github.com/golangci/golangci-lint/v2/cmd/golangci-lint@$(GOLANGCI)

$(GORELEASER): FROM := github.com/goreleaser/goreleaser/v2@$(RELEASER)
$(CYCLONEDX): FROM := github.com/CycloneDX/cyclonedx-gomod/cmd/cyclonedx-gomod@$(GOMOD)
# Helm is a tool of this module, so that it shares the compiled Kubernetes libraries.
$(ZAE_HELM): FROM := helm.sh/helm/v3/cmd/helm
$(GORELEASER) $(CYCLONEDX) $(ZAE_HELM):
	@echo "building $(notdir $(@D)), once"
	@mkdir -p $(@D)
	@GOBIN=$(@D) go install $(FROM)

# No test opens a release's page, but zae install refuses a binary without one.
# The checkout's toolchain has already compiled the dependencies.
$(CACHE)/zae-%/bin/zae:
	@git cat-file -e '$*^{commit}' || { echo "the upgrade tests need commit $*: run git fetch --unshallow"; exit 1; }
	@echo "building the released zae $*, once"
	@mkdir -p $(CACHE)/zae-$* && git archive $* | tar -x -C $(CACHE)/zae-$*
	@go=$$(go env GOROOT)/bin/go && cd $(CACHE)/zae-$* && cp web/index.html web/dist/ && GOTOOLCHAIN=local "$$go" build -buildvcs=false -o $@ ./cmd/zae

$(RESTIC):
	$(if $(CONDA),$(CONDA_CREATE) $(CACHE)/restic-0.18.1 restic=0.18.1,$(error install micromamba or set RESTIC to a restic binary))

# The real servers for the extensions' slow tests.
$(SERVERS)/bin/vault:
	@$(if $(CONDA),$(CONDA_CREATE) $(SERVERS) argocd-cli=3.4.3 cosign=3.0.4 redis-server vault=2.0.1,\
		echo "no conda: tests that need argocd, cosign or vault are skipped unless these and redis-server are in PATH")

$(CACHE)/helm4/bin/helm:
	$(if $(CONDA),$(CONDA_CREATE) $(CACHE)/helm4 kubernetes-helm=4,$(error install micromamba or set HELM4 to a Helm 4 binary))
