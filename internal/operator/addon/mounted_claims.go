package addon

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/operator"
)

// A failed atomic install deletes the PVCs that it has created, but only those that no ready pod has mounted. The API
// server decides from the status, which is out of date while the operator is down, so the revision may have served users.

// trackNewClaims follows the use of the PVCs that a plan is about to create.
func (r *reconciler) trackNewClaims(a *v1alpha1.ZaentrumAddon, next *v1alpha1.Plan) {
	for _, claim := range plan.Data(next.Changes.Added) {
		r.mounts.Track(client.ObjectKeyFromObject(a), claim.Name)
	}
}

func (r *reconciler) mayHaveBeenUsed(a *v1alpha1.ZaentrumAddon, claim string) bool {
	return !r.mounts.NeverUsed(client.ObjectKeyFromObject(a), claim)
}

// spareUsedClaims removes the PVCs that may have been used from those that an atomic rollback deletes. It changes the
// stored request, so that the status and its readers agree with the prune.
func (r *reconciler) spareUsedClaims(ctx context.Context, a *v1alpha1.ZaentrumAddon) error {
	used := func(claim string) bool { return r.mayHaveBeenUsed(a, claim) }
	if !slices.ContainsFunc(plan.ClaimPolicyOf(a).OfFailedInstall, used) {
		return nil
	}

	request := a.AtomicRequest()
	request.AddedClaims = slices.DeleteFunc(request.AddedClaims, used)
	encoded, _ := json.Marshal(request) // cannot fail

	patched := a.DeepCopy()
	patched.Annotations[v1alpha1.AnnotationAtomic] = string(encoded)
	if err := r.client.Patch(ctx, patched, operator.OptimisticPatch(a)); err != nil {
		return fmt.Errorf("update the PVCs of the atomic rollback: %w", err)
	}
	a.ObjectMeta = patched.ObjectMeta
	r.state(a).recordWrite(a, r.now())
	return nil
}
