package addon

import (
	"context"
	"slices"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine/preupgrade"
)

// This file decides which changes are upgrades in the sense of Helm's hooks.

// upgradedRevision describes the revision that applying a chart upgrades. It returns nil if no Deployment waits for a
// pre-upgrade Job. restored is set if a restore has written the spec.
func (r *planner) upgradedRevision(
	ctx context.Context,
	a *v1alpha1.ZaentrumAddon,
	chart v1alpha1.PlanChart,
	restored bool,
) (*preupgrade.Previous, error) {
	if len(a.Status.History) == 0 {
		return nil, nil
	}

	var waits bool
	switch target := rollbackTarget(a); {
	case !changesRevision(a, chart):
		edited, err := r.sourcesEdited(ctx, a)
		if err != nil {
			return nil, err
		}
		waits = a.Status.AwaitsPreUpgrade() || (edited && !r.backups.Restores(a))
	case target != nil:
		waits = target.AwaitsPreUpgrade // its Deployments never ran, and its migration is still due
	default:
		waits = !restored
	}

	if !waits {
		return nil, nil
	}
	return &preupgrade.Previous{Healthy: a.Status.History[0].Ready, Progress: a.Status.PreUpgrade}, nil
}

// upgradeAfterCopy returns engine.Request.UpgradedRevision for an addon that a copy or a restore has stopped. Only a restore
// of older data under the deployed chart waits for the pre-upgrade Jobs.
func upgradeAfterCopy(a *v1alpha1.ZaentrumAddon) func(context.Context, v1alpha1.PlanChart, bool) (*preupgrade.Previous, error) {
	if a.Annotations[v1alpha1.AnnotationAwaitsMigration] == "" {
		return nil
	}
	return func(context.Context, v1alpha1.PlanChart, bool) (*preupgrade.Previous, error) {
		return &preupgrade.Previous{Restored: true}, nil
	}
}

// sourcesEdited reports whether an object in valuesFrom has other content than the deployed revision read. A binding does
// not count, because the pods need its new connection at once.
func (r *planner) sourcesEdited(ctx context.Context, a *v1alpha1.ZaentrumAddon) (bool, error) {
	objects, err := r.valuesObjects(ctx, a)
	if err != nil {
		return false, err
	}

	deployed := &a.Status.History[0]
	return slices.ContainsFunc(deployed.Sources, func(source v1alpha1.RevisionSource) bool {
		isBinding := slices.ContainsFunc(boundServices(a), func(ref servicesv1.Ref) bool { return ref.BindingSecretName(a.Name) == source.Name })
		return !isBinding && objects.contentDigest(source, deployed.ValuesFrom) != source.Digest
	}), nil
}

// usesUpgradeHooks reports whether the hooks of a wrapped chart are rendered as for an upgrade. That holds for a new
// revision once the chart has been healthy. Each revision keeps its choice, also after a rollback.
func usesUpgradeHooks(a *v1alpha1.ZaentrumAddon, chart v1alpha1.PlanChart) bool {
	if len(a.Status.History) == 0 {
		return false
	}
	if !changesRevision(a, chart) {
		return a.Status.History[0].UpgradeHooks
	}
	if target := rollbackTarget(a); target != nil {
		return target.UpgradeHooks
	}
	return slices.ContainsFunc(a.Status.History, func(revision v1alpha1.Installation) bool {
		return revision.Ready && (revision.ChartName == "" || revision.ChartName == chart.Name)
	})
}

// changesRevision is isNewRevision for an addon with a history. It also holds for a preview, which has the generation of
// the stored addon.
func changesRevision(a *v1alpha1.ZaentrumAddon, chart v1alpha1.PlanChart) bool {
	applied := deployedChart(a, chart)
	if a.Spec.Suspend {
		return !revisionMatches(a.Status.History[0], a, applied)
	}
	return isNewRevision(a.Status.History, a, applied)
}

// rollbackTarget returns the revision that the spec restores, or nil.
func rollbackTarget(a *v1alpha1.ZaentrumAddon) *v1alpha1.Installation {
	number := a.RollbackTo()
	if request := a.AtomicRequest(); request.IsRollback() && !a.Spec.Suspend { // removing its digest makes another generation
		number = request.Revision
	}
	i := slices.IndexFunc(a.Status.History, func(revision v1alpha1.Installation) bool { return revision.Revision == number })
	if number == 0 || i < 0 {
		return nil
	}
	return &a.Status.History[i]
}
