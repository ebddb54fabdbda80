package oidc_test

import (
	"context"
	"net/http"
	"net/url"
	"strings"
	"testing"

	"golang.org/x/oauth2"

	"zaentrum.io/zae/testbed/oidc"
)

// page is a redirect URI of the zaentrum-web client.
const page = "http://127.0.0.1:4712/portal/settings/addons"

// response omits the body.
type response struct {
	StatusCode int
	Status     string
	Header     http.Header
}

func (b *fixture) send(t *testing.T, method, address string, header map[string]string, form url.Values) response {
	t.Helper()
	r, err := http.NewRequestWithContext(b.ctx, method, address, strings.NewReader(form.Encode()))
	if err != nil {
		t.Fatal(err)
	}
	if form != nil {
		r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	}
	for name, value := range header {
		r.Header.Set(name, value)
	}
	client := &http.Client{
		Transport:     &http.Transport{DisableKeepAlives: true},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}
	resp, err := client.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	if err := resp.Body.Close(); err != nil {
		t.Error(err)
	}
	return response{resp.StatusCode, resp.Status, resp.Header}
}

func TestCORS_AllowsOnlyClientOrigins(t *testing.T) {
	t.Parallel()
	b := serve(t, oidc.Options{})
	for _, path := range []string{"/.well-known/openid-configuration", "/keys", "/token", "/userinfo", "/revoke"} {
		for origin, allowed := range map[string]bool{
			"http://127.0.0.1:4712": true, "http://localhost:8080": true, "https://zaentrum.localhost": true,
			"https://evil.example.org": false, "http://127.0.0.1.example.org": false, "null": false,
		} {
			preflight := b.send(t, http.MethodOptions, b.Issuer()+path, map[string]string{
				"Origin": origin, "Access-Control-Request-Method": "POST", "Access-Control-Request-Headers": "authorization,content-type",
			}, nil)
			h := preflight.Header
			if got := h.Get("Access-Control-Allow-Origin"); (got == origin) != allowed || preflight.StatusCode != http.StatusNoContent ||
				!strings.Contains(h.Get("Access-Control-Allow-Headers"), "Authorization") || h.Get("Vary") != "Origin" {
				t.Errorf("%s from %s: %s %v", path, origin, preflight.Status, h)
			}
		}
	}
	for origin, allowed := range map[string]bool{"http://127.0.0.1:4712": true, "https://evil.example.org": false} {
		// Errors need CORS headers too, or the page cannot detect an expired session.
		refused := b.send(t, http.MethodPost, b.Issuer()+"/token", map[string]string{"Origin": origin},
			url.Values{"grant_type": {"refresh_token"}, "client_id": {"zaentrum-web"}, "refresh_token": {"none"}})
		if got := refused.Header.Get("Access-Control-Allow-Origin"); (got == origin) != allowed || refused.StatusCode != http.StatusBadRequest {
			t.Errorf("from %s: %s %v", origin, refused.Status, refused.Header)
		}
	}
}

func TestWebClient_SessionLifecycle(t *testing.T) {
	t.Parallel()
	b := serve(t, oidc.Options{})
	c := b.config("zaentrum-web", "profile")
	c.RedirectURL = page + "/callback"
	first := b.signIn(t, c, "admin")
	renewed, err := c.TokenSource(context.WithValue(b.ctx, oauth2.HTTPClient, &http.Client{Transport: &http.Transport{DisableKeepAlives: true}}),
		&oauth2.Token{RefreshToken: first.RefreshToken}).Token()
	if err != nil || renewed.AccessToken == first.AccessToken {
		t.Fatalf("not renewed: %v", err)
	}
	id, _ := renewed.Extra("id_token").(string)
	if id == "" {
		id, _ = first.Extra("id_token").(string)
	}
	out := func(to string) response {
		return b.send(t, http.MethodGet, b.Issuer()+"/end_session?"+url.Values{
			"id_token_hint": {id}, "post_logout_redirect_uri": {to}, "state": {"state-2"},
		}.Encode(), nil, nil)
	}
	if away := out("https://evil.example.org/"); away.StatusCode != http.StatusBadRequest || away.Header.Get("Location") != "" {
		t.Errorf("sent to %s: %s", away.Header.Get("Location"), away.Status)
	}
	back := out(page)
	if back.StatusCode != http.StatusFound || back.Header.Get("Location") != page+"?state=state-2" {
		t.Errorf("%s %s", back.Status, back.Header.Get("Location"))
	}
	_, err = c.TokenSource(b.ctx, &oauth2.Token{RefreshToken: renewed.RefreshToken}).Token()
	wantError(t, "after signing out", err, "invalid_grant")
}

func TestLoginPage(t *testing.T) {
	t.Parallel()
	b := serve(t, oidc.Options{})
	c := b.config("zaentrum-web")
	c.RedirectURL = page
	at := b.send(t, http.MethodGet, c.AuthCodeURL("state-1", oauth2.S256ChallengeOption(oauth2.GenerateVerifier())), nil, nil)
	text := get(t, b.ctx, b.Issuer()+at.Header.Get("Location"))
	for _, part := range []string{`lang="en"`, "<h1>Sign in to zae</h1>", `<button name="user" value="admin">Sign in as admin</button> Installs`, "stand-in"} {
		if !strings.Contains(text, part) {
			t.Errorf("no %s in\n%s", part, text)
		}
	}
}
