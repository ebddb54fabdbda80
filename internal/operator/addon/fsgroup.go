package addon

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/internal/kube/fieldset"
)

// preserveModes sets fsGroupChangePolicy while it is needed, so that the kubelet does not make a restore's second copy of
// the files readable. It leaves a policy that the chart has chosen, and reports whether it has changed the Deployment.
// Such a change would restart running pods, so the policy is set when the addon is stopped, and removed at a later stop.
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
		if fieldset.Of(entry).Owns("spec", "template", "spec", "securityContext", "fsGroupChangePolicy") {
			managers = append(managers, entry.Manager)
		}
	}
	return managers
}
