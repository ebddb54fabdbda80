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
	"golang.org/x/sys/unix"

	"zaentrum.io/zae/testbed/registry"
)

var update = flag.Bool("update", false, "write the expected output of sessions anew")

// TestSessions runs sessions of the command line as scripts, each against an operator and an API of its own, and searches
// everything for the secret value that they gave. What a session shows is compared as it was, but for what differs from run
// to run: addresses, digests, times, and the ends of names that are drawn by lot.
func TestSessions(t *testing.T) {
	t.Parallel()
	files, err := filepath.Glob("testdata/script/*.txtar")
	if err != nil || len(files) < 8 {
		t.Fatalf("%d sessions: %v", len(files), err)
	}
	for _, file := range files {
		t.Run(strings.TrimSuffix(filepath.Base(file), ".txtar"), func(t *testing.T) {
			// testscript lets other tests run before the script does.
			h := openHouse(t, opening{within: 25 * time.Minute})
			testscript.Run(t, testscript.Params{
				Files: []string{file}, RequireUniqueNames: true, UpdateScripts: *update,
				Setup: func(e *testscript.Env) error {
					e.Values[houseKey] = h
					for _, v := range h.Env() {
						name, value, _ := strings.Cut(v, "=")
						e.Setenv(name, value)
					}
					e.Setenv("DATABASE_URL", h.canary)
					e.Setenv("CHARTS", "oci://"+bed.Registry+"/charts")
					e.Setenv("TERM", "xterm")
					return nil
				},
				Cmds: map[string]func(*testscript.TestScript, bool, []string){
					"zae": sessionZae, "term": sessionTerm, "login": sessionLogin, "chart": sessionChart, "kubectl": sessionKubectl,
					"phase": sessionPhase, "bearer": sessionBearer, "kept": sessionKept,
				},
			})
		})
	}
}

const houseKey = "house"

func houseOf(ts *testscript.TestScript) *house { return ts.Value(houseKey).(*house) }

// sessionEnv are the variables of a script that the command line gets.
func sessionEnv(ts *testscript.TestScript) []string {
	var out []string
	for _, name := range []string{"HOME", "XDG_CONFIG_HOME", "PATH", "LANG", "TERM", "NO_COLOR", "ZAE_URL", "ZAE_TOKEN", "DATABASE_URL"} {
		if v := ts.Getenv(name); v != "" {
			out = append(out, name+"="+v)
		}
	}
	return out
}

// varying is what differs from run to run, and what stands for it.
var varying = []struct {
	what *regexp.Regexp
	is   string
}{
	{regexp.MustCompile(`\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z`), "TIME"},
	{regexp.MustCompile(`sha256:([0-9a-f]{64}|[0-9a-f]{8}…[0-9a-f]{4})`), "DIGEST"},
	{regexp.MustCompile(`(zaentrum-addon-[a-z]+-values-)[a-z0-9]+`), "${1}LOT"},
	{regexp.MustCompile(`"trace":"[0-9a-f]{32}"`), `"trace":"TRACE"`},
	{regexp.MustCompile(` after (\d+h)?(\d+m)?\d+(\.\d+)?s`), " after A WHILE"},
}

// plain is what a program wrote, without what differs from run to run.
func (h *house) plain(text string) string {
	text = strings.NewReplacer(bed.Registry, "REGISTRY", h.URL, "URL", h.Namespace, "NAMESPACE").Replace(text)
	for _, v := range varying {
		text = v.what.ReplaceAllString(text, v.is)
	}
	return text
}

// kept is what a program writes, as it comes.
type kept struct {
	mu  sync.Mutex
	buf bytes.Buffer
}

func (k *kept) Write(p []byte) (int, error) {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.buf.Write(p)
}

func (k *kept) String() string {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.buf.String()
}

// shown waits until a text was written.
func (k *kept) shown(text string, from int) (int, bool) {
	for deadline := time.Now().Add(patience); time.Now().Before(deadline); time.Sleep(20 * time.Millisecond) {
		all := k.String()
		if at := strings.Index(all[min(from, len(all)):], text); at >= 0 {
			return from + at + len(text), true
		}
	}
	return 0, false
}

var signals = map[string]syscall.Signal{"INT": syscall.SIGINT, "TERM": syscall.SIGTERM}

