package login

import (
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"testing"
	"time"

	"golang.org/x/oauth2"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/login/issuertest"
)

type page struct {
	status int
	header http.Header
	text   string
}

// visit requests a URL and follows redirects, like a browser.
func visit(t *testing.T, address string, change ...func(*http.Request)) page {
	t.Helper()
	req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, address, nil)
	if err != nil {
		t.Error(err)
		return page{}
	}
	for _, c := range change {
		c(req)
	}
	browser := http.Client{Transport: &http.Transport{DisableKeepAlives: true}}
	res, err := browser.Do(req)
	if err != nil {
		t.Error(err)
		return page{}
	}
	defer func() { _ = res.Body.Close() }()
	text, err := io.ReadAll(res.Body)
	if err != nil {
		t.Error(err)
	}
	return page{res.StatusCode, res.Header, string(text)}
}

// browserSignIn runs the authorization code flow with a fake browser.
func browserSignIn(t *testing.T, i *issuertest.Issuer, web HTTPConfig, wait time.Duration, browser func(address string) error) (*oauth2.Token, error) {
	t.Helper()
	p, err := Discover(t.Context(), web, i.URL, "zae")
	if err != nil {
		t.Fatal(err)
	}
	done := make(chan error, 1)
	var open sync.WaitGroup
	defer open.Wait()
	return p.BrowserLogin(t.Context(), BrowserOptions{Timeout: wait, Open: func(address string) <-chan error {
		open.Go(func() { done <- browser(address) })
		return done
	}})
}

func TestBrowserLogin_UsesPKCE(t *testing.T) {
	t.Parallel()
	i, web := newIssuer(t)
	var shown page
	token, err := browserSignIn(t, i, web, time.Minute, func(address string) error {
		shown = visit(t, address)
		return nil
	})
	if err != nil {
		t.Fatal(err) // the issuer refuses a code without the right verifier
	}
	if token.AccessToken == "" || token.RefreshToken == "" || token.Expiry.IsZero() {
		t.Errorf("token %v", token.Valid())
	}
	if shown.status != http.StatusOK || !strings.Contains(shown.text, "close this page") || strings.Contains(shown.text, "<script") {
		t.Errorf("the page: %d %s", shown.status, shown.text)
	}
	for name, want := range map[string]string{
		"Content-Security-Policy": "default-src 'none'; frame-ancestors 'none'", "Referrer-Policy": "no-referrer", "Cache-Control": "no-store",
	} {
		if got := shown.header.Get(name); got != want {
			t.Errorf("%s: %q", name, got)
		}
	}
}

func TestBrowserLogin_IgnoresStrayRequests(t *testing.T) {
	t.Parallel()
	i, web := newIssuer(t)
	var listener string
	token, err := browserSignIn(t, i, web, time.Minute, func(address string) error {
		u, err := url.Parse(address)
		if err != nil {
			return err
		}
		back := u.Query().Get("redirect_uri")
		state := "state=" + u.Query().Get("state")
		iss := "&iss=" + url.QueryEscape(i.URL)
		for _, stray := range []struct {
			to     string
			change func(*http.Request)
			want   int
		}{
			{strings.Replace(back, "/callback", "/favicon.ico", 1), nil, http.StatusNotFound},
			{back, nil, http.StatusBadRequest},
			{back + "?code=stolen&state=guessed" + iss, nil, http.StatusBadRequest},
			{back + "?code=stolen&state=&" + state + iss, nil, http.StatusBadRequest},
			{back + "?" + state + iss, nil, http.StatusBadRequest},
			{back + "?code=&" + state + iss, nil, http.StatusBadRequest},
			{back + "?code=a&code=b&" + state + iss, nil, http.StatusBadRequest},
			{back + "?code=a&error=b&" + state + iss, nil, http.StatusBadRequest},
			{back + "?code=a&" + state, nil, http.StatusBadRequest}, // iss is required
			{back + "?code=a&" + state + "&iss=https://evil.example.org", nil, http.StatusBadRequest},
			{back + "?code=a&" + state + iss, func(r *http.Request) { r.Method = http.MethodPost }, http.StatusMethodNotAllowed},
			{back + "?code=a&" + state + iss, func(r *http.Request) { r.Method = http.MethodHead }, http.StatusMethodNotAllowed},
			{back + "?code=a&" + state + iss, func(r *http.Request) { r.Host = "evil.example.org" }, http.StatusMisdirectedRequest},
		} {
			change := stray.change
			if change == nil {
				change = func(*http.Request) {}
			}
			if got := visit(t, stray.to, change); got.status != stray.want {
				t.Errorf("%s: %d, want %d", stray.to, got.status, stray.want)
			}
		}
		at, err := url.Parse(back)
		if err != nil {
			return err
		}
		listener = at.Host
		visit(t, address)
		return nil
	})
	if err != nil || token.AccessToken == "" {
		t.Fatal(err)
	}
	if c, err := (&net.Dialer{}).DialContext(t.Context(), "tcp", listener); err == nil {
		_ = c.Close()
		t.Error("the port is still open")
	}
}

