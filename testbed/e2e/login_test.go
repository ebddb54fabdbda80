package e2e

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/oidc"
	"zaentrum.io/zae/testbed/stack"
)

// oidcHarness is a harness with its own OpenID provider.
type oidcHarness struct {
	*harness
	provider *oidc.Provider
	log      *syncBuffer
}

// count returns the number of lines that contain text.
func (b *syncBuffer) count(text string) int {
	n := 0
	for line := range strings.Lines(b.String()) {
		if strings.Contains(line, text) {
			n++
		}
	}
	return n
}

func newOIDCHarness(t *testing.T, o oidc.Options, api ...string) *oidcHarness {
	t.Helper()
	return newOIDCHarnessWith(t, o, options{apiArgs: api})
}

func newOIDCHarnessWith(t *testing.T, o oidc.Options, opts options) *oidcHarness {
	t.Helper()
	log := new(syncBuffer)
	o.Log = log
	p, err := oidc.Serve(context.Background(), o)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := p.Stop(0); err != nil {
			t.Error(err)
		}
	})
	opts.apiArgs = append(opts.apiArgs, "--issuer", p.Issuer())
	return &oidcHarness{harness: newHarnessWith(t, opts), provider: p, log: log}
}

// signIn runs zae login, passes each line of stderr to onLine, and checks the exit code.
func (h *oidcHarness) signIn(exit int, env []string, onLine func(line string), args ...string) stack.Result {
	h.Helper()
	cmd := exec.CommandContext(h.ctx, h.Binary(), append([]string{"login"}, args...)...)
	cmd.Env = append(h.Env(), env...)
	var stdout bytes.Buffer
	cmd.Stdout = &stdout
	pipe, err := cmd.StderrPipe()
	h.must(err)
	h.must(cmd.Start())
	var stderr strings.Builder
	lines := bufio.NewScanner(pipe)
	for lines.Scan() {
		fmt.Fprintln(&stderr, lines.Text())
		onLine(lines.Text())
	}
	var ee *exec.ExitError
	if err := cmd.Wait(); err != nil && !errors.As(err, &ee) {
		h.Fatal(err)
	}
	r := stack.Result{Args: cmd.Args[1:], Exit: cmd.ProcessState.ExitCode(), Stdout: stdout.String(), Stderr: stderr.String()}
	h.record(r.Stdout, r.Stderr)
	if r.Exit != exit || r.Stdout != "" {
		h.Fatalf("exit %d, want %d\n%s", r.Exit, exit, r)
	}
	return r
}

var shownCode = regexp.MustCompile(`user_code=([A-Z0-9-]+)`)

// withCode returns an onLine callback that handles the printed user code.
func (h *oidcHarness) withCode(result func(code string) error) func(string) {
	return func(line string) {
		if m := shownCode.FindStringSubmatch(line); m != nil {
			if err := result(m[1]); err != nil {
				h.Error(err)
			}
		}
	}
}

// browser returns a BROWSER script that saves the URL, and an onLine callback that signs in there as user.
func (h *oidcHarness) browser(user string) (program string, onLine func(string)) {
	h.Helper()
	dir := h.TempDir()
	program, address := filepath.Join(dir, "browser"), filepath.Join(dir, "address")
	script := "#!/bin/sh\nprintf %s \"$1\" > '" + address + ".new'\nmv '" + address + ".new' '" + address + "'\n"
	if err := os.WriteFile(program, []byte(script), 0o700); err != nil {
		h.Fatal(err)
	}
	return program, func(line string) {
		if !strings.HasPrefix(line, "waiting for sign-in") {
			return
		}
		wait.For(h, "the browser is opened", func() error {
			_, err := os.Stat(address)
			return err
		})
		text, err := os.ReadFile(address)
		h.must(err)
		back, err := oidc.Authorize(h.ctx, string(text), user)
		h.must(err)
		req, err := http.NewRequestWithContext(h.ctx, http.MethodGet, back, nil)
		h.must(err)
		resp, err := http.DefaultClient.Do(req)
		h.must(err)
		defer resp.Body.Close()
		if page, err := io.ReadAll(resp.Body); err != nil || resp.StatusCode != http.StatusOK || !strings.Contains(string(page), "You can close this page") {
			h.Errorf("the page: %d %s %v", resp.StatusCode, page, err)
		}
	}
}

