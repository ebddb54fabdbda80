package template

import (
	"context"
	"fmt"
	"maps"
	"reflect"
	"slices"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
	"zaentrum.io/zae/internal/template/prune"
)

// Changed objects are dry-run first, unless they need a Namespace, role or CRD from the same render. If a write fails,
// earlier writes remain and only grants and keys are pruned; see revoke. While a desired object is still terminating,
// objects of its kind are not pruned, except for grants.

// converge applies the desired objects and prunes the rest. Every check precedes the first apply.
func (p *pass) converge(ctx context.Context, desired *render, observed observation, keys liveKeys, scopes inventory) error {
	if err := p.narrowOrphanedProjects(ctx, desired); err != nil {
		return err
	}
	if desired.template.Spec.Sync == templatesv1.SyncStrict {
		if err := p.webhook.ready(ctx); err != nil {
			return because("WebhookUnavailable", err)
		}
	}

	changes, err := p.writer.dryRun(ctx, desired, observed, keys)
	if err != nil {
		return err
	}
	saveErr := p.keys.saveBeforeApply(ctx, desired, changes.observed, keys) // checked last, so that it delays no revocation
	if saveErr != nil {
		if changes, err = p.writer.dryRun(ctx, desired, changes.observed, keys); err != nil {
			return err
		}
	}
	if err := p.beforeApply(ctx, desired, scopes, changes); err != nil {
		return err
	}

	report, err := p.writer.apply(ctx, desired, changes)
	if err != nil {
		return err
	}
	if err := p.afterApply(ctx, desired, report.Live); err != nil {
		return err
	}

	pruned, err := p.pruner.prune(ctx, desired, changes.observed, pruneRequest{mode: prune.Applied, terminating: report.Waiting})
	if err != nil {
		return err
	}
	if err := p.keys.settle(ctx, keys.saved); err != nil {
		return err
	}
	if saveErr == nil && p.failures.count()+len(report.Waiting) == 0 {
		if err := p.keys.unshare(ctx, keys.Resumed); err != nil {
			return err
		}
	}

	missing := observed.partial.missing
	held := pruned.Held(maxListed)
	pending := pruned.Pending(maxListed)
	awaitsRelatives := len(pruned.Staying()) > 0 && (pruned.others.Unsettled || pruned.Has(prune.GrantWait))
	switch {
	case held != nil:
		p.status.Objects = desired.count() + held.Count
		p.status.setHeld(pruned, held)
		if p.failures.count() > 0 { // no event reports that a failure is resolved
			p.schedule().requeue(p.MaxRetryDelay)
		}
		return nil
	case p.failures.count() > 0:
		return p.partlyApplied(ctx, desired, observed, pruned, scopes)
	case saveErr != nil:
		return saveErr
	case len(report.Waiting) > 0:
		return waitingError("waiting for the deletion of " + summarize(report.Waiting) + " before recreating it" + p.status.describePending(pruned, pending))
	case len(missing) > 0:
		p.status.Objects = desired.count() - len(missing)
		p.status.setWaiting(pruned, "waiting for "+summarize(missing)+" to exist, because the instance owns only its fields", pending)
	case awaitsRelatives:
		p.status.setWaiting(pruned, "applied "+countObjects(desired.count()), pending)
	default:
		p.status.Applied = true
		p.status.Objects = desired.count()
		p.status.setReady(pruned, pending)
		p.status.reportChildren(report.Live)
	}

	if observed.unwatched { // a kind's CRD was missing earlier in this pass; requeue to watch that kind
		p.schedule().requeue(coalesceDelay)
	}
	return p.shrinkInventory(ctx, desired, scopes)
}

// afterApply shares the applied objects with the other instances, and describes them in the status.
func (p *pass) afterApply(ctx context.Context, desired *render, live manifest.Set) error {
	if err := p.resumeChildren(ctx, live); err != nil {
		return err
	}
	p.status.ChartDigest = p.state.chart.digest
	p.result.publishData(ctx, template.CountData(live))
	p.status.setAppliedObjects(live)
	return p.setOutputs(desired, live)
}

// partlyApplied ends a pass with isolated failures.
func (p *pass) partlyApplied(ctx context.Context, desired *render, observed observation, pruned pruning, scopes inventory) error {
	missing := slices.DeleteFunc(slices.Clone(observed.partial.missing), p.failures.has)
	p.status.Objects = desired.count() - p.failures.count() - len(missing)
	prefix := fmt.Sprintf("applied %d of %s", p.status.Objects, countObjects(desired.count()))
	kept := pruned.Select(func(d prune.Decision) bool { return d.Reason == prune.NearFailure && (d.Fields || !d.Orphan) })
	if len(kept) > 0 {
		prefix += fmt.Sprintf(", postponed pruning %s (%s)", countObjects(len(kept)), summarize(template.QualifiedIDs(kept)))
	}
	if err := p.shrinkInventory(ctx, desired, scopes); err != nil {
		return err
	}
	return p.failures.err(prefix + "; ")
}

// beforeApply stores what a teardown and the brake need, in case the controller crashes during the apply. A small apply
// that replaces nothing needs no status write.
func (p *pass) beforeApply(ctx context.Context, desired *render, scopes inventory, changes changeset) error {
	facts, err := p.pruner.assess(ctx, desired, changes.observed, pruneRequest{mode: prune.Applied})
	if err != nil {
		return err
	}
	if err := p.store.storeInventory(ctx, scopes, desired.objects, changes.observed.Owned); err != nil {
		return err
	}

	plan := prune.Decide(facts.Situation)
	before := plan.Brakes(func(*prune.Object) bool { return false })
	p.status.Brake.Baseline = before.Objects.Baseline
	p.status.DataBrake.Baseline = before.Data.Baseline
	p.status.DataBrake.BaselineByKind = before.Data.BaselineByKind
	p.brake.startBaseline(ctx, facts.family, plan)

	stored := p.instance.Status
	large := desired.count()+len(scopes) > maxListed && !reflect.DeepEqual(stored.Kinds, p.status.Kinds)
	newBaseline := !sameBaseline(stored.Brake, p.status.Brake) ||
		!sameBaseline(stored.DataBrake, p.status.DataBrake) ||
		!sameBaseline(stored.ChildBrake, p.status.ChildBrake)
	replaces := len(changes.Creates) > 0 && newBaseline
	if !large && !replaces {
		return nil
	}
	p.status.setPhase(templatesv1.PhasePending, "Applying", "applying "+countObjects(desired.count()))
	return p.store.writeStatus(ctx)
}

func sameBaseline(a, b templatesv1.BrakeStatus) bool {
	return a.Baseline == b.Baseline && maps.Equal(a.BaselineByKind, b.BaselineByKind)
}
