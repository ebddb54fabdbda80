package addon

import (
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/addon/route"
)

// noteInheritedRoute adds to the plan where its route comes from, unless that is the spec alone.
func (o *outcome) noteInheritedRoute(a *v1alpha1.ZaentrumAddon, c *engine.Checked) {
	switch planned := c.PlannedRoute(); {
	case c.KeptRoute != nil && c.KeptRoute.Equal(planned):
		plan.Announce(o.plan, "inherits the removed addon's access: "+route.Describe(planned))
	case c.KeptRoute != nil:
		plan.Warn(o.plan, "the access differs from the removed addon's; it was "+route.Describe(c.KeptRoute))
	case !planned.Equal(a.Spec.Route):
		plan.Warn(o.plan, "the spec omits the access rule or part of it, so the addon stays "+route.Describe(planned)+
			"; set spec.route in full, and lift a restriction explicitly, as with access: SignedIn or signInPaths: []")
	}
}
