package route

import (
	"encoding/json"

	"zaentrum.io/zae/api/v1alpha1"
)

// Omission describes an addon that has no route, and inherits none. Such an addon is shared.
type Omission struct {
	// Annotations are those of its chart.
	Annotations map[string]string
	// HasDomain is set if the installation has a domain for applications.
	HasDomain bool
}

// Problem explains why the addon needs a route, and which one to set. Otherwise it returns "". The guardrails refuse a
// chart for it that the addon has not deployed before, and the list of problems names a deployed one.
func (o Omission) Problem() string {
	switch {
	case limitsAccess(o.Annotations):
		return "the chart limits access, which needs the isolated mode; without a route, " + SharedAccess + "; " + o.fix()
	case reliesOnSignIn(o.Annotations):
		return "the chart relies on zae's sign-in; without a route, " + SharedAccess + "; " + o.fix()
	}
	return ""
}

func (o Omission) fix() string {
	shared := Literal(&v1alpha1.Route{Mode: v1alpha1.RouteShared})
	if !o.HasDomain {
		return "set spec.route to " + shared + " to accept that; isolation needs a domain; " + DomainHint
	}
	return "set spec.route to " + Literal(ForNewAddon(o.Annotations)) + ", or to " + shared + " to accept that"
}

// NeedsOnlyAMode reports whether a chart needs a route, although it asks for no limit that the shared mode would drop.
func NeedsOnlyAMode(annotations map[string]string) bool {
	return reliesOnSignIn(annotations) && !limitsAccess(annotations)
}

func limitsAccess(annotations map[string]string) bool {
	return Restricts(annotations) || unreadableRestriction(annotations) != ""
}

// reliesOnSignIn reports whether a chart declares its manifest, names a user header or suggests a part of a protected route.
// Suggested alone cannot decide that, because it isolates every chart by default. A chart that serves its manifest and
// suggests nothing was written for the shared mode, and checks tokens itself.
func reliesOnSignIn(annotations map[string]string) bool {
	suggested, _ := Suggested(annotations)
	if !suggested.Isolated() || suggested.Access == v1alpha1.AccessPublic {
		return false
	}
	for key := range annotations {
		if key == v1alpha1.ChartAnnotationManifest || key == v1alpha1.ChartAnnotationUserHeader || Annotations[key].Suggests() {
			return true
		}
	}
	return false
}

// Literal returns a route as one line that is valid in a manifest and in an API request.
func Literal(r *v1alpha1.Route) string {
	text, _ := json.Marshal(r) // a route is plain data
	return string(text)
}
