package plan

import (
	"cmp"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/base/display"
)

// AddSpecEffects adds the effects of an addon's spec that its objects do not show, and moves the most serious effects to
// the top. droppedRevisions is the number of revisions that exceed the spec's limit.
func AddSpecEffects(p *v1alpha1.Plan, addon *v1alpha1.ZaentrumAddon, droppedRevisions int) {
	if addon.Status.LastAppliedChart == nil {
		addFirstRoute(p)
	} else {
		addRouteChanges(p, addon)
	}
	if addon.Spec.Temporary && addon.Status.LastAppliedChart == nil {
		Announce(p, "the addon is temporary: it is not backed up, and any deletion deletes its data and the services that were created for it")
	}
	if parts := revisionChanges(p, addon); len(parts) > 0 && p.Changes.Empty() {
		addEffect(p, v1alpha1.DetailRevision, "records a revision with a change to the "+strings.Join(parts, " and the ")+", but no object changes")
	}
	if droppedRevisions > 0 {
		addEffect(p, v1alpha1.DetailHistoryTrimmed, "drops "+display.Count(droppedRevisions, "revision")+" from the history")
	}
	load(p).seriousFirst().store(p)
}

// AddDataLoss adds the deletion of data that is not among the addon's objects.
func AddDataLoss(p *v1alpha1.Plan, text string) {
	addEffect(p, v1alpha1.DetailDataDeleted, text)
	load(p).seriousFirst().store(p)
}

func addEffect(p *v1alpha1.Plan, id, text string) {
	Add(p, text, v1alpha1.PlanDetail{List: v1alpha1.PlanEffects, ID: id})
}

func addRouteEffect(p *v1alpha1.Plan, c route.Change, text string) {
	d := v1alpha1.PlanDetail{List: v1alpha1.PlanEffects, ID: v1alpha1.DetailRouteChanged, Path: "route." + c.Field, From: c.From, To: c.To}
	if c.Widens {
		d.ID = v1alpha1.DetailAccessWidened
	}
	Add(p, c.Label+": "+text, d)
}

func plannedRoute(p *v1alpha1.Plan) *v1alpha1.RouteStatus {
	return cmp.Or(p.Route, &v1alpha1.RouteStatus{Route: *route.OrShared(nil)})
}

// addFirstRoute states who can open a new addon.
func addFirstRoute(p *v1alpha1.Plan) {
	planned := &plannedRoute(p).Route
	text := "the addon is " + route.Describe(planned)
	if !planned.Isolated() {
		text += ": " + route.SharedAccess
	}
	id := v1alpha1.DetailRouteChanged
	if planned.Access == v1alpha1.AccessPublic || planned.PassThrough {
		id = v1alpha1.DetailAccessWidened
	}
	addEffect(p, id, text)
}

func addRouteChanges(p *v1alpha1.Plan, addon *v1alpha1.ZaentrumAddon) {
	planned := plannedRoute(p)
	deployed := addon.DeployedRoute()
	for _, c := range route.Changes(deployed, &planned.Route) {
		text := cmp.Or(c.From, "none") + " → " + cmp.Or(c.To, "none")
		if c.Field == "access" {
			text += route.DescribeKeptOpenings(deployed, &planned.Route)
		}
		addRouteEffect(p, c, text)
	}
	switch {
	case deployed.Isolated() && addon.Status.Route.URL != planned.URL:
		addEffect(p, v1alpha1.DetailAddressRemoved, addon.Status.Route.URL+" stops working")
	case !deployed.Isolated() && planned.Isolated():
		addEffect(p, v1alpha1.DetailAddressRemoved, "the portal's origin stops serving the addon, which moves to "+planned.URL)
	}
}

// revisionChanges names the parts of the spec that are known to differ from the deployed revision.
func revisionChanges(p *v1alpha1.Plan, addon *v1alpha1.ZaentrumAddon) (parts []string) {
	if len(addon.Status.History) == 0 {
		return nil
	}
	spec := &addon.Spec
	deployed := &addon.Status.History[0]
	if deployed.Chart.Digest != p.Chart.Digest {
		parts = append(parts, "chart")
	} else if !deployed.Chart.SameArchive(v1alpha1.AppliedChart{Ref: spec.Chart.Ref, Version: spec.Chart.Version, Digest: p.Chart.Digest}) {
		parts = append(parts, "chart's location")
	}
	if deployed.ValuesKnown() && !deployed.HasValues(spec.Values) {
		parts = append(parts, "values")
	}
	if !slices.Equal(deployed.ValuesFrom, spec.ValuesFrom) {
		parts = append(parts, "sources of values")
	}
	return parts
}
