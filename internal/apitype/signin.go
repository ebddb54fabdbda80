package apitype

// The sources of a user's claims. Each determines the bearer token that clients send.
const (
	// ClaimsFromAccessToken is the default: the bearer token is the access token, which must be a JWT.
	ClaimsFromAccessToken = "access-token"
	// ClaimsFromIDToken makes the ID token the bearer token.
	ClaimsFromIDToken = "id-token"
	// ClaimsFromUserInfo joins the ID token and the access token with TokenSeparator. The server needs both, because a
	// userinfo response names neither the client nor the expiry.
	ClaimsFromUserInfo = "userinfo"
)

// TokenSeparator is valid in a bearer token (RFC 6750 §2.1) and never occurs in a JWT.
const TokenSeparator = "~"
