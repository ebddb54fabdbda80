package proxy

import (
	"context"
	"encoding/json"
	"maps"
	"net/http"
	"net/url"
	"time"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/async"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/access"
	"zaentrum.io/zae/internal/portal/auth"
	"zaentrum.io/zae/internal/portal/sessions"
	"zaentrum.io/zae/internal/portal/store"
)

const (
	// lookupAge is how long a registration or a verified token is reused.
	lookupAge = time.Second
	// identityAge is how long an addon's token is reused. It is a fraction of the token's lifetime.
	identityAge = time.Minute
	headerToken = "X-Zaentrum-Token"
)

// caller is who sends a request to an isolated addon. The zero value is anonymous.
type caller struct {
	user *auth.User
	// credential is the session's secret or, if token is set, the provider's token.
	credential string
	token      bool
}

func (c caller) key() string {
	if c.user == nil {
		return ""
	}
	return c.user.Subject
}

// upstream is the registration of an isolated addon.
type upstream struct {
	app    *store.App
	target *url.URL
	// knowsZae is true if the addon serves a manifest, so it expects a bearer token. Other applications might take one
	// for a wrong credential of their own.
	knowsZae bool
}

type identityKey struct{ addon, credential string }

// isolatedAddon returns the addon if an app is isolated, and nil if it is shared. It fails if that is uncertain, so that
// the provider's token never reaches an isolated addon.
func (p *Proxy) isolatedAddon(app *store.App) (*v1alpha1.ZaentrumAddon, error) {
	addon, _ := p.Sessions.Cluster.Cached(app.Addon)
	// The registration of a removed addon can briefly outlive it, and a new one may have the same name.
	firstInstall := addon != nil && addon.Spec.Route.Isolated() && addon.Status.LastAppliedChart == nil
	if !access.Isolated(addon) && !access.IsHostURL(app.BaseURL) && !firstInstall {
		return nil, nil
	}
	addon, err := p.Sessions.Addon(app.Addon)
	if fault.CodeOf(err) == fault.NotFound {
		return nil, notRegistered(app.Addon)
	}
	return addon, err
}

func notRegistered(addon string) error {
	return fault.New(fault.AddonDown, "addon %s is not ready yet", addon).WithHint("run zae addon status %s for details", addon)
}

// replaceToken makes an exchange on the portal's origin carry the addon's token instead of the provider's, if the app
// is isolated. admits decides whether the caller may use it.
func (p *Proxy) replaceToken(ctx context.Context, ex *exchange, admits func(*v1alpha1.ZaentrumAddon, []string) bool) error {
	addon, err := p.isolatedAddon(ex.app)
	if err != nil || addon == nil {
		return err
	}
	if ex.mount == mountConsole { // only redirects
		return p.isolate(ctx, ex, addon, caller{})
	}
	if ex.token == "" {
		return errNoSession
	}
	who, err := p.tokenCaller(ctx, ex.token)
	if err != nil {
		return err
	}
	if !admits(addon, who.user.Roles) {
		return sessions.NotAdmitted(addon.Name)
	}
	return p.isolate(ctx, ex, addon, who)
}

// tokenCaller verifies the provider's token.
func (p *Proxy) tokenCaller(ctx context.Context, token string) (caller, error) {
	user, err := p.users.Get(token, func() (*auth.User, error) {
		ctx, cancel := context.WithTimeout(ctx, p.RequestTimeout)
		defer cancel()
		return p.Auth.Identify(ctx, &http.Request{Header: http.Header{"Authorization": {"Bearer " + token}}})
	})
	return caller{user: user, credential: token, token: true}, err
}

// isolate addresses an exchange to an isolated addon, and gives it the addon's identity for the caller in place of the
// caller's credential.
func (p *Proxy) isolate(ctx context.Context, ex *exchange, addon *v1alpha1.ZaentrumAddon, who caller) error {
	ex.token = ""
	to, err := p.upstreams.Get(addon.Name, func() (*upstream, error) { return p.loadUpstream(ctx, addon.Name) })
	if err != nil {
		return err
	}
	ex.app, ex.target = to.app, to.target
	ex.allowed = func(ctx context.Context) bool { return p.stillAllowed(ctx, addon, who, ex.rest) }
	if who.user == nil {
		return nil
	}
	identity, err := p.identities.Get(identityKey{addon.Name, who.credential}, func() (*http.Header, error) {
		return p.identityHeaders(ctx, addon.Name, who.user)
	})
	if err != nil {
		return err
	}
	ex.identity = *identity
	if who.token || to.knowsZae {
		ex.token = identity.Get(headerToken)
	}
	if who.token {
		ex.expires = who.user.Expires
	}
	return nil
}

func (p *Proxy) loadUpstream(ctx context.Context, name string) (*upstream, error) {
	addon, err := p.Store.Addon(ctx, name)
	if err != nil {
		return nil, err
	}
	app, err := p.Store.App(ctx, name)
	if err != nil {
		return nil, err
	}
	if addon == nil || app == nil || addon.Source != store.SourceChart {
		return nil, notRegistered(name)
	}
	var manifest struct{ Declared bool }
	if err := json.Unmarshal(addon.Manifest, &manifest); err != nil {
		return nil, err
	}
	target, err := targetOf(app)
	return &upstream{app: app, target: target, knowsZae: !manifest.Declared}, err
}

func (p *Proxy) identityHeaders(ctx context.Context, addon string, user *auth.User) (*http.Header, error) {
	token, err := p.Identity.Token(ctx, addon, user)
	h := http.Header{
		headerToken: {token}, "Remote-User": {user.Username}, "Remote-Subject": {user.Subject},
		"Remote-Email": {user.Email}, "Remote-Name": {user.Name}, "Remote-Groups": {user.HeaderGroups()},
	}
	maps.DeleteFunc(h, func(_ string, values []string) bool { return values[0] == "" })
	return &h, err
}

// setIdentity adds the user's identity, if any. An application's own Authorization header takes precedence.
func (ex *exchange) setIdentity(h http.Header) {
	maps.Copy(h, ex.identity)
	if ex.token != "" && len(h["Authorization"]) == 0 {
		h["Authorization"] = []string{"Bearer " + ex.token}
	}
}

// stillAllowed reports whether an open request may continue. A database outage does not end it before its session expires.
func (p *Proxy) stillAllowed(ctx context.Context, was *v1alpha1.ZaentrumAddon, who caller, path string) bool {
	addon, err := p.Sessions.Addon(was.Name)
	switch {
	case err != nil, addon.UID != was.UID:
		return false
	case who.user == nil:
		return access.Public(addon, path)
	case !access.Admits(addon, who.user.Roles):
		return false
	case who.token:
		return true
	}
	user, err := p.Sessions.User(ctx, addon, who.credential)
	return user != nil || (err != nil && p.Now().Before(who.user.Expires))
}

// cancelWhenRevoked ends a long request once it is no longer allowed. Short requests cost only a timer.
func (p *Proxy) cancelWhenRevoked(ctx context.Context, ex *exchange) *time.Timer {
	return time.AfterFunc(p.Limits.Recheck, func() {
		defer ex.cancel()
		for ex.allowed(ctx) {
			if !async.Sleep(ctx, p.Limits.Recheck) {
				return
			}
		}
	})
}
