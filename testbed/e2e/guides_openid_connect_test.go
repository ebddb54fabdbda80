package e2e

import (
	"errors"
	"net/http"
	"strings"

	"zaentrum.io/zae/testbed/internal/wait"
)

const (
	wikiDiscovery = "/.zae/oidc/.well-known/openid-configuration"
	// wikiPage is a path that the stand-in for every addon's pods serves.
	wikiPage = "/.well-known/openid-configuration"
)

var openIDConnectGuide = guide{page: "docs/addons/openid-connect.md", apps: true, setup: func(s *shell) {
	chart := s.initChart("wiki", "--image", "ghcr.io/example/wiki:1.0.0", "--oidc-callback", "/oauth2/callback")
	s.zae(0, "addon", "add", chart, "--oidc-callback", "", "--yes", "--wait")
}, after: steps{
	"--oidc-callback": func(s *shell, _ string) {
		s.waitAnonymousWikiStatus(wikiDiscovery, http.StatusOK)
		s.waitAnonymousWikiStatus(wikiPage, http.StatusUnauthorized)
	},
	"--pass-through": func(s *shell, _ string) {
		s.waitAnonymousWikiStatus(wikiPage, http.StatusOK)
		s.write("client-secret", wikiClientSecret(s))
		s.write("pod-annotations", wikiPodAnnotations(s))
	},
	"patch secret": func(s *shell, _ string) {
		wait.For(s, "the pods roll with a new client secret", func() error {
			secret := wikiClientSecret(s)
			return errors.Join(
				wait.That(secret != "" && secret != s.read("client-secret"), "the client secret is missing or unchanged"),
				wait.NotEqual(wikiPodAnnotations(s), s.read("pod-annotations")),
			)
		})
	},
}}

func wikiClientSecret(s *shell) string {
	return s.secretValue("zaentrum-addon-wiki-generated", `zaentrum\.oidc\.clientSecret`)
}

func wikiPodAnnotations(s *shell) string {
	return s.get("deploy/wiki", ".spec.template.metadata.annotations")
}

// waitAnonymousWikiStatus waits until a request without credentials gets a status from the addon's host.
func (s *shell) waitAnonymousWikiStatus(path string, want int) {
	s.Helper()
	wait.For(s, "an anonymous request for "+path+" gets "+http.StatusText(want), func() error {
		request, err := http.NewRequestWithContext(s.ctx, http.MethodGet, s.URL+path, nil)
		s.must(err)
		request.Host = strings.TrimPrefix(s.AppURL("wiki"), "http://")
		response, err := http.DefaultTransport.RoundTrip(request)
		s.must(err)
		defer response.Body.Close()
		return wait.Equal(response.StatusCode, want)
	})
}
