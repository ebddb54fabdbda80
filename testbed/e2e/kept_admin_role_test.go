package e2e

import (
	"fmt"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

// A chart's role zaentrum-admin stands for the installation's admin role, so kept data of that role has it in common.
func TestRoute_KeptDataSharesACustomAdminRole(t *testing.T) {
	const adminRole = "user" // the provider's admin has it
	h := newHarnessWith(t, options{apps: true, apiArgs: []string{"--admin-role", adminRole}})
	h.login()

	add := func(exit int, chart, chartRoles string, flags ...string) {
		t.Helper()
		ref, _, err := h.PushArchive(h.ctx, tarball(t,
			tarEntry{name: chart + "/Chart.yaml", text: fmt.Sprintf(`{apiVersion: v2, name: %s, version: 1.0.0, annotations: {
  zaentrum.io/addon: "true", zaentrum.io/primary: ledger, zaentrum.io/manifest: "{}", zaentrum.io/roles: %q}}`, chart, chartRoles)},
			tarEntry{name: chart + "/templates/all.yaml", text: ledgerObjects},
		), chart, "1.0.0")
		h.must(err)
		h.zae(exit, append([]string{"addon", "add", ref, "--name", "ledger", "--version", "1.0.0", "--yes", "--wait"}, flags...)...)
	}
	checkRolesAndRemove := func(want ...string) {
		t.Helper()
		h.must(wait.Equal(h.get("zaddon/ledger", ".status.route.roles[*]"), strings.Join(want, " ")))
		h.zae(0, "addon", "remove", "ledger", "--keep-data", "--yes", "--wait")
		wait.For(h, "the addon is deleted", func() error { return wait.Len(h.list("zaddon,deploy,service", ""), 0) })
	}

	add(0, "first", "zaentrum-admin")
	checkRolesAndRemove(adminRole)

	add(0, "second", "zaentrum-admin,editors")
	checkRolesAndRemove(adminRole)

	add(0, "third", "hr", "--role", "hr")
	checkRolesAndRemove("hr")

	add(1, "fourth", "zaentrum-admin")
	h.must(wait.Len(h.list("zaddon,deploy", ""), 0))
}
