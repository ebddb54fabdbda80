// Package login signs users in with OpenID Connect, and stores and refreshes their tokens.
//
// Tokens are sent only to the issuer's endpoints. The package never prompts or prints, and its errors contain neither
// tokens nor raw responses.
package login

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"golang.org/x/oauth2"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
)

const (
	maxResponseSize = 1 << 20
	callTimeout     = 30 * time.Second
)

// HTTPConfig configures HTTP requests to an issuer.
type HTTPConfig struct {
	// Transport defaults to http.DefaultTransport.
	Transport http.RoundTripper
	// Safe reports whether tokens may be sent to a URL. If nil, only https is allowed.
	Safe func(*url.URL) bool
	// Timeout limits each request. It defaults to 30s.
	Timeout time.Duration
	// Debug receives each request's method, URL, status and duration, never its headers or body.
	Debug func(line string)
}

// client returns a client that does not follow redirects, which could leak a token. Cancelling ctx aborts its requests,
// even those that a library makes with another context.
func (w HTTPConfig) client(ctx context.Context) *http.Client {
	w.Transport = cmp.Or(w.Transport, http.DefaultTransport)
	w.Timeout = cmp.Or(max(w.Timeout, 0), callTimeout)
	return &http.Client{
		Transport: guardedTransport{ctx: ctx, w: w},
		CheckRedirect: func(*http.Request, []*http.Request) error {
			return http.ErrUseLastResponse
		},
	}
}

// guardedTransport rejects unsafe URLs and limits request time and response size. It buffers the body because some
// libraries never close it.
type guardedTransport struct {
	ctx context.Context // the client lives for a single operation
	w   HTTPConfig
}

var errUnsafe = errors.New("not https")

func (g guardedTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	if !g.w.safe(r.URL) {
		return nil, errUnsafe
	}
	ctx, cancel := context.WithTimeout(r.Context(), g.w.Timeout)
	defer cancel()
	defer context.AfterFunc(g.ctx, cancel)()
	start := time.Now()
	res, err := g.w.Transport.RoundTrip(r.Clone(ctx))
	if g.w.Debug != nil {
		status := "no response"
		if err == nil {
			status = fmt.Sprint(res.StatusCode)
		}
		g.w.Debug(fmt.Sprintf("%s %s %s %s", r.Method, r.URL.Redacted(), status, time.Since(start).Round(time.Millisecond)))
	}
	if err != nil {
		return nil, err
	}
	text, err := io.ReadAll(io.LimitReader(res.Body, maxResponseSize))
	if err := errors.Join(err, res.Body.Close()); err != nil {
		return nil, err
	}
	res.Body = io.NopCloser(bytes.NewReader(text))
	return res, nil
}

func (w HTTPConfig) safe(u *url.URL) bool {
	if w.Safe == nil {
		return u.Scheme == "https"
	}
	return w.Safe(u)
}

// Provider is an issuer with discovered endpoints.
type Provider struct {
	issuer   string
	config   oauth2.Config
	revoke   string
	userInfo string
	web      HTTPConfig
	// sendsIss is true if authorization responses include the iss parameter (RFC 9207).
	sendsIss bool
}

// metadata is a subset of the discovery document (OpenID Connect Discovery §3).
type metadata struct {
	Issuer     string `json:"issuer"`
	Auth       string `json:"authorization_endpoint"`
	Token      string `json:"token_endpoint"`
	Device     string `json:"device_authorization_endpoint"`
	Revocation string `json:"revocation_endpoint"`
	UserInfo   string `json:"userinfo_endpoint"`
	SendsIss   bool   `json:"authorization_response_iss_parameter_supported"`
}

