package route

import (
	"errors"
	"net/url"
	"strings"

	"k8s.io/apimachinery/pkg/util/validation"

	"zaentrum.io/zae/internal/base/netguard"
)

// The addresses on each isolated addon's host that sign a browser in and out.
const (
	SignInPath  = "/.zae/sign-in"
	SignOutPath = "/.zae/sign-out"
)

// Apps is where an installation serves isolated addons. The zero value means that it serves none.
type Apps struct {
	Scheme string
	// Domain is the parent of the addons' hosts, with a port if their URLs need one.
	Domain string
	// Issuer is the parent URL of the addons' token issuers.
	Issuer string
	// IngressIP, if set, is the address at which pods reach the addons' hosts.
	IngressIP string
	// CA holds the PEM certificates that pods need to trust those hosts, if the public CAs are not enough.
	CA string
}

// SetURL sets the scheme and the domain from a URL such as https://apps.example.org.
func (a *Apps) SetURL(raw string) error {
	u, err := url.Parse(strings.ToLower(strings.TrimSuffix(raw, "/")))
	if err != nil || u.String() != u.Scheme+"://"+u.Host || len(validation.IsDNS1123Subdomain(u.Hostname())) > 0 {
		return errors.New("must look like https://apps.example.org")
	}
	// Browsers accept the session cookie only in a secure context.
	local := u.Scheme == "http" && netguard.IsLocalhost(u.Hostname())
	if u.Scheme != "https" && !local {
		return errors.New("must use https, unless the domain is under localhost")
	}
	a.Scheme, a.Domain = u.Scheme, u.Host
	return nil
}

// SetIssuer sets the parent URL of the issuers.
func (a *Apps) SetIssuer(raw string) error {
	u, err := url.Parse(raw)
	if err != nil || u.Host == "" || (u.Scheme != "http" && u.Scheme != "https") || strings.ContainsAny(raw, "@?#") {
		return errors.New("must be an http or https URL")
	}
	a.Issuer = strings.TrimSuffix(raw, "/")
	return nil
}

// Enabled reports whether addons can be isolated.
func (a Apps) Enabled() bool { return a.Domain != "" }

// URL returns the origin of an isolated addon.
func (a Apps) URL(addon string) string { return a.Scheme + "://" + addon + "." + a.Domain }

// IssuerOf returns the issuer of an isolated addon's tokens. Each addon has its own, so that even one that does not
// check the audience refuses the tokens of another.
func (a Apps) IssuerOf(addon string) string { return a.Issuer + "/" + addon }

// Subdomain returns the part of a Host header before the domain, and whether the host is under the domain. The port is
// ignored, because an ingress may listen on another one.
func (a Apps) Subdomain(host string) (string, bool) {
	if !a.Enabled() {
		return "", false
	}
	return strings.CutSuffix(Hostname(host), "."+Hostname(a.Domain))
}

// Hostname returns the name in a Host header: in lower case, without the port and a trailing dot.
func Hostname(host string) string {
	return strings.ToLower(strings.TrimSuffix((&url.URL{Host: host}).Hostname(), "."))
}
