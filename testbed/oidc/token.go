package oidc

import (
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	zoidc "github.com/zitadel/oidc/v3/pkg/oidc"
)

// token is the token endpoint.
func (p *Provider) token(w http.ResponseWriter, r *http.Request) logEntry {
	c, oe := p.client(r)
	if oe != nil {
		return p.fail(w, logEntry{err: oe})
	}
	n := logEntry{client: c.ID}
	grant := zoidc.GrantType(r.PostForm.Get("grant_type"))
	exchange, ok := map[zoidc.GrantType]func(Client, url.Values) (*session, *zoidc.Error){
		zoidc.GrantTypeCode:              p.exchangeCode,
		zoidc.GrantTypeRefreshToken:      p.exchangeRefresh,
		zoidc.GrantTypeDeviceCode:        p.exchangeDevice,
		zoidc.GrantTypeClientCredentials: p.exchangeCredentials,
	}[grant]
	if !ok || (p.o.Dex != nil && grant == zoidc.GrantTypeClientCredentials) {
		n.err = zoidc.ErrUnsupportedGrantType().WithDescription("grant_type is missing or not supported")
		return p.fail(w, n)
	}
	n.grant = string(grant)
	if !c.allows(grant) {
		n.err = zoidc.ErrUnauthorizedClient().WithDescription("the client may not use this grant")
		return p.fail(w, n)
	}
	p.mu.Lock()
	s, oe := exchange(c, r.PostForm)
	var response *zoidc.AccessTokenResponse
	if oe == nil {
		response, oe = p.tokens(s, grant)
	}
	p.mu.Unlock()
	if oe != nil {
		n.err = oe
		return p.fail(w, n)
	}
	n.user = s.user.Name
	w.Header().Set("Pragma", "no-cache")
	writeJSON(w, http.StatusOK, response)
	return n
}

// tokens builds a token response. The caller holds mu.
func (p *Provider) tokens(s *session, grant zoidc.GrantType) (*zoidc.AccessTokenResponse, *zoidc.Error) {
	access, expires, err := p.accessToken(s)
	if err != nil {
		return nil, zoidc.ErrServerError().WithParent(err)
	}
	response := &zoidc.AccessTokenResponse{
		AccessToken: access,
		TokenType:   zoidc.BearerToken,
		ExpiresIn:   uint64(expires.Sub(p.o.Now()) / time.Second),
		Scope:       s.scopes,
	}
	if grant == zoidc.GrantTypeClientCredentials {
		return response, nil
	}
	// Keycloak issues refresh tokens even without offline_access.
	if s.client.allows(zoidc.GrantTypeRefreshToken) && (p.o.Dex == nil || p.dexIssuesRefresh(s)) {
		s.refresh, s.expires = random(), p.o.Now().Add(p.o.RefreshTokenLifetime)
		p.refresh[s.refresh] = s
		response.RefreshToken = s.refresh
	}
	if slices.Contains(s.scopes, zoidc.ScopeOpenID) {
		if response.IDToken, err = p.idToken(s, access, grant); err != nil {
			return nil, zoidc.ErrServerError().WithParent(err)
		}
	}
	return response, nil
}

func (p *Provider) exchangeCode(c Client, form url.Values) (*session, *zoidc.Error) {
	grant := p.codes[form.Get("code")]
	if grant == nil || grant.session.client.ID != c.ID || !p.o.Now().Before(grant.expires) {
		return nil, zoidc.ErrInvalidGrant().WithDescription("the code is not known or has expired")
	}
	if grant.used {
		grant.session.ended = true // RFC 6749, 4.1.2: the code may have been stolen
		return nil, zoidc.ErrInvalidGrant().WithDescription("the code was used before")
	}
	grant.used = true
	if form.Get("redirect_uri") != grant.redirect {
		return nil, zoidc.ErrInvalidGrant().WithDescription("redirect_uri does not match the authorization request")
	}
	if oe := checkVerifier(grant.challenge, form.Get("code_verifier")); oe != nil {
		return nil, oe
	}
	return grant.session, nil
}

func (p *Provider) exchangeRefresh(c Client, form url.Values) (*session, *zoidc.Error) {
	token := form.Get("refresh_token")
	s := p.refresh[token]
	if s == nil || s.client.ID != c.ID {
		return nil, zoidc.ErrInvalidGrant().WithDescription("the refresh token is not known")
	}
	if p.o.Dex != nil && (s.ended || s.refresh != token) {
		return nil, zoidc.ErrInvalidRequest().WithDescription("Refresh token is invalid or has already been claimed by another client.")
	}
	if s.refresh != token {
		if p.o.EndSessionOnReuse {
			s.ended = true
		}
		return nil, zoidc.ErrInvalidGrant().WithDescription("the refresh token was used before")
	}
	if s.ended || !p.o.Now().Before(s.expires) {
		return nil, zoidc.ErrInvalidGrant().WithDescription("the session has ended")
	}
	for scope := range strings.FieldsSeq(form.Get("scope")) {
		if !slices.Contains(s.scopes, scope) {
			return nil, zoidc.ErrInvalidScope().WithDescription("the requested scope exceeds the granted scope")
		}
	}
	return s, nil
}

func (p *Provider) exchangeDevice(c Client, form url.Values) (*session, *zoidc.Error) {
	deviceCode := form.Get("device_code")
	d := p.devices[deviceCode]
	if d == nil || d.client.ID != c.ID {
		return nil, zoidc.ErrInvalidGrant().WithDescription("the device code is not known or was used before")
	}
	now := p.o.Now()
	early := !d.polled.IsZero() && now.Sub(d.polled) < p.o.DeviceInterval*9/10
	d.polled = now
	if oe := checkVerifier(d.challenge, form.Get("code_verifier")); oe != nil {
		return nil, oe
	}
	switch {
	case !now.Before(d.expires):
		return nil, zoidc.ErrExpiredDeviceCode()
	case early:
		return nil, zoidc.ErrSlowDown()
	case d.denied:
		delete(p.devices, deviceCode)
		return nil, zoidc.ErrAccessDenied()
	case d.user == nil:
		return nil, zoidc.ErrAuthorizationPending()
	}
	delete(p.devices, deviceCode)
	return p.newSession(c, *d.user, d.scopes, ""), nil
}

func (p *Provider) exchangeCredentials(c Client, form url.Values) (*session, *zoidc.Error) {
	if c.Secret == "" {
		return nil, zoidc.ErrUnauthorizedClient().WithDescription("a public client has no service account")
	}
	return p.newSession(c, c.serviceAccount(), strings.Fields(form.Get("scope")), ""), nil
}

// checkVerifier verifies PKCE.
func checkVerifier(challenge *zoidc.CodeChallenge, verifier string) *zoidc.Error {
	switch {
	case challenge == nil && verifier == "":
		return nil
	case challenge == nil:
		return zoidc.ErrInvalidGrant().WithDescription("code_verifier was sent, but the authorization request had no code_challenge")
	case !zoidc.VerifyCodeChallenge(challenge, verifier):
		return zoidc.ErrInvalidGrant().WithDescription("the code_verifier is missing or wrong")
	}
	return nil
}

// testbedToken issues a token without an OAuth flow, for scripts.
func (p *Provider) testbedToken(w http.ResponseWriter, r *http.Request) logEntry {
	user, client := r.PostFormValue("user"), r.PostFormValue("client")
	token, err := p.Token(user, client)
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadRequest)
		return logEntry{err: err}
	}
	w.Header().Set("Content-Type", "text/plain; charset=utf-8")
	fmt.Fprintln(w, token)
	return logEntry{client: client, user: user} // Token has validated both
}
