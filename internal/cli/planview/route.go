package planview

import (
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/cli/ui"
)

// AddRouteRows describes a route, unless it is nil.
func AddRouteRows(t *ui.Table, r *v1alpha1.RouteStatus) {
	if r == nil {
		return
	}
	described := &r.Route
	if !r.Isolated() {
		described = route.OrShared(nil)
	}
	for _, setting := range route.Settings {
		t.Field(setting.Label, setting.Text(described))
		if setting.Field == "mode" {
			t.Field("address", r.URL)
		}
	}
}

// printRoute prints the planned route. How it differs from the deployed one is among the plan's effects.
func (v *View) printRoute(p *ui.Printer) {
	planned := v.Doc.Plan.Route
	if planned == nil && v.Doc.Route != nil { // a refused plan may have none
		planned = &v1alpha1.RouteStatus{Route: *v.Doc.Route}
	}
	if planned == nil {
		return
	}
	p.Printf("%s\n", ui.Style(ui.Strong, "Route"))
	t := ui.Table{Indent: "  "}
	AddRouteRows(&t, planned)
	t.Print(p)
}
