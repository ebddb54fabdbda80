package route

import (
	"crypto/sha256"
	"encoding/pem"
	"fmt"
	"net/url"
	"path"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/values"
)

const (
	// OIDCPath is the path of an addon's OpenID Connect issuer on its host.
	OIDCPath = "/.zae/oidc"
	// CallbackHint describes what ValidCallback accepts.
	CallbackHint = "use a path on the addon's host, such as /oauth/callback, or a native application's URI, such as org.example.app:/callback"
)

// callbackPattern is the CRD's.
var callbackPattern = lazy.Regexp(`^([a-z][a-z0-9.+-]*:)?/[A-Za-z0-9._~@+/:?&=-]*$`)

// browserSchemes would send a code to another host, or run it.
var browserSchemes = []string{"http", "https", "ws", "wss", "ftp", "file", "javascript", "vbscript", "data", "blob", "about"}

// ValidCallback reports whether a route may have this OpenID Connect callback.
func ValidCallback(callback string) bool {
	u, err := url.Parse(callback)
	switch {
	case err != nil, !callbackPattern().MatchString(callback):
		return false
	case u.Scheme != "":
		return !slices.Contains(browserSchemes, u.Scheme)
	}
	return u.Host == "" && !strings.HasPrefix(path.Clean(u.Path)+"/", ReservedPrefix)
}

// SecretHash returns the hash under which a random secret is published or stored.
func SecretHash(secret string) string { return fmt.Sprintf("%x", sha256.Sum256([]byte(secret))) }

// SetCA sets CA to the certificates in a PEM file. Anything else, such as a private key, must not reach charts.
func (a *Apps) SetCA(text []byte) {
	a.CA = ""
	for block, rest := pem.Decode(text); block != nil; block, rest = pem.Decode(rest) {
		if block.Type == "CERTIFICATE" {
			a.CA += string(pem.EncodeToMemory(block))
		}
	}
}

// OIDCIssuer returns an addon's OpenID Connect issuer.
func (a Apps) OIDCIssuer(addon string) string { return a.URL(addon) + OIDCPath }

// HostAliases returns the list for a pod's spec with which it reaches its addon's host.
func (a Apps) HostAliases(addon string) []any {
	if a.IngressIP == "" {
		return []any{}
	}
	return []any{map[string]any{"ip": a.IngressIP, "hostnames": []any{addon + "." + Hostname(a.Domain)}}}
}

// AddOIDC adds the values of an addon's OpenID Connect client to the platform's. values.Layers.Merged replaces the secret's
// placeholder with the generated value.
func (a Apps) AddOIDC(platform map[string]any, addon string) {
	platform[values.OIDCKey] = map[string]any{
		"issuer":       a.OIDCIssuer(addon),
		"discoveryUrl": a.OIDCIssuer(addon) + "/.well-known/openid-configuration",
		"clientID":     addon,
		"clientSecret": SecretHash("placeholder"),
		"hostAliases":  a.HostAliases(addon),
		"ca":           a.CA,
	}
}
