package e2e

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

const (
	suggestsStaff = declaresManifest + ", zaentrum.io/roles: staff"
	// trustedHeader is where the sites' application reads the user's name.
	trustedHeader = "X-Board-User"
)

// statuses are the responses to the same request of an anonymous caller, an admin, and a user with the role staff.
type statuses struct{ anonymous, withoutRole, withRole int }

var (
	forAnyone   = statuses{http.StatusOK, http.StatusOK, http.StatusOK}
	forSignedIn = statuses{http.StatusUnauthorized, http.StatusOK, http.StatusOK}
	forStaff    = statuses{http.StatusUnauthorized, http.StatusForbidden, http.StatusOK}
)

// serveSites starts the application of the named addons, and returns the API server's flags for it. It answers every path with
// the user's name that it would trust.
func serveSites(t *testing.T, names ...string) (apiArgs []string) {
	application := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasPrefix(r.URL.Path, "/.well-known/") { // it has no capability manifest
			http.NotFound(w, r)
			return
		}
		_, _ = io.WriteString(w, strings.Join(r.Header.Values(trustedHeader), ","))
	}))
	t.Cleanup(application.Close)

	for _, name := range names {
		apiArgs = append(apiArgs, "--resolve", name+"="+application.Listener.Addr().String())
	}
	return apiArgs
}

// site is an addon with a PVC, whose application is that of serveSites.
type site struct {
	*harness
	name string
}

// newSite publishes the version 1.0.0 of a chart with more annotations.
func (h *harness) newSite(name, annotations string) site {
	h.Helper()
	s := site{h, name}
	s.release("1.0.0", annotations)
	return s
}

func (s site) release(version, annotations string) {
	s.Helper()
	metadata := fmt.Sprintf(`{apiVersion: v2, name: %[1]s, version: %s,
  annotations: {zaentrum.io/addon: "true", zaentrum.io/primary: %[1]s, %[3]s}}`, s.name, version, annotations)
	objects := strings.ReplaceAll(ledgerObjects, "ledger", s.name)
	_, _, err := s.PushArchive(s.ctx, tarball(s.T,
		tarEntry{name: s.name + "/Chart.yaml", text: metadata},
		tarEntry{name: s.name + "/values.yaml", text: "tag: 1"},
		tarEntry{name: s.name + "/templates/all.yaml", text: strings.Replace(objects, `:1"`, `:{{ .Values.tag }}"`, 1)},
	), s.name, version)
	s.must(err)
}

func (s site) add(exit int, flags string) stack.Result {
	s.Helper()
	return s.zae(exit, strings.Fields("addon add "+s.ref(s.name)+" --yes --wait "+flags)...)
}

func (s site) change(exit int, flags string) stack.Result {
	s.Helper()
	return s.zae(exit, strings.Fields("addon upgrade "+s.name+" --yes --wait "+flags)...)
}

// applySpec applies a manifest with more fields in its spec, and checks that the diff has predicted the resulting phase.
func (s site) applySpec(version, spec, phase string) {
	s.Helper()
	file := filepath.Join(s.TempDir(), "addon.yaml")
	s.must(os.WriteFile(file, fmt.Appendf(nil, `apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumAddon
metadata: {name: %s}
spec: {chart: {ref: %q, version: %s}, %s}`, s.name, s.ref(s.name), version, spec), 0o600))

	if phase == "Failed" {
		s.checkOutput(s.zae(1, "addon", "diff", "--file", file), "chart-restriction")
	} else {
		s.zae(0, "addon", "diff", "--file", file)
	}
	s.kubectl("apply", "-f", file)
	s.waitPhase(s.name, phase)
}

func (s site) waitImageTag(tag string) {
	s.Helper()
	s.waitField("deploy/"+s.name, ".spec.template.spec.containers[0].image", "registry.invalid/"+s.name+":"+tag)
}

// waitShared waits until an anonymous request for a page on the portal's origin gets a status.
func (s site) waitShared(status int) {
	s.Helper()
	s.waitAnonymousGet("", "/portal/app/"+s.name+"/private/page", status)
}

// waitAdmits waits until the requests for a path on the addon's host get their statuses.
func (s site) waitAdmits(path string, want statuses) {
	s.Helper()
	withoutRole := s.token("admin", "zae")
	withRole, err := s.Bed.TokenWithRoles("viewer", "zae", "staff")
	s.must(err)

	wait.For(s, "the proxy applies the access settings of "+s.name+" to "+path, func() error {
		var got statuses
		got.anonymous, _ = s.getFromHost(s.appHost(s.name), path, "")
		got.withoutRole, _ = s.getFromHost(s.appHost(s.name), path, withoutRole)
		got.withRole, _ = s.getFromHost(s.appHost(s.name), path, withRole)
		return wait.That(got == want, "got %+v, want %+v", got, want)
	})
}

// waitTrusts waits until the application gets a user's name from a request that claims to be root. token may be empty.
func (s site) waitTrusts(host, path, token, want string) {
	s.Helper()
	wait.For(s, fmt.Sprintf("the application gets the user %q", want), func() error {
		req, err := http.NewRequestWithContext(s.ctx, http.MethodGet, s.URL+path, nil)
		s.must(err)
		req.Host = host
		req.Header.Set(trustedHeader, "root")
		if token != "" {
			req.Header.Set("Authorization", "Bearer "+token)
		}

		resp, err := http.DefaultTransport.RoundTrip(req)
		s.must(err)
		defer resp.Body.Close()
		got, err := io.ReadAll(resp.Body)
		s.must(err)
		return wait.That(resp.StatusCode == http.StatusOK && string(got) == want, "got %d with %q", resp.StatusCode, got)
	})
}
