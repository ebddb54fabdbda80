package e2e

import (
	"fmt"
	"regexp"
	"testing"
)

// A restored addon is deployed without a route, like one of an earlier release.
func TestProblems_MissingRoute(t *testing.T) {
	const id = "route-missing/ledger"
	for _, apps := range []bool{true, false} {
		t.Run(fmt.Sprint("apps=", apps), func(t *testing.T) {
			l := newLedgerStory(t, apps)
			l.publish("1.0.0", declaresManifest)
			l.kubectl("create", "--field-manager=zae-restore", "-f", l.manifest("1.0.0", "", ""))
			l.waitPhase("ledger", "Ready")
			l.waitProblem(true)

			if apps {
				l.followStep(id, "--yes", "--wait")
				l.waitSignInRequired()
			} else {
				const patch = `{"spec":{"route":{"mode":"Shared"}}}`
				l.checkOutput(l.zae(0, "problem", "list"), regexp.QuoteMeta("patch zaddon ledger --type=merge -p '"+patch+"'"))
				l.kubectl("patch", "zaddon", "ledger", "--type=merge", "-p", patch)
			}
			l.awaitEnd(id)
		})
	}
}
