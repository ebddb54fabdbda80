package e2e

import (
	"net/http"
	"strings"

	"zaentrum.io/zae/testbed/internal/wait"
)

const (
	registriesPage = "docs/operate/registries.md"
	databasePage   = "docs/operate/database.md"
)

// operatorGuides are the guides to operating zae that need no installation.
var operatorGuides = []guide{
	{page: registriesPage, until: "## Private images", after: steps{"zae check": pullsWithoutInstalling}},
	signInGuide,
	peopleGuide,
	problemsGuide,
}

func pullsWithoutInstalling(s *shell, output string) {
	prints("the operator pulled example 1.2.0")(s, output)
	wait.For(s, "no addon remains", func() error { return wait.Len(s.list("zaddon", ""), 0) })
}

var signInGuide = guide{page: "docs/operate/sign-in.md", setup: installExample, after: steps{
	"whoami": prints("zaentrum-admin"),
	"token create": func(s *shell, _ string) {
		s.run("ZAE_TOKEN=$(cat ci-token) zae addon suspend example")
		s.runOnTerminal("ZAE_TOKEN=$(cat ci-token) zae addon add "+s.ref("tiny")+" --version 1.0.0 --yes", wideColumns, 5)
	},
	"token revoke": func(s *shell, _ string) {
		s.awaitStatus(strings.TrimSpace(s.read("ci-token")), http.StatusUnauthorized)
	},
	"logout": func(s *shell, _ string) { s.zae(5, "addon", "list") },
}}

// awaitStatus waits until the API responds to a token with a status.
func (s *shell) awaitStatus(token string, status int) {
	s.Helper()
	wait.For(s, "the list of addons responds with "+http.StatusText(status), func() error {
		return wait.Equal(s.request(token, http.MethodGet, "/api/portal/addons", "").status, status)
	})
}

// The output of zae user is not recorded, because IDs depend on the address of the issuer.
var peopleGuide = guide{page: "docs/operate/people.md", apps: true, setup: auditorGets(http.StatusOK), after: steps{
	"user block":   func(s *shell, _ string) { auditorGets(http.StatusForbidden)(s) },
	"user unblock": func(s *shell, _ string) { auditorGets(http.StatusOK)(s) },
	"set-name":     func(s *shell, _ string) { prints("auditor@")(s, s.run("zae user show audrey")) },
}}

// auditorGets waits until a new sign-in of the user auditor gets a status.
func auditorGets(status int) func(*shell) {
	return func(s *shell) {
		s.Helper()
		wait.For(s, "the auditor gets "+http.StatusText(status), func() error {
			return wait.Equal(s.request(s.token("auditor", "zae"), http.MethodGet, "/api/portal/addons", "").status, status)
		})
	}
}

// The output of zae problem list and zae check is not recorded, because it gains a problem when the release is 90 days old.
var problemsGuide = guide{page: "docs/operate/problems.md", setup: func(s *shell) {
	installExample(s)
	s.kubectl("patch", "zaddon/example", "--type=merge", "-p", `{"spec": {"chart": {"version": "9.9.9"}}}`)
	s.awaitProblem("addon-failed/example")
}, after: steps{
	"zae check":       func(s *shell, _ string) { s.zae(1, "check", "--strict") },
	"problem silence": func(s *shell, _ string) { prints("addon-failed/example", "silence")(s, s.run("zae problem list")) },
}}

var serverGuides = []guide{
	{page: databasePage, setup: func(s *shell) {
		s.run("zae addon remove example")
		s.write("backup-pvc.yaml", yamlBlock(s, databasePage, "PersistentVolumeClaim"))
	}, after: steps{"create job": leaves("job/first-backup", ".status.succeeded", "1")}},
}

// zaeInstallGuide installs zae with kubectl. TestGuides_Upgrade runs the rest of the page.
var zaeInstallGuide = guide{page: installPage, from: installWithOtherTools, setup: func(s *shell) {
	image := s.kubectl("get", "deploy/zae-api", "-o", "jsonpath={..image}")
	s.write("values.yaml", s.read("testbed-values.yaml")+"image: "+image+"\n")
	s.run("zae uninstall")
}, after: steps{"--export=objects": func(s *shell, _ string) { s.run("zae addon list") }}}
