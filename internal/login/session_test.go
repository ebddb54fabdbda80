package login

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/goleak"
	"golang.org/x/oauth2"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/login/issuertest"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

const instance = "https://media.example.org"

func newIssuer(t *testing.T, change ...func(*issuertest.Issuer)) (*issuertest.Issuer, HTTPConfig) {
	t.Helper()
	i := issuertest.New()
	for _, c := range change {
		c(i)
	}
	transport := &http.Transport{}
	t.Cleanup(func() {
		transport.CloseIdleConnections()
		i.CloseClientConnections()
		i.Close()
	})
	return i, HTTPConfig{Transport: transport, Safe: issuertest.Loopback, Timeout: time.Minute}
}

func wantFault(t *testing.T, err error, code fault.Code, texts ...string) {
	t.Helper()
	if fault.CodeOf(err) != code {
		t.Fatalf("got %q (%v), want %q", fault.CodeOf(err), err, code)
	}
	f := fault.From(err)
	for _, text := range texts {
		if !strings.Contains(f.Message+" "+f.Hint, text) {
			t.Errorf("%q (%q) does not contain %q", f.Message, f.Hint, text)
		}
	}
	if strings.Contains(f.Message+f.Hint, issuertest.Canary) {
		t.Errorf("the error holds a token or the issuer's text: %v", err)
	}
}

// deviceSignIn runs the device flow on a fake clock, so polling takes no real time.
func deviceSignIn(t *testing.T, i *issuertest.Issuer, web HTTPConfig, show func(Prompt)) (token *oauth2.Token, err error) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		web.Transport = &http.Transport{DisableKeepAlives: true} // an idle connection would stop the clock
		var p *Provider
		if p, err = Discover(t.Context(), web, i.URL, "zae"); err != nil {
			t.Fatal(err)
		}
		token, err = p.DeviceLogin(t.Context(), show)
	})
	return token, err
}

func TestDeviceLogin_UsesPKCE(t *testing.T) {
	t.Parallel()
	i, web := newIssuer(t, func(i *issuertest.Issuer) { i.Pending = 1 })
	shown := 0
	token, err := deviceSignIn(t, i, web, func(pr Prompt) {
		shown++
		if pr.Code != "WXYZ-1234" || pr.URL != i.URL+"/activate" || pr.Complete == "" || pr.Expires.IsZero() {
			t.Errorf("prompt %+v", pr)
		}
	})
	if err != nil {
		t.Fatal(err) // the issuer refuses a code without the right verifier
	}
	if shown != 1 || token.AccessToken == "" || token.RefreshToken == "" || token.Expiry.IsZero() {
		t.Errorf("shown %d times, token %v", shown, token.Valid())
	}
}

func TestDeviceLogin_Errors(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		change  func(*issuertest.Issuer)
		code    fault.Code
		message string
	}{
		"refused":           {func(i *issuertest.Issuer) { i.Fail = "access_denied" }, fault.Forbidden, "denied by the issuer"},
		"declined":          {func(i *issuertest.Issuer) { i.Fail = "authorization_declined" }, fault.Forbidden, "denied by the issuer"},
		"too late":          {func(i *issuertest.Issuer) { i.Fail = "expired_token" }, fault.Unauthenticated, "code has expired"},
		"code ended":        {func(i *issuertest.Issuer) { i.Pending, i.CodeLifetime = 99, time.Second }, fault.Unauthenticated, "code has expired"},
		"another error":     {func(i *issuertest.Issuer) { i.Fail = "invalid_client" }, fault.Unauthenticated, "invalid_client"},
		"no offline role":   {func(i *issuertest.Issuer) { i.Fail = "not_allowed" }, fault.Unauthenticated, "the role offline_access"},
		"unknown scope":     {func(i *issuertest.Issuer) { i.Fail = "invalid_scope" }, fault.Unauthenticated, `the scopes "openid profile"`},
		"transient error":   {func(i *issuertest.Issuer) { i.Fail = "temporarily_unavailable" }, fault.Unreachable, "status 400: temporarily_unavailable"},
		"a hostile error":   {func(i *issuertest.Issuer) { i.Fail = "\x1b[31m" + issuertest.Canary }, fault.Unauthenticated, "unrecognized error"},
		"HTML":              {func(i *issuertest.Issuer) { i.FailStatus = 502 }, fault.Unreachable, "status 502"},
		"HTML with success": {func(i *issuertest.Issuer) { i.FailStatus = 200 }, fault.Unreachable, "invalid response"},
		"a closed connection": {func(i *issuertest.Issuer) {
			i.OnToken = func(http.ResponseWriter, *http.Request) bool { panic(http.ErrAbortHandler) }
		}, fault.Unreachable, "cannot reach"},
		"a redirect": {func(i *issuertest.Issuer) {
			i.OnToken = func(w http.ResponseWriter, r *http.Request) bool {
				http.Redirect(w, r, i.URL+"/elsewhere", http.StatusTemporaryRedirect)
				return true
			}
		}, fault.Unreachable, "status 307"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			i, web := newIssuer(t, func(i *issuertest.Issuer) { i.CodeLifetime = 5 * time.Second }, tc.change)
			_, err := deviceSignIn(t, i, web, func(Prompt) {})
			wantFault(t, err, tc.code, tc.message)
		})
	}
}

