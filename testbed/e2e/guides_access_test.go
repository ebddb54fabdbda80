package e2e

import (
	"fmt"
	"net/http"

	"zaentrum.io/zae/testbed/internal/wait"
)

// The outcomes of a request to an addon's host.
const (
	outcomeServed    = "served by the application"
	outcomeSignIn    = "asked to sign in"
	outcomeForbidden = "forbidden"
)

// admission is the outcome of the same request for three callers.
type admission struct{ anonymous, withoutRole, withRole string }

var (
	admitsAnyone   = admission{outcomeServed, outcomeServed, outcomeServed}
	admitsSignedIn = admission{outcomeSignIn, outcomeServed, outcomeServed}
	admitsRole     = admission{outcomeSignIn, outcomeForbidden, outcomeServed}
)

var accessGuide = guide{page: "docs/addons/access.md", apps: true, setup: func(s *shell) {
	s.zae(0, "addon", "add", s.initChart("notes", "--image", "registry.invalid/notes:1"), "--yes", "--wait")
	s.checkAdmission("notes", "readers", admitsSignedIn, "/", "/v1", "/admin")
}, after: steps{
	"--role readers": func(s *shell, _ string) {
		s.checkAdmission("notes", "readers", admitsRole, "/", "/v1", "/admin")
	},
	"--public-path /v1": func(s *shell, _ string) {
		s.checkAdmission("notes", "readers", admitsAnyone, "/v1", "/v1/feeds")
		s.checkAdmission("notes", "readers", admitsRole, "/", "/v10", "/admin")
	},
	"--access public": func(s *shell, _ string) {
		s.checkAdmission("notes", "readers", admitsAnyone, "/", "/v10")
		s.checkAdmission("notes", "readers", admitsRole, "/admin", "/admin/users")
	},
	"--clear-roles": func(s *shell, _ string) {
		s.checkAdmission("notes", "readers", admitsAnyone, "/")
		s.checkAdmission("notes", "readers", admitsSignedIn, "/admin", "/admin/users")
		if generation := s.get("deploy/notes", ".metadata.generation"); generation != "1" {
			s.Errorf("the access settings changed the Deployment, whose generation is %s", generation)
		}

		// The guide's last command must also close these two openings.
		s.zae(0, "addon", "upgrade", "notes", "--access", "signed-in", "--sign-in-path", "", "--public-path", "/v1", "--pass-through", "--yes", "--wait")
		s.checkAdmission("notes", "readers", admitsAnyone, "/", "/v1")
		s.must(s.Operator.Stop()) // as the guide's next command assumes
	},
	"patch zaddon": func(s *shell, _ string) {
		s.checkAdmission("notes", "finance", admitsRole, "/", "/v1", "/admin")
	},
}}

// roleHolders has a user for each role. Of one user's tokens from the same second, zae keeps the roles of the first.
var roleHolders = map[string]string{"readers": "viewer", "finance": "auditor"}

// checkAdmission waits until the proxy treats the requests for each path as expected. The caller without the role is an admin.
func (s *shell) checkAdmission(addon, role string, want admission, paths ...string) {
	s.Helper()
	withoutRole := s.token("admin", "zae")
	withRole, err := s.Bed.TokenWithRoles(roleHolders[role], "zae", role)
	s.must(err)

	for _, path := range paths {
		wait.For(s, "the proxy applies the access settings to "+path, func() error {
			got := admission{
				anonymous:   s.requestOutcome(addon, path, ""),
				withoutRole: s.requestOutcome(addon, path, withoutRole),
				withRole:    s.requestOutcome(addon, path, withRole),
			}
			return wait.That(got == want, "got %+v, want %+v", got, want)
		})
	}
}

// requestOutcome sends a request to an addon's host. An empty token sends it anonymously.
func (s *shell) requestOutcome(addon, path, token string) string {
	s.Helper()
	status, body := s.getFromHost(s.appHost(addon), path, token)

	// A simulated application has no such path, so it answers with net/http's own 404, which differs from zae's errors.
	unknownToApplication := body == "404 page not found\n"
	switch {
	case status == http.StatusOK, unknownToApplication:
		return outcomeServed
	case status == http.StatusUnauthorized:
		return outcomeSignIn
	case status == http.StatusForbidden:
		return outcomeForbidden
	}
	return fmt.Sprintf("%d: %.200s", status, body)
}
