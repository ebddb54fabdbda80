package e2e

import (
	"bytes"
	"errors"
	"flag"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/testscript"

	"zaentrum.io/zae/testbed/internal/pty"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/registry"
)

var update = flag.Bool("update", false, "update the expected output in testdata/script")

// TestScripts runs each CLI script against its own operator and API. Output is normalized before it is compared.
func TestScripts(t *testing.T) {
	t.Parallel()
	files, err := filepath.Glob("testdata/script/*.txtar")
	if err != nil || len(files) < 8 {
		t.Fatalf("%d scripts: %v", len(files), err)
	}
	for _, file := range files {
		t.Run(strings.TrimSuffix(filepath.Base(file), ".txtar"), func(t *testing.T) {
			// The expected output must not depend on when the server checks for updates.
			h := newHarnessWith(t, options{apiArgs: []string{"--update-interval=0"}})
			unreachable, err := bed.FreeAddr()
			h.must(err)
			testscript.Run(t, testscript.Params{
				Files: []string{file}, RequireUniqueNames: true, UpdateScripts: *update,
				Setup: func(e *testscript.Env) error {
					e.Values[harnessKey] = h
					for _, v := range h.Env() {
						name, value, _ := strings.Cut(v, "=")
						e.Setenv(name, value)
					}
					e.Setenv("DATABASE_URL", h.canary)
					e.Setenv("CHARTS", "oci://"+bed.Registry+"/charts")
					e.Setenv("OWN_CHARTS", "oci://"+h.chartPrefix+"/charts")
					e.Setenv("TERM", "xterm")
					e.Setenv("UNREACHABLE", "http://"+unreachable)
					return nil
				},
				Cmds: map[string]func(*testscript.TestScript, bool, []string){
					"zae": cmdZae, "term": cmdTerm, "login": cmdLogin, "chart": cmdChart, "kubectl": cmdKubectl,
					"token": cmdToken, "secretname": cmdSecretName,
				},
			})
		})
	}
}

const harnessKey = "harness"

func harnessOf(ts *testscript.TestScript) *harness { return ts.Value(harnessKey).(*harness) }

// scriptEnv returns the script's variables that are passed to zae.
func scriptEnv(ts *testscript.TestScript) []string {
	var out []string
	for _, name := range []string{"HOME", "XDG_CONFIG_HOME", "PATH", "LANG", "TERM", "NO_COLOR", "ZAE_URL", "ZAE_TOKEN", "ZAE_SESSIONS", "DATABASE_URL", "GOGC", "GOMAXPROCS"} {
		if v := ts.Getenv(name); v != "" {
			out = append(out, name+"="+v)
		}
	}
	return out
}

// placeholders replace output that differs between runs.
var placeholders = []struct {
	pattern     *regexp.Regexp
	replacement string
}{
	{regexp.MustCompile(`\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z`), "TIME"},
	{regexp.MustCompile(`sha256:([0-9a-f]{64}|[0-9a-f]{8}…[0-9a-f]{4})`), "DIGEST"},
	{regexp.MustCompile(`(zaentrum-addon-[a-z]+-values-)[a-z0-9]+`), "${1}SUFFIX"},
	{regexp.MustCompile(`"trace":"[0-9a-f]{32}"`), `"trace":"TRACE"`},
	{regexp.MustCompile(` after (\d+h)?(\d+m)?\d+(\.\d+)?s`), " after DURATION"},
}

func (h *harness) normalize(text string) string {
	text = strings.NewReplacer(h.chartPrefix, "REGISTRY", bed.Registry, "REGISTRY", h.URL, "URL", h.Namespace, "NAMESPACE").Replace(text)
	for _, v := range placeholders {
		text = v.pattern.ReplaceAllString(text, v.replacement)
	}
	return text
}

// syncBuffer is a buffer that is safe for concurrent use.
type syncBuffer struct {
	mu  sync.Mutex
	buf bytes.Buffer
}

func (b *syncBuffer) Write(p []byte) (int, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.buf.Write(p)
}

func (b *syncBuffer) String() string {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.buf.String()
}