func TestDeviceLogin_SurvivesOutage(t *testing.T) {
	t.Parallel()
	i, web := newIssuer(t)
	i.SetOnToken(func(w http.ResponseWriter, _ *http.Request) bool {
		i.SetOnToken(nil)
		w.WriteHeader(http.StatusBadGateway)
		return true
	})
	if token, err := deviceSignIn(t, i, web, func(Prompt) {}); err != nil || token.AccessToken == "" {
		t.Errorf("no token: %v", err)
	}
}

func TestRefresh_EndsSessionThatDexExpired(t *testing.T) {
	t.Parallel()
	i, web := newIssuer(t)
	i.SetOnToken(func(w http.ResponseWriter, _ *http.Request) bool {
		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(http.StatusBadRequest)
		_, _ = io.WriteString(w, `{"error":"invalid_request","error_description":"Refresh token expired."}`)
		return true
	})
	b, k := inKeyring(t, i, web, -time.Minute)
	_, err := b.Token(t.Context(), instance)
	wantFault(t, err, fault.Unauthenticated, "has expired")
	if k.size() != 0 {
		t.Error("the session was kept")
	}
}

func TestDeviceLogin_CancelWhilePolling(t *testing.T) {
	t.Parallel()
	i, web := newIssuer(t, func(i *issuertest.Issuer) { i.Pending = 99 })
	p, err := Discover(t.Context(), web, i.URL, "zae")
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancelCause(t.Context())
	_, err = p.DeviceLogin(ctx, func(Prompt) { cancel(fault.New(fault.Interrupted, "interrupted")) })
	wantFault(t, err, fault.Interrupted)
}

func TestDeviceLogin_CancelWhileStarting(t *testing.T) {
	t.Parallel()
	ctx, cancel := context.WithCancelCause(t.Context())
	hang := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		cancel(fault.New(fault.Interrupted, "interrupted"))
		_, _ = io.Copy(io.Discard, r.Body) // otherwise the server misses the disconnect
		<-r.Context().Done()
	}))
	defer hang.Close()
	i, web := newIssuer(t, func(i *issuertest.Issuer) {
		i.Metadata = func(m map[string]any) { m["device_authorization_endpoint"] = hang.URL }
	})
	p, err := Discover(t.Context(), web, i.URL, "zae")
	if err != nil {
		t.Fatal(err)
	}
	_, err = p.DeviceLogin(ctx, func(Prompt) { t.Error("shown") })
	wantFault(t, err, fault.Interrupted)
}