// whoami returns the output of zae whoami and checks its exit code.
func (h *oidcHarness) whoami(exit int) map[string]any {
	h.Helper()
	doc := map[string]any{}
	h.must(json.Unmarshal([]byte(h.zae(exit, "whoami", "-o", "json").Stdout), &doc))
	return doc
}

func (h *oidcHarness) storedRefreshToken() (refreshToken string) {
	h.Helper()
	text, err := os.ReadFile(filepath.Join(h.Home, ".config", "zae", "sessions.json"))
	h.must(err)
	var doc struct {
		Sessions []struct{ RefreshToken string }
	}
	if err := json.Unmarshal(text, &doc); err != nil || len(doc.Sessions) != 1 {
		h.Fatalf("%d sessions, %v", len(doc.Sessions), err)
	}
	return doc.Sessions[0].RefreshToken
}

// runConcurrently runs a command n times in parallel and returns the elapsed time. Each run must succeed.
func (h *oidcHarness) runConcurrently(n int, args ...string) time.Duration {
	h.Helper()
	start := time.Now()
	var all sync.WaitGroup
	for range n {
		all.Go(func() {
			r, err := h.Zae(h.ctx, stack.Call{Args: args})
			if err != nil || r.Exit != 0 {
				h.Errorf("%v\n%s", err, r)
			}
			h.record(r.Stdout, r.Stderr)
		})
	}
	all.Wait()
	return time.Since(start)
}

const refreshed = "grant=refresh_token"

func TestLogin_Browser(t *testing.T) {
	h := newOIDCHarness(t, oidc.Options{AccessTokenLifetime: 5 * time.Second, EndSessionOnReuse: true})
	program, onLine := h.browser("admin")
	r := h.signIn(0, []string{"BROWSER=" + program}, onLine)
	if !strings.Contains(r.Stderr, "with a browser: BROWSER is set\n") || !strings.Contains(r.Stderr, "signed in to "+h.URL+" as admin;") {
		t.Errorf("stderr:\n%s", r.Stderr)
	}
	who := h.whoami(0)
	if who["state"] != "valid" || who["user"] != "admin" || who["issuer"] != h.provider.Issuer() || who["client"] != "zae" || who["admin"] != true ||
		fmt.Sprint(who["roles"]) != "[user zaentrum-admin]" {
		t.Errorf("whoami: %v", who)
	}

	// Only one of eight commands may refresh an expiring token. Reusing a refresh token would end the session.
	before := h.log.count(refreshed)
	for range pick(1, 3) {
		time.Sleep(4200 * time.Millisecond)
		first := h.storedRefreshToken()
		took := h.runConcurrently(8, "addon", "list")
		// A refresh is due after three quarters of the reported 4-second lifetime, so a slow machine may need more.
		due := 1 + int(took/(3*time.Second))
		if got := h.log.count(refreshed) - before; got < 1 || got > due || h.storedRefreshToken() == first {
			t.Errorf("renewed %d times in %s, want 1 to %d", got, took, due)
		}
		before = h.log.count(refreshed)
	}
	if n := h.log.count("error="); n != 0 {
		t.Errorf("the provider refused %d requests", n)
	}

	// The next token is signed with a new key.
	if err := h.provider.RotateKey(); err != nil {
		t.Fatal(err)
	}
	time.Sleep(5 * time.Second)
	wait.For(h, "the new key is accepted", func() error {
		r, err := h.Zae(h.ctx, stack.Call{Args: []string{"whoami"}})
		if err != nil {
			return err
		}
		return wait.That(r.Exit == 0, "%s", r)
	})

	// Logout revokes the refresh token.
	last := h.storedRefreshToken()
	h.zae(0, "logout")
	if _, err := h.refresh(last); err == nil || !strings.Contains(err.Error(), "invalid_grant") {
		t.Errorf("after logout: %v", err)
	}
	if who := h.whoami(5); who["state"] != "none" {
		t.Errorf("after logout: %v", who)
	}

	// A viewer's token is valid but lacks the admin role.
	program, onLine = h.browser("viewer")
	h.signIn(0, []string{"BROWSER=" + program}, onLine)
	if who := h.whoami(0); who["state"] != "valid" || who["user"] != "viewer" || who["admin"] != false {
		t.Errorf("a viewer: %v", who)
	}
	h.zae(5, "addon", "list")

	// A session that the issuer ended expires with its access token.
	h.provider.EndSessions("viewer")
	time.Sleep(5 * time.Second)
	if who := h.whoami(5); who["state"] != "expired" {
		t.Errorf("an ended session: %v", who)
	}

	// An expired token cannot be refreshed while the issuer is down.
	program, onLine = h.browser("admin")
	h.signIn(0, []string{"BROWSER=" + program}, onLine)
	time.Sleep(5 * time.Second)
	if err := h.provider.Stop(0); err != nil {
		t.Fatal(err)
	}
	if who := h.whoami(4); who["state"] != "unreachable" {
		t.Errorf("without the issuer: %v", who)
	}
}

