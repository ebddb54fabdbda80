package oidc

import (
	"crypto/subtle"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"time"

	zoidc "github.com/zitadel/oidc/v3/pkg/oidc"
)

const (
	authorizePath  = "/authorize"
	tokenPath      = "/token"
	deviceAuthPath = "/device_authorization"
	userinfoPath   = "/userinfo"
	revokePath     = "/revoke"
	introspectPath = "/introspect"
	endSessionPath = "/end_session"
	keysPath       = "/keys"
	loginPath      = "/login"
	devicePath     = "/device"
)

// Paths for scripts, see [PostForm].
const (
	// TestbedTokenPath takes user and client, and returns an access token as text.
	TestbedTokenPath = "/testbed/token"
	// TestbedDevicePath takes user_code, user and action (approve or deny): the verification page's form.
	TestbedDevicePath = devicePath
)

// maxForm limits request bodies, in bytes.
const maxForm = 1 << 20

// logEntry holds only validated values, so that secrets in a request never reach the log.
type logEntry struct {
	client, grant, user string
	err                 error
}

func (p *Provider) handler() http.Handler {
	mux := http.NewServeMux()
	for pattern, h := range map[string]func(http.ResponseWriter, *http.Request) logEntry{
		"GET " + zoidc.DiscoveryEndpoint: p.discovery,
		"GET " + keysPath:                p.jwks,
		authorizePath:                    p.authorize,
		"GET " + loginPath:               p.loginPage,
		"POST " + loginPath:              p.login,
		"POST " + deviceAuthPath:         p.deviceAuthorization,
		"GET " + devicePath:              p.devicePage,
		"POST " + devicePath:             p.deviceDecision,
		"POST " + tokenPath:              p.token,
		userinfoPath:                     p.userinfo,
		"POST " + revokePath:             p.revoke,
		"POST " + introspectPath:         p.introspect,
		endSessionPath:                   p.endSession,
		"POST " + TestbedTokenPath:       p.testbedToken,
	} {
		if p.o.Dex != nil && (pattern == "POST "+revokePath || pattern == endSessionPath) {
			continue
		}
		mux.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) {
			r.Body = http.MaxBytesReader(w, r.Body, maxForm)
			p.log(r, h(w, r))
		})
	}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Cache-Control", "no-store")
		w.Header().Set("Vary", "Origin")
		if origin := r.Header.Get("Origin"); p.allowedOrigin(origin) {
			w.Header().Set("Access-Control-Allow-Origin", origin)
		}
		if r.Method == http.MethodOptions {
			w.Header().Set("Access-Control-Allow-Methods", "GET, POST")
			w.Header().Set("Access-Control-Allow-Headers", "Authorization, Content-Type, DPoP")
			w.WriteHeader(http.StatusNoContent)
			return
		}
		mux.ServeHTTP(w, r)
	})
}

// allowedOrigin allows CORS for origins that match a client's redirect URIs.
func (p *Provider) allowedOrigin(origin string) bool {
	if p.o.Dex != nil {
		return slices.Contains(p.o.Dex.AllowedOrigins, origin)
	}
	if u, err := url.Parse(origin); err != nil || u.Host == "" || u.Path != "" {
		return false
	}
	for _, c := range p.clients {
		if checkRedirect(c, origin+"/page") == nil {
			return true
		}
	}
	return false
}

