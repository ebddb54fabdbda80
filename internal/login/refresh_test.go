package login

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/login/issuertest"
)

func respondWith(status int, code string) func(*issuertest.Issuer) {
	return func(i *issuertest.Issuer) { i.OnToken = issuertest.ErrorResponse(status, code) }
}

func TestRefresh_OnlyInvalidGrantEndsSession(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		status  int
		code    string
		want    fault.Code
		ends    bool
		message string
	}{
		{400, "invalid_grant", fault.Unauthenticated, true, "has expired"},
		{401, "invalid_grant", fault.Unauthenticated, true, "has expired"},
		{503, "temporarily_unavailable", fault.Unreachable, false, "status 503: temporarily_unavailable"},
		{400, "temporarily_unavailable", fault.Unreachable, false, "try again later"},
		{500, "server_error", fault.Unreachable, false, "server_error"},
		{400, "server_error", fault.Unreachable, false, "server_error"},
		{429, "slow_down", fault.Unreachable, false, "slow_down"},
		{400, "slow_down", fault.Unreachable, false, "slow_down"},
		{429, "too_many", fault.Unreachable, false, "status 429"},
		{500, "invalid_grant", fault.Unreachable, false, "status 500"},
		{502, "invalid_grant", fault.Unreachable, false, "status 502"},
		{403, "invalid_grant", fault.Unreachable, false, "status 403"},
		{200, "invalid_grant", fault.Unreachable, false, "zae login --url " + instance},
		{200, "invalid_client", fault.Unreachable, false, "status 200"},
		{503, "invalid_client", fault.Unreachable, false, "status 503"},
		{400, "invalid_request", fault.Unauthenticated, false, "the session was kept"},
		{401, "invalid_client", fault.Unauthenticated, false, "zae login --url " + instance},
		{400, "unauthorized_client", fault.Unauthenticated, false, "client zae"},
		{400, "unsupported_grant_type", fault.Unauthenticated, false, "unsupported_grant_type"},
		{403, "access_denied", fault.Unauthenticated, false, "access_denied"},
		{400, "expired_token", fault.Unauthenticated, false, "expired_token"},
		{400, "because " + issuertest.Canary, fault.Unauthenticated, false, "unrecognized error"},
	} {
		t.Run(fmt.Sprint(tc.status, " ", tc.code), func(t *testing.T) {
			t.Parallel()
			i, web := newIssuer(t, respondWith(tc.status, tc.code))
			b := stored(t, i, web, -time.Minute)
			before := fileText(t, b.Store)
			_, err := b.Token(t.Context(), instance)
			wantFault(t, err, tc.want, tc.message)
			if errors.Is(err, ErrExpired) != tc.ends {
				t.Errorf("ended: %v", errors.Is(err, ErrExpired))
			}
			if kept := fileText(t, b.Store) == before; kept == tc.ends {
				t.Errorf("session unchanged: %v", kept)
			}
			wantNoTempFiles(t, b.Store)
			if tc.ends {
				return
			}
			i.SetOnToken(nil)
			if got, err := b.Token(t.Context(), instance); err != nil || got == "old-access" {
				t.Errorf("afterwards got %q, %v", got, err)
			}
		})
	}
}

func TestRefresh_FallsBackToValidToken(t *testing.T) {
	t.Parallel()
	for _, code := range []string{"temporarily_unavailable", "invalid_client"} {
		i, web := newIssuer(t, respondWith(400, code))
		b := stored(t, i, web, leeway/2)
		if got, err := b.Token(t.Context(), instance); err != nil || got != "old-access" {
			t.Errorf("%s: got %q, %v", code, got, err)
		}
	}
}

// wantNoTempFiles fails if the store left temporary files behind.
func wantNoTempFiles(t *testing.T, s *Store) {
	t.Helper()
	names, err := filepath.Glob(s.Path() + ".*")
	if err != nil || len(names) > 0 {
		t.Errorf("left %v, %v", names, err)
	}
}

func TestRefresh_RemovesStaleTempFiles(t *testing.T) {
	t.Parallel()
	i, web := newIssuer(t)
	b := stored(t, i, web, -time.Minute)
	left := b.Store.Path() + ".tmp-1234567890" // left by a killed process
	long := time.Now().Add(-2 * time.Minute)
	if err := errors.Join(os.WriteFile(left, []byte("{}"), 0o600), os.Chtimes(left, long, long)); err != nil {
		t.Fatal(err)
	}
	if _, err := b.Token(t.Context(), instance); err != nil || i.Refreshes() != 1 {
		t.Fatalf("after %d refreshes: %v", i.Refreshes(), err)
	}
	wantNoTempFiles(t, b.Store)
}

