package login

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/subtle"
	"errors"
	"io"
	"log"
	"net"
	"net/http"
	"net/url"
	"strconv"
	"time"

	"golang.org/x/oauth2"

	"zaentrum.io/zae/internal/fault"
)

// ErrNoBrowser means that the browser or the loopback listener could not be started, or that the client is not allowed
// to use browser sign-in.
var ErrNoBrowser = errors.New("no browser")

// BrowserOptions configures a browser sign-in.
type BrowserOptions struct {
	// Open opens the URL in a browser. The channel receives the launcher's exit status.
	Open func(address string) <-chan error
	// Timeout is how long the user has to sign in.
	Timeout time.Duration
	// RedirectURI is optional; see ParseRedirectURI.
	RedirectURI string
	// Consent sends prompt=consent, without which a conforming issuer ignores offline_access (OpenID Connect Core §11).
	Consent bool
	// Login sends prompt=login, unless Consent is set.
	Login bool
}

// SupportsBrowser reports whether the issuer supports the authorization code flow.
func (p *Provider) SupportsBrowser() bool { return p.config.Endpoint.AuthURL != "" }

// SupportsDevice reports whether the issuer supports the device flow.
func (p *Provider) SupportsDevice() bool { return p.config.Endpoint.DeviceAuthURL != "" }

// BrowserLogin signs in with the authorization code flow and PKCE on a loopback port (RFC 8252). On ErrNoBrowser the caller
// should try another flow.
func (p *Provider) BrowserLogin(ctx context.Context, b BrowserOptions) (*oauth2.Token, error) {
	if !p.SupportsBrowser() {
		return nil, fault.New(fault.Unreachable, "issuer %s does not support browser sign-in", p.issuer)
	}

	redirect, err := ParseRedirectURI(b.RedirectURI)
	if err != nil {
		return nil, fault.New(fault.Usage, "%s", err)
	}

	listener, err := new(net.ListenConfig).Listen(ctx, "tcp4", "127.0.0.1:"+cmp.Or(redirect.Port(), "0"))
	if err != nil {
		return nil, fault.New(fault.Internal, "cannot listen on a loopback port for %s", redirect).WithCause(errors.Join(ErrNoBrowser, err))
	}

	state, verifier := rand.Text(), oauth2.GenerateVerifier()
	config := p.config
	redirect.Host = net.JoinHostPort(redirect.Hostname(), strconv.Itoa(listener.Addr().(*net.TCPAddr).Port))
	config.RedirectURL = redirect.String()

	cb := &callback{host: redirect.Host, path: cmp.Or(redirect.Path, "/"), state: state, issuer: p.issuer, sendsIss: p.sendsIss, response: make(chan url.Values, 1)}
	stop := cb.serve(listener)
	defer stop()

	options := []oauth2.AuthCodeOption{oauth2.S256ChallengeOption(verifier)}
	if b.Consent {
		options = append(options, oauth2.SetAuthURLParam("prompt", "consent"))
	} else if b.Login {
		options = append(options, oauth2.SetAuthURLParam("prompt", "login"))
	}

	probe := config.AuthCodeURL(rand.Text(), oauth2.S256ChallengeOption(oauth2.GenerateVerifier()))
	if err := p.checkRedirectURI(ctx, probe, config.RedirectURL); err != nil {
		return nil, err
	}

	answer, err := cb.wait(ctx, b, config.AuthCodeURL(state, options...))
	if err != nil {
		return nil, err
	}

	switch code := answer.Get("error"); {
	case code == "access_denied":
		return nil, fault.New(fault.Forbidden, "sign-in was denied by the issuer")
	case isTransient(code, 0):
		return nil, fault.New(fault.Unreachable, "issuer %s is temporarily unavailable: %s", p.issuer, code).
			WithHint("try again later")
	case code == "unauthorized_client" || code == "unsupported_response_type":
		return nil, fault.New(fault.Unauthenticated, "browser sign-in is disabled for client %s: %s", p.config.ClientID, code).
			WithCause(ErrNoBrowser).WithHint("%s", p.refusalHint(code))
	case code != "":
		return nil, fault.New(fault.Unauthenticated, "issuer %s rejected the sign-in: %s", p.issuer, errorCode(code)).
			WithHint("%s", p.refusalHint(code))
	}

	ctx = context.WithValue(ctx, oauth2.HTTPClient, p.web.client(ctx))
	token, err := config.Exchange(ctx, answer.Get("code"), oauth2.VerifierOption(verifier))
	if err != nil {
		return nil, p.signInError(ctx, "finish the sign-in", err)
	}
	return token, nil
}

