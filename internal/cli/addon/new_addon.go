package addon

import (
	"context"
	"maps"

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
	ch.inheritance = &inheritance{
		request: body, supported: server.Supports(apitype.FeatureCarryOver),
		parts: apitype.Inherit{Version: o.anyVersion && o.chart.local == nil, Values: !o.resetValues, Secrets: !o.resetValues, Route: true},
	}
	suggestRoute := server != nil && server.AppsDomain != ""
	installs := !o.dryRun && !o.planOnly
	interactive := server != nil && installs && ch.mayPrompt()
	needsPreview := suggestRoute || o.createServices || len(ch.values.Unset) > 0 // the chart may suggest less access than the default

	body.Route = &v1alpha1.Route{Mode: v1alpha1.RouteIsolated}
	if !suggestRoute {
		body.Route, err = ch.routeChange(ctx, &o.route)
		if err != nil {
			return err
		}
	}
	if !needsPreview && !interactive {
		return ch.previewValues(ctx, apitype.PreviewRequest{Create: body})
	}
	v, err := ch.previewChart(ctx, apitype.PreviewRequest{Create: body})
	if err != nil {
		chartUnusable := fault.CodeOf(err) == fault.PlanBlocked
		if needsPreview || chartUnusable || ctx.Err() != nil {
			return err
		}
		return nil // the stored plan reports any problem
	}
	if err := ch.refusePlainSecrets(v.Schema); err != nil && !o.dryRun {
		return err
	}
	if installs {
		if err := ch.values.CheckPaths(v.Schema, "nothing was installed"); err != nil {
			return ch.blockedIfCreated(err) // the same exit code as without a preview
		}
	}
	o.reviewsPreview = interactive && o.adopt == ""
	if suggestRoute {
		body.Route, err = o.firstRoute(ch, v.Doc.Plan.SuggestedRoute)
		if err != nil {
			return err
		}
	}
	modeChanged := suggestRoute && !body.Route.Isolated()
	if installs && (modeChanged || v.RefusesChart()) {
		if err := ch.checkChart(ctx, body); err != nil {
			return err
		}
	}
	if !interactive && !o.createServices {
		return nil
	}
	if err := ch.bindOwnServices(ctx, v, o.createServices); err != nil {
		return err
	}
	maps.Copy(body.SecretRefs, ch.values.Refs) // they are separate maps if the addon inherits references
	return nil
}

// firstRoute applies the flags to the route that the server proposes for an addon that has never been installed. suggested
// is the plan's, and may be nil.
func (o *addOptions) firstRoute(ch *change, suggested *v1alpha1.Route) (*v1alpha1.Route, error) {
	first, err := o.route.apply(o.defaultRoute(ch.firstRoute))
	if err != nil {
		return nil, err
	}
	if fresh, _ := o.route.apply(o.defaultRoute(suggested)); !first.Equal(fresh) {
		ch.notef("keeping the earlier attempt's restrictions; pass access flags to lift them")
	} else if ch.before != nil && ch.before.Route != nil && !first.Equal(ch.before.Route) {
		ch.notef("replacing the earlier attempt's access, which was %s", route.Describe(ch.before.Route))
	}
	return first, nil
}

// defaultRoute returns the route of a new addon before the flags are applied. suggested may be nil.
func (o *addOptions) defaultRoute(suggested *v1alpha1.Route) *v1alpha1.Route {
	fitsFlags := suggested.Isolated() || !o.route.needIsolation()
	if suggested != nil && fitsFlags {
		return suggested
	}
	if o.adopt != "" && o.route.empty() { // isolating adopted objects by default would cut off their clients
		return &v1alpha1.Route{Mode: v1alpha1.RouteShared}
	}
	return &v1alpha1.Route{Mode: v1alpha1.RouteIsolated}
}

// checkChart reports a refused chart before the addon is created, so that nothing is left to remove. It needs a preview
// of its own, because the first one had a provisional route and untyped values.
func (ch *change) checkChart(ctx context.Context, body *apitype.CreateRequest) error {
	previewed, err := ch.previewChart(ctx, apitype.PreviewRequest{Create: body})
	if err != nil {
		return err
	}
	if !previewed.RefusesChart() {
		return nil
	}
	v := ch.previewView(ctx, *previewed.Doc)
	ch.printPlan(v)
	return v.Refusal()
}

// previewChart previews a request to learn about its chart, and interprets the --set flags for it.
func (ch *change) previewChart(ctx context.Context, req apitype.PreviewRequest) (*planview.View, error) {
	ctx, cancel := ch.withPreviewTimeout(ctx)
	defer cancel()
	req.Archive = ch.previewArchive
	got, err := ch.previewInheriting(ctx, req)
	if err != nil {
		return nil, err
	}
	v := planview.New(&got.Doc.Addon, nil, nil)
	if v.Empty() {
		return nil, v.Refusal()
	}
	ch.retype(req, v.Schema)
	inherited, err := ch.inherit(&got.Doc)
	if err != nil {
		return nil, err
	}
	if inherited {
		return ch.previewChart(ctx, req)
	}
	return v, nil
}

func (ch *change) withPreviewTimeout(ctx context.Context) (context.Context, context.CancelFunc) {
	timeout := fault.New(fault.NotReady, "addon %s has no preview after %s", ch.name, ch.flags.timeout).WithHint("to check the operator: zae check")
	return context.WithTimeoutCause(ctx, ch.flags.timeout, timeout)
}

// lowRisk reports whether a plan only adds a new isolated addon that requires sign-in, so that Enter may confirm it.
func lowRisk(doc *apitype.AddonChart) bool {
	needsSignIn := doc.Route.Isolated() && doc.Route.Access != v1alpha1.AccessPublic && !doc.Route.PassThrough
	isNew := doc.LastAppliedChart == nil && doc.Adopt == ""
	return isNew && onlyAdds(doc.Plan) && needsSignIn && !doc.Summary().NeedsConfirmation()
}
