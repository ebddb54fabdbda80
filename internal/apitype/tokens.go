package apitype

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// PathTokens lists, creates and revokes API tokens.
const PathTokens = "/api/portal/tokens"

// The values of Token.Role.
const (
	TokenAdmin  = "admin"
	TokenViewer = "viewer"
)

// Token describes an API token.
type Token struct {
	// Identifies the token. It is not a credential.
	ID   string `json:"id"`
	Name string `json:"name"`
	// The name of the person whose rights it uses.
	Owner string `json:"owner"`
	// One of admin and viewer.
	Role string `json:"role"`
	// If set, the token is an admin's only for these names and prefixes. If one is a name, it is a viewer's otherwise.
	Addons    []string    `json:"addons,omitempty"`
	CreatedAt metav1.Time `json:"createdAt"`
	ExpiresAt metav1.Time `json:"expiresAt"`
	// When a client last sent it, to within an hour.
	UsedAt *metav1.Time `json:"usedAt,omitempty"`
	// Why the token does not work now, if that is so.
	Problem string `json:"problem,omitempty"`
	// The secret. Only the response to the token's creation has it.
	Token string `json:"token,omitempty"`
}

// Tokens is the response to GET /api/portal/tokens.
type Tokens struct {
	Tokens []Token `json:"tokens"`
}

// TokenRequest is the body of POST /api/portal/tokens.
type TokenRequest struct {
	// Names the token in lists and in the audit log.
	Name string `json:"name"`
	// One of admin and viewer.
	Role string `json:"role"`
	// The only addons that an admin token may change. They need not exist yet. An entry that ends in -*, such as shop-pr-*,
	// covers the names with that prefix.
	Addons []string `json:"addons,omitempty"`
	// The lifetime, from 1 to 366 days. Defaults to 90.
	Days int `json:"days,omitempty"`
}
