package oidc

import (
	"context"
	"crypto/sha256"
	"encoding/base32"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"hash/fnv"
	"html"
	"maps"
	"net/http"
	"net/http/httptest"
	"strings"
	"time"

	"github.com/go-jose/go-jose/v4"
	zoidc "github.com/zitadel/oidc/v3/pkg/oidc"
	"golang.org/x/crypto/bcrypt"
)

// DexStorage holds Dex's Kubernetes objects by kind and name.
type DexStorage interface {
	Get(ctx context.Context, kind, name string, into any) error
	// Put creates or replaces an object.
	Put(ctx context.Context, kind, name string, fields any) error
}

// fakeDex adds Dex's paths, password database and Kubernetes storage to a provider with Options.Dex. It is written from
// the source of Dex 2.45. It has no connectors, and keeps unfinished sign-ins in memory.
type fakeDex struct {
	*Provider
	storage DexStorage
}

type dexPassword struct {
	Email, Username, PreferredUsername, UserID string
	Hash                                       []byte
	Groups                                     []string
}

func (p dexPassword) user() User {
	message := fmt.Appendf(nil, "\n%c%s\x12\x05local", len(p.UserID), p.UserID)
	subject := base64.RawURLEncoding.EncodeToString(message)
	return User{Name: p.Username, Username: p.PreferredUsername, Email: p.Email, Roles: p.Groups, Subject: subject}
}

type dexRefreshToken struct {
	Token    string            `json:"token"`
	ClientID string            `json:"clientID"`
	Scopes   []string          `json:"scopes"`
	Claims   map[string]string `json:"claims"`
}

// FakeDex returns a handler whose users, signing key and refresh tokens are in storage.
func (p *Provider) FakeDex(ctx context.Context, storage DexStorage) (http.Handler, error) {
	keys := struct{ SigningKey *jose.JSONWebKey }{&p.keys[0]}
	if storage.Get(ctx, "SigningKey", "openid-connect-keys", &keys) != nil {
		if err := storage.Put(ctx, "SigningKey", "openid-connect-keys", keys); err != nil {
			return nil, err
		}
	}
	d, mux := fakeDex{p, storage}, http.NewServeMux()
	for pattern, handle := range map[string]func(http.ResponseWriter, *http.Request) logEntry{
		zoidc.DiscoveryEndpoint: d.discovery, keysPath: p.jwks, tokenPath: d.token,
		"/auth": d.authorize, "/device/code": p.deviceAuthorization, loginPath: d.signIn, devicePath: d.signIn,
	} {
		mux.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) {
			if origin := r.Header.Get("Origin"); p.allowedOrigin(origin) {
				w.Header().Set("Access-Control-Allow-Origin", origin)
			}
			if r.Method != http.MethodOptions {
				p.log(r, handle(w, r))
			}
		})
	}
	return mux, nil
}

func (d fakeDex) discovery(w http.ResponseWriter, _ *http.Request) logEntry {
	writeJSON(w, http.StatusOK, &zoidc.DiscoveryConfiguration{
		Issuer: d.issuer, AuthorizationEndpoint: d.issuer + "/auth", DeviceAuthorizationEndpoint: d.issuer + "/device/code",
		TokenEndpoint: d.issuer + tokenPath, JwksURI: d.issuer + keysPath,
		CodeChallengeMethodsSupported: []zoidc.CodeChallengeMethod{zoidc.CodeChallengeMethodS256},
	})
	return logEntry{}
}

func (d fakeDex) authorize(w http.ResponseWriter, r *http.Request) logEntry {
	query := r.URL.Query()
	query.Del("prompt") // Dex ignores it
	r.URL.RawQuery = query.Encode()
	return d.Provider.authorize(w, r)
}

func (d fakeDex) password(ctx context.Context, email string) (found dexPassword, _ error) {
	name := base32.NewEncoding("abcdefghijklmnopqrstuvwxyz234567").EncodeToString(fnv.New64().Sum([]byte(strings.ToLower(email))))
	err := d.storage.Get(ctx, "Password", strings.TrimRight(name, "="), &found)
	return found, err
}