func TestDiscover_RejectsInvalidMetadata(t *testing.T) {
	t.Parallel()
	set := func(key string, value any) func(*issuertest.Issuer) {
		return func(i *issuertest.Issuer) { i.Metadata = func(m map[string]any) { m[key] = value } }
	}
	for name, tc := range map[string]struct {
		change  func(*issuertest.Issuer)
		message string
	}{
		"another name":          {set("issuer", "https://evil.example.org"), "issuer mismatch"},
		"a token endpoint":      {set("token_endpoint", "http://evil.example.org/token"), "an endpoint that is not https"},
		"a device endpoint":     {set("device_authorization_endpoint", "http://evil.example.org/d"), "an endpoint that is not https"},
		"a revocation endpoint": {set("revocation_endpoint", "ftp://x"), "an endpoint that is not https"},
		"a relative endpoint":   {set("token_endpoint", "/token"), "an endpoint that is not https"},
		"no token endpoint":     {set("token_endpoint", ""), "no token endpoint"},
		"malformed document":    {set("issuer", 1), "invalid discovery document"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			i, web := newIssuer(t, tc.change)
			_, err := Discover(t.Context(), web, i.URL, "zae")
			wantFault(t, err, fault.Unreachable, tc.message)
		})
	}
	t.Run("no device endpoint", func(t *testing.T) {
		t.Parallel()
		i, web := newIssuer(t, set("device_authorization_endpoint", ""))
		p, err := Discover(t.Context(), web, i.URL, "zae")
		if err != nil {
			t.Fatal(err)
		}
		_, err = p.DeviceLogin(t.Context(), func(Prompt) { t.Error("shown") })
		wantFault(t, err, fault.Unreachable, "does not support device code sign-in", "zae login --token-stdin")
	})
}

func TestDiscover_RequiresHTTPS(t *testing.T) {
	t.Parallel()
	for _, issuer := range []string{"http://issuer.example.org", "http://127.0.0.1:1", "ftp://x", "", "issuer", "https://u:p@issuer.example.org", "https://i?x"} {
		_, err := Discover(t.Context(), HTTPConfig{}, issuer, "zae")
		wantFault(t, err, fault.Unreachable)
	}
	_, err := Discover(t.Context(), HTTPConfig{}, "https://issuer.example.org", "")
	wantFault(t, err, fault.Unreachable, "no client")
}

func TestDiscover_LimitsRedirectsSizeAndTime(t *testing.T) {
	t.Parallel()
	var visited atomic.Bool
	mux := http.NewServeMux()
	mux.HandleFunc("/r/.well-known/openid-configuration", func(w http.ResponseWriter, r *http.Request) {
		http.Redirect(w, r, "/visited", http.StatusFound)
	})
	mux.HandleFunc("/visited", func(http.ResponseWriter, *http.Request) { visited.Store(true) })
	mux.HandleFunc("/flood/.well-known/openid-configuration", func(w http.ResponseWriter, _ *http.Request) {
		for range 100 {
			if _, err := io.WriteString(w, strings.Repeat(" ", 1<<20)); err != nil {
				return
			}
		}
	})
	mux.HandleFunc("/hang/.well-known/openid-configuration", func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() })
	mux.HandleFunc("/half/.well-known/openid-configuration", func(w http.ResponseWriter, r *http.Request) {
		_, _ = io.WriteString(w, "{")
		_ = http.NewResponseController(w).Flush()
		<-r.Context().Done()
	})
	srv := httptest.NewServer(mux)
	defer srv.Close()
	web := HTTPConfig{Transport: &http.Transport{DisableKeepAlives: true}, Safe: issuertest.Loopback}
	for path, message := range map[string]string{"/r": "status 302", "/flood": "invalid discovery document", "/hang": "timed out", "/half": "timed out"} {
		if web.Timeout = 30 * time.Second; path == "/hang" || path == "/half" {
			web.Timeout = 100 * time.Millisecond
		}
		_, err := Discover(t.Context(), web, srv.URL+path, "zae")
		wantFault(t, err, fault.Unreachable, message)
	}
	if visited.Load() {
		t.Error("the redirect was followed")
	}
}

// stored saves one session with a token that expires after left.
func stored(t *testing.T, i *issuertest.Issuer, web HTTPConfig, left time.Duration) TokenSource {
	t.Helper()
	b := TokenSource{Store: NewStore(filepath.Join(t.TempDir(), "zae")), HTTP: web, Now: time.Now}
	sess := Session{
		Instance: instance, Issuer: i.URL, ClientID: "zae", AccessToken: "old-access", RefreshToken: i.NewSession(),
		Expiry: time.Now().Add(left), SignedIn: time.Now(),
	}
	if _, err := b.Store.Save(t.Context(), sess); err != nil {
		t.Fatal(err)
	}
	return b
}

