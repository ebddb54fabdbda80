package engine

import (
	"context"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/render/random"
	"zaentrum.io/zae/internal/render/worker"
)

// SecretReader returns the Secrets of these fields that exist, and that the addon owns or adopts.
type SecretReader func(context.Context, []random.Field) (manifest.Set, error)

// SecretsOf returns the SecretReader of an addon. adopt is the value of its annotation zaentrum.io/adopt.
func (e *Engine) SecretsOf(owner apply.Owner, adopt string) SecretReader {
	owner.Adopt = parseAdopt(adopt)
	return func(ctx context.Context, fields []random.Field) (manifest.Set, error) {
		var ids []manifest.ID
		for _, field := range fields {
			ids = append(ids, manifest.ID{APIVersion: "v1", Kind: "Secret", Name: field.Secret})
		}
		return e.Cluster.ReadOwned(ctx, owner, ids)
	}
}

// renderWithKeys renders with the recorded random fields. A field that is deployed but not recorded, because an earlier
// release or Helm rendered it, keeps its value through a second render.
func (e *Engine) renderWithKeys(ctx context.Context, r Request, archive *chart.Archive, job worker.Job) (*worker.Result, error) {
	job.Random.Record = r.Random
	result, err := e.render(ctx, r, archive, job)
	if err != nil {
		return nil, err
	}
	changing := slices.Clone(result.Random.New)
	for _, dropped := range result.Random.Dropped {
		changing = append(changing, dropped.Field)
	}
	if len(changing) == 0 || r.LiveSecrets == nil {
		return result, nil
	}
	job.Random.Live, err = r.LiveSecrets(ctx, changing)
	if err != nil {
		return nil, err
	}
	if len(job.Random.Live) == 0 { // kept data may still depend on a dropped key
		return result, nil
	}
	job.Random.SameInputs = r.DeployedDigest == archive.Digest && r.deployedWith(result.Checksum, result.Objects)
	result, err = e.render(ctx, r, archive, job)
	if err != nil {
		return nil, err
	}
	deployed := random.Fields(job.Random.Live)
	result.Random.Dropped = slices.DeleteFunc(result.Random.Dropped, func(d random.Dropped) bool {
		return !strings.Contains(deployed[d.Field], d.Output)
	})
	return result, nil
}

// variationWarnings describes the output that differs between renders, except the fields that the plan has as effects.
func variationWarnings(result *worker.Result) (warnings []string) {
	for _, variation := range result.Warnings {
		describes := func(u random.Unkept) bool { return render.IsSecretField(variation, u.Secret, u.Key) }
		if !slices.ContainsFunc(result.Random.Unkept, describes) {
			warnings = append(warnings, variation.String())
		}
	}
	return warnings
}

// addReplacedKeys adds an effect for each random field that does not keep its value.
func (c *Checked) addReplacedKeys(p *v1alpha1.Plan) {
	add := func(message, input string) {
		if !slices.Contains(p.Effects, message) {
			plan.Add(p, message, v1alpha1.PlanDetail{List: v1alpha1.PlanEffects, ID: v1alpha1.DetailKeyReplaced, Path: input})
		}
	}
	for _, unkept := range c.Random.Unkept {
		add(unkept.String(), unkept.Input)
	}
	for _, dropped := range c.Random.Dropped {
		add("replaces the random key in "+dropped.String()+"; to keep it, pass its value with --set-secret", "")
	}
}
