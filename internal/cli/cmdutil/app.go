// Package cmdutil holds what all commands share: streams, settings, the API client and argument checks.
package cmdutil

import (
	"errors"
	"io"
	"net/http"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/internal/cli/configfile"
	"zaentrum.io/zae/internal/cli/prompt"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/session"
	"zaentrum.io/zae/internal/trace"
	"zaentrum.io/zae/internal/worker"
)

// Process is what the command line knows of the process it runs in.
type Process struct {
	Args   []string // without the program's name
	Env    func(string) (string, bool)
	Stdin  io.Reader
	Stdout io.Writer
	Stderr io.Writer
	// ConfigDir is the person's directory for configuration, under which zae has its own.
	ConfigDir func() (string, error)
	// CacheDir is the person's directory for what can be fetched again, under which zae has its own.
	CacheDir func() (string, error)
	Now      func() time.Time
	// Keyring makes what sessions are kept in; nil: the system's. It is called only where a session is needed.
	Keyring func() session.Keyring
}

// Timing is how fast things are looked at and how long they may take to settle.
type Timing struct {
	Poll         time.Duration // between two looks at an addon where the instance has no event stream
	PollList     time.Duration // between two looks at the list of addons where the instance has no event stream of it
	Tick         time.Duration // between two looks at what only time tells
	Degraded     time.Duration // how long Degraded must last before waiting is given up
	Registration time.Duration // how long a refused registration must last
	WriteGrace   time.Duration // for a write that is under way when the person interrupts
	Revert       time.Duration // for putting back what was not installed
	Keyring      time.Duration // for one answer of the system keyring
	Browser      time.Duration // for a person to sign in with a browser
	Request      time.Duration // for one answer of the instance or the issuer; 0: what is usual there
	Versions     time.Duration // for which newer versions there are, where that is told besides
	Completion   time.Duration // for what a shell is offered: whoever presses the key again is served sooner than whoever waits
	PlanNotice   time.Duration // before it is said that a plan is waited for
	Render       worker.Limits // of rendering a chart here, but for the memory; 0: what is usual there
}

var DefaultTiming = Timing{
	Poll: client.DefaultPoll, PollList: client.DefaultPollList, Tick: time.Second,
	Degraded: 5 * time.Second, Registration: 30 * time.Second,
	WriteGrace: 5 * time.Second, Revert: 30 * time.Second,
	Keyring: session.KeyringWait, Browser: 5 * time.Minute,
	Versions: 3 * time.Second, Completion: 250 * time.Millisecond, PlanNotice: 2 * time.Second,
}

// App is what the commands share: the process, its streams and the instance.
type App struct {
	Process Process
	Timing  Timing
	Out     *ui.Printer // the answer
	Err     *ui.Printer // the conversation
	Version string
	Flags   struct {
		URL     string
		Debug   bool
		NoColor bool
		Events  bool
	}
	// Started is true once cobra has accepted the command line.
	Started bool
	// StdinTaken is true when a flag reads standard input, so that nobody can answer there.
	StdinTaken   bool
	HelpErr      error // why no help was shown; nil when it was, or was not asked for
	stdinLines   *prompt.LineReader
	Interrupt    func() // does what SIGINT does
	transport    *http.Transport
	traceOnce    sync.Once
	loadedConfig *configfile.Config // what the config file says, once it was read
	rootTrace    trace.Context
}

func NewApp(p Process, pace Timing) *App {
	a := &App{Process: p, Timing: pace}
	hidden := new(ui.Redactor)
	a.Out = &ui.Printer{Writer: p.Stdout, Redactor: hidden}
	a.Err = &ui.Printer{Writer: p.Stderr, Redactor: hidden}
	a.stdinLines = &prompt.LineReader{R: p.Stdin}
	return a
}

// Start decides what needs the flags.
func (a *App) Start() {
	a.Started = true
	plain := a.Flags.NoColor || a.Env("NO_COLOR") != "" || a.Env("TERM") == "dumb" || a.Env("CI") != ""
	utf8 := ui.Utf8Locale(a.Env)
	a.Out.DetectTerminal(plain, utf8)
	if a.Flags.URL != "" {
		a.Err.ServerURL = sync.OnceValue(a.explicitURL)
	}
	if a.Flags.Events {
		a.EnableEvents()
		return
	}
	a.Err.DetectTerminal(plain, utf8)
}

// explicitURL is the instance that --url names, as a shell takes it; empty where commands without it talk to that one as well.
func (a *App) explicitURL() string {
	here, err := client.ParseInstance(a.Flags.URL)
	if err != nil {
		return ""
	}
	if raw, err := a.defaultURL(); err == nil {
		if usual, err := client.ParseInstance(raw); err == nil && usual == here {
			return ""
		}
	}
	return ui.ShellQuote(here.String())
}

// EnableEvents makes the conversation JSON from now on.
func (a *App) EnableEvents() {
	if a.Err.Events == nil {
		a.Err.Events = &ui.Emitter{Printer: a.Err, Now: a.Process.Now}
	}
}

func (a *App) Close() {
	if a.transport != nil {
		a.transport.CloseIdleConnections()
	}
}

func (a *App) Env(name string) string {
	v, _ := a.Process.Env(name)
	return v
}

// Token is the bearer of the environment, which comes before any stored session.
func (a *App) Token() string { return strings.TrimSpace(a.Env("ZAE_TOKEN")) }

// configDir is zae's own directory.
func (a *App) configDir() (string, error) {
	dir, err := a.Process.ConfigDir()
	if err != nil {
		return "", fault.New(fault.Usage, "there is no directory for configuration: %s", err).Because(err).
			WithHint("set HOME, or give --url and ZAE_TOKEN")
	}
	return filepath.Join(dir, "zae"), nil
}

// Hint is the way out, also where the fault was made by a server that does not know this program.
func (a *App) Hint(f *fault.Fault) string {
	switch {
	case f.Hint != "" && (f.Code != fault.NoBearer || a.Token() == "" || !strings.Contains(f.Hint, "zae login")):
		return f.Hint
	case f.Code == fault.NoBearer && a.Token() != "":
		return "ZAE_TOKEN is used as it is: set it to a valid admin bearer, or unset it and sign in with zae login"
	case f.Code == fault.NoBearer:
		return "zae login --url " + a.instanceText()
	case f.Code == fault.Forbidden:
		return "sign in as an admin: zae login --url " + a.instanceText()
	default:
		return ""
	}
}

// PrintError prints f with the details in err. A usage error includes the usage line of cmd, which may be nil.
func (a *App) PrintError(f *fault.Fault, err error, cmd *cobra.Command) {
	a.Err.Printf("%s %s\n", ui.Style(ui.Bad, "error:"), f.Message)
	var d *ui.DetailedError
	if errors.As(err, &d) {
		d.Print(a.Err)
	}
	if f.Code == fault.Usage && cmd != nil {
		a.Err.Printf("usage: %s\n", cmd.UseLine())
	}
	if hint := a.Hint(f); hint != "" {
		a.Err.Printf("hint: %s\n", hint)
	}
	if f.Trace != "" && (f.Code == fault.Internal || f.Code == fault.Cluster) { // the server's log says more
		a.Err.Printf("trace: %s\n", f.Trace)
	}
}
