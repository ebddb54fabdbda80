package v1alpha1

import "testing"

// The field is immutable, so a discard without it would be refused.
func TestDeployedSpec_StaysTemporary(t *testing.T) {
	a := &ZaentrumAddon{
		Spec:   ZaentrumAddonSpec{Temporary: true, Suspend: true},
		Status: ZaentrumAddonStatus{History: []Installation{{Revision: 1}}},
	}
	if spec, recorded := a.DeployedSpec(); !recorded || !spec.Temporary {
		t.Errorf("got %+v and %t, want a recorded, temporary spec", spec, recorded)
	}
}
