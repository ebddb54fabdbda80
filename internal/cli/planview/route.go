package planview

import (
	"cmp"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/cli/ui"
)

// routeRows returns the same labels for every route, each with a text that is empty if it does not apply. r may be nil.
func routeRows(r *v1alpha1.RouteStatus) [][2]string {
	mode, access := "shared", "anyone can read its pages, without sign-in"
	if r != nil && r.Isolated() {
		mode, access = "isolated", route.DescribeAccess(&r.Route)
	} else {
		r = &v1alpha1.RouteStatus{}
	}
	return append([][2]string{{"mode", mode}, {"address", r.URL}, {"access", access}}, route.Settings(&r.Route)...)
}

// AddRouteRows describes a deployed route, unless it is nil.
func AddRouteRows(t *ui.Table, r *v1alpha1.RouteStatus) {
	if r == nil {
		return
	}
	for _, row := range routeRows(r) {
		t.Field(row[0], row[1])
	}
}

// printRoute prints the planned route and how it differs from the deployed one.
func (v *View) printRoute(p *ui.Printer) {
	planned, deployed := v.Doc.Plan.Route, v.Doc.DeployedRoute
	if planned == nil && v.Doc.Route != nil { // a refused plan may have none
		planned = &v1alpha1.RouteStatus{Route: *v.Doc.Route}
	}
	if planned == nil && deployed == nil {
		return
	}
	p.Printf("%s\n", ui.Style(ui.Strong, "Route"))
	t, before := ui.Table{Indent: "  "}, routeRows(deployed)
	for i, row := range routeRows(planned) {
		label, text := row[0], row[1]
		if v.Doc.LastAppliedChart != nil && text != before[i][1] {
			t.Row(label, ui.Style(ui.Changed, cmp.Or(before[i][1], "none")+" → "+cmp.Or(text, "none")))
		} else {
			t.Field(label, text)
		}
	}
	t.Print(p)
}
