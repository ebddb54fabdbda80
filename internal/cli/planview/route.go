package planview

import (
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
	addonplan "zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/base/effect"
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

// showsRoute reports whether the whole route is printed. A refused plan and that of an older operator do not list its
// changes.
func (v *View) showsRoute() bool {
	if v.Details || v.isFirstInstall() {
		return true
	}
	listed := v.entries(func(e addonplan.Entry) bool { return e.Kind == effect.Access })
	return len(listed) == 0 && len(route.Changes(v.Doc.Deployed(), v.Doc.Route)) > 0
}

// printRoute prints the planned route. How it differs from the deployed one is among the plan's effects.
func (v *View) printRoute(p *ui.Printer) {
	planned := v.Doc.Plan.Route
	if planned == nil && v.Doc.Route != nil { // a refused plan may have none
		planned = &v1alpha1.RouteStatus{Route: *v.Doc.Route}
	}
	if planned == nil || !v.showsRoute() {
		return
	}
	t := ui.Table{Indent: "  "}
	isAlert := slices.ContainsFunc(v.entries(at(addonplan.PlaceAlert)), addonplan.Entry.IsFirstRoute)
	if isAlert && !v.Details { // the alert has the other settings
		t.Field("address", planned.URL)
	} else {
		AddRouteRows(&t, planned)
	}
	printTable(p, "Route", t)
}

// printTable prints nothing if there are no rows.
func printTable(p *ui.Printer, title string, t ui.Table) {
	if len(t.Rows) > 0 {
		p.Printf("%s\n", ui.Style(ui.Strong, title))
		t.Print(p)
	}
}
