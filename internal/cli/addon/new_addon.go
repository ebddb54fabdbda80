package addon

import (
	"context"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/planview"
	"zaentrum.io/zae/internal/fault"
)

// completeNew adds a route and bindings to the request for an addon that has never been installed. Both depend on the
// chart, so it previews the request first.
func (o *addOptions) completeNew(ctx context.Context, ch *change, body *apitype.CreateRequest) error {
	server, err := ch.availability(ctx)
	if err != nil {
		return err
	}
	suggest := server != nil && server.AppsDomain != "" && !hasChosenRoute(ch.before)
	offer := server != nil && ch.a.Interactive() && !o.yes && !o.dryRun && !o.planOnly
	if suggest {
		body.Route = &v1alpha1.Route{Mode: v1alpha1.RouteIsolated}
	} else if body.Route, err = ch.routeChange(ctx, &o.route); err != nil {
		return err
	}
	if !suggest && !offer && !o.createServices {
		return nil
	}
	v, err := ch.previewChart(ctx, apitype.PreviewRequest{Create: body})
	switch {
	case err != nil && (suggest || o.createServices || ctx.Err() != nil):
		return err // the chart may suggest less access than the default
	case err != nil:
		return nil //nolint:nilerr // the stored plan reports any problem
	case suggest:
		if s := v.Doc.Plan.SuggestedRoute; s.Isolated() || (s != nil && !o.route.needIsolation()) {
			body.Route = s
		} else if o.adopt != "" && o.route.empty() { // isolating adopted objects unasked would cut off their clients
			body.Route = &v1alpha1.Route{Mode: v1alpha1.RouteShared}
		}
		if body.Route, err = o.route.apply(body.Route); err != nil {
			return err
		}
	}
	if !offer && !o.createServices {
		return nil
	}
	return ch.bindOwnServices(ctx, v, o.createServices)
}

// hasChosenRoute reports whether an earlier attempt to add an addon stored a route. One without an access rule does not
// count: it is what remains of a restriction that could not be read.
func hasChosenRoute(doc *apitype.AddonChart) bool { return doc != nil && route.Chosen(doc.Route) }

// previewChart previews a request to learn about its chart, and interprets the --set flags for it.
func (ch *change) previewChart(ctx context.Context, req apitype.PreviewRequest) (*planview.View, error) {
	ctx, cancel := ch.withPreviewTimeout(ctx)
	defer cancel()
	req.Archive = ch.previewArchive
	got, err := ch.c.Preview(ctx, req)
	if err != nil {
		return nil, err
	}
	v := planview.New(&got.Doc.Addon, nil, nil)
	if v.Empty() {
		return nil, v.Refusal()
	}
	ch.retype(req, v.Schema)
	return v, nil
}

func (ch *change) withPreviewTimeout(ctx context.Context) (context.Context, context.CancelFunc) {
	return context.WithTimeoutCause(ctx, ch.flags.timeout, fault.New(fault.NotReady, "addon %s has no preview after %s", ch.name, ch.flags.timeout))
}

// lowRisk reports whether a plan only adds a new isolated addon that requires sign-in, so that Enter may confirm it.
func lowRisk(doc *apitype.AddonChart) bool {
	needsSignIn := doc.Route.Isolated() && doc.Route.Access != v1alpha1.AccessPublic && !doc.Route.PassThrough
	return doc.LastAppliedChart == nil && doc.Adopt == "" && onlyAdds(doc.Plan) && needsSignIn
}
