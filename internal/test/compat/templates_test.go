package compat

import (
	"encoding/json"
	"slices"
	"testing"

	corev1 "k8s.io/api/core/v1"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/template"
)

// templateObjects has the first saved key and data brake. TestRecordRelease_TemplateKeys records it.
const templateObjects = "testdata/4ca1b493/template-objects.yaml"

func decodeAll[T any](t *testing.T, path, kind string) (objects []T) {
	t.Helper()
	for _, o := range readObjects(t, path) {
		if o.GetKind() == kind {
			var typed T
			must(t, json.Unmarshal([]byte(toJSON(t, o)), &typed))
			objects = append(objects, typed)
		}
	}
	return objects
}

func TestStoredTemplates_SavedKeyMayReturn(t *testing.T) {
	secrets := slices.DeleteFunc(decodeAll[corev1.Secret](t, templateObjects, "Secret"), func(s corev1.Secret) bool {
		return s.Labels[templatesv1.LabelSavedKey] != template.SavedKeyLabel(s.Namespace+"/retired")
	})
	keys := template.SavedKeys(secrets)
	if len(keys) != 1 {
		t.Fatalf("the instance retired has the saved keys %v, want one", keys)
	}

	key := keys[0]
	if key.Secret.Name != "retired-1" || key.Field != "key" || len(key.Value) != 32 {
		t.Errorf("read %d bytes for %s, want 32 for key of retired-1", len(key.Value), key)
	}
	savedAt := secrets[0].CreationTimestamp
	for days, want := range map[int]bool{6: true, 8: false} {
		if got := key.MayReturn(savedAt.AddDate(0, 0, days)); got != want {
			t.Errorf("after %d days, MayReturn = %t, want %t", days, got, want)
		}
	}
}

func TestStoredTemplates_BrakesStayEngaged(t *testing.T) {
	statuses := map[string]templatesv1.TemplateInstanceStatus{}
	for _, instance := range decodeAll[templatesv1.TemplateInstance](t, templateObjects, "TemplateInstance") {
		statuses[instance.Name] = instance.Status
	}

	for name, brake := range map[string]templatesv1.BrakeStatus{
		"data":  statuses["braked"].DataBrake,
		"child": statuses["family"].ChildBrake,
	} {
		if !brake.Engaged || brake.Baseline == 0 {
			t.Errorf("the %s brake is %+v, want it engaged with a baseline", name, brake)
		}
	}
}
