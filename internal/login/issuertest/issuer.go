// Package issuertest is a fake OpenID provider for tests only. It supports the device and authorization code flows with
// PKCE, refresh token rotation with reuse detection, and revocation. It approves every sign-in and does not sign
// tokens.
package issuertest

import (
	"cmp"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/url"
	"sync"
	"time"
)

// Canary appears in every token and error description, so tests can detect leaks.
const Canary = "c4n4ry"

// deviceOnlyClient behaves like a Keycloak client whose standard flow is disabled.
const deviceOnlyClient = "device-only"

// Issuer is the provider. Set its fields before the first request.
type Issuer struct {
	*httptest.Server

	// Pending is the number of polls that get authorization_pending.
	Pending int
	// Fail makes the token endpoint return this error code. FailStatus makes it return an HTML page with this status.
	Fail       string
	FailStatus int
	// Lifetime applies to access tokens (default 1h), CodeLifetime to device codes (default 10m).
	Lifetime, CodeLifetime time.Duration
	// Claims are added to access tokens along with exp. If nil, tokens are opaque.
	Claims map[string]any
	// KeepRefresh disables refresh token rotation.
	KeepRefresh bool
	// Metadata changes the discovery document.
	Metadata func(map[string]any)
	// OnToken intercepts token requests. It returns true if it wrote the response.
	OnToken func(http.ResponseWriter, *http.Request) bool

	mu        sync.Mutex
	challenge string // PKCE code challenge of the device authorization request
	codes     map[string]url.Values
	polls     int
	refreshes int
	serial    int
	live      map[string]bool // refresh tokens
	spent     map[string]bool
	revoked   []string
}

// New starts an issuer.
func New() *Issuer {
	i := &Issuer{live: map[string]bool{}, spent: map[string]bool{}, codes: map[string]url.Values{}}
	mux := http.NewServeMux()
	mux.HandleFunc("GET /.well-known/openid-configuration", i.metadata)
	mux.HandleFunc("GET /authorize", i.authorize)
	mux.HandleFunc("POST /device", i.device)
	mux.HandleFunc("POST /token", i.token)
	mux.HandleFunc("POST /revoke", i.revoke)
	i.Server = httptest.NewServer(mux)
	return i
}

// Refreshes returns the number of refresh requests.
func (i *Issuer) Refreshes() int {
	i.mu.Lock()
	defer i.mu.Unlock()
	return i.refreshes
}

// SetFail sets Fail on a running issuer.
func (i *Issuer) SetFail(code string) {
	i.mu.Lock()
	defer i.mu.Unlock()
	i.Fail = code
}

// SetLifetime sets Lifetime on a running issuer.
func (i *Issuer) SetLifetime(lifetime time.Duration) {
	i.mu.Lock()
	defer i.mu.Unlock()
	i.Lifetime = lifetime
}

// SetOnToken sets OnToken on a running issuer.
func (i *Issuer) SetOnToken(how func(http.ResponseWriter, *http.Request) bool) {
	i.mu.Lock()
	defer i.mu.Unlock()
	i.OnToken = how
}

// ErrorResponse returns an OnToken hook that responds with an OAuth error.
func ErrorResponse(status int, code string) func(http.ResponseWriter, *http.Request) bool {
	return func(w http.ResponseWriter, _ *http.Request) bool {
		answer(w, status, map[string]any{"error": code, "error_description": "because " + Canary})
		return true
	}
}

// Revoked returns the revoked tokens.
func (i *Issuer) Revoked() []string {
	i.mu.Lock()
	defer i.mu.Unlock()
	return append([]string(nil), i.revoked...)
}

// NewSession creates a session directly and returns its refresh token.
func (i *Issuer) NewSession() string {
	i.mu.Lock()
	defer i.mu.Unlock()
	return i.newRefresh()
}

func (i *Issuer) newRefresh() string {
	i.serial++
	token := fmt.Sprintf("refresh-%s-%d", Canary, i.serial)
	i.live[token] = true
	return token
}

func (i *Issuer) metadata(w http.ResponseWriter, _ *http.Request) {
	doc := map[string]any{
		"issuer":                        i.URL,
		"authorization_endpoint":        i.URL + "/authorize",
		"token_endpoint":                i.URL + "/token",
		"device_authorization_endpoint": i.URL + "/device",
		"authorization_response_iss_parameter_supported": true,
		"revocation_endpoint":                            i.URL + "/revoke",
		"scopes_supported":                               []string{"openid", "offline_access"},
	}
	if i.Metadata != nil {
		i.Metadata(doc)
	}
	answer(w, http.StatusOK, doc)
}

// authorize redirects back immediately, as if the user had signed in.
func (i *Issuer) authorize(w http.ResponseWriter, r *http.Request) {
	i.mu.Lock()
	defer i.mu.Unlock()
	q := r.URL.Query()
	back, err := url.Parse(q.Get("redirect_uri"))
	if err != nil || back.Hostname() != "127.0.0.1" || q.Get("response_type") != "code" || q.Get("client_id") == "" ||
		q.Get("code_challenge_method") != "S256" || q.Get("code_challenge") == "" || q.Get("state") == "" {
		refuse(w, "invalid_request")
		return
	}
	with := url.Values{"state": {q.Get("state")}, "iss": {i.URL}}
	switch {
	case q.Get("client_id") == deviceOnlyClient:
		with.Set("error", "unauthorized_client")
	case i.Fail != "":
		with.Set("error", i.Fail)
		with.Set("error_description", "because "+Canary)
	default:
		i.serial++
		with.Set("code", fmt.Sprintf("code-%s-%d", Canary, i.serial))
		i.codes[with.Get("code")] = q
	}
	back.RawQuery = with.Encode()
	http.Redirect(w, r, back.String(), http.StatusFound)
}