func TestToken_ReusesValidToken(t *testing.T) {
	t.Parallel()
	i, web := newIssuer(t)
	b := stored(t, i, web, time.Hour)
	i.Close()
	if got, err := b.Token(t.Context(), instance); err != nil || got != "old-access" {
		t.Errorf("got %q, %v", got, err)
	}
}

func TestToken_RefreshesBeforeExpiry(t *testing.T) {
	t.Parallel()
	for _, keep := range []bool{false, true} {
		i, web := newIssuer(t, func(i *issuertest.Issuer) { i.KeepRefresh = keep })
		b := stored(t, i, web, leeway-time.Second)
		for range 2 { // the second time it is fresh
			if got, err := b.Token(t.Context(), instance); err != nil || got == "old-access" {
				t.Fatalf("got %q, %v", got, err)
			}
		}
		sess, _, _ := b.Store.Get(instance)
		if sess.RefreshToken == "" || i.Refreshes() != 1 {
			t.Errorf("refresh token %q after %d refreshes", sess.RefreshToken, i.Refreshes())
		}
	}
}

func TestToken_ReusesShortLivedToken(t *testing.T) {
	t.Parallel()
	i, web := newIssuer(t, func(i *issuertest.Issuer) { i.Lifetime = 100 * time.Second })
	now := time.Now()
	b := stored(t, i, web, -time.Minute)
	b.Now = func() time.Time { return now }
	for _, step := range []struct {
		later time.Duration
		want  int
	}{{0, 1}, {50 * time.Second, 1}, {20 * time.Second, 1}, {29 * time.Second, 2}} {
		now = now.Add(step.later)
		if _, err := b.Token(t.Context(), instance); err != nil {
			t.Fatal(err)
		}
		if i.Refreshes() != step.want {
			t.Errorf("%d refreshes, want %d", i.Refreshes(), step.want)
		}
	}
}

func TestToken_ConcurrentRefresh(t *testing.T) {
	t.Parallel()
	i, web := newIssuer(t, func(i *issuertest.Issuer) {
		i.OnToken = func(http.ResponseWriter, *http.Request) bool { time.Sleep(50 * time.Millisecond); return false }
	})
	b := stored(t, i, web, -time.Minute)
	wantSingleRefresh(t, i, func() TokenSource {
		// A separate store opens its own lock file, like another process.
		return TokenSource{Store: NewStore(filepath.Dir(b.Store.Path())), HTTP: web, Now: time.Now}
	})
}

// wantSingleRefresh checks that eight concurrent callers share one refresh.
func wantSingleRefresh(t *testing.T, i *issuertest.Issuer, another func() TokenSource) {
	t.Helper()
	var wg sync.WaitGroup
	got := make([]string, 8)
	for n := range got {
		wg.Go(func() {
			var err error
			if got[n], err = another().Token(t.Context(), instance); err != nil {
				t.Error(err)
			}
		})
	}
	wg.Wait()
	for _, g := range got {
		if g != got[0] || g == "old-access" {
			t.Errorf("got %q", got)
		}
	}
	if i.Refreshes() != 1 {
		t.Errorf("%d refreshes", i.Refreshes())
	}
}

func TestToken_DeletesRejectedSession(t *testing.T) {
	t.Parallel()
	i, web := newIssuer(t, func(i *issuertest.Issuer) { i.Fail = "invalid_grant" })
	b := stored(t, i, web, -time.Minute)
	_, err := b.Token(t.Context(), instance)
	wantFault(t, err, fault.Unauthenticated, "has expired", "zae login --url "+instance)
	_, err = b.Token(t.Context(), instance)
	wantFault(t, err, fault.Unauthenticated, "not signed in", "zae login --url "+instance)
	if i.Refreshes() != 1 {
		t.Errorf("%d refreshes", i.Refreshes())
	}
}

