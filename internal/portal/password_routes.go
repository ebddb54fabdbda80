package portal

import (
	"net/http"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
)

// passwordRoutes manage the passwords of clients that are not browsers.
func (s *Server) passwordRoutes() []route {
	one := []parameter{{"id", "Only revoke the password with this id."}}
	return []route{
		s.endpoint(route{
			method:  "GET",
			path:    apitype.PathPasswords,
			id:      "listPasswords",
			access:  signedIn,
			status:  http.StatusOK,
			summary: "List the caller's passwords, and the addons for which they can create one.",
			codes:   []fault.Code{fault.Forbidden},
		}, s.passwords.List),
		s.endpoint(route{
			method:   "POST",
			path:     apitype.PathPasswords,
			id:       "createPassword",
			access:   signedIn,
			personal: true,
			status:   http.StatusOK,
			summary:  "Create a password with which a client uses one isolated addon as the caller.",
			codes:    []fault.Code{fault.Forbidden, fault.NotFound, fault.AddonDown},
		}, s.passwords.Create),
		s.endpoint(route{
			method:   "DELETE",
			path:     apitype.PathPasswords,
			id:       "revokePasswords",
			access:   signedIn,
			personal: true,
			status:   http.StatusOK,
			summary:  "Revoke the caller's passwords.",
			query:    one,
			codes:    []fault.Code{fault.Forbidden, fault.NotFound},
		}, s.passwords.Revoke),
		s.userEndpoint(route{
			method:  "DELETE",
			path:    apitype.PathUsers + "/{user}/passwords",
			id:      "revokeUserPasswords",
			summary: "Revoke a user's passwords for isolated addons.",
			query:   one,
		}, s.passwords.RevokeOfUser),
	}
}
