package cli

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/rogpeppe/go-internal/testscript"

	"zaentrum.io/zae/internal/login"
	"zaentrum.io/zae/internal/login/issuertest"
	"zaentrum.io/zae/internal/test/wait"
)

// signInEnv lists the variables that sign-in and the test doubles read.
var signInEnv = []string{
	"ZAE_CONTEXT", "ZAE_SESSIONS", "BROWSER", "DISPLAY", "WAYLAND_DISPLAY", "SSH_CONNECTION", "SSH_TTY", "DBUS_SESSION_BUS_ADDRESS",
	"TEST_KEYRING", "TEST_KEYRING_WAIT", "TEST_BROWSER_WAIT", "TEST_ANSWER_WAIT", "TEST_COMPLETE_WAIT", "TEST_QUIET_WAIT", "TEST_GRACE_WAIT", "TEST_VISIT",
}

func testWait(name string, usual time.Duration) time.Duration {
	if d, err := time.ParseDuration(os.Getenv(name)); err == nil {
		return d
	}
	return usual
}

// testKeyring selects a keyring by TEST_KEYRING: "system", a directory for a fake, or none. This keeps tests out of the
// developer's keyring.
func testKeyring() login.Keyring {
	switch where := os.Getenv("TEST_KEYRING"); where {
	case "":
		return nil
	case "system":
		return login.SystemKeyring(os.LookupEnv)
	default:
		return fakeKeyring{where}
	}
}

// fakeKeyring stores items as files. It records each call in "asked" and fails while "locked" exists.
type fakeKeyring struct{ dir string }

func (k fakeKeyring) path(account string) (string, error) {
	f, err := os.OpenFile(filepath.Join(k.dir, "asked"), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		return "", err
	}
	_, err = f.WriteString("x")
	if err := errors.Join(err, f.Close()); err != nil {
		return "", err
	}
	if _, err := os.Stat(filepath.Join(k.dir, "locked")); err == nil {
		return "", errors.New("locked")
	}
	return filepath.Join(k.dir, strings.Map(func(r rune) rune {
		if r == '/' || r == ' ' || r == ':' {
			return '_'
		}
		return r
	}, account)), nil
}

func (k fakeKeyring) Get(account string) (string, error) {
	path, err := k.path(account)
	if err != nil {
		return "", err
	}
	text, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return "", login.ErrNoItem
	}
	return string(text), err
}

func (k fakeKeyring) Set(account, secret string) error {
	path, err := k.path(account)
	if err != nil {
		return err
	}
	f, err := os.CreateTemp(k.dir, ".set-*")
	if err != nil {
		return err
	}
	_, err = f.WriteString(secret)
	if err := errors.Join(err, f.Close()); err != nil {
		return err
	}
	return os.Rename(f.Name(), path) // atomic, like a real keyring
}

func (k fakeKeyring) Delete(account string) error {
	path, err := k.path(account)
	if err != nil {
		return err
	}
	err = os.Remove(path)
	if errors.Is(err, fs.ErrNotExist) {
		return login.ErrNoItem
	}
	return err
}

// testBrowser fetches a URL and writes the response to the file in TEST_VISIT. "browser fail" exits with an error.
func testBrowser() {
	if os.Args[1] == "fail" {
		os.Exit(3)
	}
	if os.Args[1] == "idle" { // the user never signs in
		os.Exit(0)
	}
	res, err := http.Get(os.Args[len(os.Args)-1]) //nolint:noctx // a browser opens what it is given
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	text, err := io.ReadAll(res.Body)
	err = errors.Join(err, res.Body.Close())
	if to := os.Getenv("TEST_VISIT"); err == nil && to != "" {
		err = errors.Join(os.WriteFile(to+".new", append([]byte(res.Status+"\n"), text...), 0o600), os.Rename(to+".new", to))
	}
	if err != nil {
		os.Exit(1)
	}
}

// issuer [-lifetime D] [-code D] [-claims FILE] [-pending N] [-without ENDPOINT] [-answers flood|hang] [ERROR] starts
// an issuer. Tokens last 1s by default, so every command renews the session.
func cmdIssuer(ts *testscript.TestScript, _ bool, args []string) {
	i := issuertest.New()
	i.Lifetime = time.Second
	var without []string
	for len(args) > 0 && strings.HasPrefix(args[0], "-") {
		value := ""
		if len(args) > 1 {
			value = args[1]
		}
		var err error
		switch args[0] {
		case "-lifetime":
			i.Lifetime, err = time.ParseDuration(value)
		case "-code":
			i.CodeLifetime, err = time.ParseDuration(value)
		case "-claims":
			err = json.Unmarshal([]byte(ts.ReadFile(value)), &i.Claims)
		case "-pending":
			_, err = fmt.Sscan(value, &i.Pending)
		case "-without":
			without = append(without, value)
		case "-answers": // overrides the token endpoint
			i.OnToken = faultyEndpoint(portalOf(ts), value)
		default:
			ts.Fatalf("unknown option %s", args[0])
		}
		ts.Check(err)
		args = args[2:]
	}
	if len(without) > 0 {
		i.Metadata = func(m map[string]any) {
			for _, name := range without {
				delete(m, name)
			}
		}
	}
	if len(args) > 0 {
		i.Fail = args[0]
	}
	p := portalOf(ts)
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.issuer != nil {
		p.issuer.CloseClientConnections()
		p.issuer.Close()
	}
	p.issuer = i
}

