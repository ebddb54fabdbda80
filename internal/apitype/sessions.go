package apitype

// Sign-in to isolated addons.
const (
	// PathSessions starts and ends the caller's sessions on the hosts of isolated addons.
	PathSessions = "/api/portal/sessions"
	// PathIdentity is the issuer of the tokens that isolated addons receive.
	PathIdentity = "/api/portal/identity"
)

// HeaderSignedIn is the request header in which a client states when the sign-in behind a provider's token began, in Unix
// seconds of the provider's clock. The server refuses the token if an admin has signed the user out since.
const HeaderSignedIn = "Zae-Signed-In"

// SessionRequest is the body of POST /api/portal/sessions. An addon's host passes these values to the settings page.
type SessionRequest struct {
	// The name of an isolated addon.
	Addon string `json:"addon"`
	// Identifies the browser that started the sign-in.
	Challenge string `json:"challenge"`
	// The path and query to return to. Defaults to /.
	To string `json:"to,omitempty"`
	// A random ID that the page keeps for this browser. Other users' sessions with the same ID end.
	Browser string `json:"browser,omitempty"`
}

// BrowserRequest is the body of PUT /api/portal/sessions/browser.
type BrowserRequest struct {
	// The ID with which this browser started its sessions.
	Browser string `json:"browser"`
}

// SessionLink is the response to POST /api/portal/sessions.
type SessionLink struct {
	// A URL on the addon's host that starts the session. It works once, for a minute, and only in the same browser.
	URL string `json:"url"`
}

// SessionsEnded is the response to DELETE /api/portal/sessions.
type SessionsEnded struct {
	// The number of sessions that were ended.
	Ended int `json:"ended"`
	// The number of sign-ins that were ended.
	SignIns int `json:"signIns,omitempty"`
	// Describes the access that survives an admin's sign-out.
	Remaining []string `json:"remaining,omitempty"`
	// Set after an admin's sign-out.
	AccessEnded *AccessEnded `json:"accessEnded,omitempty"`
}

// IssuerConfiguration is the OpenID configuration of an isolated addon's issuer. It only serves to verify tokens.
type IssuerConfiguration struct {
	Issuer     string   `json:"issuer"`
	KeysURL    string   `json:"jwks_uri"`
	Algorithms []string `json:"id_token_signing_alg_values_supported"`
}

// KeySet is a JSON Web Key Set (RFC 7517). Fetch it again when a token has an unknown key ID.
type KeySet struct {
	Keys []map[string]any `json:"keys"`
}
