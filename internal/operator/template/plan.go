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
func (p *pass) plan(ctx context.Context, desired *render, observed observation, keys liveKeys, scopes inventory) error {
	p.state.drift = driftBackoff{}
	p.state.timers = prune.Timers{}
	p.result.obsolete = obsoleteData{}
	changes, err := p.writer.dryRun(ctx, desired, observed, keys)
	if err != nil {
		return err
	}

	facts, err := p.pruner.assess(ctx, desired, changes.observed, pruneRequest{mode: prune.Applied})
	if err != nil {
		return err
	}

	forecast := prune.Forecast(facts.Situation)
	outcome := func(action prune.Action) manifest.Set {
		return forecast.Select(func(d prune.Decision) bool { return d.Outcome() == action })
	}
	plan := &templatesv1.Plan{Data: template.ListData(forecast.Data(), maxListed), Unchanged: desired.count()}
	missing := slices.DeleteFunc(slices.Clone(observed.partial.missing), p.failures.has)
	plan.Unchanged -= len(changes.Creates) + len(changes.Changes) + len(changes.patches) + len(missing) + p.failures.count()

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

	owner := fieldOwnerOf(p.instance)
	for _, live := range outcome(prune.Release) {
		id := live.QualifiedID()
		add(templatesv1.ActionRelease, owner.Changed(live, owner.Release(live, slices.Contains(desired.ids, id))), id)
	}

	for _, change := range changes.Changes {
		if !change.Rerun {
			add(templatesv1.ActionUpdate, change.Fields, change.ID)
		}
	}

	for _, patch := range changes.patches {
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
	if p.failures.count() > 0 {
		message += "; " + countObjects(p.failures.count()) + " would fail"
		p.schedule().requeue(p.MaxRetryDelay) // no event reports that a failure is resolved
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

	p.status.setPhase(templatesv1.PhasePlanned, "Suspended", message)
	p.status.Plan = plan
	return p.refreshOutputs(ctx, desired, scopes)
}
