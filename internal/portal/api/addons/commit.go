package addons

import (
	"context"
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/cluster"
)

// Step is one write of a controller. It stores the controller's next state together with its effect, so any replica can
// continue after a crash and none needs to be the leader.
type Step struct {
	// User is recorded as the author of a new spec.
	User string
	// Spec, unless nil, has the new chart, values, valuesFrom and route.
	Spec *v1alpha1.ZaentrumAddonSpec
	// RollbackTo is the revision that Spec restores, or 0.
	RollbackTo int64
	// Precondition, unless nil, must hold for the stored addon.
	Precondition func(*v1alpha1.ZaentrumAddon) bool
	// Annotate stores the controller's state. generation is the one that results from the write.
	Annotate func(r *cluster.Resource, generation int64)
}

var errStale = fault.New(fault.Conflict, "the addon has changed since it was observed")

// isCurrent reports whether a controller's decision about observed also holds for live.
func isCurrent(observed, live *v1alpha1.ZaentrumAddon) bool {
	state := []string{v1alpha1.AnnotationAtomic, v1alpha1.AnnotationAutoUpdate, v1alpha1.AnnotationAutoUpdateStatus}
	return live.UID == observed.UID && live.Generation == observed.Generation &&
		!slices.ContainsFunc(state, func(key string) bool { return live.Annotations[key] != observed.Annotations[key] })
}

// Commit writes a step. It fails with a conflict if the spec or a controller's state has changed since observed was read.
func (s *Service) Commit(ctx context.Context, observed *v1alpha1.ZaentrumAddon, step Step) error {
	_, err := s.write(ctx, mutation{
		name:       observed.Name,
		user:       step.User,
		rollbackTo: step.RollbackTo,
		stamp:      step.Annotate,
		validate: func(live *v1alpha1.ZaentrumAddon) error {
			if !isCurrent(observed, live) {
				return errStale
			}
			if step.Precondition != nil && !step.Precondition(live) {
				return errStale
			}
			return nil
		},
		change: func(live *v1alpha1.ZaentrumAddonSpec) {
			if step.Spec == nil {
				return
			}
			live.Chart = step.Spec.Chart
			live.ValuesFrom = step.Spec.ValuesFrom
			live.Route = step.Spec.Route
			if v1alpha1.ValuesDigest(live.Values) != v1alpha1.ValuesDigest(step.Spec.Values) {
				live.Values = step.Spec.Values
			}
		},
		annotate: func(r *cluster.Resource) {
			if step.Spec != nil && step.RollbackTo == 0 { // a revision's origin is already recorded
				originOf(observed).record(r, step.Spec.Chart.Ref)
			}
		},
	})

	return err
}

// DeleteKeepingValues deletes an addon for a controller, under the same condition as Commit. A temporary addon keeps nothing.
func (s *Service) DeleteKeepingValues(ctx context.Context, observed *v1alpha1.ZaentrumAddon) error {
	r, err := s.Cluster.Get(ctx, observed.Name)
	if err != nil {
		return err
	}
	if !isCurrent(observed, &r.Addon) || r.Addon.DeletionTimestamp != nil {
		return errStale
	}
	_, err = s.deleteAddon(ctx, observed.Name, deletion{keepValues: !r.Addon.LeavesNothing(), generation: &observed.Generation})
	return err
}