func TestToken_IssuerUnavailable(t *testing.T) {
	t.Parallel()
	i, web := newIssuer(t, func(i *issuertest.Issuer) { i.FailStatus = 503 })
	b := stored(t, i, web, leeway/2)
	if got, err := b.Token(t.Context(), instance); err != nil || got != "old-access" {
		t.Errorf("a still-valid token was not used: %q, %v", got, err)
	}
	b = stored(t, i, web, -time.Minute)
	_, err := b.Token(t.Context(), instance)
	wantFault(t, err, fault.Unreachable, "status 503")
	if _, ok, _ := b.Store.Get(instance); !ok {
		t.Error("the session was deleted during an issuer outage")
	}
}

func TestToken_ExpiresWithoutRefreshToken(t *testing.T) {
	t.Parallel()
	b := TokenSource{Store: NewStore(t.TempDir()), Now: time.Now}
	sess := Session{Instance: instance, Issuer: "https://i", AccessToken: "a", Expiry: time.Now().Add(leeway / 2)}
	if _, err := b.Store.Save(t.Context(), sess); err != nil {
		t.Fatal(err)
	}
	if got, err := b.Token(t.Context(), instance); err != nil || got != "a" {
		t.Errorf("got %q, %v", got, err)
	}
	sess.Expiry = time.Now().Add(-time.Second)
	if _, err := b.Store.Save(t.Context(), sess); err != nil {
		t.Fatal(err)
	}
	_, err := b.Token(t.Context(), instance)
	wantFault(t, err, fault.Unauthenticated, "has expired")
}

func TestToken_SavesInterruptedRefresh(t *testing.T) {
	t.Parallel()
	ctx, cancel := context.WithCancelCause(t.Context())
	i, web := newIssuer(t, func(i *issuertest.Issuer) {
		i.OnToken = func(http.ResponseWriter, *http.Request) bool {
			cancel(fault.New(fault.Interrupted, "interrupted"))
			time.Sleep(20 * time.Millisecond)
			return false
		}
	})
	b := stored(t, i, web, -time.Minute)
	b.Grace = time.Minute
	before, _, _ := b.Store.Get(instance)
	_, err := b.Token(ctx, instance)
	wantFault(t, err, fault.Interrupted)
	after, _, _ := b.Store.Get(instance)
	if after.RefreshToken == before.RefreshToken || after.AccessToken == before.AccessToken {
		t.Error("the renewed session was lost: its refresh token is spent")
	}
}

func TestToken_IgnoresRedirects(t *testing.T) {
	t.Parallel()
	var visited atomic.Bool
	other := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { visited.Store(true) }))
	defer other.Close()
	i, web := newIssuer(t)
	i.OnToken = func(w http.ResponseWriter, r *http.Request) bool {
		http.Redirect(w, r, other.URL, http.StatusPermanentRedirect)
		return true
	}
	b := stored(t, i, web, -time.Minute)
	_, err := b.Token(t.Context(), instance)
	wantFault(t, err, fault.Unreachable)
	if visited.Load() {
		t.Error("the redirect was followed")
	}
}

func TestRevoke(t *testing.T) {
	t.Parallel()
	i, web := newIssuer(t)
	p, err := Discover(t.Context(), web, i.URL, "zae")
	if err != nil {
		t.Fatal(err)
	}
	if err := p.Revoke(t.Context(), Session{RefreshToken: "r", AccessToken: "a"}); err != nil {
		t.Error(err)
	}
	if err := p.Revoke(t.Context(), Session{AccessToken: "a"}); err != nil {
		t.Error(err)
	}
	if got := fmt.Sprint(i.Revoked()); got != "[r a]" {
		t.Errorf("revoked %s", got)
	}
}

func TestStore_OwnerOnlyPermissions(t *testing.T) {
	t.Parallel()
	s := NewStore(filepath.Join(t.TempDir(), "a", "zae"))
	for range 2 {
		if _, err := s.Save(t.Context(), Session{Instance: instance, Issuer: "i", AccessToken: "x"}); err != nil {
			t.Fatal(err)
		}
	}
	for path, want := range map[string]fs.FileMode{s.Path(): 0o600, filepath.Dir(s.Path()): 0o700 | fs.ModeDir} {
		info, err := os.Stat(path)
		if err != nil || info.Mode() != want {
			t.Errorf("%s: %v, %v", path, info.Mode(), err)
		}
	}
	names, _ := os.ReadDir(filepath.Dir(s.Path()))
	if len(names) != 2 { // the sessions and the lock
		t.Errorf("left %v", names)
	}
}

