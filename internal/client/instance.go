package client

import (
	"net/netip"
	"net/url"
	"strings"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/lazy"
)

// Instance is the address of a platform, in one spelling, so that it can be a key.
type Instance struct {
	base string // scheme://host[:port][/path], without a slash at the end
}

// String is the address.
func (i Instance) String() string { return i.base }

// elsewhere says where a platform may be, if it is not at this address.
func (i Instance) elsewhere() string {
	u, err := url.Parse(i.base)
	if err != nil || u.Path == "" {
		return "check that --url points to a zaentrum platform"
	}
	path := u.EscapedPath()
	u.Path, u.RawPath = "", ""
	return "try the URL without " + path + ": --url " + u.String()
}

// ParseInstance reads the address of a platform: https://host, or http:// on this machine only, because
// a bearer must not travel in the clear. Its faults are fault.Usage.
func ParseInstance(raw string) (Instance, error) {
	bad := func(why string) (Instance, error) {
		return Instance{}, fault.New(fault.Usage, "the server URL %s", why).
			WithHint("set it to https://host with --url, ZAE_URL or url in the config file")
	}
	trimmed := strings.TrimSpace(raw)
	if trimmed == "" {
		return bad("is empty")
	}
	if with, ok := withScheme(trimmed); ok {
		return Instance{}, fault.New(fault.Usage, "the server URL must start with https://").WithHint("use %s", with)
	}
	u, err := url.Parse(trimmed)
	switch {
	case err != nil:
		return bad("is invalid") // the error repeats the text, which may hold a password
	case u.User != nil:
		return bad("must not contain a user or password")
	case u.Scheme != "https" && u.Scheme != "http":
		return bad("must start with https://")
	case u.Hostname() == "":
		return bad("has no host")
	case u.RawQuery != "" || u.ForceQuery || u.Fragment != "":
		return bad("must not contain a query or fragment")
	case !SafeScheme(u):
		return bad("must use https, or the token would be sent unencrypted")
	}
	host := strings.ToLower(u.Host)
	if port := u.Port(); port == "" || u.Scheme == "https" && port == "443" || u.Scheme == "http" && port == "80" {
		host = strings.TrimSuffix(strings.TrimSuffix(host, port), ":")
	}
	return Instance{base: u.Scheme + "://" + host + strings.TrimRight(u.EscapedPath(), "/")}, nil
}

// withScheme is an address that lacks only its scheme, with it.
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

// bareAddress is a host with its port and path, as far as it can be told from anything else, such as a token: no label of a host
// is longer than 63 characters.
var bareAddress = lazy.Regexp(`^([A-Za-z0-9-]{1,63}(\.[A-Za-z0-9-]{1,63})+|localhost|\[[0-9a-fA-F:]+\]|[A-Za-z0-9-]+:[0-9]+)(:[0-9]+)?(/[A-Za-z0-9._~/-]*)?$`)

// SafeScheme tells whether tokens may be sent to u: over https, or over http to this machine.
func SafeScheme(u *url.URL) bool {
	switch u.Scheme {
	case "https":
		return true
	case "http":
		return loopback(u.Hostname())
	default:
		return false
	}
}

// loopback knows this machine by address and by the names that RFC 6761 reserves for it.
func loopback(host string) bool {
	host = strings.ToLower(strings.TrimSuffix(host, "."))
	if host == "localhost" || strings.HasSuffix(host, ".localhost") {
		return true
	}
	if a, err := netip.ParseAddr(host); err == nil {
		return a.Unmap().IsLoopback()
	}
	return false
}