func (p *Provider) log(r *http.Request, n logEntry) {
	line := p.o.Now().UTC().Format(time.RFC3339) + " " + r.Method + " " + r.URL.Path
	for _, f := range [][2]string{{"client", n.client}, {"grant", n.grant}, {"user", n.user}} {
		if f[1] != "" {
			line += " " + f[0] + "=" + f[1]
		}
	}
	var oe *zoidc.Error
	if errors.As(n.err, &oe) {
		line += fmt.Sprintf(" error=%s %q", oe.ErrorType, oe.Description)
	} else if n.err != nil {
		line += " failed"
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	fmt.Fprintln(p.o.Log, line)
}

func (p *Provider) discovery(w http.ResponseWriter, r *http.Request) logEntry {
	doc := &zoidc.DiscoveryConfiguration{
		Issuer:                                    p.issuer,
		AuthorizationEndpoint:                     p.issuer + authorizePath,
		TokenEndpoint:                             p.issuer + tokenPath,
		DeviceAuthorizationEndpoint:               p.issuer + deviceAuthPath,
		UserinfoEndpoint:                          p.issuer + userinfoPath,
		RevocationEndpoint:                        p.issuer + revokePath,
		IntrospectionEndpoint:                     p.issuer + introspectPath,
		EndSessionEndpoint:                        p.issuer + endSessionPath,
		JwksURI:                                   p.issuer + keysPath,
		ScopesSupported:                           []string{zoidc.ScopeOpenID, zoidc.ScopeProfile, zoidc.ScopeEmail, zoidc.ScopeOfflineAccess},
		ResponseTypesSupported:                    []string{string(zoidc.ResponseTypeCode)},
		ResponseModesSupported:                    []string{string(zoidc.ResponseModeQuery), string(zoidc.ResponseModeFragment)},
		GrantTypesSupported:                       []zoidc.GrantType{zoidc.GrantTypeCode, zoidc.GrantTypeRefreshToken, zoidc.GrantTypeDeviceCode, zoidc.GrantTypeClientCredentials},
		SubjectTypesSupported:                     []string{"public"},
		IDTokenSigningAlgValuesSupported:          []string{"RS256"},
		TokenEndpointAuthMethodsSupported:         []zoidc.AuthMethod{zoidc.AuthMethodNone, zoidc.AuthMethodBasic, zoidc.AuthMethodPost},
		RevocationEndpointAuthMethodsSupported:    []zoidc.AuthMethod{zoidc.AuthMethodNone, zoidc.AuthMethodBasic, zoidc.AuthMethodPost},
		IntrospectionEndpointAuthMethodsSupported: []zoidc.AuthMethod{zoidc.AuthMethodBasic, zoidc.AuthMethodPost},
		CodeChallengeMethodsSupported:             []zoidc.CodeChallengeMethod{zoidc.CodeChallengeMethodS256},
		ClaimsSupported:                           []string{"iss", "sub", "aud", "exp", "iat", "auth_time", "nonce", "azp", "sid", "preferred_username", "name", "email", "email_verified"},
	}
	if p.o.Dex != nil {
		doc.RevocationEndpoint, doc.EndSessionEndpoint = "", ""
	}
	if p.o.NoLogout {
		doc.EndSessionEndpoint = ""
	}
	writeJSON(w, http.StatusOK, doc)
	return logEntry{}
}

func (p *Provider) jwks(w http.ResponseWriter, r *http.Request) logEntry {
	writeJSON(w, http.StatusOK, p.publicKeys())
	return logEntry{}
}

// client authenticates the client of a request to the token, device, revocation or introspection endpoint.
func (p *Provider) client(r *http.Request) (Client, *zoidc.Error) {
	if err := r.ParseForm(); err != nil {
		return Client{}, zoidc.ErrInvalidRequest().WithDescription("the form cannot be read")
	}
	id, secret := r.PostForm.Get("client_id"), r.PostForm.Get("client_secret")
	if basicID, basicSecret, ok := r.BasicAuth(); ok {
		// RFC 6749, 2.3.1: both are form-encoded first.
		var err1, err2 error
		basicID, err1 = url.QueryUnescape(basicID)
		basicSecret, err2 = url.QueryUnescape(basicSecret)
		if err1 != nil || err2 != nil || secret != "" || (id != "" && id != basicID) {
			return Client{}, zoidc.ErrInvalidRequest().WithDescription("invalid or conflicting client credentials")
		}
		id, secret = basicID, basicSecret
	}
	c, ok := p.clients[id]
	if !ok || subtle.ConstantTimeCompare([]byte(c.Secret), []byte(secret)) != 1 {
		return Client{}, zoidc.ErrInvalidClient().WithDescription("no such client, or a wrong secret")
	}
	return c, nil
}

// fail writes an OAuth error.
func (p *Provider) fail(w http.ResponseWriter, n logEntry) logEntry {
	status := http.StatusBadRequest
	var oe *zoidc.Error
	if !errors.As(n.err, &oe) {
		oe = zoidc.ErrServerError()
	}
	switch oe.ErrorType {
	case zoidc.InvalidClient:
		status = http.StatusUnauthorized
		w.Header().Set("WWW-Authenticate", "Basic")
	case zoidc.ServerError:
		status = http.StatusInternalServerError
	}
	writeJSON(w, status, oe)
	return n
}

func writeJSON(w http.ResponseWriter, status int, v any) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(v) // the client may have disconnected
}
