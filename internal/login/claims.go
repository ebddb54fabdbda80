package login

import (
	"cmp"
	"encoding/base64"
	"encoding/json"
	"strings"
	"time"

	"zaentrum.io/zae/internal/apitype"
)

// Claims holds the unverified claims of an access token. They must not grant anything.
type Claims struct {
	Issuer  string
	Subject string
	User    string // preferred_username
	Name    string
	Email   string
	Client  string // azp, else client_id
	Roles   []string
	Expires time.Time // zero if the token has no exp claim
	All     map[string]any
}

// ParseClaims parses the claims of a JWT without verifying its signature. It returns false for opaque tokens.
func ParseClaims(token string) (Claims, bool) {
	if idToken, _, joined := strings.Cut(token, apitype.TokenSeparator); joined {
		token = idToken
	}

	parts := strings.Split(token, ".")
	if len(parts) != 3 {
		return Claims{}, false
	}

	text, err := base64.RawURLEncoding.DecodeString(parts[1])
	if err != nil {
		return Claims{}, false
	}

	var c struct {
		Issuer  string       `json:"iss"`
		Subject string       `json:"sub"`
		User    string       `json:"preferred_username"`
		Name    string       `json:"name"`
		Email   string       `json:"email"`
		Azp     string       `json:"azp"`
		Client  string       `json:"client_id"`
		Expires *json.Number `json:"exp"`
		Realm   struct {
			Roles []string `json:"roles"`
		} `json:"realm_access"`
	}

	if err := json.Unmarshal(text, &c); err != nil {
		return Claims{}, false
	}

	out := Claims{
		Issuer:  c.Issuer,
		Subject: c.Subject,
		User:    c.User,
		Name:    c.Name,
		Email:   c.Email,
		Client:  cmp.Or(c.Azp, c.Client),
		Roles:   c.Realm.Roles,
	}

	_ = json.Unmarshal(text, &out.All) // it was decoded above
	if c.Expires != nil {
		if at, err := c.Expires.Float64(); err == nil && at > 0 && at < 1<<40 {
			out.Expires = time.Unix(int64(at), 0).UTC()
		}
	}
	return out, true
}
