package problem

import (
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
)

const kindRouteMissing = "route-missing"

var routeMissingRule = rule{
	kind:     kindRouteMissing,
	check:    checkAddons,
	finder:   eachAddon(routeMissing),
	summary:  "addon NAME has no route, so its pages need no sign-in",
	plural:   "addons NAME have no route, so their pages need no sign-in",
	resolved: "addon NAME no longer lacks a route",
	reason:   "RouteOmitted",
	impact:   "anyone can read what the application shows",
	next:     step("Set spec.route in its manifest, or isolate it", "zae addon upgrade NAME --mode isolated", viewValues),
}

var acceptSharedMode = step("Set a domain and isolate it, or accept the shared mode", "zae addon upgrade NAME --mode shared", "")

// routeMissing finds a deployed addon that would be refused if it were new. A route in the spec protects nothing until it
// is deployed.
func routeMissing(in *Input, addon *v1alpha1.ZaentrumAddon) *finding {
	status := &addon.Status
	if status.LastAppliedChart == nil || status.Plan == nil || addon.DeployedRoute() != nil {
		return nil
	}

	problem := route.Omission{Annotations: status.Plan.Chart.Annotations, HasDomain: in.HasAppsDomain}.Problem()
	if problem == "" {
		return nil
	}

	f := &finding{detail: problem}
	if !in.HasAppsDomain {
		f.next = acceptSharedMode
	}
	return f
}

// chartUnknown reports whether an addon's status lacks its chart's annotations, as it does while a pull fails.
func chartUnknown(addon *v1alpha1.ZaentrumAddon) bool {
	return addon.Status.Plan == nil || addon.Status.Plan.Chart.Annotations == nil
}