// zae [-in FILE] [-without TEXT] [-signal INT|TERM@[>]TEXT] STATUS ARG… runs the command line without a terminal, as a script
// does. The signal is sent once it has written the text to its standard error, or with > to its standard output. With -without
// it is run again until its standard output is without a text that passes by itself.
func sessionZae(ts *testscript.TestScript, neg bool, args []string) {
	h := houseOf(ts)
	var stdin []byte
	var sig, at, passing string
	for len(args) > 1 && strings.HasPrefix(args[0], "-") {
		switch args[0] {
		case "-in":
			stdin = []byte(ts.ReadFile(args[1]))
		case "-without":
			passing = args[1]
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
	run := func() (stdout, stderr *kept, err error) {
		stdout, stderr = &kept{}, &kept{}
		cmd := exec.CommandContext(h.ctx, h.Binary(), args[1:]...)
		cmd.Dir, cmd.Env, cmd.Stdout, cmd.Stderr = ts.MkAbs("."), sessionEnv(ts), stdout, stderr
		if stdin != nil {
			cmd.Stdin = bytes.NewReader(stdin)
		}
		ts.Check(cmd.Start())
		if sig != "" {
			out, text := stderr, at
			if after, onStdout := strings.CutPrefix(at, ">"); onStdout {
				out, text = stdout, after
			}
			if _, ok := out.shown(text, 0); !ok {
				_ = cmd.Process.Kill()
				_ = cmd.Wait()
				ts.Fatalf("%q was not written, but\n%s", text, stderr.String())
			}
			ts.Check(cmd.Process.Signal(signals[sig]))
		}
		err = cmd.Wait()
		h.note(stdout.String(), stderr.String())
		return stdout, stderr, err
	}
	stdout, stderr, err := run()
	for deadline := time.Now().Add(patience); passing != "" && strings.Contains(stdout.String(), passing) && time.Now().Before(deadline); {
		time.Sleep(200 * time.Millisecond)
		stdout, stderr, err = run()
	}
	_, _ = io.WriteString(ts.Stdout(), h.plain(stdout.String()))
	_, _ = io.WriteString(ts.Stderr(), h.plain(stderr.String()))
	exitsWith(ts, err, args[0])
}

func exitsWith(ts *testscript.TestScript, err error, want string) {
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

// term STATUS DIALOGUE ARG… runs the command line on a terminal, but for its standard output, which is a pipe. The dialogue
// has lines "expect TEXT", "type TEXT", "signal INT|TERM", and "patch NAME JSON": a change that somebody else makes meanwhile.
func sessionTerm(ts *testscript.TestScript, neg bool, args []string) {
	h := houseOf(ts)
	if neg || len(args) < 3 {
		ts.Fatalf("usage: term STATUS DIALOGUE ARG…")
	}
	master, slave, err := terminal()
	ts.Check(err)
	defer func() { _ = master.Close() }()
	cmd := exec.CommandContext(h.ctx, h.Binary(), args[2:]...)
	var stdout, screen kept
	cmd.Dir, cmd.Env = ts.MkAbs("."), sessionEnv(ts)
	cmd.Stdin, cmd.Stdout, cmd.Stderr = slave, &stdout, slave
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true, Setctty: true, Ctty: 0}
	ts.Check(cmd.Start())
	_ = slave.Close()
	done := make(chan struct{})
	go func() {
		defer close(done)
		_, _ = io.Copy(&screen, master) // ends with an error once the program has closed its side
	}()
	problem := h.follow(&screen, master, cmd.Process, ts.ReadFile(args[1]))
	if problem != nil {
		_ = cmd.Process.Kill()
	}
	err = cmd.Wait()
	<-done
	h.note(stdout.String(), screen.String())
	_, _ = io.WriteString(ts.Stdout(), h.plain(stdout.String()))
	_, _ = io.WriteString(ts.Stderr(), h.plain(strings.ReplaceAll(screen.String(), "\r\n", "\n")))
	ts.Check(problem)
	exitsWith(ts, err, args[0])
}

// follow plays the person.
func (h *house) follow(screen *kept, keyboard io.Writer, p *os.Process, dialogue string) error {
	from := 0
	for line := range strings.Lines(dialogue) {
		verb, what, _ := strings.Cut(strings.TrimRight(line, "\n"), " ")
		switch verb {
		case "expect":
			at, ok := screen.shown(what, from)
			if !ok {
				return fmt.Errorf("%q was not shown, but\n%s", what, screen.String())
			}
			from = at
		case "type":
			time.Sleep(50 * time.Millisecond) // the form is drawn right after its question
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
				return fmt.Errorf("somebody else's change: %d: %s", r.status, r.text)
			}
		case "":
		default:
			return fmt.Errorf("unknown step %q", verb)
		}
	}
	return nil
}

// terminal makes a pseudo-terminal.
func terminal() (master, slave *os.File, err error) {
	fd, err := unix.Open("/dev/ptmx", unix.O_RDWR|unix.O_NOCTTY|unix.O_CLOEXEC, 0)
	if err != nil {
		return nil, nil, err
	}
	master = os.NewFile(uintptr(fd), "/dev/ptmx")
	fail := func(err error) (*os.File, *os.File, error) { return nil, nil, errors.Join(err, master.Close()) }
	if err := unix.IoctlSetPointerInt(fd, unix.TIOCSPTLCK, 0); err != nil {
		return fail(err)
	}
	n, err := unix.IoctlGetInt(fd, unix.TIOCGPTN)
	if err != nil {
		return fail(err)
	}
	if err := unix.IoctlSetWinsize(fd, unix.TIOCSWINSZ, &unix.Winsize{Row: 40, Col: 200}); err != nil {
		return fail(err)
	}
	if slave, err = os.OpenFile("/dev/pts/"+strconv.Itoa(n), os.O_RDWR|unix.O_NOCTTY, 0); err != nil {
		return fail(err)
	}
	return master, slave, nil
}

// login signs the admin in.
func sessionLogin(ts *testscript.TestScript, _ bool, _ []string) {
	h := houseOf(ts)
	r, err := h.Login(h.ctx, "admin", nil)
	ts.Check(err)
	h.note(r.Stdout, r.Stderr)
	if r.Exit != 0 {
		ts.Fatalf("%s", r)
	}
}

// chart NAME VERSION DIR publishes a chart.
func sessionChart(ts *testscript.TestScript, _ bool, args []string) {
	h := houseOf(ts)
	archive, err := registry.Package(ts.MkAbs(args[2]))
	ts.Check(err)
	_, err = registry.Push(h.ctx, bed.Registry+"/charts/"+args[0]+":"+args[1], archive)
	ts.Check(err)
}

// kubectl ARG… is what a cluster-admin sees.
func sessionKubectl(ts *testscript.TestScript, _ bool, args []string) {
	h := houseOf(ts)
	out, err := h.Kubectl(h.ctx, "", args...)
	ts.Check(err)
	if out != "" && !strings.HasSuffix(out, "\n") {
		out += "\n"
	}
	_, _ = io.WriteString(ts.Stdout(), h.plain(out))
}

// kept VAR NAME sets a variable to the name of the Secret that an addon reads its first secret input from.
func sessionKept(ts *testscript.TestScript, _ bool, args []string) {
	h := houseOf(ts)
	out, err := h.Kubectl(h.ctx, "", "get", "zaddon", args[1], "-o", "jsonpath={.spec.valuesFrom[0].name}")
	ts.Check(err)
	ts.Setenv(args[0], out)
}

// phase NAME PHASE waits for a phase of the addon's current generation.
func sessionPhase(ts *testscript.TestScript, _ bool, args []string) {
	h := houseOf(ts)
	got := ""
	for deadline := time.Now().Add(patience); time.Now().Before(deadline); time.Sleep(100 * time.Millisecond) {
		out, err := reader().jsonPath(h.ctx, h.Namespace, "zaddon/"+args[0], ".metadata.generation} {.status.observedGeneration} {.status.phase")
		ts.Check(err)
		got = out
		if f := strings.Fields(out); len(f) == 3 && f[0] == f[1] && f[2] == args[1] {
			return
		}
	}
	ts.Fatalf("%s is not %s, but %s", args[0], args[1], got)
}

// bearer USER sets ZAE_TOKEN to a token of the user.
func sessionBearer(ts *testscript.TestScript, _ bool, args []string) {
	token, err := bed.Token(args[0], "zae")
	ts.Check(err)
	ts.Setenv("ZAE_TOKEN", token)
}