func TestBrowserLogin_Errors(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		change  func(*issuertest.Issuer)
		code    fault.Code
		message string
	}{
		"refused":         {func(i *issuertest.Issuer) { i.Fail = "access_denied" }, fault.Forbidden, "denied by the issuer"},
		"another error":   {func(i *issuertest.Issuer) { i.Fail = "unauthorized_client" }, fault.Unauthenticated, "unauthorized_client"},
		"transient error": {func(i *issuertest.Issuer) { i.Fail = "temporarily_unavailable" }, fault.Unreachable, "temporarily_unavailable"},
		"a hostile error": {func(i *issuertest.Issuer) { i.Fail = "\x1b[31m" + issuertest.Canary }, fault.Unauthenticated, "unrecognized error"},
		"HTML":            {func(i *issuertest.Issuer) { i.FailStatus = 502 }, fault.Unreachable, "status 502"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			i, web := newIssuer(t, tc.change)
			_, err := browserSignIn(t, i, web, time.Minute, func(address string) error { visit(t, address); return nil })
			wantFault(t, err, tc.code, tc.message)
		})
	}
	t.Run("timeout", func(t *testing.T) {
		t.Parallel()
		i, web := newIssuer(t)
		_, err := browserSignIn(t, i, web, 50*time.Millisecond, func(string) error { return nil })
		wantFault(t, err, fault.Unauthenticated, "after 50ms", "--device")
	})
	t.Run("no browser", func(t *testing.T) {
		t.Parallel()
		i, web := newIssuer(t)
		_, err := browserSignIn(t, i, web, time.Minute, func(string) error { return errors.New("exit status 3") })
		if !errors.Is(err, ErrNoBrowser) {
			t.Errorf("got %v", err)
		}
	})
	t.Run("no authorization endpoint", func(t *testing.T) {
		t.Parallel()
		i, web := newIssuer(t, func(i *issuertest.Issuer) {
			i.Metadata = func(m map[string]any) { delete(m, "authorization_endpoint") }
		})
		_, err := browserSignIn(t, i, web, time.Second, func(string) error { t.Error("opened"); return nil })
		wantFault(t, err, fault.Unreachable, "does not support browser sign-in")
	})
}

func TestBrowserLogin_Cancellation(t *testing.T) {
	t.Parallel()
	i, web := newIssuer(t)
	p, err := Discover(t.Context(), web, i.URL, "zae")
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancelCause(t.Context())
	_, err = p.BrowserLogin(ctx, BrowserOptions{Timeout: time.Minute, Open: func(string) <-chan error {
		cancel(fault.New(fault.Interrupted, "interrupted"))
		return nil
	}})
	wantFault(t, err, fault.Interrupted)
}

func TestParseClaims(t *testing.T) {
	t.Parallel()
	i, web := newIssuer(t, func(i *issuertest.Issuer) {
		i.Claims = map[string]any{
			"iss": "https://i", "sub": "1", "preferred_username": "ada", "azp": "zae", "realm_access": map[string]any{"roles": []string{"b", "a"}},
		}
	})
	token, err := browserSignIn(t, i, web, time.Minute, func(address string) error { visit(t, address); return nil })
	if err != nil {
		t.Fatal(err)
	}
	c, ok := ParseClaims(token.AccessToken)
	if !ok || c.User != "ada" || c.Subject != "1" || c.Client != "zae" || strings.Join(c.Roles, ",") != "b,a" || c.Expires.IsZero() {
		t.Errorf("%v %+v", ok, c)
	}
	for _, odd := range []string{"", "opaque", "a.b", "a.!.c", "a.e30", "a.bnVsbA.c.d", "a.eyJleHAiOiJ4In0.c", "a.WzFd.c"} {
		if c, ok := ParseClaims(odd); ok && !c.Expires.IsZero() {
			t.Errorf("%q: %+v", odd, c)
		}
	}
}

func FuzzRead(f *testing.F) {
	f.Add("a.eyJleHAiOjFlOTk5fQ.c")
	f.Fuzz(func(_ *testing.T, token string) { ParseClaims(token) })
}
