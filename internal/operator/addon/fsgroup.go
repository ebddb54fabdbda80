package addon

import (
	"bytes"
	"encoding/json"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// preserveModes keeps the kubelet from making a restore's second copy of the files readable, unless the chart has chosen a policy.
// It reports whether it has changed the Deployment. That would roll the pods, so one stop sets the policy and a later one removes it.
func preserveModes(d *appsv1.Deployment, needed bool) bool {
	pod := &d.Spec.Template.Spec
	security := pod.SecurityContext
	if security == nil {
		return false
	}
	// Admission may assign an fsGroup that the template lacks.
	hasClaim := slices.ContainsFunc(pod.Volumes, func(v corev1.Volume) bool { return v.PersistentVolumeClaim != nil })
	switch {
	case needed && hasClaim && security.FSGroupChangePolicy == nil:
		security.FSGroupChangePolicy = new(corev1.FSGroupChangeOnRootMismatch)
	case !needed && slices.Equal(policyManagers(d.ManagedFields), []string{stopManager}):
		security.FSGroupChangePolicy = nil
	default:
		return false
	}
	return true
}

// policyManagers returns the field managers of fsGroupChangePolicy.
func policyManagers(entries []metav1.ManagedFieldsEntry) (managers []string) {
	for _, entry := range entries {
		fields, _ := json.Marshal(entry.FieldsV1) // decoded from JSON, so it cannot fail
		if bytes.Contains(fields, []byte(`"f:fsGroupChangePolicy"`)) {
			managers = append(managers, entry.Manager)
		}
	}
	return managers
}
