package addon

import (
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/addon/route"
)

// noteInherited adds to the plan what it takes from a removed addon, and where its route comes from unless that is the
// spec alone.
func (o *outcome) noteInherited(a *v1alpha1.ZaentrumAddon, c *engine.Checked) {
	c.ReviewKeptSources(o.plan, a)
	if inheritsKeepData(a, c.KeptRevision()) {
		plan.Announce(o.plan, "inherits the removed addon's annotation "+v1alpha1.AnnotationKeepData+", so a removal keeps its data by default")
	}
	planned := c.PlannedRoute()
	if c.KeptRoute != nil {
		o.compareWithKeptRoute(c.KeptRoute, planned)
		return
	}
	if !planned.Equal(a.Spec.Route) {
		plan.Warn(o.plan, "the spec omits the access rule or part of it, so the addon stays "+route.Describe(planned)+
			"; set spec.route in full, and lift a restriction explicitly, as with access: SignedIn or signInPaths: []")
	}
}

func (o *outcome) compareWithKeptRoute(kept, planned *v1alpha1.Route) {
	awaitsChoice := len(kept.Roles) > 0 && planned.Isolated() && !route.Chosen(planned)
	if awaitsChoice { // the plan is refused, and has no access rule to compare
		return
	}

	if kept.Equal(planned) {
		plan.Announce(o.plan, "inherits the removed addon's access: "+route.Describe(planned))
		return
	}
	detail := v1alpha1.PlanDetail{List: v1alpha1.PlanWarnings}
	if route.Widens(kept, planned) {
		detail.ID = v1alpha1.DetailWiderThanKept
	}
	plan.Add(o.plan, "the access differs from the removed addon's; it was "+route.Describe(kept), detail)
}