// waitFor waits for text to appear after offset from, and returns the offset of its end.
func (b *syncBuffer) waitFor(text string, from int) (int, bool) {
	for deadline := time.Now().Add(wait.Timeout); time.Now().Before(deadline); time.Sleep(20 * time.Millisecond) {
		all := b.String()
		if at := strings.Index(all[min(from, len(all)):], text); at >= 0 {
			return from + at + len(text), true
		}
	}
	return 0, false
}

var signals = map[string]syscall.Signal{"INT": syscall.SIGINT, "TERM": syscall.SIGTERM}

// zae [-in FILE] [-without TEXT] [-signal INT|TERM@[>]TEXT] STATUS ARG… runs the CLI without a terminal. -signal is
// sent once TEXT appears on stderr, or with > on stdout. -without reruns the command until stdout lacks TEXT.
func cmdZae(ts *testscript.TestScript, neg bool, args []string) {
	h := harnessOf(ts)
	var stdin []byte
	var sig, at, transient string
	for len(args) > 1 && strings.HasPrefix(args[0], "-") {
		switch args[0] {
		case "-in":
			stdin = []byte(ts.ReadFile(args[1]))
		case "-without":
			transient = args[1]
		case "-signal":
			sig, at, _ = strings.Cut(args[1], "@")
		default:
			ts.Fatalf("unknown option %s", args[0])
		}
		args = args[2:]
	}
	if neg || len(args) < 2 {
		ts.Fatalf("usage: zae [-in FILE] [-without TEXT] [-signal INT|TERM@TEXT] STATUS ARG…")
	}
	run := func() (stdout, stderr *syncBuffer, err error) {
		stdout, stderr = &syncBuffer{}, &syncBuffer{}
		cmd := exec.CommandContext(h.ctx, h.Binary(), args[1:]...)
		cmd.Dir, cmd.Env, cmd.Stdout, cmd.Stderr = ts.MkAbs("."), scriptEnv(ts), stdout, stderr
		if stdin != nil {
			cmd.Stdin = bytes.NewReader(stdin)
		}
		ts.Check(cmd.Start())
		if sig != "" {
			out, text := stderr, at
			if after, onStdout := strings.CutPrefix(at, ">"); onStdout {
				out, text = stdout, after
			}
			if _, ok := out.waitFor(text, 0); !ok {
				_ = cmd.Process.Kill()
				_ = cmd.Wait()
				ts.Fatalf("timed out waiting for %q in:\n%s", text, stderr.String())
			}
			ts.Check(cmd.Process.Signal(signals[sig]))
		}
		err = cmd.Wait()
		h.record(stdout.String(), stderr.String())
		return stdout, stderr, err
	}
	stdout, stderr, err := run()
	for deadline := time.Now().Add(wait.Timeout); transient != "" && strings.Contains(stdout.String(), transient) && time.Now().Before(deadline); {
		time.Sleep(200 * time.Millisecond)
		stdout, stderr, err = run()
	}
	_, _ = io.WriteString(ts.Stdout(), h.normalize(stdout.String()))
	_, _ = io.WriteString(ts.Stderr(), h.normalize(stderr.String()))
	checkExit(ts, err, args[0])
}

func checkExit(ts *testscript.TestScript, err error, want string) {
	got := 0
	var exit *exec.ExitError
	switch {
	case errors.As(err, &exit):
		got = exit.ExitCode()
	default:
		ts.Check(err)
	}
	if strconv.Itoa(got) != want {
		ts.Fatalf("exit status %d, want %s", got, want)
	}
}

