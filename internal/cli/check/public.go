package check

import (
	"cmp"
	"context"
	"crypto/tls"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"time"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/discovery"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
)

const certificateMargin = 14 * 24 * time.Hour

// checkServer runs the checks that need no token.
func checkServer(ctx context.Context, a *cmdutil.App, i client.Instance, realm string) []result {
	c := a.AnonymousClient(i)
	home, err := c.Fetch(ctx, "/")
	if err != nil {
		results := []result{failure("tls", err.Error(), "check the URL, DNS and the certificate; for a private CA, set SSL_CERT_FILE")}
		for _, name := range []string{"/", "/portal", "/api/config", "discovery", "issuer"} {
			results = append(results, skipped(name, "cannot connect"))
		}
		return results
	}
	portal, portalErr := c.Fetch(ctx, "/portal")
	config, configErr := c.Fetch(ctx, "/api/config")
	catalog, catalogErr := discovery.Load(ctx, a)

	var named struct{ OIDCIssuer string }
	if configErr == nil {
		_ = json.Unmarshal(config.Body, &named) // on failure, the issuer falls back to the values below
	}
	if named.OIDCIssuer == "" && realm == "" && catalogErr == nil {
		named.OIDCIssuer = catalog.Auth.Issuer
	}
	issuer := cmp.Or(named.OIDCIssuer, i.String()+"/auth/realms/"+url.PathEscape(cmp.Or(realm, "zaentrum")))
	return []result{
		checkCertificate(home.TLS, a.Process.Now()),
		checkPage("/", home, nil), checkPage("/portal", portal, portalErr), checkPage("/api/config", config, configErr),
		checkDiscovery(catalog, catalogErr), checkIssuer(ctx, a, issuer),
	}
}

func checkCertificate(state *tls.ConnectionState, now time.Time) result {
	if state == nil {
		return warning("tls", "the server uses plain HTTP", "serve it over HTTPS")
	}
	expiry := state.PeerCertificates[0].NotAfter
	note := "the certificate expires on " + expiry.UTC().Format(time.DateOnly)
	if expiry.Sub(now) < certificateMargin {
		return warning("tls", note, "renew the certificate")
	}
	return passed("tls", note)
}

func checkPage(path string, res *client.RawResponse, err error) result {
	const hint = "check the Ingress or Route for this path, and its pods"
	if err != nil {
		return failure(path, err.Error(), hint)
	}
	note := fmt.Sprintf("status %d", res.Status)
	switch {
	case res.Status == http.StatusNotFound && res.MediaType == apitype.ProblemType:
		return skipped(path, "zae's API server does not serve this platform page")
	case res.Status == http.StatusNotFound || res.Status >= 500:
		return failure(path, note, hint)
	default:
		return passed(path, note)
	}
}

func checkDiscovery(c *discovery.Catalog, err error) result {
	switch f := fault.From(err); {
	case f == nil:
		return passed("discovery", c.Summary())
	case f.Code == fault.NewerSchema:
		return warning("discovery", f.Message, f.Hint)
	default:
		return failure("discovery", f.Message, "check portal-api and the route for /api/portal")
	}
}

func checkIssuer(ctx context.Context, a *cmdutil.App, issuer string) result {
	const hint = "check the identity provider and its public URL"
	i, err := client.ParsePublicInstance(issuer)
	if err != nil {
		return failure("issuer", "the server's issuer URL is invalid", hint)
	}
	res, err := a.AnonymousClient(i).Fetch(ctx, "/.well-known/openid-configuration")
	var metadata struct{ Issuer string }
	switch {
	case err != nil:
		return failure("issuer", err.Error(), hint)
	case res.Status != http.StatusOK || json.Unmarshal(res.Body, &metadata) != nil:
		return failure("issuer", fmt.Sprintf("%s serves no OpenID metadata (status %d)", issuer, res.Status), hint)
	case metadata.Issuer != issuer:
		return failure("issuer", fmt.Sprintf("issuer mismatch: %s identifies itself as %q", issuer, metadata.Issuer), hint)
	default:
		return passed("issuer", issuer)
	}
}

func checkImage(ctx context.Context, image chart.Reference, loopback []string) result {
	if image.Host == "" {
		return skipped("image", "pass --image to check an anonymous pull")
	}
	f, err := cmdutil.NewFetcher(chart.FetcherOptions{AllowLoopback: loopback})
	if err == nil {
		defer func() { _ = f.Close() }()
		err = f.CheckImage(ctx, image)
	}
	if err != nil {
		return failure("image", err.Error(), "check that the image exists and is public")
	}
	return passed("image", image.Host+"/"+image.Path+":"+image.Tag+" can be pulled anonymously")
}
