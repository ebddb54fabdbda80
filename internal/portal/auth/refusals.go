package auth

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"

	"github.com/go-jose/go-jose/v4"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/httpx"
)

// Until a token's signature is verified, a refusal may repeat only the token's own content and what discovery
// publishes. Audiences, clients and roles are named only after that.

const (
	hintSignIn  = "sign in again: zae login"
	hintIDToken = "set signIn.claimsFrom=" + apitype.ClaimsFromIDToken
)

func challenge(code fault.Code, oauthError, message, hint string) error {
	value := `Bearer realm="zaentrum"`
	if oauthError != "" {
		invalid := func(r rune) bool { return r < ' ' || r > '~' || r == '"' || r == '\\' } // RFC 6750 §3
		value += fmt.Sprintf(`, error=%q, error_description=%q`, oauthError, display.Replace(message, invalid, '\''))
	}
	return &httpx.Error{
		Fault: fault.New(code, "%s", message).
			WithHint("%s", hint),
		Header: http.Header{"Www-Authenticate": {value}},
	}
}

func invalidToken(message string) error {
	return challenge(fault.Unauthenticated, "invalid_token", message, hintSignIn)
}

// unusableToken refuses a token for a reason that signing in again does not fix, and logs it for the admin.
func (a Config) unusableToken(message, hint string) error {
	if a.Log != nil {
		a.Log.Info("token refused", "reason", message, "hint", hint)
	}
	return challenge(fault.Unauthenticated, "invalid_token", message, hint)
}

func forbidden(message, hint string) error {
	return challenge(fault.Forbidden, "insufficient_scope", message, hint)
}

// issuerUnavailable is a 503 rather than a 401: the token may be valid, and a 401 would force a needless sign-in.
func issuerUnavailable(message string) error {
	return fault.New(fault.SignIn, "%s", message)
}

const (
	notAToken    = "the token is not an API token, and not a signed JWT"
	hintAPIToken = "if it is from zae token create, check that it was copied completely; "
)

// formatError explains why a token could not be parsed. algorithm is set if that was the reason.
func (a Config) formatError(algorithm jose.SignatureAlgorithm) error {
	switch {
	case algorithm != "":
		return a.unusableToken(fmt.Sprintf("the token is signed with %s; expected one of %s", quote(string(algorithm)), strings.Join(algorithmNames(), ", ")),
			"select an asymmetric signing key, such as RS256, for the client at the identity provider")
	case a.usesIDTokens():
		return challenge(fault.Unauthenticated, "invalid_token", notAToken+"; this server expects an ID token",
			hintAPIToken+"otherwise, run zae login again with a current zae; if the identity provider encrypts tokens, turn that off")
	default:
		return a.unusableToken(notAToken, hintAPIToken+"if the identity provider issues opaque access tokens, "+hintIDToken+" and run zae login again")
	}
}

// signatureError explains why a well-formed token failed verification.
func (a Config) signatureError(signed *jose.JSONWebSignature) error {
	var claims struct {
		Issuer string `json:"iss"`
	}
	_ = json.Unmarshal(signed.UnsafePayloadWithoutVerification(), &claims) // an invalid payload has no issuer
	hint := hintSignIn
	if !a.usesIDTokens() {
		hint += "; if the identity provider issues access tokens for its own APIs, " + hintIDToken
	}
	if claims.Issuer != a.Issuer {
		return a.unusableToken(fmt.Sprintf("the token's issuer is %s; expected %s", quote(claims.Issuer), quote(a.Issuer)), hint)
	}
	return a.unusableToken("the token is not signed with one of the issuer's keys", hint)
}

func (a Config) audienceError(audiences []string) error {
	return a.unusableToken(fmt.Sprintf("the token's audience is %s; expected %s", quote(audiences...), quote(a.Audience)),
		"add that audience to the client at the identity provider, or change or unset signIn.audience")
}

func (a Config) clientError(client string) error {
	if client == "" {
		return forbidden("the token has no azp or client_id claim, so its client is unknown", hintIDToken)
	}
	return forbidden(fmt.Sprintf("the token was issued to the client %s; admin access requires one of %s", quote(client), quote(a.Clients...)),
		fmt.Sprintf("add %s to signIn.adminClients, or sign in with another client; for a service account, use signIn.serviceAccounts", quote(client)))
}

func (a Config) roleError(claims map[string]any, role string) error {
	roles := stringsAt(claims, a.RoleClaim)
	message := fmt.Sprintf("the token lacks the role %s: its claim %s lists %s", quote(role), a.RoleClaim, quote(roles...))
	if len(roles) == 0 {
		message = fmt.Sprintf("the token lacks the role %s: its claim %s is missing or empty", quote(role), a.RoleClaim)
	}
	switch other := FindClaim(claims, role); {
	case other != "":
		return forbidden(message, fmt.Sprintf("the role is in another claim; set signIn.roleClaim=%s", httpx.Sanitize(other)))
	case len(roles) == 0:
		return forbidden(message, "assign the role at the identity provider, and check signIn.roleClaim, signIn.scopes and signIn.claimsFrom")
	default:
		return forbidden(message, "assign the role at the identity provider and sign in again, or change signIn.adminRole")
	}
}

// FindClaim returns the dotted path of a list that contains role, or "". It ignores plain strings, such as a name that
// users can choose themselves.
func FindClaim(claims map[string]any, role string) string {
	for _, name := range slices.Sorted(maps.Keys(claims)) {
		switch value := claims[name].(type) {
		case []any:
			if name != "aud" && slices.Contains(value, any(role)) {
				return name
			}
		case map[string]any:
			if path := FindClaim(value, role); path != "" {
				return name + "." + path
			}
		}
	}
	return ""
}

// quote formats untrusted values for a message.
func quote(values ...string) string {
	const limit = 8
	if len(values) == 0 {
		return "empty"
	}
	var quoted []string
	for _, value := range values[:min(len(values), limit)] {
		quoted = append(quoted, fmt.Sprintf("%q", httpx.Sanitize(value)))
	}
	if len(values) > limit {
		return fmt.Sprintf("%s and %d more", strings.Join(quoted, ", "), len(values)-limit)
	}
	return strings.Join(quoted, ", ")
}
