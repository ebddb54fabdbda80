##@ Release

# goreleaser looks for the SBOM generator in PATH, and needs a git remote to identify the commit.
RELEASE := PATH="$(dir $(CYCLONEDX)):$$PATH" GIT_CONFIG_COUNT=1 GIT_CONFIG_KEY_0=remote.origin.url GIT_CONFIG_VALUE_0=none \
	$(GORELEASER) release --clean

.PHONY: snapshot
snapshot: page $(GORELEASER) $(CYCLONEDX) ## build the release artifacts of this commit in dist
	$(RELEASE) --snapshot

.PHONY: release
release: page $(GORELEASER) $(CYCLONEDX) ## build the release artifacts of the current tag
	$(RELEASE)

.PHONY: publish
publish: ## push the release's image and chart; RELEASE_IMAGE=HOST/PATH
	go run ./hack/publish '$(or $(RELEASE_IMAGE),$(error set RELEASE_IMAGE))' dist-docs/deploy/chart.tgz dist/*.image.tar

# The second build uses another directory, umask and time zone. FRESH=1 also gives it an empty build cache;
# RELEASE_ONLY=linux_amd64 limits both builds to one platform.
export RELEASE_ONLY ?=
.PHONY: verify-release
verify-release: snapshot ## check the release artifacts and that they are reproducible
	@hack/need rpm
	@other=$$(mktemp -d) && trap 'rm -rf "$$other"' EXIT && hack/copy-checkout "$$other/zae" \
		&& (umask 077 && export TZ=Pacific/Auckland $(if $(FRESH),GOCACHE="$$other/cache") && $(MAKE) --no-print-directory -C "$$other/zae" snapshot) \
		&& go run ./hack/verifyrelease -only '$(RELEASE_ONLY)' dist "$$other/zae/dist"

.PHONY: crosscheck
crosscheck: ## type-check the source for every released platform
	go run ./hack/crosscheck darwin/amd64 darwin/arm64 linux/amd64 linux/arm64 windows/amd64 windows/arm64