// refresh presents a refresh token as zae does.
func (h *oidcHarness) refresh(token string) (string, error) {
	text, err := oidc.PostForm(h.ctx, h.provider.Issuer(), "/token", map[string][]string{
		"grant_type": {"refresh_token"}, "client_id": {"zae"}, "refresh_token": {token},
	})
	if err != nil && h.log.count("error=invalid_grant") > 0 {
		err = errors.New("invalid_grant")
	}
	return text, err
}

func TestLogin_Device(t *testing.T) {
	// The provider announces a shorter polling interval than it enforces, to trigger slow_down.
	slow(t)
	h := newOIDCHarness(t, oidc.Options{DeviceInterval: 3 * time.Second, DeviceAnnounced: time.Second, DeviceLifetime: 20 * time.Second},
		"--audience", "portal")
	h.signIn(5, nil, h.withCode(h.provider.DenyDevice), "--device")
	var waiting sync.WaitGroup
	before := h.log.count("error=slow_down") // the denied login may have polled too
	r := h.signIn(5, nil, h.withCode(func(code string) error {
		waiting.Go(func() {
			wait.For(h, "the provider returns slow_down", func() error { return wait.AtLeast(h.log.count("error=slow_down"), before+1) })
			if err := h.provider.ApproveDevice(code, "admin"); err != nil {
				h.Error(err)
			}
		})
		return nil
	}))
	waiting.Wait()
	if n := h.log.count("error=slow_down") - before; n != 1 || !strings.Contains(r.Stderr, "with a device code: there is no terminal\n") {
		t.Errorf("got slow_down %d times, want 1\n%s", n, r.Stderr)
	}

	// The token has the wrong audience.
	if who := h.whoami(5); who["state"] != "none" {
		t.Errorf("another audience: %v", who)
	}
	if !strings.Contains(r.Stderr, `refused the new token: the token's audience is "account"; expected "portal"`) {
		t.Errorf("stderr:\n%s", r.Stderr)
	}

	// An unused code expires.
	r = h.signIn(5, nil, func(string) {}, "--device")
	if !strings.Contains(r.Stderr, "error: the device code has expired\nhint: run zae login again\n") {
		t.Errorf("stderr:\n%s", r.Stderr)
	}
	if !slices.Contains(h.Env(), "ZAE_SESSIONS=file") {
		t.Error("tests must not use the developer's keyring")
	}
}
