package e2e

import "testing"

func TestAtomic_ReturnsKeptClaim(t *testing.T) {
	r := newHarness(t).newRevisions("atomic-kept")
	r.deploy("add --set size=1Gi")
	claim := r.get("pvc/"+r.name, ".metadata.uid")
	wantKept := func() {
		t.Helper()
		got := r.get("pvc/"+r.name, `.metadata.uid}{.metadata.deletionTimestamp} {.metadata.annotations.zaentrum\.io/owner`)
		if want := claim + " kept"; got != want {
			t.Fatalf("the PVC is %q, want %q", got, want)
		}
	}
	r.run(0, "remove --keep-data --yes")

	t.Log("a failed first install is removed")
	r.run(1, "add --set migration=fail --atomic --yes", "is taken back", "it was removed because --atomic is set")
	wantKept()

	t.Log("an addon that runs without the PVC reports it")
	r.deploy("add --reset-values")
	const advice = "is no longer rendered, but is kept"
	r.run(0, "status", "PersistentVolumeClaim/"+r.name+" "+advice, "revert the change")

	t.Log("a failed upgrade is rolled back")
	r.run(1, atomicUpgrade(false)+" --set size=1Gi", "it was rolled back because --atomic is set", advice)
	r.waitOutcome(false)
	wantKept()
}
