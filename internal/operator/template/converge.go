package template

import (
	"context"
	"fmt"
	"maps"
	"reflect"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/template"
	"zaentrum.io/zae/internal/template/prune"
)

// Changed objects are dry-run first, unless they need a Namespace, role or CRD from the same render. If a write fails,
// earlier writes remain and only grants and keys are pruned; see revoke. While a desired object is still terminating,
// objects of its kind are not pruned, except for grants.

// converge applies the desired objects and prunes the rest. Every check precedes the first apply.
func (p *pass) converge(ctx context.Context, scopes inventory) error {
	if p.template.Spec.Sync == templatesv1.SyncStrict {
		if err := p.webhook.ready(ctx); err != nil {
			return because("WebhookUnavailable", err)
		}
	}

	changes, err := p.dryRun(ctx)
	if err != nil {
		return err
	}
	if p.keys.saveBeforeApply(ctx) {
		if changes, err = p.dryRun(ctx); err != nil {
			return err
		}
	}
	if err := p.beforeApply(ctx, scopes, changes); err != nil {
		return err
	}

	report, err := p.apply(ctx, changes)
	if err != nil {
		return err
	}
	if err := p.resumeChildren(ctx, report.Live); err != nil {
		return err
	}

	p.status.ChartDigest = p.state.chart.digest
	p.publishData(ctx, template.CountData(report.Live))
	p.setAppliedObjects(report.Live)
	if err := p.setOutputs(report.Live); err != nil {
		return err
	}
	if err := p.prune(ctx, prune.Applied, report.Waiting...); err != nil {
		return err
	}
	if err := p.keys.settle(ctx); err != nil {
		return err
	}

	held := p.pruned.Held(maxListed)
	pending := p.pruned.Pending(maxListed)
	awaitsRelatives := len(p.pruned.Staying()) > 0 && (p.others.Unsettled || p.pruned.Has(prune.GrantWait))
	switch {
	case held != nil:
		p.status.Objects = p.countRendered() + held.Count
		p.setHeld(held)
		if len(p.failures) > 0 { // no event reports that a failure is resolved
			p.requeue(p.MaxRetryDelay)
		}
		return nil
	case len(p.failures) > 0:
		return p.partlyApplied(ctx, scopes)
	case p.keys.unsaved != nil:
		return p.keys.unsaved
	case len(report.Waiting) > 0:
		return waitingError("waiting for the deletion of " + summarize(report.Waiting) + " before recreating it" + p.describePending(pending))
	case len(p.partial.missing) > 0:
		p.status.Objects = p.countRendered() - len(p.partial.missing)
		p.setWaiting("waiting for "+summarize(p.partial.missing)+" to exist, because the instance owns only its fields", pending)
	case awaitsRelatives:
		p.setWaiting("applied "+countObjects(p.countRendered()), pending)
	default:
		p.status.Applied = true
		p.status.Objects = p.countRendered()
		p.setReady(pending)
		p.reportChildren(report.Live)
	}

	if p.unwatched { // a kind's CRD was missing earlier in this pass; requeue to watch that kind
		p.requeue(coalesceDelay)
	}
	return p.shrinkInventory(ctx, scopes)
}

func (p *pass) countRendered() int { return len(p.ids) + len(p.partial.desired) }

// partlyApplied ends a pass with isolated failures.
func (p *pass) partlyApplied(ctx context.Context, scopes inventory) error {
	missing := slices.DeleteFunc(slices.Clone(p.partial.missing), p.failed)
	p.status.Objects = p.countRendered() - len(p.failures) - len(missing)
	prefix := fmt.Sprintf("applied %d of %s", p.status.Objects, countObjects(p.countRendered()))
	kept := p.pruned.Select(func(d prune.Decision) bool { return d.Reason == prune.NearFailure && (d.Fields || !d.Orphan) })
	if len(kept) > 0 {
		prefix += fmt.Sprintf(", postponed pruning %s (%s)", countObjects(len(kept)), summarize(template.QualifiedIDs(kept)))
	}
	if err := p.shrinkInventory(ctx, scopes); err != nil {
		return err
	}
	return p.failuresError(prefix + "; ")
}

