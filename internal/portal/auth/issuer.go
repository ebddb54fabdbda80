package auth

import (
	"context"
	"errors"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"github.com/go-jose/go-jose/v4"
	"golang.org/x/sync/singleflight"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/base/httpclient"
	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/base/netguard"
	"zaentrum.io/zae/internal/portal/memo"
	"zaentrum.io/zae/internal/telemetry"
	"zaentrum.io/zae/internal/telemetry/trace"
)

const (
	// discoveryInterval is the minimum delay before failed discovery is retried.
	discoveryInterval = time.Second
	maxIssuerResponse = 1 << 20
	// leeway is the allowed clock skew.
	leeway = 30 * time.Second
)

// issuer verifies tokens. Discovery runs lazily and is retried, so that portal-api can start while the issuer is down.
type issuer struct {
	config  Config
	now     func() time.Time
	tracing *telemetry.Tracing
	client  *http.Client
	flight  singleflight.Group
	failure *lastFailure

	userInfos memo.Cache[string, map[string]any] // by access token

	mu       sync.Mutex
	provider *oidc.Provider
	verifier *oidc.IDTokenVerifier
	keys     *keySet
	origins  []string  // of the issuer's endpoints
	failedAt time.Time // when discovery last failed
}

func newIssuer(a Config, now func() time.Time, tracing *telemetry.Tracing) *issuer {
	transport := a.Transport
	if transport == nil {
		own := http.DefaultTransport.(*http.Transport).Clone()
		own.MaxIdleConnsPerHost = 2
		own.MaxResponseHeaderBytes = 64 << 10
		own.HTTP2 = httpclient.HealthCheck()
		transport = own
	}
	i := &issuer{config: a, now: now, tracing: tracing, failure: &lastFailure{log: a.Log}}
	i.userInfos.MaxAge = userInfoTTL
	i.userInfos.Now = now
	i.client = &http.Client{
		Transport: &issuerTransport{next: transport, tracing: tracing},
		Timeout:   i.config.Timeouts.Issuer,
		CheckRedirect: func(r *http.Request, via []*http.Request) error {
			downgrade := via[0].URL.Scheme == "https" && r.URL.Scheme != "https"
			if len(via) > 3 || downgrade {
				return responseError("too many redirects, or a redirect from https to http")
			}
			return nil
		},
	}
	return i
}

// keySet returns nil until discovery has succeeded.
func (i *issuer) keySet() *keySet {
	i.mu.Lock()
	defer i.mu.Unlock()
	return i.keys
}

func (i *issuer) close() {
	if keys := i.keySet(); keys != nil {
		keys.background.Wait()
	}
	i.client.CloseIdleConnections()
}

// verify checks a token's signature, issuer and validity period.
func (i *issuer) verify(ctx context.Context, raw string) (*oidc.IDToken, map[string]any, error) {
	// Parse first, so that garbage cannot trigger requests to the issuer.
	signed, err := jose.ParseSignedCompact(raw, algorithms)
	if unexpected, ok := errors.AsType[*jose.ErrUnexpectedSignatureAlgorithm](err); ok {
		return nil, nil, i.config.formatError(unexpected.Got)
	}
	if err != nil {
		return nil, nil, i.config.formatError("")
	}
	verifier := i.loadVerifier(ctx)
	if verifier == nil {
		return nil, nil, issuerUnavailable("cannot verify the token: the issuer is unreachable: " + i.failure.cause())
	}
	var fetchFailed bool // go-oidc does not wrap the key set's errors
	token, err := verifier.Verify(context.WithValue(ctx, fetchFailedKey{}, &fetchFailed), raw)
	switch {
	case fetchFailed, err != nil && ctx.Err() != nil:
		// No cached key matched, and the refresh failed.
		return nil, nil, issuerUnavailable("cannot verify the token: the issuer's signing keys are unavailable: " + i.failure.cause())
	case err != nil:
		return nil, nil, i.config.signatureError(signed)
	}
	claims := map[string]any{}
	if err := token.Claims(&claims); err != nil {
		return nil, nil, invalidToken("cannot decode the token's claims")
	}
	return token, claims, i.checkValidity(token, claims)
}

func (i *issuer) checkValidity(token *oidc.IDToken, claims map[string]any) error {
	now := i.now()
	if token.Expiry.IsZero() {
		return invalidToken("the token has no expiry")
	}
	if !now.Before(token.Expiry.Add(leeway)) {
		return invalidToken("the token has expired")
	}
	if nbf, ok := claims["nbf"]; ok {
		from, ok := nbf.(float64)
		if !ok || from > float64(now.Add(leeway).Unix()) {
			return invalidToken("the token is not valid yet")
		}
	}
	return nil
}

func (i *issuer) keyFetchFailed() bool {
	keys := i.keySet()
	if keys == nil {
		return false
	}
	keys.mu.Lock()
	defer keys.mu.Unlock()
	return keys.failed
}

