package engine

import (
	"context"
	"maps"
	"reflect"
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine/decorate"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/render/worker"
	"zaentrum.io/zae/internal/values"
)

// render renders a chart. Earlier zae versions ignored the platform's spec.vpn and spec.tls, so they computed a
// different values checksum. An addon that is deployed with that checksum keeps it until its values change or those
// fields affect its objects; otherwise upgrading zae would roll every pod and rerun every Job.
func (e *Engine) render(ctx context.Context, r Request, archive *chart.Archive, job worker.Job) (_ *worker.Result, err error) {
	job.Legacy = r.isLegacy(archive)
	if len(r.Workloads)+len(r.Jobs) > 0 && !r.Route.Isolated() {
		if job.LegacyPlatform, err = values.LegacyPlatform(r.Platform); err != nil {
			return nil, err
		}
	}

	current, err := e.Worker.Render(ctx, archive, job)
	if err != nil {
		return nil, err
	}

	for _, key := range []string{"vpn", "url"} {
		if !forbidsKey(current.ValuesErrors, key) {
			continue
		}

		job.Platform = maps.Clone(job.Platform)
		delete(job.Platform, key)
		current, err = e.Worker.Render(ctx, archive, job)
		if err != nil {
			return nil, err
		}
	}

	if len(current.ValuesErrors) > 0 || !r.deployedWith(current.LegacyChecksum, current.Objects) {
		return current, nil
	}

	sameMeaning := values.At[string](job.Platform, "vpn", "proxy") == "" && job.Platform["issuer"] == job.LegacyPlatform["issuer"]
	job.Platform = job.LegacyPlatform
	legacy, err := e.Worker.Render(ctx, archive, job)
	if err != nil {
		return nil, err
	}

	equivalent := sameMeaning || reflect.DeepEqual(legacy.Objects, current.Objects)
	if equivalent && len(legacy.ValuesErrors) == 0 {
		return legacy, nil
	}
	return current, nil
}

// forbidsKey reports whether a values error is about a key under zaentrum. A schema that predates the key rejects it if
// it allows no additional properties.
func forbidsKey(valuesErrors values.Errors, key string) bool {
	return slices.ContainsFunc(valuesErrors, func(e values.Error) bool { return e.Path == v1alpha1.PlatformKey+"."+key })
}

// deployedWith reports whether a live workload, or the recorded run of a rendered Job, has the values checksum.
func (r Request) deployedWith(checksum string, rendered manifest.Set) bool {
	if checksum == "" {
		return false
	}
	hasChecksum := func(o manifest.Object) bool {
		return values.At[string](o.Tree, "spec", "template", "metadata", "annotations", v1alpha1.AnnotationValuesChecksum) == checksum
	}
	hasRun := func(o manifest.Object) bool {
		if o.ID().Kind != "Job" {
			return false
		}
		run := decorate.RunID(o, Decoration(apply.Owner{Name: r.Name, UID: r.UID}, "", checksum))
		return slices.ContainsFunc(r.Jobs, func(j v1alpha1.JobRun) bool { return j.Run == run })
	}
	recorded := Request{Jobs: r.Jobs} // a pending rerun is not part of a recorded run
	return slices.ContainsFunc(r.Workloads, hasChecksum) || slices.ContainsFunc(recorded.withRestarts(rendered, nil), hasRun)
}
