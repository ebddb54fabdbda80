package addons

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
)

func TestDocument_MessageRoutine(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(*v1alpha1.ZaentrumAddon)
		want   bool
	}{
		"ready":           {func(*v1alpha1.ZaentrumAddon) {}, true},
		"a warning":       {func(a *v1alpha1.ZaentrumAddon) { a.Status.Message += "; a warning" }, false},
		"an invalid spec": {func(a *v1alpha1.ZaentrumAddon) { a.SpecError = "invalid" }, false},
		"not ready":       {func(a *v1alpha1.ZaentrumAddon) { a.Status.Conditions[0].Status = metav1.ConditionFalse }, false},
		"no condition":    {func(a *v1alpha1.ZaentrumAddon) { a.Status.Conditions = nil }, false},
	} {
		addon := &v1alpha1.ZaentrumAddon{}
		addon.Status.Message = "any wording"
		addon.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionReady, Status: metav1.ConditionTrue, Message: "any wording"}}
		tc.change(addon)
		doc, err := Document(addon, Registration{})
		if err != nil {
			t.Fatal(err)
		}
		if doc.MessageRoutine != tc.want {
			t.Errorf("%s: got %t, want %t", name, doc.MessageRoutine, tc.want)
		}
	}
}
