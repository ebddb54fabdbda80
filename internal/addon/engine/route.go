package engine

import (
	"cmp"
	"fmt"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/appmanifest"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/guard"
	"zaentrum.io/zae/internal/render/worker"
	"zaentrum.io/zae/internal/values/inputs"
)

// routeFacts describes the request's route. It needs the platform's own values, before they are set for an isolated addon.
func (r Request) routeFacts(platform map[string]any) guard.RouteFacts {
	facts := guard.RouteFacts{Spec: r.Route, PortalHost: stringAt(platform, "hostname"), Issuer: stringAt(platform, "issuer")}
	if r.Apps.Enabled() {
		facts.URL = r.Apps.URL(r.Name)
	}
	return facts
}

// setRoutes records the planned route and the suggested one, which is the chart's unless kept data has one.
func (c *Checked) setRoutes(facts guard.RouteFacts, kept *v1alpha1.Route) {
	c.KeptRoute = kept
	if facts.Spec != nil {
		c.Route = &v1alpha1.RouteStatus{Route: *facts.Spec.DeepCopy()}
		if facts.Spec.Isolated() {
			c.Route.URL = facts.URL
		}
	}
	// Such a chart may refuse to render, and its own message is hidden.
	if !facts.Spec.Isolated() && route.ParseMode(c.Chart.Facts.Annotations[v1alpha1.ChartAnnotationMode]) == v1alpha1.RouteIsolated {
		warning := "the chart asks for the isolated mode, and may not work in the shared one"
		if facts.URL == "" {
			warning += "; to use it, set apps.domain in zae's chart"
		}
		c.Warnings = append(c.Warnings, warning)
	}
	if facts.URL == "" {
		return
	}
	c.SuggestedRoute = cmp.Or(kept, route.ForNewAddon(c.Chart.Facts.Annotations))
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
	if _, declared := annotations[v1alpha1.ChartAnnotationManifest]; declared {
		switch m, err := appmanifest.Declared(addon, annotations); {
		case err != nil:
			return fault.From(err).Message
		case m.Service != addon:
			return "service must be the addon's name, " + addon + "; omit it"
		}
	}
	return ""
}
