package plan

import (
	"fmt"
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/fault"
)

// A protected PVC is one that the chart no longer renders, and that zaentrum.io/keep-data keeps from being pruned. Unlike
// the kept data of a removed addon, it still belongs to its addon, and stays in status.pendingPrune.

// ProtectsClaim reports whether an addon with these annotations protects an obsolete PVC. rollback is its
// UnfinishedRollback, or nil: that still deletes the PVCs that the failed install created.
func ProtectsClaim(annotations map[string]string, rollback *v1alpha1.AtomicRequest, claim string) bool {
	ofFailedInstall := rollback != nil && !slices.Contains(rollback.VolumeClaims, claim)
	return annotations[v1alpha1.AnnotationKeepData] == "true" && !ofFailedInstall
}

// UnfinishedRollback returns the atomic request that has rolled an addon back, until the restored revision is healthy.
// The request itself applies until the spec changes, and a values Secret can add and drop a PVC long before that.
func UnfinishedRollback(a *v1alpha1.ZaentrumAddon) *v1alpha1.AtomicRequest {
	request := a.AtomicRequest()
	if !request.IsRollback() {
		return nil
	}

	history := a.Status.History
	finished := len(history) > 0 && history[0].Ready && history[0].Generation > request.Generation
	if finished {
		return nil
	}
	return request
}

// ProtectedClaims returns the protected PVCs among the objects that an addon no longer renders.
func ProtectedClaims(a *v1alpha1.ZaentrumAddon, obsolete []v1alpha1.ObjectRef) (protected []v1alpha1.ObjectRef) {
	for _, claim := range Data(obsolete) {
		if ProtectsClaim(a.Annotations, UnfinishedRollback(a), claim.Name) {
			protected = append(protected, claim)
		}
	}
	return protected
}

// DescribeProtected names protected PVCs, how to use them again, and both ways to delete them. It returns "" if there are none.
func DescribeProtected(namespace string, claims []v1alpha1.ObjectRef) string {
	const ways = "remove the annotation " + v1alpha1.AnnotationKeepData + " or run: kubectl delete -n %s pvc %s"
	if len(claims) == 0 {
		return ""
	}
	if len(claims) == 1 {
		const one = "%s is no longer rendered, but is kept; to use it again, revert the change; to delete it, " + ways
		return fmt.Sprintf(one, claims[0], namespace, claims[0].Name)
	}

	var names []string
	for _, claim := range claims {
		names = append(names, claim.String())
	}
	const several = "%s are no longer rendered, but are kept; to use them again, revert the change; to delete them, " + ways
	return fmt.Sprintf(several, fault.JoinFirst(names), namespace, "NAME")
}