func (i *Issuer) exchange(w http.ResponseWriter, r *http.Request) {
	q := i.codes[r.FormValue("code")]
	delete(i.codes, r.FormValue("code"))
	switch {
	case i.FailStatus != 0:
		i.fail(w)
	case q == nil || q.Get("redirect_uri") != r.FormValue("redirect_uri") || challengeOf(r) != q.Get("code_challenge"):
		refuse(w, "invalid_grant")
	default:
		i.issue(w, i.newRefresh())
	}
}

// challengeOf computes the PKCE challenge for the request's verifier.
func challengeOf(r *http.Request) string {
	sum := sha256.Sum256([]byte(r.FormValue("code_verifier")))
	return base64.RawURLEncoding.EncodeToString(sum[:])
}

func (i *Issuer) device(w http.ResponseWriter, r *http.Request) {
	i.mu.Lock()
	defer i.mu.Unlock()
	if r.FormValue("client_id") == "" || r.FormValue("code_challenge_method") != "S256" || r.FormValue("code_challenge") == "" {
		refuse(w, "invalid_request")
		return
	}
	i.challenge = r.FormValue("code_challenge")
	life := cmp.Or(i.CodeLifetime, 10*time.Minute)
	answer(w, http.StatusOK, map[string]any{
		"device_code":               "device-" + Canary,
		"user_code":                 "WXYZ-1234",
		"verification_uri":          i.URL + "/activate",
		"verification_uri_complete": i.URL + "/activate?user_code=WXYZ-1234",
		"expires_in":                int(life.Seconds()),
		"interval":                  1,
	})
}

func (i *Issuer) token(w http.ResponseWriter, r *http.Request) {
	i.mu.Lock()
	instead := i.OnToken
	i.mu.Unlock()
	if instead != nil && instead(w, r) {
		return
	}
	i.mu.Lock()
	defer i.mu.Unlock()
	switch r.FormValue("grant_type") {
	case "authorization_code":
		i.exchange(w, r)
	case "urn:ietf:params:oauth:grant-type:device_code":
		i.redeem(w, r)
	case "refresh_token":
		i.refresh(w, r)
	default:
		refuse(w, "unsupported_grant_type")
	}
}

func (i *Issuer) redeem(w http.ResponseWriter, r *http.Request) {
	i.polls++
	switch {
	case r.FormValue("device_code") != "device-"+Canary || challengeOf(r) != i.challenge:
		refuse(w, "invalid_grant")
	case i.polls <= i.Pending:
		refuse(w, "authorization_pending")
	case i.Fail != "" || i.FailStatus != 0:
		i.fail(w)
	default:
		i.issue(w, i.newRefresh())
	}
}

func (i *Issuer) refresh(w http.ResponseWriter, r *http.Request) {
	i.refreshes++
	token := r.FormValue("refresh_token")
	switch {
	case i.Fail != "" || i.FailStatus != 0:
		i.fail(w)
	case i.spent[token]: // reuse suggests theft, so revoke everything
		clear(i.live)
		refuse(w, "invalid_grant")
	case !i.live[token]:
		refuse(w, "invalid_grant")
	case i.KeepRefresh:
		i.issue(w, "")
	default:
		delete(i.live, token)
		i.spent[token] = true
		i.issue(w, i.newRefresh())
	}
}

func (i *Issuer) fail(w http.ResponseWriter) {
	if i.FailStatus != 0 {
		w.Header().Set("Content-Type", "text/html")
		w.WriteHeader(i.FailStatus)
		_, _ = fmt.Fprintf(w, "<html>%s</html>", Canary)
		return
	}
	refuse(w, i.Fail)
}

func (i *Issuer) issue(w http.ResponseWriter, refresh string) {
	i.serial++
	life := cmp.Or(i.Lifetime, time.Hour)
	doc := map[string]any{"access_token": i.access(life), "token_type": "Bearer", "expires_in": int(life.Seconds())}
	if refresh != "" {
		doc["refresh_token"] = refresh
	}
	answer(w, http.StatusOK, doc)
}

// access returns a new access token: an unsigned JWT if Claims is set, otherwise opaque.
func (i *Issuer) access(life time.Duration) string {
	token := fmt.Sprintf("access-%s-%d", Canary, i.serial)
	if i.Claims == nil {
		return token
	}
	claims := maps.Clone(i.Claims)
	claims["exp"] = time.Now().Add(life).Unix()
	text, _ := json.Marshal(claims)
	return token + "." + base64.RawURLEncoding.EncodeToString(text) + "." + Canary
}

func (i *Issuer) revoke(w http.ResponseWriter, r *http.Request) {
	i.mu.Lock()
	defer i.mu.Unlock()
	token := r.FormValue("token")
	delete(i.live, token)
	i.revoked = append(i.revoked, token)
	w.WriteHeader(http.StatusOK)
}

func refuse(w http.ResponseWriter, code string) { ErrorResponse(http.StatusBadRequest, code)(w, nil) }

func answer(w http.ResponseWriter, status int, doc any) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(doc)
}

// Loopback reports whether u points to 127.0.0.1.
func Loopback(u *url.URL) bool { return u.Hostname() == "127.0.0.1" }