// loadVerifier returns the verifier, running discovery if needed. It returns nil if discovery fails.
func (i *issuer) loadVerifier(ctx context.Context) *oidc.IDTokenVerifier {
	i.mu.Lock()
	verifier := i.verifier
	failed := i.failedAt
	i.mu.Unlock()

	justFailed := !failed.IsZero() && i.now().Sub(failed) < discoveryInterval
	if verifier != nil || justFailed {
		return verifier
	}

	found := i.flight.DoChan("find", func() (any, error) {
		i.mu.Lock()
		verifier := i.verifier
		i.mu.Unlock()
		if verifier != nil {
			return verifier, nil
		}

		// The result is shared, so one caller's cancellation must not abort it.
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), i.config.Timeouts.Issuer)
		defer cancel()

		err := i.discover(ctx)
		i.failure.record(err)
		i.mu.Lock()
		defer i.mu.Unlock()
		if err != nil {
			i.failedAt = i.now()
		}
		return i.verifier, err
	})

	select {
	case <-ctx.Done():
		return nil
	case result := <-found:
		verifier, _ := result.Val.(*oidc.IDTokenVerifier)
		return verifier
	}
}

// discover reads the issuer's metadata, and sets up the verifier.
func (i *issuer) discover(ctx context.Context) error {
	provider, err := oidc.NewProvider(oidc.ClientContext(ctx, i.client), i.config.Issuer)
	if err != nil {
		return err
	}

	var doc struct {
		Keys       string `json:"jwks_uri"`
		Token      string `json:"token_endpoint"`
		UserInfo   string `json:"userinfo_endpoint"`
		Revocation string `json:"revocation_endpoint"`
	}

	if err := provider.Claims(&doc); err != nil {
		return err
	}

	issuer, err := url.Parse(i.config.Issuer)
	if err != nil {
		return err
	}

	secure := func(endpoint string) bool {
		u, err := url.Parse(endpoint)
		return err == nil && u.Host != "" && (u.Scheme == "https" || u.Scheme == issuer.Scheme)
	}
	if !secure(doc.Keys) {
		return responseError("its jwks_uri is invalid or insecure")
	}
	if i.config.ClaimsFrom == apitype.ClaimsFromUserInfo && !secure(doc.UserInfo) {
		return responseError("its userinfo_endpoint, which signIn.claimsFrom=userinfo requires, is missing or insecure")
	}

	i.mu.Lock()
	defer i.mu.Unlock()

	if i.verifier != nil { // a concurrent call was faster, and may have keys already
		return nil
	}

	i.provider = provider
	i.origins = originsOf(doc.Token, doc.UserInfo, doc.Keys, doc.Revocation)
	i.keys = &keySet{client: i.client, url: doc.Keys, now: i.now, failure: i.failure}
	i.verifier = oidc.NewVerifier(i.config.Issuer, i.keys, &oidc.Config{
		SkipClientIDCheck:    true, // checkPurpose checks the audience
		SupportedSigningAlgs: algorithmNames(),
		SkipExpiryCheck:      true, // checkValidity applies the same leeway to exp and nbf
	})

	return nil
}

// browserOrigins returns the issuer's origin and, if discovery finishes in time, those of its endpoints.
func (i *issuer) browserOrigins(ctx context.Context) []string {
	if i.config.Issuer == "" {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, i.config.Timeouts.IssuerOrigins)
	defer cancel()
	i.loadVerifier(ctx)
	own, err := url.Parse(i.config.Issuer)
	if err != nil {
		return nil
	}
	i.mu.Lock()
	defer i.mu.Unlock()
	out := []string{own.Scheme + "://" + own.Host}
	for _, origin := range i.origins {
		if !slices.Contains(out, origin) {
			out = append(out, origin)
		}
	}
	return out
}

// originHost matches a host and optional port that have no special meaning in a Content-Security-Policy.
var originHost = lazy.Regexp(`^[A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?(:[0-9]{1,5})?$`)

// originsOf returns the origins of the https and loopback URLs that are safe to put in a Content-Security-Policy.
func originsOf(addresses ...string) []string {
	var out []string
	for _, address := range addresses {
		u, err := url.Parse(address)
		if err != nil || !isHTTP(u) || InsecureURL(address) {
			continue
		}
		if u.User == nil && originHost().MatchString(u.Host) {
			out = append(out, u.Scheme+"://"+u.Host)
		}
	}
	return out
}

// issuerTransport traces requests to the issuer and limits the response size.
type issuerTransport struct {
	next    http.RoundTripper
	tracing *telemetry.Tracing
}

func (t *issuerTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	_, end := t.tracing.Call(trace.From(r.Context()), "issuer")
	response, err := t.next.RoundTrip(r)
	if err != nil {
		end(0, telemetry.ProxyUnreachable)
		return nil, err
	}
	end(response.StatusCode, "")
	if response.StatusCode >= http.StatusBadRequest { // go-oidc's error would quote the body
		_ = response.Body.Close()
		return nil, &statusError{response.StatusCode, r.URL.EscapedPath()}
	}
	response.Body = http.MaxBytesReader(nil, response.Body, maxIssuerResponse)
	return response, nil
}

func (t *issuerTransport) CloseIdleConnections() {
	if next, ok := t.next.(interface{ CloseIdleConnections() }); ok {
		next.CloseIdleConnections()
	}
}

// InsecureURL reports whether a URL uses plain http to a host other than loopback.
func InsecureURL(address string) bool {
	u, err := url.Parse(address)
	if err != nil || u.Scheme != "http" {
		return false
	}
	host := u.Hostname()
	if netguard.IsLocalhost(host) {
		return false
	}
	addr, err := netip.ParseAddr(strings.TrimSuffix(host, "."))
	return err != nil || !addr.Unmap().IsLoopback()
}

func isHTTP(u *url.URL) bool { return u.Scheme == "https" || u.Scheme == "http" }
