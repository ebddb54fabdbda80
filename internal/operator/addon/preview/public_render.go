package preview

import (
	"context"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/addon/engine/decorate"
	"zaentrum.io/zae/internal/addon/schedule"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/render/worker"
	"zaentrum.io/zae/internal/values"
)

// placeholders are tried in order, because a template may require a secret to have a certain format. They are
// constants. The decoy values of worker.Taint cannot be used, since they are computed from the secrets.
var placeholders = []string{
	"cGxhY2Vob2xkZXItcGxhY2Vob2xkZXItcGxhY2Vob2w=", // 32 bytes in base64
	"https://placeholder:placeholder@placeholder.invalid:1/placeholder",
	strings.Repeat("f", 64),
}

// Recorder is an engine.Worker that can repeat a render of the last chart without secrets.
type Recorder struct {
	engine.Worker
	archive *chart.Archive
	jobs    map[string]worker.Job // by values checksum
}

// Render records the job and runs it.
func (r *Recorder) Render(ctx context.Context, a *chart.Archive, j worker.Job) (*worker.Result, error) {
	if a != r.archive {
		r.archive, r.jobs = a, map[string]worker.Job{}
	}
	result, err := r.Worker.Render(ctx, a, j)
	if err == nil {
		r.jobs[result.Checksum] = j
	}
	return result, err
}

// PublicRender repeats the render that produced checked, with a placeholder for every secret. The chart never receives
// a secret, so nothing in the result can derive from one. It returns nil if the chart accepts no placeholder.
func (r *Recorder) PublicRender(ctx context.Context, checked *engine.Checked, owner apply.Owner) manifest.Set {
	job, rendered := r.jobs[checked.Checksum]
	if !rendered {
		return nil
	}
	for _, placeholder := range placeholders {
		result, err := r.Worker.Render(ctx, r.archive, publicJob(job, checked, placeholder))
		if err != nil {
			break
		}
		if len(result.ValuesErrors) == 0 {
			marks := checked.Decoration(owner)
			marks.Checksum = result.Checksum
			return decorate.Objects(schedule.CronJobs(result.Objects), marks)
		}
	}
	return nil
}

// publicJob returns j with placeholders for generated values, the chart's defaults for secret inputs, and all of
// valuesFrom. That includes ConfigMaps, because zae's API has no read access to them either.
func publicJob(j worker.Job, checked *engine.Checked, placeholder string) worker.Job {
	out := worker.Job{
		Name:       j.Name,
		Namespace:  j.Namespace,
		Spec:       j.Spec,
		Platform:   j.Platform,
		SkipSchema: true,
		Trial:      true,
		Generated:  map[string]string{},
	}

	for path := range j.Generated {
		out.Generated[path] = placeholder
	}

	defaulted := map[string]bool{}
	for _, in := range checked.Inputs {
		defaulted[in.Path] = in.State == v1alpha1.InputFromChart
	}

	for _, in := range checked.Chart.Inputs {
		if in.Secret && defaulted[in.Path] {
			out.Generated[in.Path] = placeholder
		}
	}

	for _, from := range j.From {
		out.From = append(out.From, values.From{
			TargetPath: from.TargetPath,
			Text:       replaceScalars(from.Text, placeholder).(string),
			Document:   replaceScalars(from.Document, placeholder).(map[string]any),
		})
	}
	return out
}

// replaceScalars replaces strings and numbers with placeholders. It keeps only what decides which objects a chart
// renders: keys, booleans and whether a value is empty.
func replaceScalars(v any, placeholder string) any {
	return values.MapScalars(v, func(v any) any {
		switch v := v.(type) {
		case nil, bool:
			return v
		case string:
			if v == "" {
				return v
			}
			return placeholder
		default:
			return int64(7)
		}
	})
}
