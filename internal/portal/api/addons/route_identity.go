package addons

import (
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/portal/httpx"
)

var userHeader = lazy.Regexp(`^([Xx]-[A-Za-z0-9-]{1,62}|Remote-User)$`)

// checkRouteIdentity validates the fields of a route that decide what an addon learns about its users.
func (s *Service) checkRouteIdentity(route *v1alpha1.Route) error {
	items := slices.Concat(route.SignInPaths, route.Groups, route.Clients)
	switch {
	case !route.Isolated() && (route.UserHeader != "" || len(items) > 0):
		return httpx.Invalid("sign-in paths, the user header, groups and clients require the mode Isolated")
	case !route.Isolated() && route.Passwords:
		return httpx.Invalid("passwords require the mode Isolated")
	case slices.Contains(items, ""):
		return httpx.Invalid("route.signInPaths, route.groups and route.clients cannot have an empty item")
	case route.UserHeader != "" && !userHeader().MatchString(route.UserHeader):
		return httpx.Invalid("route.userHeader must name a header that starts with X-, such as X-Remote-User")
	}
	for i, path := range route.SignInPaths {
		if !publicPath().MatchString(path) {
			return httpx.Invalid("route.signInPaths[%d], %q, is not a path prefix such as /login", i, httpx.Sanitize(path))
		}
	}
	for _, client := range route.Clients {
		if slices.Contains(s.ReservedClients, client) {
			return httpx.Invalid("route.clients: zae accepts the tokens of %s, so they never reach an addon", httpx.Sanitize(client)).
				WithHint("register a separate client for the application at the identity provider")
		}
	}
	return nil
}
