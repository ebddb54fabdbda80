package nodetest

import (
	"os"
	"testing"
	"time"

	"zaentrum.io/zae/testbed/images"
	"zaentrum.io/zae/testbed/internal/wait"
)

// TestPostgres_RecoversFromWrongVersion corrects a version that has no image, at creation and in an update.
func TestPostgres_RecoversFromWrongVersion(t *testing.T) {
	needNode(t)
	h := newHarness(t)
	h.own("postgresclusters/mistyped")
	defer h.dumpDatabases()
	image, err := images.Postgres(h.ctx, os.Stderr)
	h.must(err)
	_, err = h.PushImage(h.ctx, "cloudnative-pg/postgresql:18.97", image)
	h.must(err)
	waitForPullError := func() {
		wait.For(h, "the status names the missing image", func() error {
			return wait.Contains(h.get("postgresclusters/mistyped", ".status.message"), ":18.98 not found")
		})
	}
	const correct = "service update postgres/mistyped --version 18.97"

	h.run(0, "service create postgres/mistyped --version 18.98 --yes")
	waitForPullError()
	h.run(0, correct+" --yes --wait --timeout 5m")
	h.psql("mistyped", "CREATE TABLE entries AS SELECT 7 AS n")

	h.run(0, "service update postgres/mistyped --version 18.98 --yes")
	waitForPullError()
	h.run(0, "service status postgres/mistyped", "is Unavailable", "to revert the version: zae "+correct)
	wait.Within(h, time.Minute, "the outage is reported", func() error {
		return wait.Contains(h.run(0, "problem list -o name").Stdout, "service-not-ready/postgres/mistyped")
	})
	h.run(0, correct+" --yes --wait --timeout 5m")
	if got := h.psql("mistyped", "SELECT n FROM entries"); got != "7" {
		h.Errorf("the table has %q", got)
	}
}
