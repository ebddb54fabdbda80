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
	// Unreviewed is set if the addon is applied although it was never planned while suspended, as from a manifest.
	Unreviewed bool
}

// Problem explains why the addon needs a route, and which one to set. Otherwise it returns "". The guardrails refuse a new
// addon for it, and the list of problems names a deployed one.
func (o Omission) Problem() string {
	// Without a domain, the shared mode is the only one, and a user who confirms the plan has read what it means.
	accepted := !o.HasDomain && !o.Unreviewed

	switch {
	case Restricts(o.Annotations), unreadableRestriction(o.Annotations) != "":
		return "the chart limits access, which needs the isolated mode; without a route, " + SharedAccess + "; " + o.fix()
	case reliesOnSignIn(o.Annotations) && !accepted:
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

// reliesOnSignIn reports whether a chart declares its manifest or suggests a part of a protected route. Suggested alone
// cannot decide that, because it isolates every chart by default. A chart that serves its manifest and suggests nothing
// was written for the shared mode, and checks tokens itself.
func reliesOnSignIn(annotations map[string]string) bool {
	suggested, _ := Suggested(annotations)
	if !suggested.Isolated() || suggested.Access == v1alpha1.AccessPublic {
		return false
	}
	for key := range annotations {
		if key == v1alpha1.ChartAnnotationManifest || Annotations[key].Suggests() {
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
