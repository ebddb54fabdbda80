package engine

import (
	"cmp"
	"fmt"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/appmanifest"
	"zaentrum.io/zae/internal/addon/carryover"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/guard"
	"zaentrum.io/zae/internal/render/worker"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
)

// routeFacts describes the request's route. It needs the platform's own values, before they are set for an isolated addon.
func (r Request) routeFacts(platform map[string]any) guard.RouteFacts {
	facts := guard.RouteFacts{Spec: r.Route, PortalHost: values.At[string](platform, "hostname"), Issuer: values.At[string](platform, "issuer")}
	if r.FailedInstall == nil {
		facts.Kept = r.KeptRoute
	}
	if r.Apps.Enabled() {
		facts.URL = r.Apps.URL(r.Name)
		facts.HostAliases = r.Apps.HostAliases(r.Name)
	}
	return facts
}

// refuseShared returns the refusal of a chart that requires the isolated mode, unless the request has that mode.
// Otherwise it returns nil. Built-in charts rely on zae's sign-in. Any other chart's mode is a suggestion: wrappers and
// starter charts have the same annotation, and also run without a domain.
func (r Request) refuseShared(c *worker.Chart, facts guard.RouteFacts) *Checked {
	required := chart.IsBuiltin(r.Chart.Ref) && route.AsksForIsolation(c.Facts.Annotations)
	if !required || r.Route.Isolated() {
		return nil
	}
	message := route.NoDomain
	if r.Apps.Enabled() {
		message = "this chart needs the isolated mode; pass --mode isolated, or set spec.route to " + route.Literal(r.suggestedRoute(c))
	}
	refused := &Checked{Chart: c, ValuesErrors: values.Errors{{Message: message}}}
	refused.setRoutes(facts, r)
	refused.Warnings = nil // they would repeat the error
	return refused
}

// inheritsFromOtherChart reports whether the kept route is that of a chart with another name.
func (r Request) inheritsFromOtherChart(c *worker.Chart) bool {
	return r.KeptRoute != nil && !r.Established && carryover.IsOtherChart(r.KeptRevision, c.Facts.Name)
}

// suggestedRoute returns the chart's suggestion, unless an earlier addon of this name left a route.
func (r Request) suggestedRoute(c *worker.Chart) *v1alpha1.Route {
	suggested := route.ForNewAddon(c.Facts.Annotations)
	if r.FailedInstall != nil {
		return r.FailedInstall.Retry(suggested)
	}
	if r.inheritsFromOtherChart(c) {
		if route.DisjointRoles(r.KeptRoute, suggested) { // both may admit the admins, under different names
			route.ResolveAdminRole(suggested, r.Annotations[route.AnnotationAdminRole])
		}
		return carryover.OtherChartRoute(r.KeptRoute, suggested)
	}
	return cmp.Or(r.KeptRoute, suggested)
}

// plannedRoute returns the request's route. Roles that it inherits from another chart are limited to those of this one.
// If none remains, the route has no access rule, which the guardrails refuse: an admin has to choose.
func (r Request) plannedRoute(c *worker.Chart) *v1alpha1.Route {
	if !r.OmitsAccess || !r.inheritsFromOtherChart(c) || len(r.KeptRoute.Roles) == 0 {
		return r.Route
	}

	suggested := r.suggestedRoute(c)
	planned := r.Route.DeepCopy()
	planned.Access = suggested.Access
	planned.Roles = suggested.Roles
	if len(planned.Roles) > 0 { // public access is not inherited
		planned.Access = v1alpha1.AccessRoles
	}
	if route.Widens(r.Route, planned) {
		planned.Access = ""
		planned.Roles = nil
	}
	return planned
}

// setRoutes records the planned route and the suggested one.
func (c *Checked) setRoutes(facts guard.RouteFacts, r Request) {
	c.KeptRoute = r.KeptRoute
	if facts.Spec != nil {
		c.Route = &v1alpha1.RouteStatus{Route: *facts.Spec.DeepCopy()}
		if facts.Spec.Isolated() {
			c.Route.URL = facts.URL
		}
	}
	// Such a chart may refuse to render, and its own message is hidden.
	if !facts.Spec.Isolated() && route.AsksForIsolation(c.Chart.Facts.Annotations) {
		warning := "the chart asks for the isolated mode, and may not work in the shared one"
		if facts.URL == "" {
			warning += "; isolation needs a domain; " + route.DomainHint
		}
		c.Warnings = append(c.Warnings, warning)
	}
	if facts.URL == "" {
		return
	}
	c.SuggestedRoute = r.suggestedRoute(c.Chart)
	_, invalid := route.Suggested(c.Chart.Facts.Annotations)
	for _, suggestion := range invalid {
		c.Warnings = append(c.Warnings, suggestion.String())
	}
}

// misspellings returns a warning for each annotation and schema keyword that seems to be meant for zae, but is unknown.
func misspellings(c *worker.Chart) (warnings []string) {
	for _, unknown := range route.UnknownAnnotations(c.Facts.Annotations) {
		warnings = append(warnings, unknown.String())
	}
	for _, w := range c.SchemaWarnings {
		if w.Kind == inputs.UnknownKeyword {
			warnings = append(warnings, "values.schema.json: "+w.String())
		}
	}
	return warnings
}

// PlannedRoute returns the planned route, or nil.
func (c *Checked) PlannedRoute() *v1alpha1.Route {
	if c.Route == nil {
		return nil
	}
	return &c.Route.Route
}

// manifestError explains why the manifest that a chart declares cannot be registered, or returns "".
func manifestError(addon string, annotations map[string]string) string {
	if len(annotations[v1alpha1.ChartAnnotationManifest]) > worker.MaxManifestBytes {
		return fmt.Sprintf("it is larger than %d KiB; serve the manifest instead", worker.MaxManifestBytes>>10)
	}
	if _, declared := annotations[v1alpha1.ChartAnnotationManifest]; !declared {
		return ""
	}
	m, err := appmanifest.Declared(addon, annotations)
	if err != nil {
		return fault.From(err).Message
	}
	if m.Service != addon {
		return "service must be the addon's name, " + addon + "; omit it"
	}
	return ""
}
