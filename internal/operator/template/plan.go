package template

import (
	"context"
	"fmt"
	"slices"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
	"zaentrum.io/zae/internal/template/prune"
)

// plan reports what converge would do.
func (p *pass) plan(ctx context.Context, scopes inventory) error {
	p.state.drift = driftBackoff{}
	p.state.timers = prune.Timers{}
	p.result.obsolete = obsoleteData{}
	changes, err := p.dryRun(ctx)
	if err != nil {
		return err
	}

	situation, err := p.situation(ctx, prune.Applied)
	if err != nil {
		return err
	}

	forecast := prune.Forecast(situation)
	outcome := func(action prune.Action) manifest.Set {
		return forecast.Select(func(d prune.Decision) bool { return d.Outcome() == action })
	}
	plan := &templatesv1.Plan{Data: template.ListData(forecast.Data(), maxListed), Unchanged: p.countRendered()}
	missing := slices.DeleteFunc(slices.Clone(p.partial.missing), p.failed)
	plan.Unchanged -= len(changes.Creates) + len(changes.Changes) + len(p.partial.patches) + len(missing) + len(p.failures)

	add := func(action templatesv1.Action, paths []string, ids ...manifest.ID) {
		for _, id := range ids {
			plan.Add(templatesv1.Change{
				Action:     action,
				APIVersion: id.APIVersion,
				Kind:       id.Kind,
				Namespace:  id.Namespace,
				Name:       id.Name,
				Fields:     slices.Clone(first(paths, maxFields)),
			})
		}
	}

	// Deletions come first, so that they survive truncation.
	add(templatesv1.ActionDelete, nil, template.QualifiedIDs(outcome(prune.Delete))...)
	add(templatesv1.ActionOrphan, nil, template.QualifiedIDs(outcome(prune.Orphan))...)
	for _, change := range changes.Changes {
		if change.Rerun {
			add(templatesv1.ActionReplace, change.Fields, change.ID)
		}
	}

	owner := p.fieldOwner()
	for _, live := range outcome(prune.Release) {
		id := live.QualifiedID()
		add(templatesv1.ActionRelease, owner.Changed(live, owner.Release(live, slices.Contains(p.ids, id))), id)
	}

	for _, change := range changes.Changes {
		if !change.Rerun {
			add(templatesv1.ActionUpdate, change.Fields, change.ID)
		}
	}

	for _, patch := range p.partial.patches {
		add(templatesv1.ActionUpdate, owner.Changed(patch.live, patch.result), patch.live.QualifiedID())
	}

	add(templatesv1.ActionCreate, nil, changes.Creates...)
	plan.Changes = first(plan.Changes, maxListed)

	message := fmt.Sprintf("suspended: %d to create, %d to update, %d to delete, %d to orphan", plan.Create, plan.Update, plan.Delete, plan.Orphan)
	if plan.Replace > 0 {
		message += fmt.Sprintf(", %d to replace", plan.Replace)
	}
	if plan.Data != nil {
		message += "; the deletions include " + describeData(plan.Data)
	}
	if len(p.failures) > 0 {
		message += "; " + countObjects(len(p.failures)) + " would fail"
		p.requeue(p.MaxRetryDelay) // no event reports that a failure is resolved
	}

	if len(missing) > 0 {
		message += "; waiting for " + summarize(missing) + " to exist"
	}
	if blocker := forecast.Blocker(); blocker != "" {
		kept := forecast.Select(func(d prune.Decision) bool { return d.Blocker != "" })
		message += "; keeping " + summarize(template.QualifiedIDs(kept)) + untilRendered(blocker)
	}
	if forecast.Held(0) != nil {
		message += "; the deletions will need approval"
	}

	p.setPhase(templatesv1.PhasePlanned, "Suspended", message)
	p.status.Plan = plan
	return p.refreshOutputs(ctx, scopes)
}
