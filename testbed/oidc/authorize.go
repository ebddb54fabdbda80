package oidc

import (
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/zitadel/oidc/v3/pkg/op"

	zoidc "github.com/zitadel/oidc/v3/pkg/oidc"
)

// authorize validates an authorization request and redirects to the login page.
func (p *Provider) authorize(w http.ResponseWriter, r *http.Request) logEntry {
	req, err := op.ParseAuthorizeRequest(r, p.decoder)
	if err != nil {
		return p.page(w, http.StatusBadRequest, "Sign in", "Invalid request.", logEntry{err: err})
	}
	c, ok := p.clients[req.ClientID]
	if !ok {
		return p.page(w, http.StatusBadRequest, "Sign in", "Unknown client.", logEntry{err: zoidc.ErrInvalidClient()})
	}
	n := logEntry{client: c.ID}
	if p.o.Dex != nil {
		if !dexAllowsRedirect(c, req.RedirectURI) {
			n.err = zoidc.ErrInvalidRequestRedirectURI()
			return p.page(w, http.StatusBadRequest, "Bad Request", "Unregistered redirect_uri.", n)
		}
	} else if err := checkRedirect(c, req.RedirectURI); err != nil {
		n.err = err
		return p.page(w, http.StatusBadRequest, "Sign in", "The redirect URI is not allowed.", n)
	}
	user, authTime, remembered := p.rememberedUser(r, req)
	if err := checkAuthorize(c, req, remembered); err != nil {
		n.err = err
		http.Redirect(w, r, p.redirectURL(req, url.Values{
			"error": {string(err.ErrorType)}, "error_description": {err.Description},
		}), http.StatusFound)
		return n
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	id, l := random(), &login{client: c, request: req}
	if remembered {
		return p.issueCode(w, r, l, user, authTime)
	}
	p.logins[id] = l
	http.Redirect(w, r, loginPath+"?"+url.Values{"id": {id}}.Encode(), http.StatusFound)
	return n
}

// userCookie holds the browser's user, and when they authenticated, with Options.SingleSignOn.
const userCookie = "provider-user"

func (p *Provider) rememberedUser(r *http.Request, req *zoidc.AuthRequest) (_ User, authTime time.Time, _ bool) {
	cookie, err := r.Cookie(userCookie)
	if err != nil || !p.o.SingleSignOn || slices.Contains(req.Prompt, zoidc.PromptLogin) {
		return User{}, time.Time{}, false
	}
	when, name, _ := strings.Cut(cookie.Value, ".")
	seconds, err := strconv.ParseInt(when, 10, 64)
	if err != nil {
		return User{}, time.Time{}, false
	}
	user, ok := p.users[name]
	return user, time.Unix(seconds, 0), ok
}

func checkRedirect(c Client, uri string) error {
	// Globs match the raw string, so http://127.0.0.1:80@example.com would pass as loopback.
	if u, err := url.Parse(uri); err != nil || u.User != nil || u.Fragment != "" {
		return zoidc.ErrInvalidRequestRedirectURI()
	}
	return op.ValidateAuthReqRedirectURI(libraryClient{c}, uri, zoidc.ResponseTypeCode)
}

// checkAuthorize validates everything except the redirect URI.
func checkAuthorize(c Client, req *zoidc.AuthRequest, remembered bool) *zoidc.Error {
	switch {
	case req.ResponseType != zoidc.ResponseTypeCode:
		return &zoidc.Error{ErrorType: "unsupported_response_type", Description: "response_type must be code"}
	case !c.allows(zoidc.GrantTypeCode):
		return zoidc.ErrUnauthorizedClient().WithDescription("the client may not use the code flow")
	case req.RequestParam != "":
		return zoidc.ErrRequestNotSupported()
	case !slices.Contains(req.Scopes, zoidc.ScopeOpenID):
		return zoidc.ErrInvalidScope().WithDescription("the openid scope is missing")
	case slices.Contains(req.Prompt, zoidc.PromptNone) && !remembered:
		return zoidc.ErrLoginRequired()
	case req.CodeChallenge == "" && c.Secret == "":
		return zoidc.ErrInvalidRequest().WithDescription("a public client has to send a code_challenge")
	case req.CodeChallenge != "" && req.CodeChallengeMethod != zoidc.CodeChallengeMethodS256:
		return zoidc.ErrInvalidRequest().WithDescription("code_challenge_method has to be S256")
	}
	return nil
}

// redirectURL adds an authorization response to the client's redirect URI.
func (p *Provider) redirectURL(req *zoidc.AuthRequest, response url.Values) string {
	response.Set("iss", p.issuer) // RFC 9207
	if req.State != "" {
		response.Set("state", req.State)
	}
	u, err := url.Parse(req.RedirectURI)
	if err != nil {
		return p.issuer // unreachable: checkRedirect has parsed it
	}
	if req.ResponseMode == zoidc.ResponseModeFragment {
		u.Fragment = ""
		return u.String() + "#" + response.Encode()
	}
	q := u.Query()
	maps.Copy(q, response)
	u.RawQuery = q.Encode()
	return u.String()
}

// login handles the login form.
func (p *Provider) login(w http.ResponseWriter, r *http.Request) logEntry {
	u, ok := p.users[r.PostFormValue("user")]
	p.mu.Lock()
	defer p.mu.Unlock()
	id := r.PostFormValue("id")
	l := p.logins[id]
	if l == nil || !ok {
		return p.page(w, http.StatusBadRequest, "Sign in", "The sign-in has expired or the user is unknown.", logEntry{err: errUserCode})
	}
	delete(p.logins, id)
	now := p.o.Now()
	if p.o.SingleSignOn {
		http.SetCookie(w, &http.Cookie{Name: userCookie, Value: fmt.Sprintf("%d.%s", now.Unix(), u.Name), Path: "/", HttpOnly: true})
	}
	return p.issueCode(w, r, l, u, now)
}

// issueCode returns the browser to the client. The caller holds p.mu.
func (p *Provider) issueCode(w http.ResponseWriter, r *http.Request, l *login, u User, authTime time.Time) logEntry {
	n := logEntry{client: l.client.ID, user: u.Name}
	c := random()
	p.codes[c] = &code{
		session:  p.newSession(l.client, u, l.request.Scopes, l.request.Nonce),
		redirect: l.request.RedirectURI,
		expires:  p.o.Now().Add(codeLifetime),
	}
	p.codes[c].session.authTime = authTime
	if l.request.CodeChallenge != "" {
		p.codes[c].challenge = &zoidc.CodeChallenge{Challenge: l.request.CodeChallenge, Method: l.request.CodeChallengeMethod}
	}
	http.Redirect(w, r, p.redirectURL(l.request, url.Values{"code": {c}, "session_state": {p.codes[c].session.id}}), http.StatusFound)
	return n
}

// deviceAuthorization starts a device grant (RFC 8628), with optional PKCE as in Keycloak.
func (p *Provider) deviceAuthorization(w http.ResponseWriter, r *http.Request) logEntry {
	c, oe := p.client(r)
	if oe != nil {
		return p.fail(w, logEntry{err: oe})
	}
	n := logEntry{client: c.ID}
	if !c.allows(zoidc.GrantTypeDeviceCode) {
		n.err = zoidc.ErrUnauthorizedClient().WithDescription("the client may not use the device grant")
		return p.fail(w, n)
	}
	d := &device{client: c, scopes: strings.Fields(r.PostForm.Get("scope")), expires: p.o.Now().Add(p.o.DeviceLifetime)}
	if challenge := r.PostForm.Get("code_challenge"); challenge != "" {
		d.challenge = &zoidc.CodeChallenge{Challenge: challenge, Method: zoidc.CodeChallengeMethod(r.PostForm.Get("code_challenge_method"))}
		if d.challenge.Method != zoidc.CodeChallengeMethodS256 {
			n.err = zoidc.ErrInvalidRequest().WithDescription("code_challenge_method has to be S256")
			return p.fail(w, n)
		}
	}
	userCode, err := newUserCode()
	if err != nil {
		n.err = zoidc.ErrServerError()
		return p.fail(w, n)
	}
	d.userCode = userCode
	deviceCode := random()
	p.mu.Lock()
	for code, d := range p.devices {
		if !p.o.Now().Before(d.expires.Add(p.o.DeviceLifetime)) {
			delete(p.devices, code)
		}
	}
	p.devices[deviceCode] = d
	p.mu.Unlock()
	writeJSON(w, http.StatusOK, &zoidc.DeviceAuthorizationResponse{
		DeviceCode:              deviceCode,
		UserCode:                userCode,
		VerificationURI:         p.issuer + devicePath,
		VerificationURIComplete: p.issuer + devicePath + "?user_code=" + url.QueryEscape(userCode),
		ExpiresIn:               int(p.o.DeviceLifetime / time.Second),
		Interval:                int((p.o.DeviceAnnounced + time.Second - 1) / time.Second),
	})
	return n
}

// normalizeUserCode ignores case, dashes and spaces.
func normalizeUserCode(s string) string {
	return strings.ToUpper(strings.NewReplacer("-", "", " ", "").Replace(s))
}
