package e2e

import (
	"encoding/base64"
	"net/http"
	"net/url"
	"reflect"
	"regexp"
	"strings"

	"sigs.k8s.io/yaml"

	"zaentrum.io/zae/testbed/internal/wait"
)

const gitOpsPage = "docs/addons/gitops.md"

var gitOpsGuide = guide{page: gitOpsPage, apps: true, apiArgs: demoAPIArgs, after: steps{
	"cat > example.yaml": checkManifestIsTheExample,
	"addon status":       checkExampleNeedsSignIn,
	"addon diff":         workers("2"),
	"addon export": func(s *shell, _ string) {
		workers("3")(s, "")
		const described = "postgres://user:password@host:5432/example" // a comment quotes the schema
		s.must(wait.NotContains(strings.ReplaceAll(s.read("exported.yaml"), described, ""), "postgres://"))
	},
	"--force-conflicts": func(s *shell, _ string) {
		s.run("kubectl wait --for=condition=Ready zaddon/example -n zaentrum --timeout=2m")
		databaseURL := base64.StdEncoding.EncodeToString([]byte("postgres://db.example.org/example"))
		leaves("secret/example-env", ".data.database-url", databaseURL)(s, "")
		checkAccessEdits(s)
	},
	"addon remove": func(s *shell, _ string) {
		deletes("pvc/example-data")(s, "")
		s.must(wait.NotContains(s.run("zae addon list --kept"), "example"))
	},
}}

func checkManifestIsTheExample(s *shell, _ string) {
	file := readPage(s.T, "examples/gitops/addons/example.yaml")
	file = strings.NewReplacer("ghcr.io/example", s.Bed.Registry, "namespace: zaentrum", "namespace: "+s.Namespace).Replace(file)
	var example, written map[string]any
	s.must(yaml.Unmarshal([]byte(file), &example))
	s.must(yaml.Unmarshal([]byte(s.read("example.yaml")), &written))
	if !reflect.DeepEqual(written, example) {
		s.Errorf("the page writes %v, but the example is %v", written, example)
	}
}

// sharedExamplePath is where the portal serves the example addon in the shared mode.
const sharedExamplePath = "/portal/app/example/"

func checkExampleNeedsSignIn(s *shell, _ string) {
	s.waitAnonymousGet(s.exampleHost(), "/", http.StatusUnauthorized)
	s.waitAnonymousGet("", sharedExamplePath, http.StatusTemporaryRedirect) // to its own host
}

// checkAccessEdits applies the edits of the route that the page describes.
func checkAccessEdits(s *shell) {
	host := s.exampleHost()
	route := yamlBlock(s, gitOpsPage, "publicPaths")
	s.applyRoute(route)
	s.waitAnonymousGet(host, "/healthz", http.StatusOK)
	s.waitAnonymousGet(host, "/", http.StatusUnauthorized)

	s.Log("deleting the route withdraws the public path, and keeps the role")
	s.applyRoute("")
	s.waitAnonymousGet(host, "/healthz", http.StatusUnauthorized)
	leaves("zaddon/example", ".status.route.roles[*]", "staff")(s, "")

	s.Log("the shared mode serves the pages without a sign-in")
	s.applyRoute("route: {mode: Shared}\n")
	s.waitAnonymousGet("", sharedExamplePath, http.StatusOK)
}

var (
	routeOfManifest = regexp.MustCompile(`(?m)^  route:\n(    .*\n)+`)
	nonEmptyLine    = regexp.MustCompile(`(?m)^.+`)
)

// applyRoute applies the page's export with another route, and waits for the operator.
func (s *shell) applyRoute(route string) {
	s.Helper()
	indented := nonEmptyLine.ReplaceAllString(route, "  $0")
	s.write("edited.yaml", routeOfManifest.ReplaceAllString(s.read("exported.yaml"), indented))
	s.run("kubectl apply --server-side --force-conflicts -f edited.yaml")
	s.run("kubectl wait --for=condition=Ready zaddon/example -n zaentrum --timeout=2m")
}

func (s *shell) exampleHost() string {
	s.Helper()
	address, err := url.Parse(s.kubectl("get", "zaddon/example", "-o", "jsonpath={.status.route.url}"))
	s.must(err)
	if address.Host == "" {
		s.Fatal("example has no host of its own")
	}
	return address.Host
}
