package oidc

import (
	"errors"
	"net/http"
	"net/url"
	"strings"

	zoidc "github.com/zitadel/oidc/v3/pkg/oidc"
)

func (p *Provider) userinfo(w http.ResponseWriter, r *http.Request) logEntry {
	s, _, ok := p.sessionOf(bearerToken(r))
	if !ok {
		w.Header().Set("WWW-Authenticate", `Bearer error="invalid_token"`)
		writeJSON(w, http.StatusUnauthorized, map[string]string{"error": "invalid_token"})
		return logEntry{err: errors.New("invalid token")}
	}
	claims := s.user.claims()
	claims["realm_access"] = map[string]any{"roles": s.user.Roles}
	writeJSON(w, http.StatusOK, claims)
	return logEntry{client: s.client.ID, user: s.user.Name}
}

func bearerToken(r *http.Request) string {
	scheme, token, _ := strings.Cut(r.Header.Get("Authorization"), " ")
	if strings.EqualFold(scheme, "Bearer") {
		return token
	}
	return ""
}

// revoke implements RFC 7009. Revoking a refresh token ends its session; revoking an access token affects only that
// token.
func (p *Provider) revoke(w http.ResponseWriter, r *http.Request) logEntry {
	c, oe := p.client(r)
	if oe != nil {
		return p.fail(w, logEntry{err: oe})
	}
	n := logEntry{client: c.ID}
	token := r.PostForm.Get("token")
	access, claims, isAccess := p.sessionOf(token)
	p.mu.Lock()
	defer p.mu.Unlock()
	switch s := p.refresh[token]; {
	case s != nil && s.client.ID == c.ID:
		s.ended = true
		n.user = s.user.Name
	case isAccess && access.client.ID == c.ID:
		jti, _ := claims["jti"].(string)
		p.revoked[jti] = true
		n.user = access.user.Name
	case s != nil || isAccess:
		n.err = zoidc.ErrInvalidGrant().WithDescription("the token is another client's")
		return p.fail(w, n)
	}
	w.WriteHeader(http.StatusOK)
	return n
}

func (p *Provider) introspect(w http.ResponseWriter, r *http.Request) logEntry {
	c, oe := p.client(r)
	if oe == nil && c.Secret == "" {
		oe = zoidc.ErrInvalidClient().WithDescription("token introspection requires a confidential client")
	}
	if oe != nil {
		return p.fail(w, logEntry{err: oe})
	}
	_, claims, ok := p.sessionOf(r.PostForm.Get("token"))
	if !ok {
		claims = map[string]any{}
	}
	claims["active"] = ok
	writeJSON(w, http.StatusOK, claims)
	return logEntry{client: c.ID}
}

// endSession is RP-initiated logout. It ends the session the ID token belongs to.
func (p *Provider) endSession(w http.ResponseWriter, r *http.Request) logEntry {
	var n logEntry
	http.SetCookie(w, &http.Cookie{Name: userCookie, Path: "/", MaxAge: -1})
	c, known := p.clients[r.FormValue("client_id")]
	if claims, err := p.verify(r.FormValue("id_token_hint")); err == nil {
		sid, _ := claims["sid"].(string)
		p.mu.Lock()
		if s := p.sessions[sid]; s != nil {
			s.ended = true
			c, known = s.client, true
			n.user = s.user.Name
		}
		p.mu.Unlock()
	}
	n.client = c.ID
	if to := r.FormValue("post_logout_redirect_uri"); to != "" && known {
		// Logout uses the same redirect URIs as login.
		if n.err = checkRedirect(c, to); n.err != nil {
			return p.page(w, http.StatusBadRequest, "Sign out", "The redirect URI is not allowed.", n)
		}
		if u, err := url.Parse(to); err == nil {
			if state := r.FormValue("state"); state != "" {
				q := u.Query()
				q.Set("state", state)
				u.RawQuery = q.Encode()
			}
			http.Redirect(w, r, u.String(), http.StatusFound)
			return n
		}
	}
	return p.page(w, http.StatusOK, "Sign out", "You are signed out.", n)
}
