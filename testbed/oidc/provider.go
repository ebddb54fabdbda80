// Package oidc is an OpenID provider that behaves like a Keycloak realm: authorization code with PKCE, device grant,
// refresh token rotation, revocation, client credentials, and JWT access tokens with realm roles. It has no passwords
// and is for tests only.
package oidc

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/go-jose/go-jose/v4"
	"github.com/zitadel/oidc/v3/pkg/op"
	"github.com/zitadel/schema"

	zoidc "github.com/zitadel/oidc/v3/pkg/oidc"

	"zaentrum.io/zae/testbed/internal/server"
)

// Options configure a provider. All fields are optional.
type Options struct {
	// Addr is the loopback address to listen on; empty takes a free port.
	Addr string
	// Issuer is the URL of a proxy in front of the provider. It defaults to the provider's own.
	Issuer string
	// Log gets one line per request, never with a token, a code or a secret. May be nil.
	Log io.Writer
	// Clients and Users default to [DefaultClients] and [DefaultUsers].
	Clients []Client
	Users   []User
	// Audience is the aud claim of access tokens. It defaults to "account", as in Keycloak.
	Audience []string
	// AccessTokenLifetime is 5 minutes when zero.
	AccessTokenLifetime time.Duration
	// RefreshTokenLifetime is measured from the last refresh. It defaults to 30 minutes.
	RefreshTokenLifetime time.Duration
	// DeviceLifetime is the lifetime of a device code. It defaults to 10 minutes.
	DeviceLifetime time.Duration
	// DeviceInterval is the polling interval that slow_down enforces. It defaults to 1 second.
	DeviceInterval time.Duration
	// DeviceAnnounced is the polling interval sent to clients. It defaults to DeviceInterval.
	DeviceAnnounced time.Duration
	// EndSessionOnReuse ends a session when a refresh token is reused. Otherwise only the reused token is rejected.
	EndSessionOnReuse bool
	// SingleSignOn remembers a browser's user until they sign out. Otherwise each authorization shows the login page.
	SingleSignOn bool
	// NoLogout omits the logout endpoint from discovery, so that a browser stays signed in to the provider.
	NoLogout bool
	// Dex, if set, replaces Keycloak's behavior with that of Dex.
	Dex *Dex
	// Now defaults to time.Now.
	Now func() time.Time
}

// codeLifetime applies to authorization codes.
const codeLifetime = time.Minute

// Provider is a running OpenID provider. Its issuer, keys and sessions survive a restart.
type Provider struct {
	*server.Server

	o       Options
	issuer  string
	clients map[string]Client
	users   map[string]User
	decoder *schema.Decoder

	mu       sync.Mutex
	keys     []jose.JSONWebKey // the last one is the signing key
	logins   map[string]*login
	codes    map[string]*code
	devices  map[string]*device  // by device code
	sessions map[string]*session // by id
	refresh  map[string]*session // by refresh token, including used ones
	revoked  map[string]bool     // ids of access tokens
}

// login is a pending authorization request.
type login struct {
	client  Client
	request *zoidc.AuthRequest
}

// code is an issued authorization code.
type code struct {
	session   *session
	redirect  string
	challenge *zoidc.CodeChallenge
	expires   time.Time
	used      bool
}

// device is a pending device authorization.
type device struct {
	client    Client
	userCode  string
	scopes    []string
	challenge *zoidc.CodeChallenge
	expires   time.Time
	polled    time.Time
	user      *User // who approved
	denied    bool
}

// session is one sign-in of one user at one client.
type session struct {
	id       string
	client   Client
	user     User
	scopes   []string
	nonce    string
	authTime time.Time
	refresh  string // the current refresh token
	expires  time.Time
	ended    bool
}

