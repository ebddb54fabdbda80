package template

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/render/worker"
)

// Limits apply to each render. Zero fields use DefaultLimits.
type Limits struct {
	Objects     int
	OutputBytes int64
	MemoryBytes int64
	CPU         time.Duration
}

// DefaultLimits are the limits that apply unless a flag changes them.
var DefaultLimits = Limits{Objects: 50_000, OutputBytes: 64 << 20, MemoryBytes: 512 << 20, CPU: 30 * time.Second}

// Worker returns the limits for a Renderer's worker pool.
func (l Limits) Worker() worker.Limits {
	cpu := cmp.Or(l.CPU, DefaultLimits.CPU)
	return worker.Limits{CPU: cpu, Wall: 2*time.Minute + 4*cpu, Memory: cmp.Or(l.MemoryBytes, DefaultLimits.MemoryBytes)}
}

// Charts fetches and caches chart archives, as *registry.Fetcher does.
type Charts interface {
	FetchFromRepository(ctx context.Context, repoURL, name, version, digest string) (*chart.Archive, error)
}

// Renderer renders templates in worker processes. It is safe for concurrent use.
type Renderer struct {
	Workers *worker.Pool
	Charts  Charts
	Limits  Limits
	// Verbatim keeps the details of template errors even if they may derive from a Secret.
	Verbatim bool
}

// ErrHidden is the cause of a template error whose details are omitted.
var ErrHidden = errors.New("details are hidden because a parameter comes from a Secret")

// Render returns an instance's objects in apply order, and their random fields. Namespaced objects default to the
// instance's namespace, and cluster-scoped objects have none.
func (r Renderer) Render(ctx context.Context, src Source, t *templatesv1.Template, instance *templatesv1.TemplateInstance, params *Parameters) (manifest.Set, Random, error) {
	result, err := r.execute(ctx, t.Spec, instance, params, nil)
	if err != nil {
		return nil, nil, redactedError{err, params}
	}
	if err := r.checkNames(ctx, t.Spec, instance, params, result.Objects); err != nil {
		return nil, nil, redactedError{err, params}
	}
	if err := prepare(result.Objects, src, instance.Namespace, params); err != nil {
		return nil, nil, redactedError{err, params}
	}
	random, err := r.findRandom(ctx, src, t.Spec, instance, params, result)
	if err != nil {
		return nil, nil, redactedError{err, params}
	}
	return result.Objects, random, nil
}

// Decoy returns the objects of a result as they would be with other secrets and random values. Whatever is the same in
// both is safe to print. It returns nothing if the template rejects the altered secrets.
func (r Renderer) Decoy(ctx context.Context, src Source, t *templatesv1.Template, result Result) manifest.Set {
	if !result.Parameters.Sensitive() && result.Random == nil {
		return result.Objects
	}
	params := *result.Parameters
	params.Values = params.mapSecrets(scramble)
	decoy, err := r.execute(ctx, t.Spec, result.Instance, &params, nil)
	if err != nil {
		return nil
	}
	if err := prepare(decoy.Objects, src, result.Instance.Namespace, &params); err != nil {
		return nil
	}
	return decoy.Objects
}

func (r Renderer) execute(ctx context.Context, spec templatesv1.TemplateSpec, instance *templatesv1.TemplateInstance, params *Parameters, avoid *worker.Draws) (worker.TemplateResult, error) {
	job := worker.TemplateJob{
		Text: spec.GoTemplate,
		Data: map[string]any{
			"parameters": params.Values,
			"instance":   map[string]any{"name": instance.Name, "namespace": instance.Namespace, "labels": UserLabels(instance)},
		},
		Avoid:      avoid,
		Namespace:  instance.Namespace,
		Verbatim:   r.Verbatim || !params.Sensitive(),
		MaxObjects: cmp.Or(r.Limits.Objects, DefaultLimits.Objects),
		MaxOutput:  int(cmp.Or(r.Limits.OutputBytes, DefaultLimits.OutputBytes)),
	}

	var archive *chart.Archive
	if h := spec.Helm; h != nil {
		repo := h.Chart.Repository
		var err error
		if archive, err = r.Charts.FetchFromRepository(ctx, repo.URL, repo.Name, repo.Version, ""); err != nil {
			return worker.TemplateResult{}, err
		}
		job.Text, job.ReleaseName = h.ValuesTemplate, cmp.Or(h.ReleaseName, instance.Name)
	}

	result, err := r.Workers.RenderTemplate(ctx, archive, job)
	var overrun *worker.Overrun
	switch {
	case errors.As(err, &overrun):
		limits := r.Limits.Worker()
		return worker.TemplateResult{}, fmt.Errorf("%w (--template-max-cpu is %s, --template-max-memory is %dMi)", err, limits.CPU, limits.Memory>>20)
	case err != nil && !job.Verbatim && fault.CodeOf(err) == fault.Invalid:
		return worker.TemplateResult{}, fault.New(fault.Invalid, "%s (%s; see zae template render)", params.Redact(err.Error()), ErrHidden).WithCause(ErrHidden)
	}

	return result, err
}

// UserLabels returns .instance.labels. It omits the controller's labels, so that a child instance renders the same
// offline as in a cluster.
func UserLabels(instance *templatesv1.TemplateInstance) map[string]string {
	out := map[string]string{}
	for key, value := range instance.Labels {
		if !strings.HasPrefix(key, templatesv1.GroupVersion.Group+"/") {
			out[key] = value
		}
	}
	return out
}