// Discover fetches an issuer's endpoints and checks that tokens may be sent to all of them.
func Discover(ctx context.Context, w HTTPConfig, issuer, clientID string) (*Provider, error) {
	u, err := url.Parse(issuer)
	if err != nil || u.Host == "" || u.User != nil || u.RawQuery != "" || u.Fragment != "" {
		return nil, fault.New(fault.Unreachable, "the server's issuer URL is invalid")
	}
	if !w.safe(u) {
		return nil, fault.New(fault.Unreachable, "issuer %s does not use https, so tokens would be sent unencrypted", issuer).
			WithHint("serve the issuer over https, or set ZAE_TOKEN")
	}
	if clientID == "" {
		return nil, fault.New(fault.Unreachable, "the server has no client ID configured for sign-in")
	}

	doc, err := fetchMetadata(ctx, w, issuer)
	if err != nil {
		return nil, err
	}
	if doc.Issuer != issuer {
		return nil, fault.New(fault.Unreachable, "issuer mismatch: the discovery document of %s names %.200q", issuer, doc.Issuer).
			WithHint("set the value issuer, or --issuer, to exactly that URL")
	}

	for _, endpoint := range []string{doc.Auth, doc.Token, doc.Device, doc.Revocation} {
		if endpoint == "" {
			continue
		}
		if e, err := url.Parse(endpoint); err != nil || e.Host == "" || !w.safe(e) {
			return nil, fault.New(fault.Unreachable, "issuer %s has an endpoint that is not https", issuer)
		}
	}

	if doc.Token == "" {
		return nil, fault.New(fault.Unreachable, "issuer %s has no token endpoint", issuer)
	}

	return &Provider{
		issuer:   issuer,
		revoke:   doc.Revocation,
		userInfo: doc.UserInfo,
		web:      w,
		sendsIss: doc.SendsIss,
		config: oauth2.Config{
			ClientID: clientID,
			Scopes:   []string{"openid", "profile"},
			Endpoint: oauth2.Endpoint{
				AuthURL:       doc.Auth,
				TokenURL:      doc.Token,
				DeviceAuthURL: doc.Device,
				AuthStyle:     oauth2.AuthStyleInParams, // there is no client secret; auto-detection would send a code twice
			},
		},
	}, nil
}

func fetchMetadata(ctx context.Context, w HTTPConfig, issuer string) (metadata, error) {
	var doc metadata
	where := strings.TrimSuffix(issuer, "/") + "/.well-known/openid-configuration"
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, where, nil)
	if err != nil {
		return doc, fault.New(fault.Unreachable, "the server's issuer URL is invalid").WithCause(err)
	}
	req.Header.Set("Accept", "application/json")
	res, err := w.client(ctx).Do(req)
	if err != nil {
		return doc, unreachable(ctx, issuer, err)
	}
	defer func() { _ = res.Body.Close() }()
	if res.StatusCode != http.StatusOK {
		return doc, fault.New(fault.Unreachable, "discovery failed: issuer %s returned status %d", issuer, res.StatusCode)
	}
	text, _ := io.ReadAll(res.Body) // guardedTransport has buffered it
	if err := json.Unmarshal(text, &doc); err != nil {
		return doc, fault.New(fault.Unreachable, "issuer %s returned an invalid discovery document", issuer).WithCause(err)
	}
	return doc, nil
}

// SetScopes replaces the default scopes with a list separated by spaces or commas, plus openid. An empty list is ignored.
func (p *Provider) SetScopes(list string) {
	scopes := strings.Fields(strings.ReplaceAll(list, ",", " "))
	if len(scopes) == 0 {
		return
	}
	if !slices.Contains(scopes, "openid") {
		scopes = slices.Insert(scopes, 0, "openid")
	}
	p.config.Scopes = scopes
}

// Scopes returns the scopes that a sign-in requests.
func (p *Provider) Scopes() []string { return slices.Clone(p.config.Scopes) }

// SupportsRevocation reports whether the issuer supports token revocation.
func (p *Provider) SupportsRevocation() bool { return p.revoke != "" }

// Prompt holds the instructions to show for a device sign-in.
type Prompt struct {
	URL      string
	Code     string
	Complete string // URL including the code; may be empty
	Expires  time.Time
}

// DeviceLogin signs in with the device flow and PKCE. It calls show once, then polls until the user approves or denies the
// request, or the code expires.
func (p *Provider) DeviceLogin(ctx context.Context, show func(Prompt)) (*oauth2.Token, error) {
	if !p.SupportsDevice() {
		return nil, fault.New(fault.Unreachable, "issuer %s does not support device code sign-in", p.issuer).
			WithHint("sign in on a machine with a browser, or pass a token with zae login --token-stdin")
	}
	ctx = context.WithValue(ctx, oauth2.HTTPClient, p.web.client(ctx))
	verifier := oauth2.GenerateVerifier()
	da, err := p.config.DeviceAuth(ctx, oauth2.S256ChallengeOption(verifier))
	if err != nil {
		return nil, p.signInError(ctx, "start a sign-in", err)
	}
	if da.UserCode == "" || da.DeviceCode == "" || !isHTTPURL(da.VerificationURI) {
		return nil, fault.New(fault.Unreachable, "issuer %s returned no device code or verification URL", p.issuer)
	}
	prompt := Prompt{URL: da.VerificationURI, Code: da.UserCode, Expires: da.Expiry}
	if isHTTPURL(da.VerificationURIComplete) {
		prompt.Complete = da.VerificationURIComplete
	}
	show(prompt)
	return p.pollDevice(ctx, da, verifier)
}

