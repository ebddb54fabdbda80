package engine

import (
	"context"
	"fmt"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apply"
	"zaentrum.io/zae/internal/guard"
	"zaentrum.io/zae/internal/inputs"
	"zaentrum.io/zae/internal/manifest"
	"zaentrum.io/zae/internal/plan"
)

// Previewed is the outcome of Preview.
type Previewed struct {
	*Checked
	// Wanted are the objects as they would be applied, in apply order; none when the plan is blocked.
	Wanted manifest.Set
	// Observed is what the cluster holds of this addon.
	Observed *apply.Observation
	// Changeset is what the cluster says about applying Wanted. It is nil when the plan is blocked before the
	// cluster is asked.
	Changeset *apply.Changeset
	Plan      *v1alpha1.Plan
	// SkippedJobs are Jobs that have run, are no longer there because somebody deleted them, and have not changed since:
	// they are not wanted.
	SkippedJobs []manifest.ID
	// Health is how what the cluster holds of the addon does.
	Health apply.Health
}

// Blocked tells whether something forbids applying: the chart, the values, a guardrail or the cluster.
func (p *Previewed) Blocked() bool { return p.Checked.Blocked() || p.Refused() }

// Refused tells whether the cluster does not accept an object.
func (p *Previewed) Refused() bool { return p.Changeset != nil && len(p.Changeset.Refused) > 0 }

// Marks says how to mark what is applied as belonging to an addon (contract §3).
func Marks(owner apply.Owner, partOf, checksum string) apply.Marks {
	return apply.Marks{
		Owner: owner,
		Labels: map[string]string{
			v1alpha1.LabelAddon:     owner.Name,
			v1alpha1.LabelManagedBy: v1alpha1.ManagedBy,
			v1alpha1.LabelInstance:  owner.Name,
			v1alpha1.LabelPartOf:    partOf,
		},
		ComponentLabel:     v1alpha1.LabelComponent,
		LabelPrefix:        v1alpha1.GroupVersion.Group + "/",
		PodLabel:           v1alpha1.LabelAddon,
		ChecksumAnnotation: v1alpha1.AnnotationValuesChecksum,
		Checksum:           checksum,
	}
}

// Preview checks, looks at the cluster and computes the plan. It writes nothing: what would change, and whether
// the cluster accepts it, is found out in dry runs, which are not repeated while nothing changes.
func (e *Engine) Preview(ctx context.Context, r Request, owner apply.Owner) (*Previewed, error) {
	out, err := e.preview(ctx, r, owner, true)
	if err != nil {
		return nil, err
	}
	out.Health = e.Cluster.Health(owner, out.Observed.Owned, apply.Remembered(r.Jobs, nil))
	return out, nil
}

// preview asks the cluster anew without recall.
func (e *Engine) preview(ctx context.Context, r Request, owner apply.Owner, useCache bool) (*Previewed, error) {
	checked, err := e.Check(ctx, r)
	if err != nil {
		return nil, err
	}
	if r.Steady != nil {
		checked.Objects = r.Steady(checked)
	}
	out := &Previewed{Checked: checked}
	marks := Marks(owner, checked.PartOf, checked.Checksum)
	// Jobs that have run are not looked for: they are in the cache, or gone and not missed.
	ids := without(checked.Objects, apply.Resting(checked.Objects, marks, r.Jobs, nil)).IDs()
	end := e.step(ctx, StepObserve)
	out.Observed, err = e.Cluster.Observe(ctx, owner, ids)
	end(err)
	if err != nil {
		return nil, err
	}
	out.SkippedJobs = apply.Resting(checked.Objects, marks, r.Jobs, out.Observed.Owned)
	if taken := len(out.Observed.Foreign); taken > 0 && taken == len(out.Observed.ForeignTerminating) && !checked.Blocked() {
		// What stands in the way is what an addon of this name left, and will be gone in a moment.
		return nil, &Waiting{What: fmt.Sprintf("waiting for the former %s to be gone", out.Observed.ForeignTerminating[0]), After: deletionPollInterval}
	}
	checked.Findings = append(checked.Findings, guard.CheckOwnership(out.Observed.Foreign, out.Observed.ForeignOwners)...)
	out.Plan = checked.Plan(out.Observed.Owned)
	out.Plan.Changes.Added = withoutRefs(out.Plan.Changes.Added, out.SkippedJobs)
	if checked.Blocked() {
		return out, nil
	}
	out.Wanted = apply.Decorate(without(checked.Objects, out.SkippedJobs), marks)
	conflicts, err := e.checkTraffic(ctx, owner, out.Wanted, out.Observed.Owned, useCache)
	if err != nil {
		return nil, err
	}
	if len(conflicts) > 0 {
		checked.Findings = append(checked.Findings, conflicts...)
		setFindings(out.Plan, checked)
		out.Wanted = nil
		return out, nil
	}
	end = e.step(ctx, StepDryRun)
	out.Changeset, err = e.Cluster.DryRun(ctx, owner, out.Wanted, out.Observed, useCache)
	end(err)
	if err != nil {
		return nil, err
	}
	for _, refusal := range out.Changeset.Refused {
		out.Plan.Violations = append(out.Plan.Violations, refusal.String())
	}
	plan.AddChanges(out.Plan, changes(out.Changeset))
	addRerunEffects(out.Plan, r.Jobs)
	return out, nil
}

// Plan is the plan as far as it can be made without asking a cluster: owned is what runs of the addon, nothing for
// one that is new.
func (c *Checked) Plan(owned manifest.Set) *v1alpha1.Plan {
	p := plan.Compute(plan.Input{
		Chart: c.Chart.Facts, Schema: string(inputs.WithoutSecretDefaults(c.Chart.Schema)), ValuesErrors: c.ValuesErrors, Desired: c.Objects, Owned: owned,
	})
	p.Inputs = c.Inputs
	setFindings(p, c)
	return p
}

func changes(r *apply.Changeset) []plan.Change {
	var out []plan.Change
	for _, ch := range r.Changes {
		out = append(out, plan.Change{
			Ref:    v1alpha1.ObjectRef{Kind: ch.ID.Kind, Name: ch.ID.Name},
			Fields: ch.Fields, Rerun: ch.Rerun, Terminating: ch.Terminating, Unknown: ch.Unknown, Refused: ch.Refused,
		})
	}
	return out
}
