package registry

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/netip"
	"net/url"
	"strings"

	"golang.org/x/net/http/httpproxy"

	"zaentrum.io/zae/internal/base/netguard"
)

// ProxyOptions select an HTTP proxy. A proxy resolves names itself, so it must block forbidden addresses too.
type ProxyOptions struct {
	// URL must not contain credentials.
	URL string
	// Direct lists the hosts that bypass URL, in the syntax of NO_PROXY. They remain subject to the address checks.
	Direct             []string
	Username, Password string
	// FromEnvironment uses HTTPS_PROXY and NO_PROXY instead. It is for commands that run on the user's own machine.
	FromEnvironment bool
}

// selector returns a function that selects the proxy for a URL, or nil for a direct connection.
func (o ProxyOptions) selector() (func(*url.URL) (*url.URL, error), error) {
	if o.FromEnvironment {
		return httpproxy.FromEnvironment().ProxyFunc(), nil
	}
	proxy, err := parseProxy(o.URL)
	if err != nil {
		return nil, err
	}
	config := httpproxy.Config{NoProxy: strings.Join(o.Direct, ",")}
	if proxy != nil {
		if o.Username+o.Password != "" {
			proxy.User = url.UserPassword(o.Username, o.Password)
		}
		config.HTTPSProxy = proxy.String()
	}
	return config.ProxyFunc(), nil
}

// parseProxy parses a proxy URL. Errors do not quote it, since it may contain a password.
func parseProxy(raw string) (*url.URL, error) {
	if raw == "" {
		return nil, nil
	}
	u, err := url.Parse(raw)
	switch {
	case err != nil, u.Scheme != "http" && u.Scheme != "https", u.Hostname() == "":
		return nil, errors.New("proxy: expected http://host:port or https://host:port")
	case u.User != nil:
		return nil, errors.New("proxy: credentials in the URL are not supported, because they would be visible in the configuration; " +
			"set fetchProxy.credentialsSecret, or ZAE_PROXY_USERNAME and ZAE_PROXY_PASSWORD")
	case strings.Trim(u.Path, "/") != "" || u.RawQuery != "" || u.Fragment != "":
		return nil, errors.New("proxy: the URL must not have a path, query or fragment")
	}
	return u, nil
}

// proxyFor returns the proxy for a request, or nil.
func (c *guardedTransport) proxyFor(req *http.Request) (*url.URL, error) {
	if c.loopback[hostport(req.URL)] {
		return nil, nil
	}
	return c.proxy(req.URL)
}

// proxiedKey marks the context of a request whose only connection is to the proxy.
type proxiedKey struct{}

// proxyError is a failed CONNECT request.
type proxyError struct{ status int }

func (e *proxyError) Error() string {
	return fmt.Sprintf("the proxy returned status %d", e.status)
}

func (e *proxyError) hint(fromEnvironment bool) string {
	credentials, direct := "fetchProxy.credentialsSecret", "fetchProxy.noProxy"
	if fromEnvironment {
		credentials, direct = "HTTPS_PROXY", "NO_PROXY"
	}
	if e.status == http.StatusProxyAuthRequired || e.status == http.StatusUnauthorized {
		return "set the proxy's user and password in " + credentials
	}
	return "allow the registry in the proxy, or add it to " + direct
}

func checkProxyResponse(_ context.Context, _ *url.URL, _ *http.Request, resp *http.Response) error {
	if resp.StatusCode != http.StatusOK {
		return &proxyError{resp.StatusCode}
	}
	return nil
}

// refuseHost is netguard.RefuseAddress for a host that a proxy will resolve. It makes no DNS lookup.
func refuseHost(host string, deny func(netip.Addr) (string, bool)) string {
	if addr, err := netip.ParseAddr(host); err == nil {
		return netguard.RefuseAddress(addr, deny)
	}
	name := strings.TrimSuffix(strings.ToLower(host), ".")
	last := name[strings.LastIndexByte(name, '.')+1:]
	switch {
	case last == "localhost":
		return "a loopback address"
	case last != "" && last[0] >= '0' && last[0] <= '9':
		// No top-level domain starts with a digit, but some resolvers read 127.1, 0x7f000001 and 2130706433
		// as addresses.
		return "a numeric host name"
	}
	return ""
}
