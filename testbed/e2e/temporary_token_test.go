package e2e

import (
	"net/http"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/releases"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

func (h *harness) createToken(addon string) string {
	h.Helper()
	return strings.TrimSpace(h.zae(0, "token", "create", "ci", "--addon", addon).Stdout)
}

func TestPrefixToken_DeploysBranchesOnly(t *testing.T) {
	b := newBranches(t)
	admin := b.admin()
	pipeline := b.as(b.createToken("shop-pr-*"))

	t.Log("it installs no operator")
	pipeline.cli(5, addBranch+"shop-pr-1", "may not install it")
	b.must(wait.Len(b.objectsOf("shop-pr-1"), 0))
	b.waitOperatorsAbsent()

	admin.cli(0, "add CHART --name shop-prod --create-services --wait")
	production := b.objectsOf("shop-prod")
	pipeline.cli(0, addBranch+"shop-pr-1", "created postgres/shop-pr-1")
	pipeline.cli(0, addBranch+"shop-pr-1 --set level=second")
	pipeline.cli(0, addBranch+"shop-pr-12")

	t.Log("it sees only its own addons")
	for _, args := range []string{"addon list", "service list", "addon status shop-pr-1", "check"} {
		r, err := b.Zae(b.ctx, stack.Call{Args: strings.Fields(args), Env: []string{"ZAE_TOKEN=" + pipeline.token}})
		b.must(err)
		if r.Exit != 0 || strings.Contains(r.Stdout+r.Stderr, "shop-prod") {
			t.Errorf("got %s, want a success that does not mention production", r)
		}
	}

	t.Log("it reaches no other data")
	for _, args := range []string{
		"remove shop-prod",
		addBranch + "shop-pr",
		"add CHART --name shop-pr-2 --create-services",
		"upgrade shop-pr-1 --bind database=postgres/shop-prod",
		"upgrade shop-pr-1 --bind database=postgres/shop-pr-12",
	} {
		pipeline.cli(5, args)
	}
	binding := func(service string) string {
		return `{"database": {"name": "zaentrum-addon-shop-pr-1-bind.postgres.` + service + `", "key": "uri"}}`
	}
	for _, call := range [][3]string{
		{"GET", "services/postgres/shop-prod"},
		{"DELETE", "services/postgres/shop-pr-1"},
		{"PATCH", "services/postgres/shop-pr-1", `{"spec": {"deletionProtection": true}}`},
		{"PATCH", "addon-charts/shop-pr-1", `{"secretRefs": ` + binding("shop-prod") + `}`},
		{"PATCH", "addon-charts/shop-pr-1", `{"secretRefs": ` + binding("future") + `}`},
		{"PATCH", "addon-charts/shop-pr-1", `{"valuesFrom": [{"kind": "Secret", "name": "zaentrum-addon-shop-pr-1-bind.postgres.shop-prod"}]}`},
	} {
		if r := b.request(pipeline.token, call[0], "/api/portal/"+call[1], call[2]); r.status != http.StatusForbidden {
			t.Errorf("%v: got %d %s, want 403", call, r.status, r.text)
		}
	}
	b.as(b.createToken("shop-pr-2")).cli(5, addBranch+"shop-pr-2", "create service")

	t.Log("one command removes a branch, and only that one")
	pipeline.cli(0, "remove shop-pr-1", "removed service postgres/shop-pr-1")
	b.must(wait.Equal(b.get("postgrescluster/shop-pr-1", ".metadata.name"), ""))
	b.waitNothingLeft("shop-pr-1")
	b.waitField("postgrescluster/shop-pr-12", ".status.phase", "Ready")
	b.must(wait.Equal(b.get("pvc/shop-pr-12", ".metadata.name} {.metadata.deletionTimestamp"), "shop-pr-12"))
	b.must(wait.Equal(strings.Join(b.objectsOf("shop-prod"), " "), strings.Join(production, " ")))
}

func TestPrefixToken_ChangesNothingOnEarlierRelease(t *testing.T) {
	h := newUpgradeHarnessWith(t, releases.Commit("0.14.0"), options{})
	h.login()
	h.checkOutput(h.zae(1, "token", "create", "ci", "--addon", "shop-pr-*"), "not a valid addon name")

	h.use(zae)
	h.checkOutput(h.zae(3, "addon", "add", h.ref("example"), "--name", "shop-pr-1", "--temporary", "--yes"), "does not support --temporary")
	h.restart(h.API)
	token := h.createToken("shop-pr-*")

	h.use(h.released)
	h.restart(h.API)
	for _, call := range [][3]string{
		{"POST", "addon-charts", `{"name": "shop-pr-1", "chart": "` + h.ref("example") + `", "version": "1.2.0"}`},
		{"POST", "services", `{"kind": "postgres", "name": "shop-pr-1"}`},
		{"DELETE", "addon-charts/example"},
		{"GET", "addon-charts/example/resource"},
	} {
		if r := h.request(token, call[0], "/api/portal/"+call[1], call[2]); r.status != http.StatusForbidden {
			t.Errorf("%v: got %d %s, want 403", call, r.status, r.text)
		}
	}
}
