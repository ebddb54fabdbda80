package proxy

import (
	"context"
	"encoding/json"
	"maps"
	"net/http"
	"net/url"
	"strings"
	"time"
	"unicode"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/async"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/auth"
	"zaentrum.io/zae/internal/portal/gateway/access"
	"zaentrum.io/zae/internal/portal/gateway/identity"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/portal/store"
)

const (
	// lookupAge is how long a verified token is reused.
	lookupAge = time.Second
	// identityAge is how long an addon's token is reused. It is a fraction of the token's lifetime.
	identityAge = time.Minute
	// preloadInterval is how soon the registration of a new addon is cached.
	preloadInterval = 2 * time.Second
)

// caller is who sends a request to an isolated addon. The zero value is anonymous.
type caller struct {
	user *auth.User
	// credential is the session's secret, unless it is marked as the provider's token or as a password.
	credential      string
	token, password bool
}

// explicit reports whether the caller sent a credential other than a browser's session.
func (c caller) explicit() bool { return c.token || c.password }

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

// identityKey holds everything that the identity headers depend on.
type identityKey struct {
	addon, addonVersion, credential string
	userRevision, expires           int64
	bearer                          bool
}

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
	who, err := p.tokenCaller(ctx, addon, ex.token)
	if err != nil {
		return err
	}
	if !admits(addon, who.user.Roles) {
		return p.Sessions.Refuse(ctx, who.user, addon.Name)
	}
	return p.isolate(ctx, ex, addon, who)
}

// tokenCaller verifies the provider's token, and finds its user's record.
func (p *Proxy) tokenCaller(ctx context.Context, addon *v1alpha1.ZaentrumAddon, token string) (caller, error) {
	user, err := p.users.Get(token, func() (*auth.User, error) {
		ctx, cancel := context.WithTimeout(ctx, p.RequestTimeout)
		defer cancel()
		return p.Auth.Identify(ctx, &http.Request{Header: http.Header{"Authorization": {"Bearer " + token}}})
	})
	switch { // the API's own errors advise admins
	case err == nil:
		user, err = p.Sessions.People.Resolve(ctx, addon, user)
	case fault.CodeOf(err) == fault.Forbidden:
		err = fault.New(fault.Forbidden, "%s does not accept the tokens of this client", addon.Name).
			WithHint("if it is the application's own client, ask an admin to add it to the addon's route")
	case fault.CodeOf(err) == fault.Unauthenticated:
		err = httpx.WithHint(err, "sign in again")
	}
	return caller{user: user, credential: token, token: true}, err
}

// isolate addresses an exchange to an isolated addon, and gives it the addon's identity for the caller in place of the
// caller's credential.
func (p *Proxy) isolate(ctx context.Context, ex *exchange, addon *v1alpha1.ZaentrumAddon, who caller) error {
	ex.token = ""
	to, err := p.upstream(ctx, addon.Name)
	if err != nil {
		return err
	}
	ex.app, ex.target = to.app, to.target
	ex.userHeader = addon.DeployedRoute().UserHeader
	ex.allowed = func(ctx context.Context) bool { return p.stillAllowed(ctx, addon, who, ex.rest) }
	if who.user == nil {
		return nil
	}
	bearer := who.token || to.knowsZae
	key := identityKey{addon.Name, addon.ResourceVersion, who.credential, who.user.Revision, who.user.Expires.Unix(), bearer}
	headers, err := p.identities.Get(key, func() (*http.Header, error) {
		h, err := p.Identity.Headers(ctx, addon, who.user, bearer)
		if omitted := h.Get(identity.HeaderOmitted); omitted != "" {
			note := omitted + " of the user's groups do not fit into the identity headers; select groups with zae addon upgrade --group"
			p.Sessions.Audit.Notice(ctx, store.VerbOmitGroups, who.user, addon.Name, note)
		}
		if err == nil && who.explicit() && addon.DeployedRoute().HasOIDC() { // a browser signs in through the issuer instead
			h.Set("Remote-Email-Alias", who.user.EmailAlias())
		}
		return &h, err
	})
	if err != nil {
		return err
	}
	ex.identity = *headers
	if bearer {
		ex.token = headers.Get(identity.HeaderToken)
	}
	if who.token {
		ex.expires = who.user.Expires
	}
	return nil
}

func (p *Proxy) upstream(ctx context.Context, name string) (*upstream, error) {
	return p.upstreams.Get(ctx, name, func(ctx context.Context) (*upstream, error) { return p.loadUpstream(ctx, name) })
}

// Preload caches the registration of each isolated addon until ctx is done, so that even one without visitors so far
// survives a database outage.
func (p *Proxy) Preload(ctx context.Context) {
	versions := map[string]string{}
	for async.Sleep(ctx, preloadInterval) {
		for _, addon := range p.Sessions.Cluster.AllCached() {
			if !access.Isolated(addon) || versions[addon.Name] == addon.ResourceVersion {
				continue
			}
			if _, err := p.upstream(ctx, addon.Name); err == nil {
				versions[addon.Name] = addon.ResourceVersion
			}
		}
	}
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

// foldHeaderRune maps the spellings of a header's name to one, as CGI-style servers do.
func foldHeaderRune(r rune) rune {
	if unicode.IsLetter(r) || unicode.IsDigit(r) {
		return unicode.ToLower(r)
	}
	return '-'
}

// setIdentity adds the user's identity, if any. An application's own Authorization header takes precedence.
func (ex *exchange) setIdentity(h http.Header) {
	if ex.userHeader != "" {
		maps.DeleteFunc(h, func(name string, _ []string) bool {
			return len(name) == len(ex.userHeader) && strings.Map(foldHeaderRune, name) == strings.Map(foldHeaderRune, ex.userHeader)
		})
	}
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
		return isPublic(addon, path)
	}
	var user *auth.User
	switch {
	case who.token:
		user, err = p.Sessions.People.User(ctx, addon, who.user.ID)
	case who.password:
		user, err = p.Passwords.User(ctx, addon, who.credential)
	default:
		user, err = p.Sessions.User(ctx, addon, who.credential)
	}
	if err != nil && fault.CodeOf(err) != fault.Forbidden && p.Now().Before(who.user.Expires) {
		user = who.user
	}
	return user != nil && user.Username == who.user.Username && access.Admits(addon, user.Roles)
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
