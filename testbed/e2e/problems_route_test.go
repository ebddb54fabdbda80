package e2e

import (
	"fmt"
	"net/http"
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

			l.followStep(id, "--yes", "--wait")
			if apps {
				l.waitSignInRequired()
			} else {
				l.waitField("zaddon/ledger", ".spec.route.mode", "Shared")
				l.waitAnonymousGet("", sharedLedgerPage, http.StatusOK)
			}
			l.awaitEnd(id)
		})
	}
}