func TestStore_TightensPermissions(t *testing.T) {
	t.Parallel()
	s := NewStore(t.TempDir())
	if _, err := s.Save(t.Context(), Session{Instance: instance, Issuer: "i"}); err != nil {
		t.Fatal(err)
	}
	if err := os.Chmod(s.Path(), 0o644); err != nil {
		t.Fatal(err)
	}
	if _, err := s.Save(t.Context(), Session{Instance: instance, Issuer: "i"}); err != nil {
		t.Fatal(err)
	}
	if info, err := os.Stat(s.Path()); err != nil || info.Mode().Perm() != 0o600 {
		t.Errorf("%v, %v", info.Mode(), err)
	}
}

func TestStore_KeysByInstanceAndIssuer(t *testing.T) {
	t.Parallel()
	s := NewStore(t.TempDir())
	now := time.Now()
	for n, sess := range []Session{
		{Instance: instance, Issuer: "a", AccessToken: "1"},
		{Instance: instance, Issuer: "b", AccessToken: "2"},
		{Instance: "https://other", Issuer: "a", AccessToken: "3"},
		{Instance: instance, Issuer: "a", AccessToken: "4"},
	} {
		sess.SignedIn = now.Add(time.Duration(n) * time.Second)
		if _, err := s.Save(t.Context(), sess); err != nil {
			t.Fatal(err)
		}
	}
	if sess, ok, err := s.Get(instance); err != nil || !ok || sess.AccessToken != "4" {
		t.Errorf("got %+v, %v, %v", sess, ok, err)
	}
	deleted, err := s.Delete(t.Context(), instance)
	if err != nil || len(deleted) != 2 {
		t.Errorf("deleted %d, %v", len(deleted), err)
	}
	if _, ok, _ := s.Get(instance); ok {
		t.Error("still there")
	}
	if sess, ok, _ := s.Get("https://other"); !ok || sess.AccessToken != "3" {
		t.Error("another instance's session is gone")
	}
	if deleted, err := s.Delete(t.Context(), instance); err != nil || len(deleted) != 0 {
		t.Errorf("deleted %d, %v", len(deleted), err)
	}
}

func TestStore_DeleteCreatesNoDirectory(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "zae")
	if _, err := NewStore(dir).Delete(t.Context(), instance); err != nil {
		t.Error(err)
	}
	if _, err := os.Stat(dir); !os.IsNotExist(err) {
		t.Errorf("%v", err)
	}
}

func TestStore_PreservesCorruptFile(t *testing.T) {
	t.Parallel()
	for _, text := range []string{"{", "[]", `{"sessions":[{"accessToken":"` + issuertest.Canary + `"`, strings.Repeat("x", maxStore+1)} {
		s := NewStore(t.TempDir())
		if err := os.WriteFile(s.Path(), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
		_, _, err := s.Get(instance)
		wantFault(t, err, fault.Unauthenticated, s.Path(), "sign in again")
		_, err = s.Save(t.Context(), Session{})
		wantFault(t, err, fault.Unauthenticated)
		if now, _ := os.ReadFile(s.Path()); string(now) != text {
			t.Error("it was overwritten")
		}
	}
}

func TestStore_CancelWhileLocked(t *testing.T) {
	t.Parallel()
	s := NewStore(t.TempDir())
	ctx, cancel := context.WithCancelCause(t.Context())
	err := s.edit(t.Context(), false, func(document) error {
		cancel(fault.New(fault.Interrupted, "interrupted"))
		_, err := NewStore(s.dir).Save(ctx, Session{})
		return err
	})
	wantFault(t, err, fault.Interrupted)
}

func TestStore_FileFormat(t *testing.T) {
	t.Parallel()
	text, err := json.Marshal(document{[]Session{{Instance: "i", Issuer: "s", ClientID: "c", AccessToken: "a", RefreshToken: "r"}}})
	want := `{"sessions":[{"instance":"i","issuer":"s","clientId":"c","accessToken":"a","refreshToken":"r","signedIn":"0001-01-01T00:00:00Z"}]}`
	if err != nil || string(text) != want {
		t.Errorf("got %s, %v", text, err)
	}
}
