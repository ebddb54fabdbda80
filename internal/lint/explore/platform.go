package explore

import "zaentrum.io/zae/internal/values"

// DefaultPlatform returns the values that a default platform passes under the zaentrum key.
func DefaultPlatform() map[string]any {
	tree, _ := values.Platform(values.DefaultPlatform()) // the default is valid
	return tree
}

// AltPlatform returns platform values that have nothing in common with the defaults.
func AltPlatform() map[string]any {
	return map[string]any{
		"namespace": "zs-other", "hostname": "zs-other.example.net", "issuer": "https://id.zs-other.example.net/oidc",
		"issuerHostAliasIP": "192.0.2.77", "imagePullSecrets": []any{"zs-other-pull"}, "partOf": "zs-other-addons",
		"events": map[string]any{"brokers": "zs-broker.example.net:19093", "topicPrefix": "zs-other.", "tlsSecret": "zs-other-tls"},
		"media":  map[string]any{"claimName": "zs-other-media"},
		"vpn":    map[string]any{"proxy": "socks5h://zs-vpn.example.net:1080"},
	}
}

// Isolated sets the values of an isolated addon in platform, and returns it.
func Isolated(platform map[string]any, addon string) map[string]any {
	hostname, _ := platform["hostname"].(string)
	namespace, _ := platform["namespace"].(string)
	return values.ExampleApps(hostname, namespace).Isolate(platform, addon)
}
