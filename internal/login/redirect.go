package login

import (
	"cmp"
	"context"
	"errors"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"strconv"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/fault"
)

const defaultRedirectURI = "http://127.0.0.1/callback"

// ParseRedirectURI parses the loopback redirect URI of browser sign-in. Without a port, any free port is used.
func ParseRedirectURI(raw string) (*url.URL, error) {
	invalid := errors.New("the redirect URI must have the form http://127.0.0.1[:PORT]/PATH or http://localhost[:PORT]/PATH")
	u, err := url.Parse(cmp.Or(raw, defaultRedirectURI))
	if err != nil || u.Scheme != "http" || u.User != nil || u.RawQuery+u.Fragment != "" {
		return nil, invalid
	}
	if u.Hostname() != "127.0.0.1" && u.Hostname() != "localhost" {
		return nil, invalid
	}
	if _, err := strconv.ParseUint(cmp.Or(u.Port(), "0"), 10, 16); err != nil {
		return nil, invalid
	}
	return u, nil
}

// redirectParameter matches the parameter's name in an error page, but not in a link that repeats the request.
var redirectParameter = lazy.Regexp(`(?i)redirect[_ ]uri[^=%&]`)

// unknownClient matches the error pages of oidc-provider, Dex and Keycloak.
var unknownClient = lazy.Regexp(`(?i)invalid[_ ]client|client not found`)

// checkRedirectURI sends an authorization request that is never completed. An issuer must not redirect to a URI that it
// does not allow (RFC 6749 §4.1.2.1), so the sign-in would otherwise wait until it times out. Any response other than a
// clear refusal is left to the browser.
func (p *Provider) checkRedirectURI(ctx context.Context, address, redirectURI string) error {
	const maxRedirects = 3
	client := p.web.client(ctx)
	client.Jar, _ = cookiejar.New(nil) // cannot fail without options
	client.CheckRedirect = func(r *http.Request, via []*http.Request) error {
		if len(via) > maxRedirects || r.URL.Host != via[0].URL.Host {
			return http.ErrUseLastResponse
		}
		return nil
	}

	req, err := http.NewRequestWithContext(ctx, http.MethodGet, address, nil)
	if err != nil {
		return nil //nolint:nilerr // the browser reports it
	}
	req.Close = true // the issuer may close an idle connection just when the code is redeemed

	res, err := client.Do(req)
	if err != nil {
		return nil //nolint:nilerr // the browser may still reach the issuer
	}
	defer func() { _ = res.Body.Close() }()

	page, _ := io.ReadAll(res.Body) // guardedTransport has buffered it
	if res.StatusCode >= http.StatusBadRequest && unknownClient().Match(page) {
		return fault.New(fault.Unauthenticated, "issuer %s does not know client %s", p.issuer, p.config.ClientID).
			WithHint("create it at the identity provider, set signIn.clientId, or pass --client-id")
	}
	if res.StatusCode != http.StatusBadRequest || !redirectParameter().Match(page) {
		return nil
	}

	return fault.New(fault.Unauthenticated, "issuer %s does not allow the redirect URI %s for client %s", p.issuer, redirectURI, p.config.ClientID).
		WithHint("allow it for the client; if the issuer compares ports, register a URI with a port and set signIn.cliRedirectUri " +
			"or pass --redirect-uri; for Dex, remove the client's redirectURIs")
}
