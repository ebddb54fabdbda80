package portal

import (
	"net/http"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/httpx"
)

// userRoutes let admins see and end anyone's access.
func (s *Server) userRoutes() []route {
	const user = apitype.PathUsers + "/{user}"
	return append(s.credentialRoutes(),
		s.userEndpoint(route{
			method:  "GET",
			path:    apitype.PathUsers,
			id:      "listUsers",
			summary: "List the users who have signed in, with their sessions.",
			query: []parameter{
				{"search", "Only list users whose names, email address or subject contain this text."},
				{"offset", "Pass the value of the next field from the previous page."},
				{"limit", "Maximum number of users, from 1 to 500. Defaults to 50."},
			},
			codes: []fault.Code{fault.Malformed},
		}, s.people.List),
		s.userEndpoint(route{method: "GET", path: user, id: "getUser", summary: "Get a user and their sessions."}, s.people.Get),
		s.userEndpoint(route{
			method:  "PATCH",
			path:    user,
			id:      "patchUser",
			summary: "Block or unblock a user, or set the name or address that applications see.",
			codes:   []fault.Code{fault.NameTaken},
		}, s.people.Patch),
		s.userEndpoint(route{
			method:  "DELETE",
			path:    user + "/sessions",
			id:      "endUserSessions",
			summary: "End a user's sign-ins and their sessions on isolated addons.",
			query:   []parameter{{"session", "Only end the session or sign-in with this id."}},
		}, s.sessions.EndOfUser),
		s.userEndpoint(route{
			method:  "POST",
			path:    apitype.PathUserMigrations,
			id:      "migrateUsers",
			summary: "Let the users of the current provider continue the accounts of former providers' users.",
		}, s.people.Migrate),
		s.userEndpoint(route{
			method:  "POST",
			path:    apitype.PathAccountChanges,
			id:      "changeAccount",
			summary: "Add or remove a user of the bundled provider, or replace their roles or password.",
			codes:   []fault.Code{fault.NameTaken, fault.Conflict, fault.Refused, fault.Unavailable},
		}, s.people.ChangeAccount),
	)
}

// userEndpoint is an endpoint for admins that needs a domain for applications.
func (s *Server) userEndpoint[In, Out any](r route, do handlerFunc[In, Out]) route {
	r.access, r.status = admin, http.StatusOK
	r.peopleOnly = r.writes()
	r.codes = append(r.codes, fault.NotFound, fault.Invalid)
	return s.endpoint(r, func(c *httpx.Call, in In) (none Out, _ error) {
		if !s.o.Apps.Enabled() {
			return none, httpx.ErrNoAppsDomain
		}
		return do(c, in)
	})
}
