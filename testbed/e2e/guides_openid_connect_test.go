package e2e

import (
	"errors"
	"net/http"

	"zaentrum.io/zae/testbed/internal/wait"
)

const (
	issuerDiscoveryPath = "/.zae/oidc/.well-known/openid-configuration"
	// applicationPath is a path that the stand-in for every addon's pods serves.
	applicationPath = "/.well-known/openid-configuration"
)

var openIDConnectGuide = guide{page: "docs/addons/openid-connect.md", apps: true, setup: func(s *shell) {
	s.zae(0, "addon", "add", "miniflux", "--set-secret", "database.url=env:DATABASE_URL", "--oidc-callback", "", "--yes", "--wait")
}, after: steps{
	"--oidc-callback": func(s *shell, _ string) {
		s.waitAnonymousGet(s.appHost("miniflux"), issuerDiscoveryPath, http.StatusOK)
		s.waitAnonymousGet(s.appHost("miniflux"), applicationPath, http.StatusUnauthorized)
	},
	"--pass-through": func(s *shell, _ string) {
		s.waitAnonymousGet(s.appHost("miniflux"), applicationPath, http.StatusOK)
		s.write("client-secret", minifluxClientSecret(s))
		s.write("pod-annotations", minifluxPodAnnotations(s))
	},
	"patch secret": func(s *shell, _ string) {
		wait.For(s, "the pods roll with a new client secret", func() error {
			secret := minifluxClientSecret(s)
			return errors.Join(
				wait.That(secret != "" && secret != s.read("client-secret"), "the client secret is missing or unchanged"),
				wait.NotEqual(minifluxPodAnnotations(s), s.read("pod-annotations")),
			)
		})
	},
}}

func minifluxClientSecret(s *shell) string {
	return s.secretValue("zaentrum-addon-miniflux-generated", `zaentrum\.oidc\.clientSecret`)
}

func minifluxPodAnnotations(s *shell) string {
	return s.get("deploy/miniflux", ".spec.template.metadata.annotations")
}
