package engine

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/render/random"
	"zaentrum.io/zae/internal/render/worker"
)

// FieldReader returns the deployed values of those fields whose objects the addon owns or adopts.
type FieldReader func(context.Context, []random.Field) (map[random.Field]string, error)

// FieldsOf returns the FieldReader of an addon. adopt is the value of its annotation zaentrum.io/adopt.
func (e *Engine) FieldsOf(owner apply.Owner, adopt string) FieldReader {
	owner.Adopt = parseAdopt(adopt)
	return func(ctx context.Context, fields []random.Field) (map[random.Field]string, error) {
		var ids []manifest.ID
		for _, field := range fields {
			if !slices.Contains(ids, field.Object()) {
				ids = append(ids, field.Object())
			}
		}
		objects, err := e.Cluster.ReadOwned(ctx, owner, ids)
		if err != nil {
			return nil, err
		}
		live := random.Fields(objects)
		maps.DeleteFunc(live, func(field random.Field, _ string) bool { return !slices.Contains(fields, field) })
		return live, nil
	}
}

func (r Request) readFields(ctx context.Context, fields []random.Field) (map[random.Field]string, error) {
	if len(fields) == 0 || r.LiveFields == nil {
		return map[random.Field]string{}, nil
	}
	return r.LiveFields(ctx, fields)
}

// renderWithKeys renders with the recorded keys, and compares them with the deployed ones. A key that is deployed but not
// recorded, because an earlier release or Helm rendered it, keeps its value through a second render.
func (e *Engine) renderWithKeys(ctx context.Context, r Request, archive *chart.Archive, job worker.Job) (*worker.Result, error) {
	recorded := r.Random.Fields()
	live, err := r.readFields(ctx, recorded)
	if err != nil {
		return nil, err
	}
	job.Random = random.State{Record: r.Random, Live: live}

	result, err := e.render(ctx, r, archive, job)
	if err != nil {
		return nil, err
	}

	unread := slices.DeleteFunc(slices.Clone(result.Random.New), func(f random.Field) bool { return slices.Contains(recorded, f) })
	unrecorded, err := r.readFields(ctx, unread)
	if err != nil {
		return nil, err
	}
	maps.Copy(live, unrecorded)

	hasDeployedValue := slices.ContainsFunc(result.Random.New, func(f random.Field) bool { return live[f] != "" })
	job.Random.SameInputs = hasDeployedValue && r.hasSameInputs(archive, result)
	if len(unrecorded) > 0 || job.Random.SameInputs {
		job.Random.Checksums = random.PodChecksums(r.Workloads)
		result, err = e.render(ctx, r, archive, job)
		if err != nil {
			return nil, err
		}
	}

	if len(result.Random.Unkept) > 0 && r.hasSameInputs(archive, result) {
		return result, r.holdUnkept(ctx, result)
	}
	return result, nil
}

// hasSameInputs reports whether a render has the deployed chart and values.
func (r Request) hasSameInputs(archive *chart.Archive, result *worker.Result) bool {
	return r.DeployedDigest == archive.Digest && r.deployedWith(result.Checksum, result.Objects)
}

// holdUnkept leaves the keys that cannot be recorded as they are deployed, so that a resync does not replace them.
func (r Request) holdUnkept(ctx context.Context, result *worker.Result) error {
	var fields []random.Field
	for _, unkept := range result.Random.Unkept {
		if unkept.Name != "" {
			fields = append(fields, unkept.Field)
		}
	}
	live, err := r.readFields(ctx, fields)
	if err != nil {
		return err
	}
	result.Random.Hold(result.Objects, live)
	return nil
}

// variationWarnings describes the output that differs between renders, except the fields that the plan has as effects.
func variationWarnings(result *worker.Result) (warnings []string) {
	for _, variation := range result.Warnings {
		if !slices.ContainsFunc(result.Random.Unkept, func(u random.Unkept) bool { return u.Covers(variation) }) {
			warnings = append(warnings, variation.String())
		}
	}
	return warnings
}

// addReplacedKeys adds an effect for each key that does not keep its value or its object.
func (c *Checked) addReplacedKeys(p *v1alpha1.Plan) {
	add := func(id, message, input string) {
		if !slices.Contains(p.Effects, message) {
			plan.Add(p, message, v1alpha1.PlanDetail{List: v1alpha1.PlanEffects, ID: id, Path: input})
		}
	}
	reported := slices.Clone(c.Random.Held)
	for _, unkept := range c.Random.Unkept {
		if !slices.Contains(c.Random.Held, unkept.Field) {
			add(v1alpha1.DetailKeyNotKept, unkept.String(), unkept.Input)
			reported = append(reported, unkept.Field)
		}
	}
	for _, change := range c.Random.Changes {
		if !slices.Contains(reported, change.Field) {
			add(v1alpha1.DetailKeyReplaced, change.String(), change.Input)
		}
	}
	for _, rename := range c.Random.Renames {
		plan.Announce(p, fmt.Sprintf("%s gets the random keys of %s, which it replaces", rename.To, rename.From))
	}
}
