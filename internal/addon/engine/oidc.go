package engine

import (
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/values"
)

// AppliedRoute returns the planned route, or nil, with the hash by which the API server checks the client's secret.
func (c *Checked) AppliedRoute() *v1alpha1.RouteStatus {
	applied := c.Route.DeepCopy()
	if secret := c.generated[values.ClientSecretPath]; secret != "" && c.PlannedRoute().HasOIDC() {
		applied.ClientSecretHash = route.SecretHash(secret)
	}
	return applied
}

// signInWarnings reports an exposed application, and what would break its sign-in through OpenID Connect.
func (c *Checked) signInWarnings(r Request) (warnings []string) {
	if !r.Route.Isolated() {
		return nil
	}
	if r.Route.PassThrough {
		warnings = append(warnings,
			"the application is exposed: anyone can send it requests, and its own sessions and keys outlive a block in zae")
	}
	suggested, _ := route.Suggested(c.Chart.Facts.Annotations)
	missing := slices.DeleteFunc(suggested.OIDCCallbacks, func(callback string) bool {
		return slices.Contains(r.Route.OIDCCallbacks, callback)
	})
	if len(missing) > 0 {
		warnings = append(warnings, "the route lacks the chart's OpenID Connect callback "+strings.Join(missing, " and ")+
			", so a sign-in may fail; set --oidc-callback or spec.route.oidcCallbacks")
	}
	needsAlias := r.Route.HasOIDC() && r.Apps.IngressIP != "" && c.Objects != nil
	if needsAlias && !slices.ContainsFunc(c.Objects, hasHostAliases) {
		warnings = append(warnings, "no pod uses zaentrum.oidc.hostAliases, so the application may not reach its OpenID Connect issuer")
	}
	return warnings
}

func hasHostAliases(o manifest.Object) bool {
	aliases, _ := values.Get(o.Tree, []string{"spec", "template", "spec", "hostAliases"})
	return aliases != nil
}