// dryRun first assumes that uncached objects do not exist, which saves a GET for each. That is safe because a create
// fails if the object exists. A new instance with one object needs no dry run at all, unless its first attempt fails.
func (p *pass) dryRun(ctx context.Context) (*apply.Changeset, error) {
	isNew := p.status.Phase == "" && len(p.status.Kinds) == 0
	p.cluster.SkipSingleCreateDryRun = isNew && len(p.partial.desired)+len(p.keys.existing) == 0 && !p.instance.Spec.Suspend
	p.markAdopted()
	changes, err := p.cluster.DryRun(ctx, p.owner, p.desired, p.observed, p.instance.Spec.Suspend)
	if isConflict(err) {
		if p.observed, err = p.cluster.Observe(ctx, p.owner, template.QualifiedIDs(p.desired)); err != nil {
			return nil, err
		}
		p.markAdopted()
		changes, err = p.cluster.DryRun(ctx, p.owner, p.desired, p.observed, false)
	}
	if err != nil {
		return nil, err
	}

	p.recordForeign(changes.Foreign...)
	p.recordRefused(changes.Refused...)
	if err := p.checkFailures(); err != nil {
		return nil, err
	}
	if err := p.keys.checkCreates(changes.Creates); err != nil {
		return nil, err
	}
	if p.skipDependents(changes.Creates) {
		return p.dryRun(ctx)
	}

	if err := p.dryRunPartial(ctx, changes); err != nil {
		return nil, err
	}
	return changes, p.checkFailures()
}

// beforeApply stores what a teardown and the brake need, in case the controller crashes during the apply. A small apply
// that replaces nothing needs no status write.
func (p *pass) beforeApply(ctx context.Context, scopes inventory, changes *apply.Changeset) error {
	situation, err := p.situation(ctx, prune.Applied)
	if err != nil {
		return err
	}
	if err := p.storeInventory(ctx, scopes); err != nil {
		return err
	}

	plan := prune.Decide(situation)
	before := plan.Brakes(func(*prune.Object) bool { return false })
	p.status.Brake.Baseline = before.Objects.Baseline
	p.status.DataBrake.Baseline = before.Data.Baseline
	p.status.DataBrake.BaselineByKind = before.Data.BaselineByKind
	p.startChildBaseline(ctx, plan)

	stored := p.instance.Status
	large := p.countRendered()+len(scopes) > maxListed && !reflect.DeepEqual(stored.Kinds, p.status.Kinds)
	newBaseline := !sameBaseline(stored.Brake, p.status.Brake) ||
		!sameBaseline(stored.DataBrake, p.status.DataBrake) ||
		!sameBaseline(stored.ChildBrake, p.status.ChildBrake)
	replaces := len(changes.Creates) > 0 && newBaseline
	if !large && !replaces {
		return nil
	}
	p.setPhase(templatesv1.PhasePending, "Applying", "applying "+countObjects(p.countRendered()))
	return p.writeStatus(ctx)
}

func sameBaseline(a, b templatesv1.BrakeStatus) bool {
	return a.Baseline == b.Baseline && maps.Equal(a.BaselineByKind, b.BaselineByKind)
}

func (p *pass) apply(ctx context.Context, changes *apply.Changeset) (apply.Report, error) {
	report, err := p.write(ctx, changes)
	p.announceWrites(changes, report) // after an error, the report has the writes so far
	p.state.rendered.noteWritten(report.Applied)
	if err != nil {
		return report, err
	}
	if err := p.checkFailures(); err != nil {
		return report, err
	}
	if len(report.Waiting) == 0 {
		p.state.drift.converged = true
		p.state.drift.except = sets.KeySet(p.failures).Insert(p.partial.missing...)
	}
	return report, nil
}

// write applies the whole objects, and then the partial ones.
func (p *pass) write(ctx context.Context, changes *apply.Changeset) (apply.Report, error) {
	report, err := p.cluster.Apply(ctx, p.owner, changes)
	p.recordRefused(report.Refused...) // including those that preceded an error
	if err != nil {
		return report, err
	}
	err = p.applyPartial(ctx, &report)
	return report, err
}

// announceWrites counts the writes, and records events for replacements and corrected drift.
func (p *pass) announceWrites(changes *apply.Changeset, report apply.Report) {
	p.Telemetry.Changed("applied", report.Applied)
	p.announce("Replaced", "replacing ", report.Rerun)
	p.announceRandomChanges(changes.Changes, report.Applied)
	drift := &p.state.drift
	restored := slices.DeleteFunc(slices.Clone(report.Applied), drift.except.Has)
	visible := len(changes.Creates)+len(changes.Changes)+len(p.partial.patches) > 0
	if drift.converged && len(restored) > 0 && visible {
		drift.record(p.Now())
		p.Telemetry.Changed("reverted", restored)
		p.event(corev1.EventTypeWarning, "DriftCorrected", "restored "+summarize(restored))
	}
}
