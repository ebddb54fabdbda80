package planview

import (
	"cmp"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/ui"
)

var routeLabels = [...]string{"mode", "address", "access", "public paths", "peers"}

// routeTexts returns a text for each of routeLabels, which is empty if it does not apply. r may be nil.
func routeTexts(r *v1alpha1.RouteStatus) [len(routeLabels)]string {
	if r == nil || !r.Isolated() {
		return [len(routeLabels)]string{"shared", "", "anyone can read its pages, without sign-in"}
	}
	return [...]string{"isolated", r.URL, apitype.DescribeAccess(&r.Route), strings.Join(r.PublicPaths, " "), strings.Join(apitype.FormatPeers(r.Peers), " ")}
}

// AddRouteRows describes a deployed route, unless it is nil.
func AddRouteRows(t *ui.Table, r *v1alpha1.RouteStatus) {
	if r == nil {
		return
	}
	for i, text := range routeTexts(r) {
		t.Field(routeLabels[i], text)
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
	t, before := ui.Table{Indent: "  "}, routeTexts(deployed)
	for i, text := range routeTexts(planned) {
		if v.Doc.LastAppliedChart != nil && text != before[i] {
			t.Row(routeLabels[i], ui.Style(ui.Changed, cmp.Or(before[i], "none")+" → "+cmp.Or(text, "none")))
		} else {
			t.Field(routeLabels[i], text)
		}
	}
	t.Print(p)
}
