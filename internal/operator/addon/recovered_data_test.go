package addon_test

import (
	"slices"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"

	"zaentrum.io/zae/api/v1alpha1"
)

// recoverClaim creates a PVC as a restore does for one that the addon does not render.
func (h *fixture) recoverClaim(addon string) *corev1.PersistentVolumeClaim {
	h.Helper()
	claim := &corev1.PersistentVolumeClaim{
		Namespace:   h.namespace,
		Name:        "recovered",
		Labels:      map[string]string{v1alpha1.LabelAddon: addon, v1alpha1.LabelManagedBy: v1alpha1.ManagedBy, v1alpha1.LabelBackupTask: "restore"},
		Annotations: map[string]string{v1alpha1.AnnotationOwner: v1alpha1.OwnerKept, v1alpha1.AnnotationKept: "true"},
		Spec: corev1.PersistentVolumeClaimSpec{
			AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
			Resources:   corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Gi")}},
		},
	}
	h.must(h.Create(h.Context(), claim))
	return claim
}

func (h *fixture) waitListedAsKept(addon, secret string, kept bool) {
	h.Helper()
	h.waitFor("the status to show whether "+secret+" is kept", func() bool {
		matches := func(s v1alpha1.ValuesSecret) bool { return s.Name == secret && s.Kept == kept }
		return slices.ContainsFunc(h.getAddon(addon).Status.ValuesSecrets, matches)
	})
}

func TestRecoveredClaim_RemovalKeepsTheKeys(t *testing.T) {
	t.Parallel()
	for name, exists := range map[string]bool{"while it exists": true, "not once it is deleted": false} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h := newFixture(t)
			h.installStateful()
			h.waitReconciled("db")
			recovered := h.recoverClaim("db")
			h.waitListedAsKept("db", generatedOfDB, true)
			if !exists {
				h.waitReconciled("db")
				h.must(h.Delete(t.Context(), recovered))
				h.waitListedAsKept("db", generatedOfDB, false)
			}

			h.deleteDB()
			var want []string
			if exists {
				want = []string{"db recovered 1Gi", "db " + generatedOfDB}
			}
			if got := h.listKept(); !slices.Equal(got, want) || h.exists(&corev1.Secret{}, generatedOfDB) != exists {
				t.Errorf("kept: got %q, want %q", got, want)
			}
			if h.exists(&corev1.PersistentVolumeClaim{}, "db-old") {
				t.Error("the addon's own PVC was kept too")
			}
			if got := h.exists(&corev1.ConfigMap{}, v1alpha1.RecordName("db")); got != exists {
				t.Errorf("the record, which restricts the next addon's access, exists: %t", got)
			}
		})
	}
}

func TestRecoveredClaim_KeepsSecretInputs(t *testing.T) {
	t.Parallel()
	for name, finalized := range map[string]bool{"finalized": true, "forced": false} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h := newFixture(t)
			a := h.create(h.exampleWithoutData(), v1alpha1.PhaseInstalling)
			h.waitAdopted(a, exampleValues)
			h.recoverClaim("example")
			h.waitListedAsKept("example", exampleValues, true)
			h.waitReconciled("example")

			h.stop()
			if !finalized {
				h.edit(a, "example", `{"metadata":{"finalizers":null}}`)
			}
			h.must(h.Delete(t.Context(), a))
			stray := h.secret("zaentrum-addon-other-values", "other", nil)
			expired := `{"metadata":{"annotations":{"` + v1alpha1.AnnotationUnreferencedSince + `":"` + time.Now().Add(-2*time.Hour).Format(time.RFC3339) + `"}}}`
			if !finalized {
				h.edit(&corev1.Secret{}, exampleValues, expired)
			}
			h.edit(stray, stray.Name, expired)
			h.start()
			h.waitDeleted("example")
			h.waitFor("a Secret without a PVC to be collected", func() bool { return !h.exists(&corev1.Secret{}, stray.Name) })

			secret := h.getSecret(exampleValues)
			if len(secret.OwnerReferences) > 0 || (finalized && secret.Labels[v1alpha1.LabelKeep] != "true") {
				t.Errorf("the Secret has the owners %v and the labels %v", secret.OwnerReferences, secret.Labels)
			}
		})
	}
}