// Serve starts a plain HTTP provider that runs until it is stopped or ctx is done.
func Serve(ctx context.Context, o Options) (*Provider, error) {
	if o.Log == nil {
		o.Log = io.Discard
	}
	if o.Clients == nil {
		o.Clients = DefaultClients()
	}
	if o.Users == nil {
		o.Users = DefaultUsers()
	}
	if o.Audience == nil {
		o.Audience = []string{"account"}
	}
	if o.Now == nil {
		o.Now = time.Now
	}
	o.AccessTokenLifetime = cmp.Or(o.AccessTokenLifetime, 5*time.Minute)
	o.RefreshTokenLifetime = cmp.Or(o.RefreshTokenLifetime, 30*time.Minute)
	o.DeviceLifetime = cmp.Or(o.DeviceLifetime, 10*time.Minute)
	o.DeviceInterval = cmp.Or(o.DeviceInterval, time.Second)
	o.DeviceAnnounced = cmp.Or(o.DeviceAnnounced, o.DeviceInterval)
	p := &Provider{
		o:        o,
		clients:  map[string]Client{},
		users:    map[string]User{},
		decoder:  schema.NewDecoder(),
		logins:   map[string]*login{},
		codes:    map[string]*code{},
		devices:  map[string]*device{},
		sessions: map[string]*session{},
		refresh:  map[string]*session{},
		revoked:  map[string]bool{},
	}
	p.decoder.IgnoreUnknownKeys(true)
	for _, c := range o.Clients {
		p.clients[c.ID] = c
	}
	for _, u := range o.Users {
		if u.Subject == "" {
			u.Subject = subject(u.Name)
		}
		p.users[u.Name] = u
	}
	if err := p.RotateKey(); err != nil {
		return nil, err
	}
	s, err := server.Listen(o.Addr, p.handler())
	if err != nil {
		return nil, fmt.Errorf("openid provider: %w", err)
	}
	p.Server = s
	p.issuer = cmp.Or(o.Issuer, "http://"+s.Addr())
	context.AfterFunc(ctx, func() { _ = s.Kill() })
	return p, nil
}

// Issuer returns the issuer URL.
func (p *Provider) Issuer() string { return p.issuer }

// RotateKey signs with a new key from now on. Earlier keys stay published.
func (p *Provider) RotateKey() error {
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		return err
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.keys = append(p.keys, jose.JSONWebKey{Key: key, KeyID: random()[:8], Algorithm: string(jose.RS256), Use: "sig"})
	return nil
}

// Token issues an access token for a user and client. An empty user means a confidential client's service account.
func (p *Provider) Token(user, clientID string) (string, error) {
	c, ok := p.clients[clientID]
	if !ok {
		return "", fmt.Errorf("unknown client %q; available: %v", clientID, slices.Sorted(maps.Keys(p.clients)))
	}
	u, ok := p.users[user]
	if !ok && user == "" && c.Secret != "" {
		u, ok = c.serviceAccount(), true
	}
	if !ok {
		return "", fmt.Errorf("unknown user %q; available: %v", user, slices.Sorted(maps.Keys(p.users)))
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	s := p.newSession(c, u, []string{zoidc.ScopeOpenID, zoidc.ScopeProfile, zoidc.ScopeEmail}, "")
	token, _, err := p.accessToken(s)
	return token, err
}

// Sign signs arbitrary claims, for testing token validation.
func (p *Provider) Sign(claims map[string]any) (string, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.sign(claims)
}

// Claims returns the claims of a valid access token, to modify and pass to [Provider.Sign].
func (p *Provider) Claims(user, clientID string) (map[string]any, error) {
	token, err := p.Token(user, clientID)
	if err != nil {
		return nil, err
	}
	return p.verify(token)
}

// EndSessions invalidates a user's refresh tokens and makes the userinfo endpoint reject their access tokens.
func (p *Provider) EndSessions(user string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, s := range p.sessions {
		if s.user.Name == user {
			s.ended = true
		}
	}
}

// ApproveDevice approves a device login as user.
func (p *Provider) ApproveDevice(userCode, user string) error {
	u, ok := p.users[user]
	if !ok {
		return fmt.Errorf("no user %q", user)
	}
	return p.decideDevice(userCode, func(d *device) { d.user = &u })
}

// DenyDevice denies a device login.
func (p *Provider) DenyDevice(userCode string) error {
	return p.decideDevice(userCode, func(d *device) { d.denied = true })
}

var errUserCode = errors.New("this code is not known, was used or has expired")

func (p *Provider) decideDevice(userCode string, decide func(*device)) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, d := range p.devices {
		if normalizeUserCode(d.userCode) == normalizeUserCode(userCode) && d.user == nil && !d.denied && p.o.Now().Before(d.expires) {
			if p.o.Dex != nil && !dexAllowsRedirect(d.client, dexDeviceCallback) {
				return errors.New("unregistered redirect_uri")
			}
			decide(d)
			return nil
		}
	}
	return errUserCode
}

// newSession starts a session. The caller holds mu.
func (p *Provider) newSession(c Client, u User, scopes []string, nonce string) *session {
	s := &session{id: random(), client: c, user: u, scopes: scopes, nonce: nonce, authTime: p.o.Now()}
	p.sessions[s.id] = s
	return s
}

