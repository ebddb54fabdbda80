package client

import (
	"net/netip"
	"net/url"
	"strings"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/base/netguard"
	"zaentrum.io/zae/internal/fault"
)

// Instance is a normalized server URL, usable as a map key.
type Instance struct {
	base string // scheme://host[:port][/path], without a trailing slash
}

// String returns the URL.
func (i Instance) String() string { return i.base }

func (i Instance) notFoundHint() string {
	u, err := url.Parse(i.base)
	if err != nil || u.Path == "" {
		return NoServerHint
	}
	path := u.EscapedPath()
	u.Path = ""
	u.RawPath = ""
	return "try the URL without " + path + ": --url " + u.String()
}

// ParseInstance parses a server URL. To protect tokens, it allows http only for loopback. Errors are fault.Usage.
func ParseInstance(raw string) (Instance, error) { return parseInstance(raw, false) }

// ParsePublicInstance is like ParseInstance but allows http. It is for clients that have no token.
func ParsePublicInstance(raw string) (Instance, error) { return parseInstance(raw, true) }

var defaultPorts = map[string]string{"http": "80", "https": "443"}

func parseInstance(raw string, allowHTTP bool) (Instance, error) {
	invalid := func(reason string) (Instance, error) {
		return Instance{}, fault.New(fault.Usage, "the server URL %s", reason).
			WithHint("set it to https://host with --url, ZAE_URL or url in the config file")
	}

	trimmed := strings.TrimSpace(raw)
	if trimmed == "" {
		return invalid("is empty")
	}
	if suggestion, ok := withScheme(trimmed); ok {
		return Instance{}, fault.New(fault.Usage, "the server URL has no scheme").WithHint("use %s", suggestion)
	}

	u, err := url.Parse(trimmed)
	switch {
	case err != nil:
		return invalid("is invalid") // the parse error quotes the URL, which may contain a password
	case u.User != nil:
		return invalid("must not contain a user or password")
	case u.Scheme != "https" && u.Scheme != "http":
		return invalid("must start with https://")
	case u.Hostname() == "":
		return invalid("has no host")
	case u.RawQuery != "" || u.ForceQuery || u.Fragment != "":
		return invalid("must not contain a query or fragment")
	case !allowHTTP && !SafeScheme(u):
		return invalid("must use https, or the token would be sent unencrypted")
	}

	host := strings.ToLower(u.Host)
	port := u.Port()
	if port == "" || port == defaultPorts[u.Scheme] {
		host = strings.TrimSuffix(strings.TrimSuffix(host, port), ":")
	}

	return Instance{base: u.Scheme + "://" + host + strings.TrimRight(u.EscapedPath(), "/")}, nil
}

// withScheme suggests a full URL for input that lacks only the scheme.
func withScheme(raw string) (string, bool) {
	if strings.Contains(raw, "://") || !bareAddress().MatchString(raw) {
		return "", false
	}
	u, err := url.Parse("https://" + raw)
	if err != nil || u.Hostname() == "" {
		return "", false
	}
	if loopback(u.Hostname()) {
		u.Scheme = "http"
	}
	return u.String(), true
}

// bareAddress matches host[:port][/path]. The 63-character label limit keeps a pasted token from being echoed.
var bareAddress = lazy.Regexp(`^([A-Za-z0-9-]{1,63}(\.[A-Za-z0-9-]{1,63})+|localhost|\[[0-9a-fA-F:]+\]|[A-Za-z0-9-]+:[0-9]+)(:[0-9]+)?(/[A-Za-z0-9._~/-]*)?$`)

// SafeScheme reports whether tokens may be sent to u: over https, or over http to loopback.
func SafeScheme(u *url.URL) bool {
	return u.Scheme == "https" || (u.Scheme == "http" && loopback(u.Hostname()))
}

// loopback reports whether host is a loopback address or a localhost name (RFC 6761).
func loopback(host string) bool {
	if netguard.IsLocalhost(host) {
		return true
	}
	address, err := netip.ParseAddr(strings.TrimSuffix(host, "."))
	return err == nil && address.Unmap().IsLoopback()
}
