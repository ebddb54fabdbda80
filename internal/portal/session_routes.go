package portal

import (
	"net/http"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
)

// sessionRoutes sign users in to isolated addons, and let those addons verify their tokens.
func (s *Server) sessionRoutes() []route {
	const issuer = apitype.PathIdentity + "/{name}"
	return []route{
		s.endpoint(route{
			method:   "POST",
			path:     apitype.PathSessions,
			id:       "beginSession",
			access:   signedIn,
			personal: true,
			status:   http.StatusOK,
			summary:  "Get the link that signs the caller's browser in to an isolated addon.",
			codes:    []fault.Code{fault.Forbidden, fault.NotFound, fault.AddonDown},
		}, s.sessions.Begin),
		s.endpoint(route{
			method:   "DELETE",
			path:     apitype.PathSessions,
			id:       "endSessions",
			access:   signedIn,
			personal: true,
			status:   http.StatusOK,
			summary:  "End the caller's sessions on all isolated addons, in every browser.",
			query:    []parameter{{"browser", "Instead, end the caller's sign-in and the sessions of the browser with this ID."}},
			codes:    []fault.Code{fault.Forbidden, fault.Cluster},
		}, s.sessions.End),
		s.endpoint(route{
			method:   "PUT",
			path:     apitype.PathSessions + "/browser",
			id:       "claimBrowser",
			access:   signedIn,
			personal: true,
			status:   http.StatusOK,
			summary:  "End the sessions that other users left in the caller's browser.",
		}, s.sessions.ClaimBrowser),
		s.endpoint(route{
			method:  "GET",
			path:    issuer + "/.well-known/openid-configuration",
			id:      "getIssuer",
			access:  public,
			status:  http.StatusOK,
			summary: "Get the OpenID configuration with which an isolated addon verifies its tokens.",
		}, s.identity.Discovery),
		s.endpoint(route{
			method:  "GET",
			path:    issuer + "/keys",
			id:      "getIssuerKeys",
			access:  public,
			status:  http.StatusOK,
			summary: "Get the public keys of an isolated addon's tokens.",
			codes:   []fault.Code{fault.Database},
		}, s.identity.Keys),
	}
}
