package registry

import (
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"strings"
	"syscall"
	"time"

	"github.com/google/go-containerregistry/pkg/authn"
	"github.com/google/go-containerregistry/pkg/name"
	"github.com/google/go-containerregistry/pkg/v1/remote/transport"

	"zaentrum.io/zae/internal/base/httpclient"
	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/base/netguard"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
)

const (
	maxResponse  = chart.MaxArchiveBytes // bytes per response body
	maxHeaders   = 256 << 10
	maxRedirects = 10
	dialTimeout  = 10 * time.Second
)

// refusal is a request or response that the transport blocked. Its message is safe to display.
type refusal struct {
	reason, hint string
	// oversized marks a response over the size limit, which is treated as a registry outage.
	oversized bool
}

func (r *refusal) Error() string { return r.reason }

func refuse(hint, format string, args ...any) *refusal {
	return &refusal{reason: fmt.Sprintf(format, args...), hint: hint}
}

func responseTooLarge(atLeast string, n, limit int64) *refusal {
	r := refuse(chart.HintSize, "a response of %s%s is over the limit of %s", atLeast, chart.FormatSize(n), chart.FormatSize(limit))
	r.oversized = true
	return r
}

const (
	hintAddress   = "serve the chart from a registry on a public or private network address"
	hintScheme    = "serve the chart and all its redirects over HTTPS"
	hintRedirects = "use the final URL of the redirects"
)

// loopbackRegistries is a set of host:port addresses that must resolve to loopback and may use plain HTTP.
type loopbackRegistries map[string]bool

func parseLoopback(addrs []string) (loopbackRegistries, error) {
	set := loopbackRegistries{}
	for _, addr := range addrs {
		if host, port, err := net.SplitHostPort(addr); err != nil || host == "" || port == "" {
			return nil, fault.New(fault.Invalid, "loopback registry %q: expected host:port", addr)
		}
		set[strings.ToLower(addr)] = true
	}
	return set, nil
}

// repository converts ref for the registry client, which would otherwise treat a host without a dot as a Docker Hub
// namespace.
func (l loopbackRegistries) repository(ref chart.Reference) (name.Repository, error) {
	opts := []name.Option{name.StrictValidation}
	if l[ref.Host] {
		opts = append(opts, name.Insecure)
	}
	reg, err := name.NewRegistry(ref.Host, opts...)
	if err != nil {
		return name.Repository{}, chart.BadReference("has an invalid host")
	}
	return reg.Repo(ref.Path), nil
}

// upgrade returns a copy of req that uses HTTPS, unless it is for a loopback registry. The registry client tries
// plain HTTP for every host that looks local.
func (l loopbackRegistries) upgrade(req *http.Request) *http.Request {
	req = req.Clone(req.Context())
	if req.URL.Scheme == "http" && !l[hostport(req.URL)] {
		req.URL.Scheme = "https"
	}
	return req
}

// dialContext is replaced in tests, so that they cannot reach other machines.
var dialContext = (*net.Dialer).DialContext

type roundTripperFunc func(*http.Request) (*http.Response, error)

func (f roundTripperFunc) RoundTrip(req *http.Request) (*http.Response, error) { return f(req) }

// guardedTransport carries all of a Fetcher's traffic. It follows redirects itself, so that the same rules apply to
// OCI and HTTPS.
type guardedTransport struct {
	client    *http.Client
	base      *http.Transport
	loopback  loopbackRegistries
	deny      func(netip.AddrPort) (string, bool)
	retries   retries
	proxy     func(*url.URL) (*url.URL, error)
	userProxy bool // from the environment
	outside   func(netip.Addr) bool
	resolver  *net.Resolver // optional
}

func newGuardedTransport(o FetcherOptions) (*guardedTransport, error) {
	c := &guardedTransport{
		deny:      o.Deny,
		retries:   retries{o.Now, o.Sleep, o.Random},
		userProxy: o.Proxy.FromEnvironment,
		outside:   o.outside,
		resolver:  o.resolver,
	}

	var err error
	if c.proxy, err = o.Proxy.selector(); err != nil {
		return nil, err
	}
	if c.loopback, err = parseLoopback(o.AllowLoopback); err != nil {
		return nil, err
	}

	c.base = &http.Transport{
		Proxy:                  c.proxyFor,
		OnProxyConnectResponse: checkProxyResponse,
		DialContext:            c.dial,
		TLSClientConfig:        &tls.Config{MinVersion: tls.VersionTLS12, RootCAs: o.roots},
		TLSHandshakeTimeout:    10 * time.Second,
		ResponseHeaderTimeout:  20 * time.Second,
		MaxResponseHeaderBytes: maxHeaders,
		MaxIdleConns:           16,
		MaxIdleConnsPerHost:    2,
		IdleConnTimeout:        30 * time.Second,
		ForceAttemptHTTP2:      true,
		HTTP2:                  httpclient.HealthCheck(),
		DisableCompression:     true, // size limits and digests apply to the bytes on the wire
	}

	retrying := func(req *http.Request) (*http.Response, error) { return c.retries.do(req, c.send) }
	c.client = &http.Client{Transport: roundTripperFunc(retrying), CheckRedirect: c.checkRedirect}
	return c, nil
}

