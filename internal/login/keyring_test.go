package login

import (
	"context"
	"errors"
	"net/http"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/login/issuertest"
)

// fakeKeyring is an in-memory keyring that can fail or hang.
type fakeKeyring struct {
	mu     sync.Mutex
	items  map[string]string
	calls  int
	refuse error
	limit  int           // of an entry's size, if not zero
	hang   chan struct{} // calls wait until it is closed
}

func newFakeKeyring() *fakeKeyring { return &fakeKeyring{items: map[string]string{}} }

func (k *fakeKeyring) call() error {
	k.mu.Lock()
	k.calls++
	silent, refuse := k.hang, k.refuse
	k.mu.Unlock()
	if silent != nil {
		<-silent
	}
	return refuse
}

func (k *fakeKeyring) Get(account string) (string, error) {
	if err := k.call(); err != nil {
		return "", err
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	text, ok := k.items[account]
	if !ok {
		return "", ErrNoItem
	}
	return text, nil
}

func (k *fakeKeyring) Set(account, secret string) error {
	if err := k.call(); err != nil {
		return err
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.limit > 0 && len(secret) > k.limit {
		return ErrTooBig
	}
	k.items[account] = secret
	return nil
}

func (k *fakeKeyring) Delete(account string) error {
	if err := k.call(); err != nil {
		return err
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	if _, ok := k.items[account]; !ok {
		return ErrNoItem
	}
	delete(k.items, account)
	return nil
}

func (k *fakeKeyring) set(change func()) {
	k.mu.Lock()
	defer k.mu.Unlock()
	change()
}

func (k *fakeKeyring) text() string {
	k.mu.Lock()
	defer k.mu.Unlock()
	var all strings.Builder
	for _, text := range k.items {
		all.WriteString(text)
	}
	return all.String()
}

func (k *fakeKeyring) size() int {
	k.mu.Lock()
	defer k.mu.Unlock()
	return len(k.items)
}

// inKeyring stores one session in a keyring, with a token that expires after left.
func inKeyring(t *testing.T, i *issuertest.Issuer, web HTTPConfig, left time.Duration) (TokenSource, *fakeKeyring) {
	t.Helper()
	return inKeyringAt(t, i, web, filepath.Join(t.TempDir(), "zae"), left)
}

func inKeyringAt(t *testing.T, i *issuertest.Issuer, web HTTPConfig, dir string, left time.Duration) (TokenSource, *fakeKeyring) {
	t.Helper()
	k := newFakeKeyring()
	b := TokenSource{Store: NewStore(dir).WithKeyring(k, time.Minute), HTTP: web, Now: time.Now}
	at, err := b.Store.Save(t.Context(), Session{
		Instance: instance, Issuer: i.URL, ClientID: "zae", AccessToken: "old-access", RefreshToken: i.NewSession(),
		Expiry: time.Now().Add(left), SignedIn: time.Now(),
	})
	if err != nil || at != (Location{}) || k.size() != 1 {
		t.Fatalf("saved at %+v, %v", at, err)
	}
	return b, k
}

func fileText(t *testing.T, s *Store) string {
	t.Helper()
	text, err := os.ReadFile(s.Path())
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func TestKeyring_KeepsTokensOutOfFile(t *testing.T) {
	t.Parallel()
	i, web := newIssuer(t)
	b, k := inKeyring(t, i, web, -time.Minute)
	for range 2 { // the first call refreshes, the second reuses the token
		if got, err := b.Token(t.Context(), instance); err != nil || got == "old-access" {
			t.Fatalf("got %q, %v", got, err)
		}
	}
	if text := fileText(t, b.Store); strings.Contains(text, issuertest.Canary) || strings.Contains(text, "old-access") || i.Refreshes() != 1 {
		t.Errorf("after %d refreshes the file holds %s", i.Refreshes(), text)
	}
	deleted, err := b.Store.Delete(t.Context(), instance)
	if err != nil || len(deleted) != 1 || deleted[0].RefreshToken == "" || k.size() != 0 {
		t.Errorf("deleted %d, %v; %d items left", len(deleted), err, k.size())
	}
}

func TestKeyring_KeepsRefreshTokenOfLargeSession(t *testing.T) {
	t.Parallel()
	i, web := newIssuer(t, func(i *issuertest.Issuer) { i.Claims = map[string]any{"roles": strings.Repeat("r", 3000)} })
	b, k := inKeyring(t, i, web, -time.Minute)
	k.limit = 2560
	for range 2 {
		if got, err := b.Token(t.Context(), instance); err != nil || len(got) < k.limit {
			t.Fatalf("got %q, %v", got, err)
		}
	}
	if text := fileText(t, b.Store); strings.Contains(text, "refresh-") || !strings.Contains(k.text(), "refresh-") || i.Refreshes() != 1 {
		t.Errorf("after %d refreshes the file holds %s and the keyring %s", i.Refreshes(), text, k.text())
	}
}

func TestKeyring_OpensReleasedFormat(t *testing.T) {
	t.Parallel()
	const entry = `{"instance":"` + instance + `","issuer":"i","clientId":"zae","inKeyring":true,"signedIn":"2026-01-01T00:00:00Z","accessToken":`
	k := newFakeKeyring()
	s := NewStore(t.TempDir()).WithKeyring(k, time.Minute)
	k.items[s.account(Session{Instance: instance, Issuer: "i"})] = entry + `"a","refreshToken":"r"}`
	if err := os.WriteFile(s.Path(), []byte(`{"sessions":[`+entry+`""}]}`), 0o600); err != nil {
		t.Fatal(err)
	}
	if got, err := (TokenSource{Store: s, Now: time.Now}).Token(t.Context(), instance); err != nil || got != "a" {
		t.Errorf("got %q, %v", got, err)
	}
}

func TestKeyring_UnusedForFileSessions(t *testing.T) {
	t.Parallel()
	k := newFakeKeyring()
	s := NewStore(t.TempDir())
	sess := Session{Instance: instance, Issuer: "i", AccessToken: "a", Expiry: time.Now().Add(time.Hour)}
	if _, err := s.Save(t.Context(), sess); err != nil {
		t.Fatal(err)
	}
	b := TokenSource{Store: s.WithKeyring(k, time.Minute), Now: time.Now}
	if got, err := b.Token(t.Context(), instance); err != nil || got != "a" {
		t.Errorf("got %q, %v", got, err)
	}
	_, err := b.Token(t.Context(), "https://other")
	wantFault(t, err, fault.Unauthenticated, "not signed in")
	if _, err := b.Store.List(); err != nil {
		t.Error(err)
	}
	if _, err := b.Store.Delete(t.Context(), instance); err != nil {
		t.Error(err)
	}
	if k.calls != 0 {
		t.Errorf("%d keyring calls", k.calls)
	}
	if at, err := b.Store.FileOnly().Save(t.Context(), sess); err != nil || at.File == "" || k.calls != 0 {
		t.Errorf("saved at %+v, %v, after %d calls", at, err, k.calls)
	}
}

func TestKeyring_FallsBackToFile(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		change  func(*fakeKeyring)
		message string
	}{
		"refuses": {func(k *fakeKeyring) { k.refuse = errors.New("locked " + issuertest.Canary) }, "access denied"},
		"too big": {func(k *fakeKeyring) { k.refuse = ErrTooBig }, "size limit"},
		"hangs":   {func(k *fakeKeyring) { k.hang = make(chan struct{}) }, "timed out after 50ms"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			k, wait := newFakeKeyring(), time.Minute
			tc.change(k)
			if k.hang != nil {
				defer close(k.hang)
				wait = 50 * time.Millisecond
			}
			s := NewStore(t.TempDir()).WithKeyring(k, wait)
			start := time.Now()
			at, err := s.Save(t.Context(), Session{Instance: instance, Issuer: "i", AccessToken: "a"})
			if err != nil || at.File != s.Path() || !strings.Contains(at.FallbackReason, tc.message) {
				t.Errorf("saved at %+v, %v", at, err)
			}
			if sess, ok, err := s.Get(instance); err != nil || !ok || sess.InKeyring || sess.AccessToken != "a" {
				t.Errorf("the file has %+v, %v", sess, err)
			}
			if took := time.Since(start); took > 30*time.Second {
				t.Errorf("it took %s", took)
			}
		})
	}
}

func TestKeyring_TimesOutOnce(t *testing.T) {
	t.Parallel()
	i, web := newIssuer(t)
	b, k := inKeyring(t, i, web, time.Hour)
	k.set(func() { k.hang = make(chan struct{}) })
	defer close(k.hang)
	b.Store = NewStore(b.Store.dir).WithKeyring(k, 50*time.Millisecond)
	before := k.calls
	for range 3 {
		_, err := b.Token(t.Context(), instance)
		wantFault(t, err, fault.Unauthenticated, "timed out after 50ms", "ZAE_SESSIONS=file", "ZAE_TOKEN")
	}
	_, err := b.Store.Delete(t.Context(), instance)
	wantFault(t, err, fault.Unauthenticated, "timed out")
	if _, ok, _ := b.Store.Get(instance); !ok {
		t.Error("a session that is still in the keyring was forgotten")
	}
	for called := false; !called; runtime.Gosched() { // the abandoned call may not have started yet
		k.set(func() { called = k.calls > before })
	}
	if k.calls != before+1 {
		t.Errorf("%d keyring calls", k.calls-before)
	}
}

func TestKeyring_Cancellation(t *testing.T) {
	t.Parallel()
	i, web := newIssuer(t)
	b, k := inKeyring(t, i, web, time.Hour)
	k.set(func() { k.hang = make(chan struct{}) })
	defer close(k.hang)
	ctx, cancel := context.WithCancelCause(t.Context())
	time.AfterFunc(20*time.Millisecond, func() { cancel(fault.New(fault.Interrupted, "interrupted")) })
	_, err := b.Token(ctx, instance)
	wantFault(t, err, fault.Interrupted)
}

// A refresh invalidates the old refresh token, so the new one must be saved somewhere.
func TestKeyring_FailureDuringRefreshKeepsSession(t *testing.T) {
	t.Parallel()
	i, web := newIssuer(t)
	b, k := inKeyring(t, i, web, -time.Minute)
	i.OnToken = func(http.ResponseWriter, *http.Request) bool {
		k.set(func() { k.refuse = errors.New("locked") })
		return false
	}
	var moved []Location
	b.OnFileFallback = func(p Location) { moved = append(moved, p) }
	for range 2 {
		if got, err := b.Token(t.Context(), instance); err != nil || got == "old-access" {
			t.Fatalf("got %q, %v", got, err)
		}
	}
	sess, _, err := b.Store.Get(instance)
	if err != nil || sess.InKeyring || sess.RefreshToken == "" || len(moved) != 1 || moved[0].File != b.Store.Path() || i.Refreshes() != 1 {
		t.Errorf("%+v, %v, reported %+v, %d refreshes", sess, err, moved, i.Refreshes())
	}
}

func TestKeyring_MissingOrCorruptEntry(t *testing.T) {
	t.Parallel()
	i, web := newIssuer(t)
	b, k := inKeyring(t, i, web, time.Hour)
	k.set(func() { clear(k.items) })
	_, err := b.Token(t.Context(), instance)
	wantFault(t, err, fault.Unauthenticated, "no longer in the keyring", "zae login")
	k.set(func() {
		k.items[b.Store.account(Session{Instance: instance, Issuer: i.URL})] = `{"instance":"` + issuertest.Canary
	})
	_, err = b.Token(t.Context(), instance)
	wantFault(t, err, fault.Unauthenticated, "not a valid session", "zae login")
	if deleted, err := b.Store.Delete(t.Context(), instance); err != nil || len(deleted) != 1 || k.size() != 0 {
		t.Errorf("deleted %d, %v; %d left", len(deleted), err, k.size())
	}
	_, err = TokenSource{Store: NewStore(b.Store.dir), Now: time.Now}.Token(t.Context(), instance)
	wantFault(t, err, fault.Unauthenticated, "not signed in")
}

func TestKeyring_Unavailable(t *testing.T) {
	t.Parallel()
	i, web := newIssuer(t)
	b, _ := inKeyring(t, i, web, time.Hour)
	b.Store = NewStore(b.Store.dir)
	_, err := b.Token(t.Context(), instance)
	wantFault(t, err, fault.Unauthenticated, "no keyring is available", "ZAE_SESSIONS=file")
}

func TestKeyring_DeletesExpiredSession(t *testing.T) {
	t.Parallel()
	i, web := newIssuer(t, func(i *issuertest.Issuer) { i.Fail = "invalid_grant" })
	b, k := inKeyring(t, i, web, -time.Minute)
	_, err := b.Token(t.Context(), instance)
	wantFault(t, err, fault.Unauthenticated, "has expired")
	if k.size() != 0 || !errors.Is(err, ErrExpired) {
		t.Errorf("%d left, %v", k.size(), err)
	}
}

func TestKeyring_ConcurrentRefresh(t *testing.T) {
	t.Parallel()
	i, web := newIssuer(t)
	b, k := inKeyring(t, i, web, -time.Minute)
	wantSingleRefresh(t, i, func() TokenSource {
		return TokenSource{Store: NewStore(b.Store.dir).WithKeyring(k, time.Minute), HTTP: web, Now: time.Now}
	})
}

func TestKeyring_SeparatesStores(t *testing.T) {
	t.Parallel()
	k := newFakeKeyring()
	sess := Session{Instance: instance, Issuer: "i", AccessToken: "a"}
	for range 2 {
		if _, err := NewStore(t.TempDir()).WithKeyring(k, time.Minute).Save(t.Context(), sess); err != nil {
			t.Fatal(err)
		}
	}
	if k.size() != 2 {
		t.Errorf("%d items", k.size())
	}
}

func TestKeyring_RequiresSessionBus(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		goos, address, there string
		want                 bool
	}{
		{"darwin", "", "", true},
		{"windows", "", "", true},
		{"linux", "", "", false}, // the library would start a bus of its own
		{"linux", "autolaunch:", "", false},
		{"linux", "unix:path=/x", "", true},
		{"linux", "", "/run/user/7/bus", true},
		{"linux", "", "/run/user/8/bus", false},
		{"freebsd", "", "/run/user/7/dbus-session", true},
		{"plan9", "unix:path=/x", "", false},
	} {
		env := func(string) (string, bool) { return tc.address, tc.address != "" }
		if got := keyringAvailable(env, tc.goos, 7, func(path string) bool { return path == tc.there }); got != tc.want {
			t.Errorf("%+v: %v", tc, got)
		}
	}
}

func TestSave_LockedKeyring(t *testing.T) {
	t.Parallel()
	for _, interrupted := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			k := newFakeKeyring()
			k.hang = make(chan struct{})
			time.AfterFunc(40*time.Second, func() { close(k.hang) })
			ctx, cancel := context.WithCancel(t.Context())
			defer cancel()
			if interrupted {
				time.AfterFunc(10*time.Second, cancel)
			}

			var notices atomic.Int32
			s := NewStore(t.TempDir()).WithKeyring(k, KeyringTimeout)
			s.WaitForUnlock(func() { notices.Add(1) })
			_, err := s.Save(ctx, Session{Instance: "https://a", RefreshToken: "c4n4ry"})
			<-k.hang

			if (err != nil) != interrupted || notices.Load() != 1 {
				t.Errorf("interrupted %t: got %v after %d notices", interrupted, err, notices.Load())
			}
			if file, _ := os.ReadFile(s.Path()); strings.Contains(string(file), "c4n4ry") {
				t.Errorf("interrupted %t: the token is in the file", interrupted)
			}
		})
	}
}

func TestToken_CacheFollowsTheSession(t *testing.T) {
	t.Parallel()
	const instance = "https://a"
	k := newFakeKeyring()
	b := TokenSource{Store: NewStore(t.TempDir()).WithKeyring(k, time.Minute), Now: time.Now}.WithCache()

	for i, want := range []string{"first", "second"} {
		sess := Session{Instance: instance, AccessToken: want, SignedIn: time.Unix(int64(i), 0)}
		if _, err := b.Store.Save(t.Context(), sess); err != nil {
			t.Fatal(err)
		}

		k.calls = 0
		for range 3 {
			if got, err := b.Token(t.Context(), instance); got != want || k.calls != 1 {
				t.Errorf("got %q, %v after %d reads, want %q after one", got, err, k.calls, want)
			}
		}
	}

	if _, err := b.Store.Delete(t.Context(), instance); err != nil {
		t.Fatal(err)
	}
	if _, err := b.Token(t.Context(), instance); !errors.Is(err, ErrNoSession) {
		t.Errorf("after a logout: got %v", err)
	}
}
