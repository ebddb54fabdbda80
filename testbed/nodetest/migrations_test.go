package nodetest

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/loadgen"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/node"
)

// Each version of the application fails every request until its own pre-upgrade Job has created a file.
func TestMigrations(t *testing.T) {
	h := newOnlyNode(t, node.Options{})
	h.installForRollouts()

	for _, c := range []struct {
		name string
		run  func(*harness)
	}{
		{"commands", testMigrationByCommand},
		{"kubectl apply", testMigrationByManifest},
		{"Recreate", testMigrationWithRecreate},
		{"after a backup", testMigrationAfterBackup},
	} {
		t.Run(c.name, func(t *testing.T) { c.run(wrap(t, h.Real, nil)) })
	}
}

const migrationError = "the column cannot be added"

func (h *harness) addMigratingAddon(name string, values ...string) *loadgen.Client {
	h.Helper()
	return h.addRolloutAddon(name, "isolated", append(values, "schema=true", "migration=2s")...)
}

// expectNoFailedRequest sends 100 requests a second during a step.
func (h *harness) expectNoFailedRequest(client *loadgen.Client, what string, step func()) {
	h.Helper()
	var tally loadgen.Tally
	h.must(client.During(h.ctx, &tally, func() error {
		step()
		return nil
	}))
	h.Logf("%s: %d requests, the slowest took %s", what, tally.Sent, tally.Slowest)
	if len(tally.Failed) > 0 {
		h.Errorf("%s: %d of %d requests failed, first: %v", what, len(tally.Failed), tally.Sent, tally.Failed[0])
	}
}

// expectNoRollout also checks that a step leaves the addon's Deployment as it is.
func (h *harness) expectNoRollout(client *loadgen.Client, name, what string, step func()) {
	h.Helper()
	before := h.get("deployment/"+name, ".metadata.generation")
	h.expectNoFailedRequest(client, what, step)
	h.must(wait.Equal(h.get("deployment/"+name, ".metadata.generation"), before))
}

func testMigrationByCommand(h *harness) {
	client := h.addMigratingAddon("ledger")
	const upgrade = "addon upgrade ledger --yes --set "

	h.expectNoFailedRequest(client, "--wait", func() {
		h.run(0, upgrade+"version=v1 --wait", "must complete before any serving Deployment changes", "waiting for the pre-upgrade Job/ledger-migrate")
	})
	h.must(wait.Equal(h.registeredVersion("ledger"), "v1"))

	h.expectNoRollout(client, "ledger", "a failure with --atomic", func() {
		h.run(1, upgrade+"version=v2,migrationFails=true --atomic", migrationError, "it was rolled back")
	})
	h.expectNoRollout(client, "ledger", "a failure with --wait", func() {
		h.run(1, upgrade+"version=v2,migrationFails=true --wait", migrationError, "zae addon rerun ledger ledger-migrate")
	})

	h.expectNoFailedRequest(client, "--atomic", func() { h.run(0, upgrade+"migrationFails=false --atomic") })
	h.must(wait.Equal(h.registeredVersion("ledger"), "v2"))
}

func testMigrationByManifest(h *harness) {
	client := h.addMigratingAddon("journal")
	applyValues := func(values string) {
		manifest := fmt.Sprintf(`---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumAddon
metadata: {name: journal}
spec:
  chart: {ref: %q, version: 1.0.0}
  values: {schema: true, %s}`, h.get("zaddon/journal", ".spec.chart.ref"), values)
		_, err := h.Kubectl(h.ctx, manifest, "apply", "-f", "-")
		h.must(err)
	}
	killOperatorDuringJob := func() {
		wait.For(h, "the Job runs", func() error { return wait.Equal(h.get("job/journal-migrate", ".status.ready"), "1") })
		(&backupHarness{harness: h}).killOperator("")
	}

	h.expectNoRollout(client, "journal", "a failure", func() {
		applyValues("version: v1, migration: 10s, migrationFails: true")
		killOperatorDuringJob()
		h.waitPhase("journal", "Degraded")
	})
	h.expectNoFailedRequest(client, "a success", func() {
		applyValues("version: v1, migration: 10s, migrationFails: false")
		killOperatorDuringJob()
		h.waitPhase("journal", "Ready")
	})
	wait.For(h, "the new version serves", func() error { return wait.Equal(h.registeredVersion("journal"), "v1") })
}

func testMigrationWithRecreate(h *harness) {
	client := h.addMigratingAddon("single", "strategy=Recreate")
	h.expectNoFailedRequest(client, "a failure", func() {
		h.run(1, "addon upgrade single --yes --wait --set version=v1,migrationFails=true", "stops while the pre-upgrade Job runs", migrationError)
	})
	h.must(wait.Equal(h.get("deployment/single", ".spec.template.spec.containers[0].env[0].value"), "v0"))

	h.expectNoFailedRequest(client, "a success", func() { h.run(0, "addon upgrade single --yes --wait --set migrationFails=false") })
	h.must(wait.Equal(h.registeredVersion("single"), "v1"))
}

func testMigrationAfterBackup(h *harness) {
	client := h.addMigratingAddon("saved")
	chart := os.DirFS(filepath.Join(testbed.Root(), "testbed/cmd/rollout/chart"))
	_, err := h.PushFS(h.ctx, "saved", chart, "NAME", "saved", "1.0.0", "1.1.0")
	h.must(err)

	h.expectNoFailedRequest(client, "a failure", func() {
		h.run(1, "addon upgrade saved --yes --wait --version 1.1.0 --set version=v1,migrationFails=true", "backs up the addon first", migrationError)
	})
	h.must(wait.Equal(h.get("deployment/saved", ".spec.template.spec.containers[0].env[0].value"), "v0"))

	h.run(0, "addon rollback saved --with-data --yes --wait")
	h.must(client.Post(h.ctx).Err)
	h.must(wait.Equal(h.get("zaddon/saved", ".status.lastAppliedChart.version"), "1.0.0"))
}
