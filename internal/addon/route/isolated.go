package route

import (
	"cmp"

	"zaentrum.io/zae/internal/values"
)

// Isolate changes the platform's values into those of an isolated addon, and returns them.
func (a Apps) Isolate(platform map[string]any, addon string) map[string]any {
	platform["url"], platform["issuer"] = a.URL(addon), a.IssuerOf(addon)
	platform["signInUrl"] = a.URL(addon) + SignInPath
	platform["signOutUrl"] = a.URL(addon) + SignOutPath
	platform["issuerHostAliasIP"] = "" // it is the provider's address, and the addon's issuer is a Service
	return platform
}

// ExampleApps returns the installation that offline commands assume for a platform.
func ExampleApps(hostname, namespace string) Apps {
	return Apps{Scheme: "https", Domain: "apps." + cmp.Or(hostname, values.DefaultHostname), Issuer: "http://zae-api." + namespace + ".svc/api/portal/identity"}
}