// dial checks each resolved address just before connecting, which defeats DNS rebinding.
func (c *guardedTransport) dial(ctx context.Context, network, addr string) (net.Conn, error) {
	if ctx.Value(proxiedKey{}) != nil {
		return dialContext(&net.Dialer{Timeout: dialTimeout}, ctx, network, addr) // the admin or the user chose this address
	}

	listed := c.loopback[addr]
	d := net.Dialer{
		Timeout:  dialTimeout,
		Resolver: c.resolver,
		ControlContext: func(_ context.Context, _, address string, _ syscall.RawConn) error {
			ap, err := netip.ParseAddrPort(address)
			if err != nil {
				return refuseTo("an invalid address")
			}

			if listed {
				if ap.Addr().Unmap().IsLoopback() {
					return nil
				}
				return refuse("remove it from --allow-loopback-registry", "refusing to connect: loopback registry %s is not on a loopback address", addr)
			}

			if c.outside != nil && c.outside(ap.Addr()) {
				return nil
			}
			if why := netguard.RefuseAddress(ap.Addr(), netguard.OnPort(ap.Port(), c.deny)); why != "" {
				return refuseTo(why)
			}
			return nil
		},
	}

	return dialContext(&d, ctx, network, addr)
}

func refuseTo(why string) *refusal {
	return refuse(hintAddress, "refusing to connect to %s", why)
}

func (c *guardedTransport) checkRedirect(req *http.Request, via []*http.Request) error {
	if len(via) > maxRedirects {
		return refuse(hintRedirects, "redirected more than %d times", maxRedirects)
	}
	if !c.schemeAllowed(req) {
		return refuse(hintScheme, "redirected to a non-HTTPS URL")
	}
	// net/http forwards the Authorization header to subdomains and other ports, where it leaks and breaks presigned
	// URLs.
	if hostport(req.URL) != hostport(via[0].URL) {
		req.Header.Del("Authorization")
	}
	req.Header.Del("Referer") // it would leak the previous URL's query
	req.URL.User = nil
	return nil
}

func (c *guardedTransport) schemeAllowed(req *http.Request) bool {
	return req.URL.Scheme == "https" || (req.URL.Scheme == "http" && c.loopback[hostport(req.URL)])
}

// hostport returns the address to dial for a URL.
func hostport(u *url.URL) string {
	port := u.Port()
	if port == "" {
		port = map[string]string{"http": "80", "https": "443"}[u.Scheme]
	}
	return net.JoinHostPort(strings.ToLower(u.Hostname()), port)
}

var repositoryPath = lazy.Regexp(`^/v2/(.+)/(?:manifests|blobs|tags)/[^/]+$`)

// RoundTrip sends a request for the registry client. If it is redirected to another registry that requires a token,
// RoundTrip requests an anonymous token from that registry.
func (c *guardedTransport) RoundTrip(req *http.Request) (*http.Response, error) {
	resp, err := c.follow(req)
	if err != nil || resp.StatusCode != http.StatusUnauthorized {
		return resp, err
	}
	target := resp.Request
	path := repositoryPath().FindStringSubmatch(target.URL.Path)
	if path == nil || hostport(target.URL) == hostport(c.loopback.upgrade(req).URL) {
		return resp, nil
	}
	_ = resp.Body.Close()
	repo, err := c.loopback.repository(chart.Reference{Host: target.URL.Host, Path: path[1]})
	if err != nil {
		return nil, &statusError{resp.StatusCode}
	}
	scopes := []string{repo.Scope(transport.PullScope)}
	authorized, err := transport.NewWithContext(req.Context(), repo.Registry, authn.Anonymous, roundTripperFunc(c.follow), scopes)
	if err != nil {
		return nil, err
	}
	return authorized.RoundTrip(target.Clone(req.Context()))
}

// follow sends a request and follows its redirects.
func (c *guardedTransport) follow(req *http.Request) (*http.Response, error) {
	resp, err := c.client.Do(c.loopback.upgrade(req))
	if err != nil {
		return nil, err // Do also returns a response when it refuses a redirect
	}
	return resp, nil
}

// send sends one request, without retrying or following redirects.
func (c *guardedTransport) send(req *http.Request) (*http.Response, error) {
	if !c.schemeAllowed(req) {
		return nil, refuse(hintScheme, "refusing a non-HTTPS URL")
	}
	sent := req
	if proxy, _ := c.proxyFor(req); proxy != nil { // RoundTrip reports an error
		literal, _ := netip.ParseAddrPort(hostport(req.URL)) // deny applies only to a literal address
		if why := refuseHost(req.URL.Hostname(), netguard.OnPort(literal.Port(), c.deny)); why != "" {
			return nil, refuseTo(why)
		}
		sent = req.WithContext(context.WithValue(req.Context(), proxiedKey{}, true))
	}
	resp, err := c.base.RoundTrip(sent)
	if err != nil {
		return nil, err
	}
	resp.Request = req // the mark must not reach a later request
	limit, ok := req.Context().Value(responseLimitKey{}).(int64)
	if !ok {
		limit = maxResponse
	}
	if req.Method != http.MethodHead && resp.ContentLength > limit {
		_ = resp.Body.Close()
		return nil, responseTooLarge("", resp.ContentLength, limit)
	}
	resp.Body = limitBody(resp.Body, limit)
	return resp, nil
}

type responseLimitKey struct{}

// withResponseLimit replaces maxResponse for the requests made with the returned context.
func withResponseLimit(ctx context.Context, limit int64) context.Context {
	return context.WithValue(ctx, responseLimitKey{}, limit)
}

// limitedBody fails once a response exceeds the size limit.
type limitedBody struct {
	body        io.ReadCloser
	limit, left int64
}

func limitBody(body io.ReadCloser, limit int64) *limitedBody { return &limitedBody{body, limit, limit} }

func (l *limitedBody) Read(p []byte) (int, error) {
	if int64(len(p)) > l.left+1 {
		p = p[:l.left+1]
	}
	n, err := l.body.Read(p)
	l.left -= int64(n)
	if l.left < 0 {
		return 0, responseTooLarge("at least ", l.limit-l.left, l.limit)
	}
	return n, err
}

func (l *limitedBody) Close() error { return l.body.Close() }
