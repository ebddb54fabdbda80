package e2e

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/releases"
	"zaentrum.io/zae/testbed/internal/wait"
)

// newStateful pushes statefulChart for the addon ledger, whose PVC the value claim names.
func (h *harness) newStateful() *revisions {
	h.Helper()
	h.push("ledger", "1.0.0", statefulChart())
	return &revisions{harness: h, name: "ledger", token: h.token("admin", "zae")}
}

// installByAPI plans a change of values, and installs it with the specification's call.
func (r *revisions) installByAPI(values string, body any) {
	r.Helper()
	r.run(0, "upgrade --plan-only --yes --set "+values)
	r.api(http.StatusAccepted, "admin", http.MethodPost, "/api/portal/addon-charts/"+r.name+"/install", body)
}

// waitClaims waits until the namespace has exactly these of the addon's PVCs, and those in pending are obsolete.
func (r *revisions) waitClaims(names, pending string) {
	r.Helper()
	wait.For(r, "the PVCs are "+names, func() error {
		existing := r.get("pvc", fmt.Sprintf(`.items[?(@.metadata.labels.zaentrum\.io/addon==%q)].metadata.name`, r.name))
		return wait.Equal(existing+"|"+r.field(".status.pendingPrune[*].name"), names+"|"+pending)
	})
}

func TestConfirmedDeletion_OnlyTheInstallCallConfirms(t *testing.T) {
	r := newHarness(t).newStateful()
	r.deploy("add --set claim=first")

	r.installByAPI("claim=second", nil)
	r.waitClaims("second", "")

	t.Log("a plan that is resumed instead of installed")
	r.run(0, "upgrade --plan-only --yes --set claim=third", "PersistentVolumeClaim/second is deleted")
	r.api(http.StatusAccepted, "admin", http.MethodPatch, "/api/portal/addon-charts/ledger", `{"suspend": false}`)
	r.waitHealthy()
	r.waitClaims("second third", "second")

	t.Log("a rollback, whose plan explains what to do with the PVC")
	r.deploy("rollback",
		"PersistentVolumeClaim/third is no longer rendered, but is kept; to use it again, revert the change; "+
			"to delete it, run: kubectl delete -n "+r.Namespace+" pvc third",
		"PersistentVolumeClaim/second was kept earlier, and is used again", " 0 delete,")
	r.waitClaims("second third", "third")

	t.Log("a later plan deletes only what it drops")
	r.installByAPI("claim=fourth", nil)
	r.waitClaims("fourth third", "third")
}

func TestConfirmedDeletion_FailedAtomicInstalls(t *testing.T) {
	r := newHarness(t).newStateful()
	failed := r.run(1, "add --set claim=failed,fault=image-pull --yes --atomic --timeout 4s", "it was removed")
	if strings.Contains(failed.Stdout+failed.Stderr, "PersistentVolumeClaim/failed is no longer rendered") {
		t.Errorf("the PVC is deleted with the addon, but is reported as kept: %s", failed)
	}
	wait.For(t, "the first install's PVC is deleted", func() error { return wait.Len(r.list("pvc", "zaentrum.io/addon=ledger"), 0) })
	r.checkNoAddons()

	r.deploy("add --set claim=first,fault=none")
	uid := r.uid("pvc/first")
	r.installByAPI("claim=second,fault=image-pull", `{"atomic": {"timeoutSeconds": 4}}`)
	r.waitAtomic("RolledBack")
	r.waitHealthy()
	r.waitClaims("first", "")
	r.must(wait.Equal(r.uid("pvc/first"), uid))
}

// Release 0.13.0 recorded no confirmation, so a deletion that it has left pending is not carried out.
func TestUpgradeFromRelease_PendingDeletion(t *testing.T) {
	slow(t)
	h := newUpgradeHarness(t, releases.Commit("0.13.0"))
	r := h.newStateful()
	r.deploy("add --set claim=first")
	r.installByAPI("claim=second,fault=image-pull", nil)
	r.waitClaims("first second", "first")
	before := h.metadata("generation", "deploy", "pvc")

	h.must(h.UpgradeManifests(h.ctx))
	h.upgradeServers()
	wait.For(t, "the operator keeps the PVC", func() error {
		return wait.Contains(r.field(".status.message"), "PersistentVolumeClaim/first is no longer rendered, but is kept")
	})
	h.must(wait.Equal(h.metadata("generation", "deploy", "pvc"), before))

	r.deploy("upgrade --set fault=none")
	r.waitClaims("first second", "first")
}
