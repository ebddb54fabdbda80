package worker

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/values"
)

// TemplateJob is one render of a tenant template.
type TemplateJob struct {
	// Text is a Go template. It renders the chart's values if there is a chart, and the objects otherwise.
	Text string
	// Data is the template's context. The worker gets a copy.
	Data                   map[string]any
	ReleaseName, Namespace string
	// Verbatim keeps the original message in template errors; see render.Input.
	Verbatim              bool
	MaxObjects, MaxOutput int
}

// RenderTemplate renders a tenant template. a is nil unless the template uses a chart. An error in the template is a
// fault.Invalid; an exceeded time or memory limit is an *Overrun.
func (p *Pool) RenderTemplate(ctx context.Context, a *chart.Archive, j TemplateJob) (manifest.Set, error) {
	a = cmp.Or(a, &chart.Archive{})
	job, err := sorted.Marshal(j)
	if err != nil {
		return nil, fault.New(fault.Invalid, "cannot encode the parameters for the renderer").WithCause(err)
	}
	if len(job)+len(a.Bytes) > maxFrame {
		return nil, fault.New(fault.TooLarge, "the parameters exceed %d MiB; use jsonPath to select less data", maxFrame>>20)
	}
	sum := sha256.Sum256(job)
	r, err := p.submit(ctx, a, &request{Digest: a.Digest, Job: job, Template: true, MaxOutput: j.MaxOutput}, a.Digest+string(sum[:]))
	switch {
	case err != nil:
		return nil, err
	case r.Result == nil:
		return nil, errInvalidResponse
	case len(r.Result.ValuesErrors) > 0:
		return nil, fault.New(fault.Invalid, "%s", r.Result.ValuesErrors[0])
	}
	return r.Result.Objects, nil
}

// renderTemplate handles a TemplateJob. l is nil unless the template uses a chart.
func (s *server) renderTemplate(q *request, l *loaded) *response {
	var j TemplateJob
	if decoding.Unmarshal(q.Job, &j) != nil {
		return &response{}
	}
	set, err := s.templateObjects(j, l)
	if len(set) > j.MaxObjects {
		err = fmt.Errorf("the template renders %d objects, the limit is %d", len(set), j.MaxObjects)
	}
	if err != nil {
		return &response{Result: &Result{ValuesErrors: values.Errors{{Message: display.Truncate(err.Error(), maxText)}}}}
	}
	return &response{Result: &Result{Objects: set}}
}

// maxParsed limits the total source size of the Go templates that a worker caches.
const maxParsed = 1 << 20

func (s *server) templateObjects(j TemplateJob, l *loaded) (manifest.Set, error) {
	name := "gotemplate"
	if l != nil {
		name = "valuesTemplate"
	}
	t, ok := s.parsed.get(name + j.Text)
	if !ok {
		var err error
		if t, err = render.ParseGoTemplate(name, j.Text); err != nil {
			return nil, err
		}
		s.parsed.put(name+j.Text, t, len(j.Text), maxParsed)
	}
	if l == nil {
		return t.Objects(j.Data, j.MaxOutput, j.Verbatim)
	}
	docs, err := t.Execute(j.Data, j.MaxOutput, j.Verbatim)
	if err != nil {
		return nil, err
	}
	var overrides map[string]any
	if len(docs) > 0 {
		if overrides, ok = docs[0].(map[string]any); !ok || len(docs) > 1 {
			return nil, errors.New("valuesTemplate must render a single YAML mapping")
		}
	}
	return l.renderValues(j, overrides)
}

// renderValues validates the values of a TemplateJob and renders the chart.
func (l *loaded) renderValues(j TemplateJob, overrides map[string]any) (manifest.Set, error) {
	if l.chart.Type == "library" {
		return nil, errors.New("a library chart cannot be rendered")
	}
	if l.schemaErr != nil {
		return nil, l.schemaErr
	}
	merged := l.layers(Job{Spec: overrides}).Merged()
	if l.chart.Defaults[v1alpha1.PlatformKey] != nil || overrides[v1alpha1.PlatformKey] != nil {
		// Merged drops PlatformKey because it is reserved in addon charts. Templates may use it, so restore it.
		merged[v1alpha1.PlatformKey] = values.Merge(values.CloneTree(l.chart.Defaults), overrides)[v1alpha1.PlatformKey]
	}
	in := render.Input{Chart: l.chart, Name: j.ReleaseName, Namespace: j.Namespace, Values: merged, Verbatim: j.Verbatim, MaxOutput: j.MaxOutput}
	if errs := render.Validate(in, l.schema); len(errs) > 0 {
		return nil, errors.New("invalid chart values: " + fault.JoinFirst(errs.Strings()))
	}
	set, errs := render.Render(context.Background(), in)
	if len(errs) > 0 {
		return nil, errors.New(fault.JoinFirst(errs.Strings()))
	}
	return set, nil
}
