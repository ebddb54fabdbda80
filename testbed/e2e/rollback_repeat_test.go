package e2e

import (
	"strings"
	"testing"
)

func TestRollback_FinishesAPendingRollback(t *testing.T) {
	h := newHarnessWith(t, options{apps: true})
	h.login()
	h.addConfigurableWiki()
	h.zae(0, "addon", "upgrade", "wiki", "--set", "image.tag=1.1.0", "--yes", "--wait")
	h.zae(0, "addon", "rollback", "wiki", "--plan-only", "--yes") // leaves what a killed command leaves
	if r := h.zae(0, "addon", "rollback", "wiki", "--yes", "--wait"); strings.Contains(r.Stderr, "discards") {
		t.Errorf("the pending rollback is reported as discarded:\n%s", r)
	}
	h.waitField("zaddon/wiki", ".status.history[0].rollbackTo", "1")
}
