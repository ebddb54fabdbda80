package e2e

import (
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

// The real garbage collector acts on each deletion before the operator has seen the annotation.
func TestKeepData_EveryCascadeModeWhileOperatorIsDown(t *testing.T) {
	const name = "keeper"
	h := newAdoptionHarness(t, name)
	add := []string{"addon", "add", h.ref(name), "--version", "1.0.0", "--yes"}
	state := func() string {
		return h.get("pvc/"+name, ".metadata.uid} {.metadata.deletionTimestamp") + h.get("secret/"+name, ".data.key")
	}
	deleteWhileDown := func(cascade string, collected func() error) {
		h.kubectl("delete", "zaddon", name, "--cascade="+cascade, "--wait=false")
		wait.For(h, "the garbage collector is done", collected)
		h.restart(h.Operator)
		wait.For(h, "the addon is deleted", func() error { return wait.Equal(h.get("zaddon/"+name, ".metadata.uid"), "") })
	}
	onlyDataFinalizer := func() error {
		return wait.Equal(h.get("zaddon/"+name, ".metadata.finalizers[*]"), "zaentrum.io/addon-data")
	}
	h.zae(0, add...)
	h.waitPhase(name, "Ready")
	before := state()

	for _, cascade := range []string{"foreground", "background"} {
		h.must(h.Operator.Stop())
		h.kubectl("annotate", "zaddon", name, "zaentrum.io/keep-data=true")
		deleteWhileDown(cascade, onlyDataFinalizer)
		if r := h.zae(0, "addon", "list", "--kept"); !strings.Contains(r.Stdout, "PersistentVolumeClaim/"+name) {
			t.Errorf("%s: the PVC is not listed as kept: %s", cascade, r)
		}
		if r := h.zae(0, add...); !strings.Contains(r.Stdout, "was kept earlier, and is taken back with its data") {
			t.Errorf("%s: the plan does not mention the kept PVC: %s", cascade, r)
		}
		h.waitPhase(name, "Ready")
		if state() != before {
			t.Fatalf("%s: the PVC or the generated value was replaced", cascade)
		}
		h.kubectl("annotate", "zaddon", name, "zaentrum.io/keep-data-") // the new addon has inherited it
		wait.For(h, "the operator has seen that", onlyDataFinalizer)
	}

	h.must(h.Operator.Stop())
	deleteWhileDown("orphan", onlyDataFinalizer)
	h.adopt(name, "--chart", h.ref(name), "--version", "1.0.0")
	if state() != before {
		t.Fatal("orphan: the PVC or the generated value was replaced")
	}
	h.zae(0, "addon", "remove", name, "--yes")
	h.waitObjectsDeleted(name)
}
