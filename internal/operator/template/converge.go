package template

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/apply"
	"zaentrum.io/zae/internal/manifest"
	"zaentrum.io/zae/internal/template"
)

// converge applies the desired objects and prunes the rest. Every check precedes the first write.
func (p *pass) converge(ctx context.Context, scopes inventory) error {
	if p.template.Spec.Sync == v1alpha1.SyncStrict {
		if err := p.webhook.ready(ctx); err != nil {
			return because("WebhookUnavailable", err)
		}
	}
	changes, err := p.dryRun(ctx)
	if err != nil {
		return err
	}
	removal, err := p.classify(ctx)
	if err != nil {
		return err
	}
	if len(p.replacements) > 0 {
		return p.replace(ctx)
	}
	if err := p.beforeApply(ctx, scopes, changes, removal); err != nil {
		return err
	}
	report, err := p.apply(ctx, changes)
	if err != nil {
		return err
	}
	if err := p.setOutputs(report.Live); err != nil {
		return err
	}
	// A desired object can stay Terminating for days. Delay pruning only for objects of the same kind, which it may be
	// replacing. Other kinds are pruned now, so that revoking access is not delayed.
	removal.Deletes, removal.Orphans = exceptKindsOf(removal.Deletes, report.Waiting), exceptKindsOf(removal.Orphans, report.Waiting)
	held, pending, err := p.prune(ctx, removal)
	if err != nil {
		return err
	}
	if held != nil {
		p.status.Objects = len(p.desired) + held.Count
		p.setHeld(held)
		return nil
	}
	if len(report.Waiting) > 0 {
		message := "waiting for the deletion of " + summarize(report.Waiting) + " before recreating it"
		return waitingError(message + describePending(pending))
	}
	if p.unwatched { // a kind's CRD was missing earlier in this pass; requeue to watch that kind
		p.requeue(coalesceDelay)
	}
	p.status.Applied, p.status.Objects = true, len(p.desired)
	p.setReady(pending)
	return p.shrinkInventory(ctx, scopes)
}

// dryRun first assumes that uncached objects do not exist, which saves a GET for each. That is safe because a create
// fails if the object exists. A new instance with one object needs no dry run at all, unless its first attempt fails.
func (p *pass) dryRun(ctx context.Context) (*apply.Changeset, error) {
	p.cluster.SkipSingleCreateDryRun = p.status.Phase == "" && len(p.status.Kinds) == 0 && !p.instance.Spec.Suspend
	p.markAdopted()
	changes, err := p.cluster.DryRun(ctx, p.owner, p.desired, p.observed, p.instance.Spec.Suspend)
	if isConflict(err) {
		if p.observed, err = p.cluster.Observe(ctx, p.owner, p.ids); err != nil {
			return nil, err
		}
		p.markAdopted()
		changes, err = p.cluster.DryRun(ctx, p.owner, p.desired, p.observed, false)
	}
	switch {
	case err != nil:
		return nil, err
	case len(changes.Foreign) > 0:
		return nil, because("OwnershipConflict", fmt.Errorf("%s: already exists and is not managed by this instance; to adopt it, annotate it with %s=%s (%s)",
			summarize(changes.Foreign), v1alpha1.AnnotationAdopt, p.instance.Key(), adoptionWarning(changes.Foreign)))
	}
	return changes, p.checkRefusals(changes.Refused)
}

func adoptionWarning(ids []manifest.ID) string {
	if slices.ContainsFunc(ids, func(id manifest.ID) bool { return !id.IsData() }) {
		return "an adopted object is deleted when it is no longer rendered, unless it holds data or has " + v1alpha1.AnnotationDeletionPolicy + "=Orphan"
	}
	return "adopted data is kept when it is no longer rendered, unless it has " + v1alpha1.AnnotationDeletionPolicy + "=Delete"
}

// beforeApply stores what a teardown and the brake need, in case the controller crashes during the apply. A small apply
// that replaces nothing needs no status write.
func (p *pass) beforeApply(ctx context.Context, scopes inventory, changes *apply.Changeset, removal template.Removal) error {
	if err := p.storeInventory(ctx, scopes); err != nil {
		return err
	}
	p.status.Brake.Baseline = p.baseline(removal.Deletes)
	stored := p.instance.Status
	large := len(p.desired)+len(scopes) > maxListed && !reflect.DeepEqual(stored.Kinds, p.status.Kinds)
	replaces := len(changes.Creates) > 0 && stored.Brake.Baseline != p.status.Brake.Baseline
	if !large && !replaces {
		return nil
	}
	p.setPhase(v1alpha1.PhasePending, "Applying", "applying "+countObjects(len(p.desired)))
	return p.writeStatus(ctx)
}

func (p *pass) apply(ctx context.Context, changes *apply.Changeset) (apply.Report, error) {
	report, err := p.cluster.Apply(ctx, p.owner, changes)
	p.Telemetry.Changed("applied", report.Applied)
	if p.state.drift.converged && len(report.Applied) > 0 && len(changes.Creates)+len(changes.Changes) > 0 {
		p.state.drift.record(p.Now())
		p.Telemetry.Changed("reverted", report.Applied)
		p.event(corev1.EventTypeWarning, "DriftCorrected", "restored "+summarize(report.Applied))
	}
	switch {
	case err != nil:
		return report, err
	case len(report.Refused) > 0:
		return report, errors.New(summarize(report.Refused))
	case len(report.Waiting) == 0:
		p.state.drift.converged = true
	}
	return report, nil
}