// term STATUS DIALOGUE ARG… runs the CLI with stdin and stderr on a terminal. The dialogue's lines are "expect TEXT",
// "type TEXT", "signal INT|TERM", and "patch NAME JSON" for a concurrent change by another client.
func cmdTerm(ts *testscript.TestScript, neg bool, args []string) {
	h := harnessOf(ts)
	if neg || len(args) < 3 {
		ts.Fatalf("usage: term STATUS DIALOGUE ARG…")
	}
	cmd := exec.CommandContext(h.ctx, h.Binary(), args[2:]...)
	var stdout, screen syncBuffer
	cmd.Dir, cmd.Env = ts.MkAbs("."), scriptEnv(ts)
	cmd.Stdout = &stdout
	master, err := pty.Start(cmd, wideColumns)
	ts.Check(err)
	defer func() { _ = master.Close() }()
	done := make(chan struct{})
	go func() {
		defer close(done)
		_, _ = io.Copy(&screen, master) // fails with EIO when the process exits
	}()
	problem := h.runDialogue(&screen, master, cmd.Process, ts.ReadFile(args[1]))
	if problem != nil {
		_ = cmd.Process.Kill()
	}
	err = cmd.Wait()
	<-done
	h.record(stdout.String(), screen.String())
	_, _ = io.WriteString(ts.Stdout(), h.normalize(stdout.String()))
	_, _ = io.WriteString(ts.Stderr(), h.normalize(strings.ReplaceAll(screen.String(), "\r\n", "\n")))
	ts.Check(problem)
	checkExit(ts, err, args[0])
}

func (h *harness) runDialogue(screen *syncBuffer, keyboard io.Writer, p *os.Process, dialogue string) error {
	from := 0
	for line := range strings.Lines(dialogue) {
		verb, what, _ := strings.Cut(strings.TrimRight(line, "\n"), " ")
		switch verb {
		case "expect":
			at, ok := screen.waitFor(what, from)
			if !ok {
				return fmt.Errorf("timed out waiting for %q in:\n%s", what, screen.String())
			}
			from = at
		case "type":
			time.Sleep(50 * time.Millisecond) // the input field is drawn just after the prompt
			if _, err := io.WriteString(keyboard, what+"\r"); err != nil {
				return err
			}
		case "signal":
			if err := p.Signal(signals[what]); err != nil {
				return err
			}
		case "patch":
			name, body, _ := strings.Cut(what, " ")
			r := h.request(h.token("admin", "zae"), http.MethodPatch, "/api/portal/addon-charts/"+name, body)
			if r.status != http.StatusAccepted {
				return fmt.Errorf("concurrent patch: %d: %s", r.status, r.text)
			}
		case "":
		default:
			return fmt.Errorf("unknown step %q", verb)
		}
	}
	return nil
}

// login signs the admin in.
func cmdLogin(ts *testscript.TestScript, _ bool, _ []string) {
	h := harnessOf(ts)
	r, err := h.Login(h.ctx, "admin", nil)
	ts.Check(err)
	h.record(r.Stdout, r.Stderr)
	if r.Exit != 0 {
		ts.Fatalf("%s", r)
	}
}

// chart NAME VERSION DIR publishes a chart in $OWN_CHARTS.
func cmdChart(ts *testscript.TestScript, _ bool, args []string) {
	h := harnessOf(ts)
	archive, err := registry.Package(ts.MkAbs(args[2]))
	ts.Check(err)
	_, _, err = h.PushArchive(h.ctx, archive, args[0], args[1])
	ts.Check(err)
}

// kubectl ARG… runs kubectl as cluster-admin.
func cmdKubectl(ts *testscript.TestScript, _ bool, args []string) {
	h := harnessOf(ts)
	out, err := h.Kubectl(h.ctx, "", args...)
	ts.Check(err)
	if out != "" && !strings.HasSuffix(out, "\n") {
		out += "\n"
	}
	_, _ = io.WriteString(ts.Stdout(), h.normalize(out))
}

// secretname VAR ADDON sets VAR to the name of the addon's first values Secret.
func cmdSecretName(ts *testscript.TestScript, _ bool, args []string) {
	h := harnessOf(ts)
	out, err := h.Kubectl(h.ctx, "", "get", "zaddon", args[1], "-o", "jsonpath={.spec.valuesFrom[0].name}")
	ts.Check(err)
	ts.Setenv(args[0], out)
}

// token USER sets ZAE_TOKEN to a token for USER.
func cmdToken(ts *testscript.TestScript, _ bool, args []string) {
	token, err := bed.Token(args[0], "zae")
	ts.Check(err)
	ts.Setenv("ZAE_TOKEN", token)
}
