package portal

import (
	"errors"
	"net/http"
	"net/http/httputil"
	"net/url"
	"strings"

	addonroute "zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/dex"
	"zaentrum.io/zae/internal/portal/auth"
)

// Dex stores each anonymous sign-in attempt in Kubernetes, and deletes at most 500 every five minutes. These limits keep
// three replicas below that rate. One client address may use half of it.
const (
	signInsPerSecond = 0.5
	signInBurst      = 300
	maxSignInBytes   = 4 << 10
)

// dexHost serves the issuer's host from the bundled Dex. As a transport, it sends every request to Dex's Service.
type dexHost struct {
	*http.Transport
	service         *url.URL
	hostname        string
	pageCallback    string
	home            string
	storage         dex.Storage
	perAddress, all *rateLimiter
	attempts        *passwordAttempts
}

func newDexHost(o Options) (*dexHost, error) {
	service, err := url.Parse(o.Dex)
	if err != nil || service.Scheme != "http" || service.Host == "" {
		return nil, errors.New("the address of Dex must look like http://zae-dex")
	}
	issuer, err := url.Parse(o.Auth.Issuer)
	_, portal, _ := strings.Cut(strings.TrimSuffix(o.PublicOrigin, "/"), "://")
	if err != nil || issuer.Host == "" || issuer.Path != "" || addonroute.Hostname(issuer.Host) == addonroute.Hostname(portal) {
		return nil, errors.New("the bundled provider needs an issuer with a host of its own and no path, such as https://id.example.org")
	}
	if !o.Apps.Enabled() || o.Auth.RoleClaim != "groups" {
		return nil, errors.New("the bundled provider needs a domain for applications, and the role claim groups")
	}
	return &dexHost{
		Transport:    &http.Transport{ResponseHeaderTimeout: o.RequestTimeout, DisableKeepAlives: true},
		service:      service,
		hostname:     addonroute.Hostname(issuer.Host),
		pageCallback: strings.TrimSuffix(o.PublicOrigin, "/") + "/portal/settings/addons/signed-in",
		home:         strings.TrimSuffix(o.PublicOrigin, "/") + apitype.PathHomePage,
		storage:      dex.Storage{Client: o.Client, Namespace: o.Namespace, Fault: func(err error) error { return err }},
		perAddress:   newRateLimiter(signInsPerSecond/2, signInBurst/2, o.Now),
		all:          newRateLimiter(signInsPerSecond, signInBurst, o.Now),
	}, nil
}

func (d *dexHost) handles(r *http.Request) bool {
	return d != nil && addonroute.Hostname(r.Host) == d.hostname
}

func (d *dexHost) RoundTrip(r *http.Request) (*http.Response, error) {
	r = r.Clone(r.Context())
	r.URL.Scheme, r.URL.Host = d.service.Scheme, d.service.Host
	return d.Transport.RoundTrip(r)
}

func (d *dexHost) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	r.Pattern = "dex"
	query := r.URL.Query()
	signsIn := strings.HasPrefix(r.URL.Path, "/auth/") || r.URL.Path == "/device/code" || r.URL.Path == dex.DeviceCallback
	switch {
	case r.URL.Path == "/": // password managers open it
		http.Redirect(w, r, d.home, http.StatusFound)
	case query.Get("prompt") == "none" && query.Get("redirect_uri") == d.pageCallback:
		// Dex has no browser session and would show its form, interrupting a user whose session is still valid.
		response := url.Values{"error": {"login_required"}, "state": {query.Get("state")}}
		http.Redirect(w, r, d.pageCallback+"?"+response.Encode(), http.StatusFound)
	case !signsIn:
		d.forward(w, r, nil)
	case len(r.URL.RawQuery) > maxSignInBytes || r.ContentLength > maxSignInBytes:
		d.refuse(w, r, http.StatusRequestEntityTooLarge, "The sign-in request is too large")
	case !d.allows(r):
		w.Header().Set("Retry-After", "60")
		d.refuse(w, r, http.StatusTooManyRequests, "There are too many sign-in attempts. Try again in a minute")
	case r.URL.Path == dex.DeviceCallback:
		d.forwardDeviceCallback(w, r)
	default:
		dropForeignBackLink(r.URL)
		r.Body = http.MaxBytesReader(w, r.Body, maxSignInBytes)
		d.forwardSignIn(w, r)
	}
}

// clientAddress trusts the address that the last proxy added. A forged one is still subject to the overall limits.
func clientAddress(r *http.Request) string {
	forwarded := strings.Join(r.Header.Values("X-Forwarded-For"), ",")
	return forwarded[max(strings.LastIndex(forwarded, ",")+1, len(forwarded)-64):]
}

func (d *dexHost) allows(r *http.Request) bool {
	return d.perAddress.allow(auth.Caller{Client: clientAddress(r)}) == nil && d.all.allow(auth.Caller{}) == nil
}

func (d *dexHost) forwardSignIn(w http.ResponseWriter, r *http.Request) {
	if r.Method != http.MethodPost || r.URL.Path == "/device/code" {
		d.forward(w, r, nil)
		return
	}
	login, err := submittedLogin(r)
	if err != nil {
		d.refuse(w, r, http.StatusBadRequest, "The sign-in request is too large or incomplete")
		return
	}
	finish := d.attempts.begin(r, login) //nolint:bodyclose // it returns a function, not a response
	if finish == nil {
		w.Header().Set("Retry-After", "60")
		d.refuse(w, r, http.StatusTooManyRequests, "There were too many wrong passwords for this account. Try again in a minute")
		return
	}
	d.forward(w, r, finish)
}

// forward passes a request to Dex. observe optionally sees the response first.
func (d *dexHost) forward(w http.ResponseWriter, r *http.Request, observe func(*http.Response) error) {
	proxy := httputil.ReverseProxy{Transport: d, Rewrite: (*httputil.ProxyRequest).SetXForwarded}
	proxy.ModifyResponse = func(response *http.Response) error {
		if observe != nil {
			if err := observe(response); err != nil {
				return err
			}
		}
		return checkStale(response)
	}
	proxy.ErrorHandler = func(w http.ResponseWriter, _ *http.Request, err error) {
		if errors.Is(err, errStaleSignIn) {
			http.Redirect(w, r, d.home, http.StatusSeeOther)
			return
		}
		d.refuse(w, r, http.StatusServiceUnavailable, signInUnavailable)
	}
	proxy.ServeHTTP(w, r)
}
