package worker

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"time"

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
	// Avoid, if set, repeats an earlier render at the same time, but with other random results.
	Avoid *Draws
}

// TemplateResult is the outcome of a TemplateJob.
type TemplateResult struct {
	Objects manifest.Set
	// Draws is nil if the objects cannot have a random part.
	Draws *Draws
}

// Draws holds the clock and the random results of a render.
type Draws struct {
	UnixNano int64
	Calls    []render.Call
}

// tape returns a tape with the same clock that avoids the results.
func (d *Draws) tape() *render.Tape {
	tape := &render.Tape{Now: time.Unix(0, d.UnixNano), Avoid: map[render.CallID]render.Draw{}}
	for _, call := range d.Calls {
		tape.Avoid[call.ID] = call.Draw
	}
	return tape
}

// RenderTemplate renders a tenant template. a is nil unless the template uses a chart. An error in the template is a
// fault.Invalid; an exceeded time or memory limit is an *Overrun.
func (p *Pool) RenderTemplate(ctx context.Context, a *chart.Archive, j TemplateJob) (TemplateResult, error) {
	a = cmp.Or(a, &chart.Archive{})
	job, err := sorted.Marshal(j)
	if err != nil {
		return TemplateResult{}, fault.New(fault.Invalid, "cannot encode the parameters for the renderer").WithCause(err)
	}
	if len(job)+len(a.Bytes) > maxFrame {
		return TemplateResult{}, fault.New(fault.TooLarge, "the parameters exceed %d MiB; use jsonPath to select less data", maxFrame>>20)
	}
	sum := sha256.Sum256(job)
	r, err := p.submit(ctx, a, &request{Digest: a.Digest, Job: job, Template: true, MaxOutput: j.MaxOutput}, a.Digest+string(sum[:]))
	switch {
	case err != nil:
		return TemplateResult{}, err
	case r.Result == nil:
		return TemplateResult{}, errInvalidResponse
	case len(r.Result.ValuesErrors) > 0:
		return TemplateResult{}, fault.New(fault.Invalid, "%s", r.Result.ValuesErrors[0])
	}
	return TemplateResult{Objects: r.Result.Objects, Draws: r.Draws}, nil
}

// renderTemplate handles a TemplateJob. l is nil unless the template uses a chart.
func (s *server) renderTemplate(q *request, l *loaded) *response {
	var j TemplateJob
	if decoding.Unmarshal(q.Job, &j) != nil {
		return &response{}
	}
	run := &templateRun{TemplateJob: j}
	if run.Avoid == nil {
		run.Avoid = &Draws{UnixNano: time.Now().UnixNano()}
	}
	set, err := s.templateObjects(run, l)
	if len(set) > j.MaxObjects {
		err = fmt.Errorf("the template renders %d objects, the limit is %d", len(set), j.MaxObjects)
	}
	if err != nil {
		return &response{Result: &Result{ValuesErrors: values.Errors{{Message: display.Truncate(err.Error(), maxText)}}}}
	}
	return &response{Result: &Result{Objects: set}, Draws: run.draws}
}

// templateRun is a TemplateJob in progress.
type templateRun struct {
	TemplateJob
	draws *Draws
}

// addDraws marks the result as random, and adds the calls on a tape.
func (j *templateRun) addDraws(tape *render.Tape) {
	if j.draws == nil {
		j.draws = &Draws{UnixNano: j.Avoid.UnixNano}
	}
	j.draws.Calls = append(j.draws.Calls, tape.Calls...)
}

// maxParsed limits the total source size of the Go templates that a worker caches.
const maxParsed = 1 << 20

func (s *server) templateObjects(j *templateRun, l *loaded) (manifest.Set, error) {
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

	t.Tape = j.Avoid.tape()
	defer func() {
		if len(t.Tape.Calls) > 0 {
			j.addDraws(t.Tape)
		}
	}()

	if l == nil {
		return t.Objects(j.Data, j.MaxOutput, j.Verbatim)
	}

	docs, err := t.Execute(j.Data, j.MaxOutput, j.Verbatim)
	if err != nil {
		return nil, err
	}

	var overrides map[string]any
	if len(docs) > 0 {
		overrides, ok = docs[0].(map[string]any)
		if !ok || len(docs) > 1 {
			return nil, errors.New("valuesTemplate must render a single YAML mapping")
		}
	}
	return l.renderValues(j, overrides, len(t.Tape.Calls) > 0)
}

// renderValues validates the values of a TemplateJob and renders the chart.
func (l *loaded) renderValues(j *templateRun, overrides map[string]any, randomValues bool) (manifest.Set, error) {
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
	// After a random values template, the tape is needed to stop the chart's clock.
	if randomValues || render.MentionsRandom(in) {
		in.Tape = j.Avoid.tape()
	}
	set, errs := render.Render(context.Background(), in)
	if len(errs) > 0 {
		return nil, errors.New(fault.JoinFirst(untapedErrors(in, errs).Strings()))
	}
	if in.Tape != nil {
		j.addDraws(in.Tape) // even without calls, because the tape does not see those in tpl
	}
	return set, nil
}

// untapedErrors returns the errors of the original templates, because a tape shifts their columns.
func untapedErrors(in render.Input, errs values.Errors) values.Errors {
	if in.Tape == nil {
		return errs
	}
	in.Tape = nil
	if _, original := render.Render(context.Background(), in); len(original) > 0 {
		return original
	}
	return errs
}
