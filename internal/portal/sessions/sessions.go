// Package sessions carries a user's sign-in from the portal to the host of an isolated addon.
//
// The host gives the browser a random cookie, and sends it to the portal with the cookie's hash, the challenge. The
// portal's page, which holds the provider's token, exchanges the challenge for a one-time code. The host accepts the
// code only together with that cookie. The database holds only hashes.
package sessions

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"net/url"
	"strings"
	"time"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/access"
	"zaentrum.io/zae/internal/portal/auth"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/portal/memo"
	"zaentrum.io/zae/internal/portal/store"
	"zaentrum.io/zae/internal/values"
)

const (
	// ReservedPrefix is the only path on an addon's host that is not forwarded.
	ReservedPrefix = "/.zae/"
	// CallbackPath completes a sign-in there.
	CallbackPath = ReservedPrefix + "callback"

	codeLifetime = time.Minute
	// cacheAge is how long another replica may still accept a session that has ended.
	cacheAge = time.Second
	// maxReturn keeps the redirect to the portal within the header limits of common ingress controllers.
	maxReturn = 3000
)

// Options configures a Service.
type Options struct {
	Store    store.Sessions
	Auth     *auth.Authenticator
	Cluster  *cluster.Client
	Apps     values.Apps
	Portal   string // the portal's origin
	Lifetime time.Duration
	Now      func() time.Time
}

// Service starts, finds and ends sessions.
type Service struct {
	Options
	cache memo.Cache[string, session]
}

type session struct {
	addonUID string
	user     auth.User
}

// New returns a Service.
func New(o Options) *Service {
	return &Service{Options: o, cache: memo.Cache[string, session]{MaxAge: cacheAge, Now: o.Now}}
}

func hash(secret string) string {
	sum := sha256.Sum256([]byte(secret))
	return base64.RawURLEncoding.EncodeToString(sum[:])
}

// Addon returns a deployed, isolated addon from the cluster's cache.
func (s *Service) Addon(name string) (*v1alpha1.ZaentrumAddon, error) {
	addon, known := s.Cluster.Cached(name)
	switch {
	case !s.Apps.Enabled():
		return nil, httpx.ErrNoAppsDomain
	case !known:
		return nil, access.ErrUnknown
	case !access.Isolated(addon):
		return nil, fault.New(fault.NotFound, "no application is installed as %s", httpx.Sanitize(name))
	}
	return addon, nil
}

// SignInURL returns the portal's page that signs in the browser that holds nonce, and then returns to a path and query.
func (s *Service) SignInURL(addon, nonce, to string) string {
	if to = url.QueryEscape(to); len(to) > maxReturn {
		to = ""
	}
	return s.Portal + apitype.PathSettingsPage + "/open/" + addon + "?challenge=" + hash(nonce) + "&to=" + to
}

// Begin serves POST /api/portal/sessions.
func (s *Service) Begin(c *httpx.Call, in apitype.SessionRequest) (apitype.SessionLink, error) {
	var zero apitype.SessionLink
	if raw, err := base64.RawURLEncoding.DecodeString(in.Challenge); err != nil || len(raw) != sha256.Size {
		return zero, httpx.Invalid("the challenge is invalid").WithHint("open the application's own address to sign in")
	}
	to := cmp.Or(in.To, "/")
	if _, err := url.ParseRequestURI(to); err != nil || to[0] != '/' || len(to) > maxReturn {
		return zero, httpx.Invalid("to must be a path of at most %d bytes", maxReturn)
	}
	addon, err := s.Addon(in.Addon)
	if err != nil {
		return zero, err
	}
	user, err := s.Auth.Identify(c.Ctx, c.Request)
	if err != nil {
		return zero, err
	}
	if !access.Admits(addon, user.Roles) {
		return zero, NotAdmitted(addon.Name)
	}
	claims, err := json.Marshal(user)
	if err != nil {
		return zero, err
	}
	code, now := rand.Text(), s.Now()
	begun := store.Session{
		ID: hash(code), AddonUID: string(addon.UID), Subject: user.Subject, Claims: string(claims),
		Challenge: in.Challenge, ReturnTo: to, Expires: now.Add(codeLifetime),
	}
	if err := s.Store.BeginSession(c.Ctx, begun, now); err != nil {
		return zero, err
	}
	return apitype.SessionLink{URL: s.Apps.URL(addon.Name) + CallbackPath + "?code=" + code}, nil
}

// NotAdmitted is the error for a user whom an addon's access rule does not admit.
func NotAdmitted(addon string) error {
	return fault.New(fault.Forbidden, "you do not have a role that may use %s", addon).WithHint("ask an admin for access")
}

// Complete redeems a code in the browser that holds nonce. It returns the session's secret and the URL to return to.
func (s *Service) Complete(ctx context.Context, addon *v1alpha1.ZaentrumAddon, code, nonce string) (secret, to string, _ error) {
	secret = rand.Text()
	now := s.Now()
	begun := store.Session{ID: hash(code), AddonUID: string(addon.UID), Challenge: hash(nonce)}
	to, err := s.Store.CompleteSession(ctx, begun, hash(secret), now, now.Add(s.Lifetime))
	if err != nil {
		return "", "", err
	}
	if nonce == "" || !strings.HasPrefix(to, "/") {
		return "", "", fault.New(fault.Forbidden, "this sign-in has expired, was already used, or was started in another browser").
			WithHint("allow cookies for this site, and open the application again")
	}
	// The URL is absolute, so that a path such as //example.org cannot name another host.
	return secret, s.Apps.URL(addon.Name) + to, nil
}

// User returns the user of an unexpired session on this addon, or nil. The caller must not modify it.
func (s *Service) User(ctx context.Context, addon *v1alpha1.ZaentrumAddon, secret string) (*auth.User, error) {
	found, err := s.cache.Get(secret, func() (*session, error) {
		row, err := s.Store.Session(ctx, hash(secret))
		if err != nil || row == nil {
			return nil, err
		}
		found := &session{addonUID: row.AddonUID, user: auth.User{Expires: row.Expires}}
		return found, json.Unmarshal([]byte(row.Claims), &found.user)
	})
	if found == nil || found.addonUID != string(addon.UID) || !s.Now().Before(found.user.Expires) {
		return nil, err
	}
	return &found.user, nil
}

// End serves DELETE /api/portal/sessions.
func (s *Service) End(c *httpx.Call, _ httpx.Empty) (apitype.SessionsEnded, error) {
	user, err := s.Auth.Identify(c.Ctx, c.Request)
	if err != nil {
		return apitype.SessionsEnded{}, err
	}
	defer s.cache.Clear()
	ended, err := s.Store.EndSessions(c.WriteCtx, user.Subject)
	return apitype.SessionsEnded{Ended: ended}, err
}
