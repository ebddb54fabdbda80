package resources

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
)

// IsRecoveredData reports whether a restore created a PVC as kept data, and no addon owns it.
func IsRecoveredData(claim metav1.Object) bool {
	isKept := claim.GetAnnotations()[v1alpha1.AnnotationOwner] == v1alpha1.OwnerKept
	return isKept && claim.GetLabels()[v1alpha1.LabelBackupTask] != "" && claim.GetDeletionTimestamp() == nil
}