const dexForm = `<!DOCTYPE html><title>Fake Dex</title><form method="post" action="%s">
<label for="login">Email Address</label><input id="login" name="login" type="text">
<label for="password">Password</label><input id="password" name="password" type="password">
<button id="submit-login" type="submit">Login</button></form>`

// signIn serves the password form of an authorization request or a device.
func (d fakeDex) signIn(w http.ResponseWriter, r *http.Request) logEntry {
	form := fmt.Sprintf(dexForm, html.EscapeString(r.URL.RequestURI()))
	if r.Method != http.MethodPost {
		fmt.Fprint(w, form)
		return logEntry{}
	}
	found, err := d.password(r.Context(), r.PostFormValue("login"))
	if err := errors.Join(err, bcrypt.CompareHashAndPassword(found.Hash, []byte(r.PostFormValue("password")))); err != nil {
		w.WriteHeader(http.StatusUnauthorized)
		fmt.Fprint(w, form, `<div id="login-error">Invalid Email Address and password.</div>`)
		return logEntry{err: err}
	}
	if d.decideDevice(r.FormValue("user_code"), func(pending *device) { pending.user = new(found.user()) }) == nil {
		return d.page(w, http.StatusOK, "Login Successful", "Return to your device to continue", logEntry{})
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	pending := d.logins[r.FormValue("id")]
	if pending == nil {
		return d.page(w, http.StatusBadRequest, "Bad Request", "Requested resource does not exist.", logEntry{})
	}
	delete(d.logins, r.FormValue("id"))
	return d.issueCode(w, r, pending, found.user(), d.o.Now())
}

// token prefixes each refresh token with the name of its object, of which a user has one per client.
func (d fakeDex) token(w http.ResponseWriter, r *http.Request) logEntry {
	if r.PostFormValue("refresh_token") != "" {
		if err := d.loadSession(r.Context(), r.PostFormValue("refresh_token")); err != nil {
			return d.fail(w, logEntry{err: err})
		}
	}
	recorded := httptest.NewRecorder()
	entry := d.Provider.token(recorded, r)
	var response map[string]any
	err := json.Unmarshal(recorded.Body.Bytes(), &response)
	if token, ok := response["refresh_token"].(string); ok {
		response["refresh_token"], err = d.storeSession(r.Context(), token)
	}
	if err != nil {
		return d.fail(w, logEntry{err: err})
	}
	maps.Copy(w.Header(), recorded.Header())
	writeJSON(w, recorded.Code, response)
	return entry
}

func (d fakeDex) storeSession(ctx context.Context, token string) (string, error) {
	d.mu.Lock()
	s := *d.refresh[token]
	d.mu.Unlock()
	found, err := d.password(ctx, s.user.Email)
	if err != nil {
		return "", err
	}
	name := fmt.Sprintf("%.12x", sha256.Sum256([]byte(found.UserID+s.client.ID)))
	stored := dexRefreshToken{name + "." + token, s.client.ID, s.scopes, map[string]string{"userID": found.UserID, "email": found.Email}}
	return stored.Token, d.storage.Put(ctx, "RefreshToken", name, stored)
}

// loadSession gives the session the user's current claims. Like Dex, it does not notice a changed password.
func (d fakeDex) loadSession(ctx context.Context, token string) error {
	var stored dexRefreshToken
	name, _, _ := strings.Cut(token, ".")
	if d.storage.Get(ctx, "RefreshToken", name, &stored) != nil || stored.Token != token {
		return zoidc.ErrInvalidRequest().WithDescription("Refresh token is invalid or has already been claimed by another client.")
	}
	found, err := d.password(ctx, stored.Claims["email"])
	if err != nil || found.UserID != stored.Claims["userID"] {
		return errors.New("user not found")
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	s := d.newSession(d.clients[stored.ClientID], found.user(), stored.Scopes, "")
	s.refresh, s.expires = token, d.o.Now().Add(time.Minute)
	d.refresh[token] = s
	return nil
}