func TestRefresh_ReportsSaveFailure(t *testing.T) {
	t.Parallel()
	i, web := newIssuer(t, func(i *issuertest.Issuer) { i.Lifetime = 20 * time.Second })
	b := stored(t, i, web, -time.Minute)
	now := time.Now()
	b.Now = func() time.Time { return now }
	var reported []string
	b.OnSaveError = func(of string, why error) { reported = append(reported, of+": "+why.Error()) }
	old := fileText(t, b.Store)
	breakDisk := func(http.ResponseWriter, *http.Request) bool {
		_ = os.Remove(b.Store.Path())
		if err := os.MkdirAll(filepath.Join(b.Store.Path(), "in the way"), 0o700); err != nil {
			t.Error(err)
		}
		return false
	}
	i.SetOnToken(breakDisk)
	first, err := b.Token(t.Context(), instance)
	if err != nil || first == "old-access" {
		t.Fatalf("got %q, %v", first, err)
	}
	if len(reported) != 1 || !strings.HasPrefix(reported[0], instance+": ") || strings.Contains(reported[0], issuertest.Canary) || strings.Contains(reported[0], "\n") {
		t.Errorf("reported %q", reported)
	}
	// Commands get the token again for every request.
	if again, err := b.Token(t.Context(), instance); err != nil || again != first || i.Refreshes() != 1 {
		t.Errorf("then got %q, %v, after %d refreshes", again, err, i.Refreshes())
	}
	// Once the file is restored, the in-memory refresh token is used, not the stale one on disk.
	if err := errors.Join(os.RemoveAll(b.Store.Path()), os.WriteFile(b.Store.Path(), []byte(old), 0o600)); err != nil {
		t.Fatal(err)
	}
	i.SetOnToken(nil)
	now = now.Add(time.Minute)
	if got, err := b.Token(t.Context(), instance); err != nil || got == first || len(reported) != 1 {
		t.Errorf("after a minute got %q, %v, reported %q", got, err, reported)
	}
	fresh := TokenSource{Store: NewStore(b.Store.dir), HTTP: web, Now: b.Now}
	if got, err := fresh.Token(t.Context(), instance); err != nil || i.Refreshes() != 3 { // the saved refresh token is valid
		t.Errorf("another process got %q, %v, after %d refreshes", got, err, i.Refreshes())
	}
	wantNoTempFiles(t, b.Store)
}

// blockTokenEndpoint signals each token request on requested and blocks it until release is closed.
func blockTokenEndpoint(i *issuertest.Issuer) (requested, release chan struct{}) {
	requested, release = make(chan struct{}, 8), make(chan struct{})
	i.OnToken = func(_ http.ResponseWriter, r *http.Request) bool {
		body, _ := io.ReadAll(r.Body) // otherwise the server misses the disconnect
		requested <- struct{}{}
		select {
		case <-release:
			r.Body = io.NopCloser(strings.NewReader(string(body)))
			return false
		case <-r.Context().Done():
			return true
		}
	}
	return requested, release
}

func TestRefresh_GracePeriod(t *testing.T) {
	t.Parallel()
	for name, cause := range map[string]error{
		"interrupted": fault.New(fault.Interrupted, "interrupted"), "terminated": fault.New(fault.Terminated, "terminated"),
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			i, web := newIssuer(t)
			web.Timeout = 2 * time.Minute
			requested, _ := blockTokenEndpoint(i)
			b := stored(t, i, web, -time.Minute)
			before := fileText(t, b.Store)
			b.Grace = 100 * time.Millisecond
			reported := make(chan string, 1)
			b.OnGracePeriod = func(issuer string, timeout time.Duration) { reported <- fmt.Sprint(issuer, timeout) }
			ctx, cancel := context.WithCancelCause(t.Context())
			go func() { <-requested; cancel(cause) }()
			start := time.Now()
			_, err := b.Token(ctx, instance)
			wantFault(t, err, fault.CodeOf(cause), name)
			if took := time.Since(start); took > time.Minute {
				t.Errorf("it took %s", took)
			}
			if got := <-reported; got != i.URL+"100ms" {
				t.Errorf("reported %q", got)
			}
			if fileText(t, b.Store) != before {
				t.Error("the session was changed")
			}
			wantNoTempFiles(t, b.Store)
		})
	}
}

func TestRefresh_ConcurrentLogout(t *testing.T) {
	t.Parallel()
	i, web := newIssuer(t)
	requested, release := blockTokenEndpoint(i)
	b := stored(t, i, web, -time.Minute)
	got := make(chan error, 1)
	go func() { _, err := b.Token(t.Context(), instance); got <- err }()
	<-requested
	other := NewStore(b.Store.dir)
	other.refreshWait = 50 * time.Millisecond
	start := time.Now()
	deleted, err := other.Delete(t.Context(), instance)
	if err != nil || len(deleted) != 1 || time.Since(start) > 20*time.Second {
		t.Fatalf("deleted %d after %s, %v", len(deleted), time.Since(start), err)
	}
	close(release)
	wantFault(t, <-got, fault.Unauthenticated, "not signed in")
	if _, ok, err := other.Get(instance); ok || err != nil {
		t.Errorf("the refresh restored the session: %v", err)
	}
	if revoked := i.Revoked(); len(revoked) != 1 || slices.Contains(revoked, deleted[0].RefreshToken) {
		t.Errorf("revoked %d tokens, want only the refreshed one", len(revoked))
	}
	wantNoTempFiles(t, other)
}

func TestRefresh_ConcurrentLogin(t *testing.T) {
	t.Parallel()
	i, web := newIssuer(t)
	requested, release := blockTokenEndpoint(i)
	b := stored(t, i, web, -time.Minute)
	type answer struct {
		token string
		err   error
	}
	got := make(chan answer, 1)
	go func() { token, err := b.Token(t.Context(), instance); got <- answer{token, err} }()
	<-requested
	sess := Session{Instance: instance, Issuer: i.URL, ClientID: "zae", AccessToken: "newer", Expiry: time.Now().Add(time.Hour), SignedIn: time.Now()}
	if _, err := NewStore(b.Store.dir).Save(t.Context(), sess); err != nil {
		t.Fatal(err)
	}
	close(release)
	if g := <-got; g.err != nil || g.token != "newer" || len(i.Revoked()) != 0 {
		t.Errorf("got %q, %v; %d revoked", g.token, g.err, len(i.Revoked()))
	}
}