// callback receives the redirect. Any local process can reach it, so it accepts a single response with the expected
// state.
type callback struct {
	host     string
	path     string
	state    string
	issuer   string
	sendsIss bool
	response chan url.Values
}

// serve handles requests until stop is called.
func (c *callback) serve(l net.Listener) (stop func()) {
	srv := &http.Server{
		Handler:           c,
		ReadHeaderTimeout: 5 * time.Second,
		ReadTimeout:       5 * time.Second,
		WriteTimeout:      5 * time.Second,
		MaxHeaderBytes:    32 << 10,
		ErrorLog:          log.New(io.Discard, "", 0),
	}
	srv.SetKeepAlivesEnabled(false)
	done := make(chan struct{})
	go func() {
		defer close(done)
		_ = srv.Serve(l)
	}()
	return func() {
		ctx, cancel := context.WithTimeout(context.Background(), time.Second) // let the last response finish
		defer cancel()
		if srv.Shutdown(ctx) != nil {
			_ = srv.Close()
		}
		<-done
	}
}

// wait opens the browser and waits for the redirect.
func (c *callback) wait(ctx context.Context, b BrowserOptions, address string) (url.Values, error) {
	timer := time.NewTimer(b.Timeout)
	defer timer.Stop()
	ended := b.Open(address)
	for {
		select {
		case answer := <-c.response:
			return answer, nil
		case err := <-ended:
			if err != nil {
				return nil, fault.New(fault.Internal, "cannot open the browser").WithCause(errors.Join(ErrNoBrowser, err))
			}
			ended = nil // the launcher passed the URL to a running browser
		case <-timer.C:
			return nil, fault.New(fault.Unauthenticated, "browser sign-in timed out after %s", b.Timeout).
				WithHint("run zae login again, or pass --device to sign in from another device")
		case <-ctx.Done():
			return nil, context.Cause(ctx)
		}
	}
}

func (c *callback) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	h := w.Header()
	h.Set("Content-Type", "text/html; charset=utf-8")
	h.Set("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'")
	h.Set("Cache-Control", "no-store")
	h.Set("Referrer-Policy", "no-referrer") // the URL contains the code
	h.Set("X-Content-Type-Options", "nosniff")
	status, text := c.accept(r)
	w.WriteHeader(status)
	if r.Method != http.MethodHead {
		_, _ = io.WriteString(w, "<!doctype html>\n<html lang=\"en\">\n<meta charset=\"utf-8\">\n<title>zae</title>\n<p>"+text+"</p>\n")
	}
}

// accept validates a request and delivers the authorization response.
func (c *callback) accept(r *http.Request) (status int, page string) {
	q := r.URL.Query()
	switch {
	case r.Host != c.host: // DNS rebinding
		return http.StatusMisdirectedRequest, "Unexpected host."
	case r.URL.Path != c.path:
		return http.StatusNotFound, "Not found."
	case r.Method != http.MethodGet:
		return http.StatusMethodNotAllowed, "Method not allowed."
	case len(q["state"]) != 1 || subtle.ConstantTimeCompare([]byte(q.Get("state")), []byte(c.state)) != 1:
		return http.StatusBadRequest, "This response does not match the current sign-in."
	case len(q["code"])+len(q["error"]) != 1 || q.Get("code")+q.Get("error") == "":
		return http.StatusBadRequest, "Invalid sign-in response."
	case (c.sendsIss || q.Has("iss")) && q.Get("iss") != c.issuer:
		return http.StatusBadRequest, "This response is from a different issuer."
	}
	select {
	case c.response <- q:
	default:
		return http.StatusGone, "This sign-in is already complete."
	}
	if q.Has("error") {
		return http.StatusOK, "Sign-in was denied. Return to the terminal."
	}
	return http.StatusOK, "You can close this page and return to the terminal."
}