// issuer-fails CODE makes the issuer return this error.
func cmdIssuerFails(ts *testscript.TestScript, _ bool, args []string) {
	portalOf(ts).issuer.SetFail(args[0])
}

// issuer-answers flood|hang|right|STATUS CODE|block FILE sets the token endpoint's behavior. With block it responds
// normally after replacing FILE with a directory.
func cmdIssuerAnswers(ts *testscript.TestScript, _ bool, args []string) {
	p := portalOf(ts)
	switch status, err := strconv.Atoi(args[0]); {
	case err == nil:
		p.issuer.SetOnToken(issuertest.ErrorResponse(status, args[1]))
	case args[0] == "right":
		p.issuer.SetOnToken(nil)
	case args[0] == "block":
		file := ts.MkAbs(args[1])
		p.issuer.SetOnToken(func(http.ResponseWriter, *http.Request) bool {
			_ = os.Remove(file)
			_ = os.MkdirAll(filepath.Join(file, "in the way"), 0o700)
			return false
		})
	default:
		p.issuer.SetOnToken(faultyEndpoint(p, args[0]))
	}
}

// issuer-gives LIFETIME sets the lifetime of new tokens.
func cmdIssuerGives(ts *testscript.TestScript, _ bool, args []string) {
	life, err := time.ParseDuration(args[0])
	ts.Check(err)
	portalOf(ts).issuer.SetLifetime(life)
}

var expiry = regexp.MustCompile(`"expiry": ?"[^"]*"`)

// token-ended expires all stored tokens, so that a script can trigger exactly one renewal.
func cmdTokenEnded(ts *testscript.TestScript, _ bool, _ []string) {
	files := []string{ts.MkAbs("config/zae/sessions.json")}
	if dir := ts.Getenv("TEST_KEYRING"); dir != "" {
		items, err := filepath.Glob(filepath.Join(dir, "*"))
		ts.Check(err)
		files = append(files, items...)
	}
	ended := 0
	for _, file := range files {
		text := ts.ReadFile(file)
		ended += len(expiry.FindAllString(text, -1))
		ts.Check(os.WriteFile(file, []byte(expiry.ReplaceAllString(text, `"expiry":"2001-01-01T00:00:00Z"`)), 0o600))
	}
	if ended == 0 {
		ts.Fatalf("there is no token")
	}
}

// issuerAsked is the request log entry for a hanging token request.
const issuerAsked = "POST issuer/token"

// faultyEndpoint returns a token endpoint that floods or hangs.
func faultyEndpoint(p *fakePortal, mode string) func(http.ResponseWriter, *http.Request) bool {
	return func(w http.ResponseWriter, r *http.Request) bool {
		switch mode {
		case "flood":
			flood(w)
		case "hang":
			_, _ = io.Copy(io.Discard, r.Body) // otherwise the server does not notice a disconnect
			p.mu.Lock()
			p.log = append(p.log, issuerAsked)
			p.mu.Unlock()
			<-r.Context().Done()
		}
		return true
	}
}

// flood responds with up to 100 MiB of JSON.
func flood(w http.ResponseWriter) {
	w.Header().Set("Content-Type", "application/json")
	block := []byte(strings.Repeat(" ", 1<<20))
	for range 100 {
		if _, err := w.Write(block); err != nil {
			return
		}
	}
	_, _ = io.WriteString(w, "{}")
}

// spent REFRESHES REVOKED compares how many tokens were renewed and revoked.
func cmdSpent(ts *testscript.TestScript, _ bool, args []string) {
	i := portalOf(ts).issuer
	if got := fmt.Sprint(i.Refreshes(), len(i.Revoked())); got != strings.Join(args, " ") {
		ts.Fatalf("renewed and revoked %s, want %s", got, args)
	}
}