// pollDevice polls for the token. It keeps polling through an outage of the issuer until the code expires.
func (p *Provider) pollDevice(ctx context.Context, da *oauth2.DeviceAuthResponse, verifier string) (*oauth2.Token, error) {
	polling := p.web.client(ctx)
	polling.Transport = intervalTracker{next: polling.Transport, device: da}
	ctx = context.WithValue(ctx, oauth2.HTTPClient, polling)

	var outage error
	for {
		start := time.Now()
		token, err := p.config.DeviceAccessToken(ctx, da, oauth2.VerifierOption(verifier))
		switch {
		case err == nil:
			return token, nil
		case ctx.Err() != nil || da.Expiry.IsZero():
		case errors.Is(err, context.DeadlineExceeded) && !time.Now().Before(da.Expiry):
			if outage == nil || time.Since(start) > callTimeout { // no outage, or the issuer has since recovered
				return nil, fault.New(fault.Unauthenticated, "the device code has expired").
					WithHint("run zae login again")
			}
			err = outage
		case isOutage(err):
			outage = err
			continue
		}
		return nil, p.signInError(ctx, "finish the sign-in", err)
	}
}

// isOutage reports whether a token request failed in the network or with a temporary error.
func isOutage(err error) bool {
	if re, ok := errors.AsType[*oauth2.RetrieveError](err); ok {
		return isTransient(re.ErrorCode, statusOf(re))
	}
	return errors.As(err, new(*url.Error))
}

func isHTTPURL(raw string) bool {
	u, err := url.Parse(raw)
	return err == nil && u.Host != "" && u.User == nil && (u.Scheme == "https" || u.Scheme == "http")
}

func (p *Provider) refresh(ctx context.Context, old Session) (*oauth2.Token, error) {
	ctx = context.WithValue(ctx, oauth2.HTTPClient, p.web.client(ctx))
	// Omit the access token, or the library might decide that it is still valid.
	return p.config.TokenSource(ctx, &oauth2.Token{RefreshToken: old.RefreshToken}).Token()
}

// Revoke revokes the session's token (RFC 7009), if the issuer supports that.
func (p *Provider) Revoke(ctx context.Context, s Session) error {
	token, hint := s.RefreshToken, "refresh_token"
	if token == "" {
		token, hint = s.AccessToken, "access_token"
		if s.ClaimsFrom == apitype.ClaimsFromUserInfo {
			_, token, _ = strings.Cut(token, apitype.TokenSeparator)
		}
	}
	if p.revoke == "" || token == "" {
		return nil
	}
	form := url.Values{"token": {token}, "token_type_hint": {hint}, "client_id": {p.config.ClientID}}
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, p.revoke, strings.NewReader(form.Encode()))
	if err != nil {
		return fault.New(fault.Unreachable, "issuer %s has an invalid revocation endpoint", p.issuer).WithCause(err)
	}
	req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	res, err := p.web.client(ctx).Do(req)
	if err != nil {
		return unreachable(ctx, p.issuer, err)
	}
	defer func() { _ = res.Body.Close() }()
	if res.StatusCode != http.StatusOK {
		return fault.New(fault.Unreachable, "cannot revoke the token: issuer %s returned status %d", p.issuer, res.StatusCode)
	}
	return nil
}

// signInError describes a failed token request. It shows only the OAuth error code, because the library's message
// includes the whole response body.
func (p *Provider) signInError(ctx context.Context, action string, err error) error {
	var re *oauth2.RetrieveError
	if !errors.As(err, &re) {
		return unreachable(ctx, p.issuer, err)
	}
	switch code := re.ErrorCode; {
	case code == "" || isTransient(code, statusOf(re)):
		return p.statusError(action, re)
	case code == "access_denied", code == "authorization_declined": // the latter is Entra ID's
		return fault.New(fault.Forbidden, "sign-in was denied by the issuer").WithCause(err)
	case code == "expired_token":
		return fault.New(fault.Unauthenticated, "the device code has expired").WithCause(err).
			WithHint("run zae login again")
	default:
		return fault.New(fault.Unauthenticated, "issuer %s refused to %s: %s", p.issuer, action, errorCode(code)).
			WithCause(err).WithHint("%s", p.refusalHint(code))
	}
}

