package addons

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal/httpx"
)

// checkRoute validates a requested route, which may be nil, for this installation.
func (s *Service) checkRoute(addon *v1alpha1.ZaentrumAddon, requested *v1alpha1.Route) error {
	if err := route.Validate(requested); err != nil {
		return err
	}
	if !requested.Isolated() {
		return nil
	}
	if !s.Apps.Enabled() && !addon.DeployedRoute().Isolated() {
		return httpx.Invalid("the isolated mode needs a domain for applications, and this installation has none").
			WithHint(route.DomainHint)
	}
	for _, client := range requested.Clients {
		if slices.Contains(s.ReservedClients, client) {
			return httpx.Invalid("route.clients: zae accepts the tokens of %s, so they never reach an addon", httpx.Sanitize(client)).
				WithHint("register a separate client for the application at the identity provider")
		}
	}
	return nil
}

// WarnLockout adds a warning to a plan's summary if the plan excludes a person with these roles, which are nil for a
// script. It depends on the caller, so the stored plan cannot have it.
func WarnLockout(doc *apitype.AddonChart, roles []string) {
	admits := func(r *v1alpha1.RouteStatus) bool { return r == nil || route.Admits(&r.Route, roles) }
	if roles == nil || doc.Plan == nil || admits(doc.Plan.Route) {
		return
	}
	if admits(doc.DeployedRoute) {
		planned := &doc.Plan.Route.Route
		closed := doc.Name + ": it admits"
		if route.PartlyPublic(planned) {
			closed = "the sign-in paths of " + doc.Name + ": they admit"
		}
		doc.PlanSummary.AddWarning("you will not be able to open " + closed + " only " + route.DescribeAdmitted(planned))
	}
}

// networkWarning reports that other pods can connect to an isolated addon. It is empty otherwise.
func networkWarning(a *v1alpha1.ZaentrumAddon) string {
	return conditionWarning(a, v1alpha1.ConditionNetworkIsolated)
}

// NetworkUnverified returns why it is unknown whether other pods can connect to an isolated addon, or "".
func NetworkUnverified(a *v1alpha1.ZaentrumAddon) string {
	c := meta.FindStatusCondition(a.Status.Conditions, v1alpha1.ConditionNetworkIsolated)
	if c == nil || c.Status != metav1.ConditionUnknown {
		return ""
	}
	return c.Message
}

// conditionWarning returns the message of a condition if it is false, and "" otherwise.
func conditionWarning(a *v1alpha1.ZaentrumAddon, condition string) string {
	c := meta.FindStatusCondition(a.Status.Conditions, condition)
	if c == nil || c.Status != metav1.ConditionFalse {
		return ""
	}
	return c.Message
}
