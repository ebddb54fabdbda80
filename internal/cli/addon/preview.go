package addon

import (
	"context"
	"time"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/base/async"
	"zaentrum.io/zae/internal/cli/shared/planview"
	"zaentrum.io/zae/internal/cli/shared/valueflags"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/values/inputs"
)

// previewer plans requests without storing them. It completes a request with what only its plan reveals: the types of the
// values, and what a new addon inherits.
type previewer struct {
	addonClient
	timeout time.Duration
	values  *valueflags.Values
	// archive is the local chart of a dry run.
	archive []byte
	// inheritance is nil unless the addon has never been installed.
	inheritance *inheritance
}

func (p *previewer) withTimeout(ctx context.Context) (context.Context, context.CancelFunc) {
	return withPreviewTimeout(ctx, p.name, p.timeout)
}

func withPreviewTimeout(ctx context.Context, name string, timeout time.Duration) (context.Context, context.CancelFunc) {
	cause := fault.New(fault.NotReady, "addon %s has no preview after %s", name, timeout).
		WithHint("to check the operator: zae check")
	return context.WithTimeoutCause(ctx, timeout, cause)
}

// plan previews a request, and checks the value flags against the planned chart.
func (p *previewer) plan(ctx context.Context, req apitype.PreviewRequest) (*client.Response[apitype.Preview], error) {
	ctx, cancel := p.withTimeout(ctx)
	defer cancel()
	req.Archive = p.archive
	got, err := p.awaitInheriting(ctx, req)
	if err != nil {
		return nil, err
	}
	changed := p.retype(req, planview.New(&got.Doc.Addon, nil, nil).Schema)
	inherited, err := p.inheritance.apply(&got.Doc)
	if err != nil {
		return nil, err
	}
	if changed || inherited {
		if got, err = p.await(ctx, req); err != nil {
			return nil, err
		}
	}

	v := planview.New(&got.Doc.Addon, nil, nil)
	if err := refuseMistakes(p.values, v, "nothing was changed"); err != nil {
		return nil, err
	}
	if err := checkValues(p.values, v.Schema, "nothing was changed"); err != nil {
		return nil, err
	}
	return got, nil
}

// planChart previews a request to learn about its chart, and interprets the values for it.
func (p *previewer) planChart(ctx context.Context, req apitype.PreviewRequest) (*planview.View, error) {
	ctx, cancel := p.withTimeout(ctx)
	defer cancel()
	req.Archive = p.archive
	got, err := p.awaitInheriting(ctx, req)
	if err != nil {
		return nil, err
	}
	v := planview.New(&got.Doc.Addon, nil, nil)
	if v.Empty() {
		return nil, v.Refusal()
	}
	retyped := p.retype(req, v.Schema)
	inherited, err := p.inheritance.apply(&got.Doc)
	if err != nil {
		return nil, err
	}
	needsRender := retyped && p.values.HasSuspects(v.Schema) // a wrong type may have prevented it
	if inherited || needsRender {
		return p.planChart(ctx, req)
	}
	return v, nil
}

// planValues previews a request before it is stored, so that neither a secret among the plain values, nor a wrong guess at a
// type, nor a mistaken value is stored. It returns nil without a preview, and reviewPlan then handles them.
func (p *previewer) planValues(ctx context.Context, req apitype.PreviewRequest) (*planview.View, error) {
	if len(p.values.Merged) == 0 {
		return nil, nil
	}
	v, err := p.planChart(ctx, req)
	if err != nil {
		return nil, context.Cause(ctx) // the stored plan reports any other problem
	}
	return v, nil
}

// retype interprets the values for a chart, and reports whether that changed the request's values.
func (p *previewer) retype(req apitype.PreviewRequest, schema *inputs.Schema) bool {
	changed := p.values.Retype(schema)
	switch {
	case len(changed) == 0:
		return false
	case req.Create != nil:
		p.values.Reapply(req.Create.Values, changed)
	default:
		p.values.Reapply(*req.Patch.Values, changed)
	}
	return true
}

// awaitInheriting is await, and asks what a new addon inherits unless that is known.
func (p *previewer) awaitInheriting(ctx context.Context, req apitype.PreviewRequest) (*client.Response[apitype.Preview], error) {
	if p.inheritance.isUnknown() {
		req.Inherit = &p.inheritance.parts
	}
	return p.await(ctx, req)
}

// await repeats a preview until ctx ends, because the server waits only briefly for a busy operator.
func (p *previewer) await(ctx context.Context, req apitype.PreviewRequest) (*client.Response[apitype.Preview], error) {
	for attempt := 0; ; attempt++ {
		got, err := p.c.Preview(ctx, req)
		busy := fault.CodeOf(err) == fault.NotReady || fault.CodeOf(err) == fault.RateLimited
		if !busy || ctx.Err() != nil {
			return got, err
		}
		if deadline, limited := ctx.Deadline(); limited && attempt == 0 {
			p.a.Err.Notef("%s; retrying for up to %s more", fault.From(err).Message, time.Until(deadline).Round(time.Second))
		}
		if !async.Sleep(ctx, p.a.Timing.Poll) {
			return nil, context.Cause(ctx)
		}
	}
}
