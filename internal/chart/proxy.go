package chart

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/netip"
	"net/url"
	"strings"
)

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
		return nil, errors.New("proxy: credentials in the URL are not supported, because they would be visible in the configuration")
	case strings.Trim(u.Path, "/") != "" || u.RawQuery != "" || u.Fragment != "":
		return nil, errors.New("proxy: the URL must not have a path, query or fragment")
	}
	return u, nil
}

// proxyFor returns the configured proxy, except for loopback registries. It ignores the environment, because
// connections made by a proxy bypass the address checks.
func (c *guardedTransport) proxyFor(req *http.Request) (*url.URL, error) {
	if c.proxy == nil || c.loopback[hostport(req.URL)] {
		return nil, nil
	}
	return c.proxy, nil
}

// proxyError is a failed CONNECT request.
type proxyError struct{ status int }

func (e *proxyError) Error() string {
	return fmt.Sprintf("the proxy returned status %d", e.status)
}

func checkProxyResponse(_ context.Context, _ *url.URL, _ *http.Request, resp *http.Response) error {
	if resp.StatusCode != http.StatusOK {
		return &proxyError{resp.StatusCode}
	}
	return nil
}

// refuseHost is RefuseAddress for a host that a proxy will resolve. It makes no DNS lookup.
func refuseHost(host string, deny func(netip.Addr) (string, bool)) string {
	if addr, err := netip.ParseAddr(host); err == nil {
		return RefuseAddress(addr, deny)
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
