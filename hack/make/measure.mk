##@ Measure

.PHONY: bench
bench: ## run the engine benchmarks
	go test -run '^$$' -bench . -benchmem -count 6 ./internal/addon/engine/...

.PHONY: bench-peers
bench-peers: testbed bin/zae $(HELM4) ## compare with Helm and kubectl; ADDONS=1,20, PEERS=zae,helm
	cd testbed && go run ./cmd/peers -zae "$(CURDIR)/bin/zae" -helm "$(HELM4)" $(if $(ADDONS),-addons $(ADDONS)) $(if $(PEERS),-tools $(PEERS))

.PHONY: load
load: testbed bin/zae ## measure the operator under load; ADDONS=500, RESYNC=5m
	cd testbed && go run ./cmd/load -zae "$(CURDIR)/bin/zae" -addons $(or $(ADDONS),500) -resync $(or $(RESYNC),5m)

.PHONY: load-api
load-api: testbed bin/zae ## measure the API under load; ADDONS=1000, STREAMS=200
	cd testbed && go run ./cmd/apiload -zae "$(CURDIR)/bin/zae" -addons $(or $(ADDONS),1000) -streams $(or $(STREAMS),200)

.PHONY: bench-page
bench-page: need need-browser testbed bin/zae ## time the settings page with 200 addons and 1,000 template instances
	export BENCH=1 && $(E2E) -run TestPage_Benchmark

.PHONY: bench-proxy
bench-proxy: testbed bin/zae ## compare the proxy of an isolated addon with Traefik; IDLE=10s
	cd testbed && go run ./cmd/proxyload -zae "$(CURDIR)/bin/zae" -idle $(or $(IDLE),10s)

.PHONY: bench-proxy-pods
bench-proxy-pods: need-linux bin/zae ## compare them in front of a pod on the real node, as root
	@hack/need iproute2
	cd testbed && go run ./cmd/proxyload -zae "$(CURDIR)/bin/zae" -pods

.PHONY: bench-rollout
bench-rollout: need-linux bin/zae $(HELM4) ## compare one change with Helm on the real node, as root; PARTS, ACTIONS, ROUNDS=5, REQUESTS=20000
	@hack/need iproute2
	cd testbed && go run ./cmd/rollout -zae "$(CURDIR)/bin/zae" -helm "$(HELM4)" $(if $(ROUNDS),-rounds $(ROUNDS)) $(if $(REQUESTS),-requests $(REQUESTS)) \
		$(if $(PARTS),-parts $(PARTS)) $(if $(ACTIONS),-actions $(ACTIONS))
