package auth

import (
	"cmp"
	"context"
	"encoding/base64"
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"time"
	"unicode"
)

// User is what an isolated addon learns about its user. Sessions store it as JSON.
type User struct {
	Subject string `json:"sub"`
	// Username is the preferred user name, else the email address, else the subject.
	Username string   `json:"username"`
	Email    string   `json:"email,omitempty"`
	Name     string   `json:"name,omitempty"`
	Roles    []string `json:"roles,omitempty"`
	// Groups holds the roles and the claim groups.
	Groups []string `json:"groups,omitempty"`
	// Expires is when the user's token or session expires.
	Expires time.Time `json:"-"`
}

// Identify is like Authenticate, but accepts only the tokens of zae's own clients. An application that has a client of
// its own at the provider therefore cannot use its users' tokens on other addons.
func (a *Authenticator) Identify(ctx context.Context, r *http.Request) (*User, error) {
	who, claims, err := a.verify(ctx, r)
	if err != nil {
		return nil, err
	}
	if err := a.checkClient(claims); err != nil {
		return nil, err
	}
	if exact(who.Subject) == "" {
		return nil, invalidToken("the token has no usable sub claim")
	}
	user := &User{Subject: who.Subject, Name: exact(stringClaim(claims, "name")), Roles: stringsAt(claims, a.Config.RoleClaim), Expires: who.Expires}
	if verified := claims["email_verified"]; verified != false && verified != "false" {
		user.Email = exact(stringClaim(claims, "email"))
	}
	user.Username = cmp.Or(exact(stringClaim(claims, "preferred_username")), user.Email, user.Subject)
	user.Groups = slices.Compact(slices.Sorted(slices.Values(slices.Concat(user.Roles, stringsAt(claims, "groups")))))
	return user, nil
}

// HeaderGroups returns the groups that a comma-separated list can hold without ambiguity.
func (u *User) HeaderGroups() string {
	return strings.Join(slices.DeleteFunc(slices.Clone(u.Groups), func(group string) bool {
		return exact(group) == "" || strings.Contains(group, ",")
	}), ",")
}

// exact returns s if a header carries it unchanged, and "" otherwise. Cleaning it could turn it into another user's name.
func exact(s string) string {
	if s != strings.TrimSpace(s) || strings.ContainsFunc(s, unicode.IsControl) {
		return ""
	}
	return s
}

// IsProviderToken reports whether a token claims to come from the provider. It may be invalid or expired.
func (a *Authenticator) IsProviderToken(token string) bool {
	_, rest, _ := strings.Cut(token, ".")
	encoded, _, _ := strings.Cut(rest, ".")
	payload, err := base64.RawURLEncoding.DecodeString(encoded)
	var claims struct {
		Issuer string `json:"iss"`
	}
	return err == nil && json.Unmarshal(payload, &claims) == nil && claims.Issuer != "" && claims.Issuer == a.Config.Issuer
}
