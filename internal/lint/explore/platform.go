package explore

import (
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/values"
)

// DefaultPlatform returns the values that a default platform passes under the zaentrum key.
func DefaultPlatform() map[string]any {
	tree, _ := values.Platform(values.DefaultPlatform()) // the default is valid
	return tree
}

// AltPlatform returns platform values that have nothing in common with the defaults.
func AltPlatform() map[string]any {
	return map[string]any{
		"namespace":         "zs-other",
		"hostname":          "zs-other.example.net",
		"issuer":            "https://id.zs-other.example.net/oidc",
		"issuerHostAliasIP": "192.0.2.77",
		"imagePullSecrets":  []any{"zs-other-pull"},
		"partOf":            "zs-other-addons",
		"events":            map[string]any{"brokers": "zs-broker.example.net:19093", "topicPrefix": "zs-other.", "tlsSecret": "zs-other-tls"},
		"media":             map[string]any{"claimName": "zs-other-media"},
		"vpn":               map[string]any{"proxy": "socks5h://zs-vpn.example.net:1080"},
	}
}

// Isolated sets the values of an isolated addon in platform, and returns it. oidc adds those of its OpenID Connect
// client, with a host alias and a CA if the platform has an alias for its own issuer.
func Isolated(platform map[string]any, addon string, oidc bool) map[string]any {
	hostname, _ := platform["hostname"].(string)
	namespace, _ := platform["namespace"].(string)
	apps := route.ExampleApps(hostname, namespace)
	if apps.IngressIP, _ = platform["issuerHostAliasIP"].(string); apps.IngressIP != "" {
		apps.CA = "-----BEGIN CERTIFICATE-----\nenMtb3RoZXI=\n-----END CERTIFICATE-----\n"
	}
	if oidc {
		apps.AddOIDC(platform, addon)
	}
	return apps.Isolate(platform, addon)
}
