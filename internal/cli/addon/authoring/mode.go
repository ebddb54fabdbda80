package authoring

import (
	"cmp"
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/cli/shared/ui"
	"zaentrum.io/zae/internal/lint/report"
	"zaentrum.io/zae/internal/values"
)

// setRoute requests the route of the mode that --mode or the chart names, if any.
func (c *offlineChart) setRoute() {
	annotations := c.facts.Facts.Annotations
	mode := route.ParseMode(cmp.Or(c.flags.mode, annotations[v1alpha1.ChartAnnotationMode]))
	if mode == "" && route.Restricts(annotations) {
		mode = v1alpha1.RouteIsolated
	}
	if mode == "" {
		return
	}
	c.request.Apps = route.ExampleApps(c.platform.Spec.Hostname, c.platform.Namespace)
	if c.request.Route = route.ForNewAddon(annotations); c.flags.mode != "" && c.request.Route.Mode != mode {
		c.request.Route = &v1alpha1.Route{Mode: mode}
	}
}

// noteMode reports that a chart was rendered in the shared mode by default, if that may explain the result. zae addon
// add prefers the isolated mode.
func (c *offlineChart) noteMode(checked *engine.Checked) {
	failsToRender := slices.ContainsFunc(checked.ValuesErrors, values.Error.IsInTemplate)
	if c.request.Route == nil && (failsToRender || c.facts.MentionsURL) {
		c.a.Err.Notef("the chart names no mode, so it was rendered in the shared mode, without zaentrum.url; "+
			"for its own host, pass --mode isolated or %s", annotateMode)
	}
}

// noteLintMode is like noteMode for lint, which has no --mode.
func noteLintMode(p *ui.Printer, r *report.Report) {
	if r.NeedsMode {
		p.Notef("%s names no mode, so its inputs were checked in the shared mode, without zaentrum.url; for its own host, %s", r.Source, annotateMode)
	}
}

const annotateMode = "annotate Chart.yaml with " + v1alpha1.ChartAnnotationMode + ": isolated"