// accessToken signs an access token of a session. The caller holds mu.
func (p *Provider) accessToken(s *session) (token string, expires time.Time, err error) {
	now := p.o.Now()
	expires = now.Add(p.o.AccessTokenLifetime)
	claims := p.claims(s, "Bearer", now)
	claims["aud"] = zoidc.Audience(p.o.Audience)
	if len(p.o.Audience) == 1 {
		claims["aud"] = p.o.Audience[0] // as in Keycloak
	}
	claims["client_id"] = s.client.ID
	claims["scope"] = strings.Join(s.scopes, " ")
	claims["realm_access"] = map[string]any{"roles": s.user.Roles}
	token, err = p.signFor(s, claims)
	return token, expires, err
}

// idToken signs an ID token that belongs to an access token. The caller holds mu.
func (p *Provider) idToken(s *session, accessToken string, grant zoidc.GrantType) (string, error) {
	claims := p.claims(s, "ID", p.o.Now())
	claims["aud"] = s.client.ID
	claims["auth_time"] = s.authTime.Unix()
	if s.nonce != "" {
		claims["nonce"] = s.nonce
	}
	hash, err := zoidc.ClaimHash(accessToken, jose.RS256)
	if err != nil {
		return "", err
	}
	claims["at_hash"] = hash
	if p.o.Dex != nil && grant != zoidc.GrantTypeRefreshToken { // Dex hashes the code here, also in the device flow
		claims["c_hash"] = random()
	}
	return p.signFor(s, claims)
}

func (p *Provider) signFor(s *session, claims map[string]any) (string, error) {
	if p.o.Dex != nil {
		claims = dexClaims(s, claims)
	}
	return p.sign(claims)
}

// claims returns the claims common to access and ID tokens.
func (p *Provider) claims(s *session, typ string, now time.Time) map[string]any {
	claims := s.user.claims()
	maps.Copy(claims, map[string]any{
		"iss": p.issuer,
		"azp": s.client.ID,
		"exp": now.Add(p.o.AccessTokenLifetime).Unix(),
		"iat": now.Unix(),
		"jti": random(),
		"sid": s.id,
		"typ": typ,
	})
	return claims
}

func (p *Provider) sign(claims map[string]any) (string, error) {
	signer, err := jose.NewSigner(
		jose.SigningKey{Algorithm: jose.RS256, Key: p.keys[len(p.keys)-1]},
		(&jose.SignerOptions{}).WithType("JWT"))
	if err != nil {
		return "", err
	}
	payload, err := json.Marshal(claims)
	if err != nil {
		return "", err
	}
	jws, err := signer.Sign(payload)
	if err != nil {
		return "", err
	}
	return jws.CompactSerialize()
}

// verify returns the claims of a token this provider signed and that has not expired.
func (p *Provider) verify(token string) (map[string]any, error) {
	jws, err := jose.ParseSignedCompact(token, []jose.SignatureAlgorithm{jose.RS256})
	if err != nil {
		return nil, errors.New("not a signed token")
	}
	payload, err := jws.Verify(p.publicKeys())
	if err != nil {
		return nil, errors.New("invalid signature")
	}
	var claims map[string]any
	if err := json.Unmarshal(payload, &claims); err != nil {
		return nil, err
	}
	if exp, _ := claims["exp"].(float64); claims["iss"] != p.issuer || !p.o.Now().Before(time.Unix(int64(exp), 0)) {
		return nil, errors.New("the token has expired or is from another issuer")
	}
	return claims, nil
}

// sessionOf returns an access token's session and claims, and whether both are still valid.
func (p *Provider) sessionOf(token string) (*session, map[string]any, bool) {
	claims, err := p.verify(token)
	if err != nil || claims["typ"] != "Bearer" {
		return nil, nil, false
	}
	sid, _ := claims["sid"].(string)
	jti, _ := claims["jti"].(string)
	p.mu.Lock()
	defer p.mu.Unlock()
	s := p.sessions[sid]
	return s, claims, s != nil && !s.ended && !p.revoked[jti]
}

func (p *Provider) publicKeys() jose.JSONWebKeySet {
	p.mu.Lock()
	defer p.mu.Unlock()
	var set jose.JSONWebKeySet
	for _, k := range p.keys {
		set.Keys = append(set.Keys, k.Public())
	}
	return set
}

// random returns an unguessable ID.
func random() string {
	b := make([]byte, 24)
	rand.Read(b) // never fails
	return base64.RawURLEncoding.EncodeToString(b)
}

// subject derives a stable UUID from a name, so that tests notice code that confuses the two.
func subject(name string) string {
	sum := sha256.Sum256([]byte("testbed user " + name))
	h := hex.EncodeToString(sum[:16])
	return h[:8] + "-" + h[8:12] + "-" + h[12:16] + "-" + h[16:20] + "-" + h[20:]
}

func newUserCode() (string, error) {
	c := op.UserCodeBase20
	return op.NewUserCode([]rune(c.CharSet), c.CharAmount, c.DashInterval)
}
