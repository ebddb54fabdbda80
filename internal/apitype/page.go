package apitype

// PageConfig is the settings page's public configuration, served at /portal/settings/addons/config.json.
type PageConfig struct {
	// The OpenID issuer. Empty if sign-in is not configured.
	Issuer string `json:"issuer"`
	// The page's public OAuth client.
	ClientID string `json:"clientId"`
	// The scopes to request, separated by spaces. If empty, clients use "openid profile".
	Scope string `json:"scope,omitempty"`
	// As in DiscoveryAuth.
	ClaimsFrom string `json:"claimsFrom,omitempty"`
	// The origins of isolated addons, such as https://*.apps.example.org, if there is a domain for them.
	AppOrigins string `json:"appOrigins,omitempty"`
	// Whether the issuer is the bundled provider.
	Bundled bool `json:"bundled,omitempty"`
}