// bus points DBUS_SESSION_BUS_ADDRESS to a socket that accepts connections and never responds.
func cmdBus(ts *testscript.TestScript, _ bool, _ []string) {
	dir, err := os.MkdirTemp("", "bus") // socket paths have a length limit
	ts.Check(err)
	path := filepath.Join(dir, "s")
	l, err := net.Listen("unix", path) //nolint:noctx // closed with the script
	ts.Check(err)
	done := make(chan struct{})
	go func() {
		defer close(done)
		for {
			c, err := l.Accept()
			if err != nil {
				return
			}
			defer func() { _ = c.Close() }()
		}
	}()
	ts.Defer(func() {
		_ = l.Close()
		<-done
		_ = os.RemoveAll(dir)
	})
	ts.Setenv("DBUS_SESSION_BUS_ADDRESS", "unix:path="+path)
}

// secret-service [locked] starts a real gnome-keyring on a private session bus. It replaces an earlier one and keeps
// its data.
func cmdSecretService(ts *testscript.TestScript, _ bool, args []string) {
	stop, _ := ts.Value(keyringKey).(*func())
	(*stop)()
	dir, err := os.MkdirTemp("", "keyring") // socket paths have a length limit
	ts.Check(err)
	env := append(environ(ts), "XDG_DATA_HOME="+ts.MkAbs("secrets"), "XDG_RUNTIME_DIR="+dir)
	bus := exec.Command("dbus-daemon", "--session", "--nofork", "--print-address=1", "--address=unix:path="+filepath.Join(dir, "bus"))
	bus.Env = env
	address, err := bus.StdoutPipe()
	ts.Check(err)
	ts.Check(bus.Start())
	line, err := bufio.NewReader(address).ReadString('\n')
	ts.Check(err)
	ts.Setenv("DBUS_SESSION_BUS_ADDRESS", strings.TrimSpace(line))
	daemon := exec.Command("gnome-keyring-daemon", "--foreground", "--components=secrets", "--control-directory="+dir)
	if len(args) == 0 {
		daemon.Args = append(daemon.Args, "--unlock")
	}
	daemon.Env = append(env, "DBUS_SESSION_BUS_ADDRESS="+strings.TrimSpace(line))
	daemon.Stdin = strings.NewReader("passphrase")
	ts.Check(daemon.Start())
	*stop = func() {
		for _, p := range []*exec.Cmd{daemon, bus} {
			_ = p.Process.Kill()
			_ = p.Wait()
		}
		_ = os.RemoveAll(dir)
		*stop = func() {}
	}
	waitForSecrets(ts, env, strings.TrimSpace(line))
}

// waitForSecrets waits until the Secret Service is on the bus. An earlier call would activate a second daemon.
func waitForSecrets(ts *testscript.TestScript, env []string, address string) {
	wait.For(ts, func() error {
		ask := exec.Command("dbus-send", "--bus="+address, "--print-reply=literal", "--dest=org.freedesktop.DBus", "/org/freedesktop/DBus",
			"org.freedesktop.DBus.NameHasOwner", "string:org.freedesktop.secrets")
		ask.Env = env
		output, _ := ask.CombinedOutput()
		return wait.Equal("the Secret Service has started", strings.TrimSpace(string(output)), "boolean true")
	})
}

// keyringKey stores the function that stops the Secret Service.
const keyringKey = "keyring"

// varying maps output that differs between runs to placeholders.
var varying = []struct {
	text *regexp.Regexp
	mark string
}{
	{regexp.MustCompile(`\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ`), "TIME"},
	{regexp.MustCompile(`code_challenge=[A-Za-z0-9_-]{43}`), "code_challenge=CHALLENGE"},
	{regexp.MustCompile(`state=[A-Z2-7]{26}`), "state=STATE"},
	{regexp.MustCompile(`127\.0\.0\.1%3A\d+`), "127.0.0.1%3APORT"},
}

// shows stdout|stderr FILE compares output with FILE, after replacing addresses, the work directory and the varying
// patterns with placeholders.
func cmdShows(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 2 {
		ts.Fatalf("usage: shows stdout|stderr FILE")
	}
	got := ts.ReadFile(args[0])
	p := portalOf(ts)
	marks := []string{p.srv.URL, "INSTANCE", strings.TrimPrefix(p.srv.URL, "http://"), "HOST", ts.Getenv("WORK"), "WORK"}
	if p.issuer != nil {
		marks = append(marks, p.issuer.URL, "ISSUER")
	}
	got = strings.NewReplacer(marks...).Replace(got)
	for _, v := range varying {
		got = v.text.ReplaceAllString(got, v.mark)
	}
	if want := ts.ReadFile(args[1]); got != want {
		ts.Fatalf("%s is\n%s\nwant\n%s", args[0], got, want)
	}
}
