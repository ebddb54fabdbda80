package compat

import (
	"encoding/json"
	"path/filepath"
	"slices"
	"strconv"
	"testing"

	corev1 "k8s.io/api/core/v1"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// TestRecordRelease_TemplateKeys records these fixtures.
const (
	// firstBrakeObjects has the first saved key and data brake.
	firstBrakeObjects = "testdata/4ca1b493/template-objects.yaml"
	// kindBaselineObjects also has the first baselines by kind.
	kindBaselineObjects = "testdata/99aa7c78/template-objects.yaml"
)

func forEachBrakeFixture(t *testing.T, test func(t *testing.T, path string)) {
	t.Helper()
	for _, path := range []string{firstBrakeObjects, kindBaselineObjects} {
		t.Run(filepath.Base(filepath.Dir(path)), func(t *testing.T) { test(t, path) })
	}
}

func readStatuses(t *testing.T, path string) map[string]templatesv1.TemplateInstanceStatus {
	t.Helper()
	statuses := map[string]templatesv1.TemplateInstanceStatus{}
	for _, instance := range decodeAll[templatesv1.TemplateInstance](t, path, "TemplateInstance") {
		statuses[instance.Name] = instance.Status
	}
	return statuses
}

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

func TestStoredTemplates_SavedKeyMayReturn(t *testing.T) { forEachBrakeFixture(t, checkSavedKey) }

func checkSavedKey(t *testing.T, path string) {
	secrets := slices.DeleteFunc(decodeAll[corev1.Secret](t, path, "Secret"), func(s corev1.Secret) bool {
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

func TestStoredTemplates_BrakesStayEngaged(t *testing.T) { forEachBrakeFixture(t, checkBrakes) }

func checkBrakes(t *testing.T, path string) {
	statuses := readStatuses(t, path)
	for name, brake := range map[string]templatesv1.BrakeStatus{
		"data":  statuses["braked"].DataBrake,
		"child": statuses["family"].ChildBrake,
	} {
		if !brake.Engaged || brake.Baseline == 0 {
			t.Errorf("the %s brake is %+v, want it engaged with a baseline", name, brake)
		}
	}
}

// The instance mixed had five ConfigMaps and two Secrets as data, and the children of family had four Secrets.
func TestStoredTemplates_BaselinesByKind(t *testing.T) {
	statuses := readStatuses(t, kindBaselineObjects)
	for _, tt := range []struct {
		name  string
		brake templatesv1.BrakeStatus
		kind  string
		count int
		holds bool
	}{
		{"all Secrets", statuses["mixed"].DataBrake, "Secret", 2, true},
		{"most ConfigMaps", statuses["mixed"].DataBrake, "ConfigMap", 3, true},
		{"a minority of the ConfigMaps", statuses["mixed"].DataBrake, "ConfigMap", 2, false},
		{"half of the children's Secrets", statuses["family"].ChildBrake, "Secret", 2, false},
	} {
		var deleted []manifest.ID
		for i := range tt.count {
			deleted = append(deleted, manifest.ID{APIVersion: "v1", Kind: tt.kind, Name: strconv.Itoa(i)})
		}
		if got := template.Brake(tt.brake).HoldsOnlyByKind(template.Deletions{Counted: deleted, TopLevel: true}, recordedAt); got != tt.holds {
			t.Errorf("%s: the brake %+v holds: %t, want %t", tt.name, tt.brake, got, tt.holds)
		}
	}
}
