package access

import (
	"encoding/json"

	"zaentrum.io/zae/api/v1alpha1"
)

// AnnotationPlanned marks spec.route as written by the API server for a plan that has not been confirmed.
const AnnotationPlanned = "zaentrum.io/planned-route"

type plannedRoute struct {
	// Planned identifies the route, so that the mark does not cover one that is written with kubectl afterwards.
	Planned *v1alpha1.Route `json:"planned"`
	// Confirmed is the route that the plan replaced. It may be narrower than the deployed one.
	Confirmed *v1alpha1.Route `json:"confirmed"`
}

// Confirmed returns the desired route or, while that is only planned, the one before it. It may be nil.
func Confirmed(addon *v1alpha1.ZaentrumAddon) *v1alpha1.Route {
	desired := addon.DesiredRoute()
	if !addon.Spec.Suspend || desired.Equal(addon.DeployedRoute()) {
		return desired
	}
	var mark plannedRoute
	if json.Unmarshal([]byte(addon.Annotations[AnnotationPlanned]), &mark) != nil || !mark.Planned.Equal(desired) {
		return desired
	}
	return mark.Confirmed
}

// Planned returns the value of AnnotationPlanned for a write of spec to addon, or "" to remove it.
func Planned(addon *v1alpha1.ZaentrumAddon, spec v1alpha1.ZaentrumAddonSpec) string {
	mark := plannedRoute{Planned: spec.Route.Inherit(addon.DeployedRoute()), Confirmed: Confirmed(addon)}
	if !spec.Suspend || !Isolated(addon) || mark.Planned.Equal(mark.Confirmed) {
		return ""
	}
	encoded, _ := json.Marshal(mark) // cannot fail
	return string(encoded)
}