// refusalHint returns the fix for an error code that points to the client's settings, or "".
func (p *Provider) refusalHint(code string) string {
	const change = "pass --scope, or ask an admin to change signIn.scopes"
	switch code {
	case "invalid_scope":
		return fmt.Sprintf("client %s may not request the scopes %q; %s", p.config.ClientID, strings.Join(p.config.Scopes, " "), change)
	case "not_allowed":
		return "in Keycloak, the scope offline_access requires the role offline_access; to omit the scope, " + change
	case "unauthorized_client", "invalid_client":
		return fmt.Sprintf("client %s must be a public client with the authorization code flow or the device grant enabled; "+
			"to use another client, set signIn.clientId or pass --client-id", p.config.ClientID)
	default:
		return ""
	}
}

// refreshError describes a failed refresh. Only an invalid grant ends the session (RFC 6749 §5.2); after any other
// response from the issuer or a proxy, the refresh token may still be valid.
func (p *Provider) refreshError(ctx context.Context, sess Session, err error) error {
	var re *oauth2.RetrieveError
	if !errors.As(err, &re) {
		return unreachable(ctx, p.issuer, err)
	}
	code, status := re.ErrorCode, statusOf(re)
	refusal := status == http.StatusBadRequest || status == http.StatusUnauthorized
	switch {
	case refusal && code == "invalid_grant",
		refusal && code == "invalid_request" && strings.HasPrefix(re.ErrorDescription, "Refresh token "): // Dex
		return sessionExpired(sess.Instance).WithCause(errors.Join(ErrExpired, err))
	case code == "" || status < http.StatusBadRequest || isTransient(code, status) || code == "invalid_grant":
		return p.statusError("refresh the session", re).
			WithHint("the session was kept; try again later, or run %s", loginHint(sess.Instance))
	default:
		return fault.New(fault.Unauthenticated, "issuer %s refused to refresh the session for %s: %s", p.issuer, sess.Instance, errorCode(code)).
			WithCause(err).WithHint("the session was kept; ask an admin to check the issuer's settings for client %s, "+
			"or run %s", p.config.ClientID, loginHint(sess.Instance))
	}
}

// statusError describes an unexpected response from the issuer.
func (p *Provider) statusError(action string, re *oauth2.RetrieveError) *fault.Fault {
	f := fault.New(fault.Unreachable, "cannot %s: issuer %s returned status %d", action, p.issuer, statusOf(re))
	if re.ErrorCode != "" {
		f.Message += ": " + errorCode(re.ErrorCode)
	}
	return f.WithCause(re)
}

// isTransient reports whether the error is a temporary failure of the issuer, not a rejection.
func isTransient(code string, status int) bool {
	switch code {
	case "temporarily_unavailable", "server_error", "slow_down":
		return true
	default:
		return status >= http.StatusInternalServerError || status == http.StatusTooManyRequests
	}
}

func statusOf(re *oauth2.RetrieveError) int {
	if re.Response == nil {
		return 0
	}
	return re.Response.StatusCode
}

// errorCode returns code if it looks like an RFC 6749 error code and is therefore safe to print.
func errorCode(code string) string {
	if len(code) > 64 || strings.ContainsFunc(code, func(r rune) bool {
		return (r < 'a' || r > 'z') && (r < 'A' || r > 'Z') && (r < '0' || r > '9') && r != '_' && r != '-' && r != '.'
	}) {
		return "unrecognized error"
	}
	return code
}

func unreachable(ctx context.Context, issuer string, err error) error {
	if ctx.Err() != nil && !errors.Is(context.Cause(ctx), context.DeadlineExceeded) {
		return context.Cause(ctx)
	}
	if errors.Is(err, errUnsafe) {
		return fault.New(fault.Unreachable, "issuer %s points to a URL that is not https", issuer).WithCause(err)
	}
	why := "invalid response"
	if ue, ok := errors.AsType[*url.Error](err); ok {
		why = ue.Err.Error()
		if ue.Timeout() || errors.Is(err, context.DeadlineExceeded) { // waiting for the headers or the body
			why = "timed out"
		}
	}
	return fault.New(fault.Unreachable, "cannot reach issuer %s: %s", issuer, why).
		WithHint("%s", fault.From(err).Hint).WithCause(err)
}
