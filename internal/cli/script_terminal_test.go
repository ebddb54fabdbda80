package cli

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/rogpeppe/go-internal/testscript"
	"golang.org/x/term"
)

// term [-pipe] [-width N] STATUS DIALOGUE zae … runs zae on a pseudo-terminal. DIALOGUE has the steps "expect TEXT",
// "type TEXT" (with Enter), "paste TEXT", "key ctrl-c", "ahead KEYS" and "signal TERM". A leading "ahead" is typed
// before zae starts.
//
// zae must not query the terminal and must restore its mode. The screen becomes the script's stdout or, with -pipe, its
// stderr.
func cmdTerm(ts *testscript.TestScript, _ bool, args []string) {
	pipe, width := false, 200
	for strings.HasPrefix(args[0], "-") {
		if args[0] == "-pipe" {
			pipe = true
		} else {
			n, err := strconv.Atoi(args[1])
			ts.Check(err)
			width, args = n, args[1:]
		}
		args = args[1:]
	}
	want, err := strconv.Atoi(args[0])
	ts.Check(err)
	master, slave, err := openTerminal(width)
	ts.Check(err)
	defer func() { _ = master.Close() }()
	before, err := term.GetState(int(master.Fd()))
	ts.Check(err)
	cmd := command(ts, args[2:])
	cmd.Stdin, cmd.Stdout, cmd.Stderr = slave, slave, slave
	screenTo := ts.Stdout()
	if pipe {
		cmd.Stdout, screenTo = ts.Stdout(), ts.Stderr()
	}
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true, Setctty: true, Ctty: 0}
	dialogue := ts.ReadFile(args[1])
	if rest, typed := strings.CutPrefix(dialogue, "ahead "); typed {
		keys, after, _ := strings.Cut(rest, "\n")
		_, err := io.WriteString(master, keys)
		ts.Check(err)
		dialogue = after
	}
	ts.Check(cmd.Start())
	_ = slave.Close()
	s := &screen{changed: make(chan struct{}, 1)}
	done := make(chan struct{})
	go func() {
		defer close(done)
		_, _ = io.Copy(s, master) // fails once zae has closed the terminal
	}()
	problem := s.follow(master, cmd.Process, dialogue)
	if problem != nil {
		_ = cmd.Process.Kill()
	}
	late := time.AfterFunc(testTimeout, func() { _ = cmd.Process.Kill() })
	err = cmd.Wait()
	late.Stop()
	<-done
	_, _ = screenTo.Write(s.text())
	if problem != nil {
		ts.Fatalf("%v", problem)
	}
	if asked := terminalQuery.Find(s.text()); asked != nil {
		ts.Fatalf("zae queried the terminal with %q", asked)
	}
	if after, err := term.GetState(int(master.Fd())); err == nil && *after != *before {
		ts.Fatalf("terminal mode is %+v, want %+v", *after, *before)
	}
	checkExit(ts, err, want)
}

// terminalQuery matches the escape sequences that make a terminal reply.
var terminalQuery = regexp.MustCompile(`\x1b\[[<=>?]?[0-9;:]*(\$p|[cnqtux])|\x1b\[>[^m]*[a-z]|\x1b[\]PX^_Z]|\x05|\x9b`)

// screen collects what a terminal shows.
type screen struct {
	mu      sync.Mutex
	buf     bytes.Buffer
	changed chan struct{}
}

func (s *screen) Write(b []byte) (int, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.buf.Write(b)
	select {
	case s.changed <- struct{}{}:
	default:
	}
	return len(b), nil
}

// text returns the output with Unix line endings.
func (s *screen) text() []byte {
	s.mu.Lock()
	defer s.mu.Unlock()
	return bytes.ReplaceAll(s.buf.Bytes(), []byte("\r\n"), []byte("\n"))
}

func (s *screen) follow(keyboard io.Writer, p *os.Process, dialogue string) error {
	from := 0
	for line := range strings.Lines(dialogue) {
		verb, what, _ := strings.Cut(strings.TrimRight(line, "\n"), " ")
		switch verb {
		case "expect":
			deadline := time.After(testTimeout)
			for {
				text := s.text()
				if i := bytes.Index(text[min(from, len(text)):], []byte(what)); i >= 0 {
					from += i + len(what)
					break
				}
				select {
				case <-s.changed:
				case <-deadline:
					return fmt.Errorf("%q was not shown", what)
				}
			}
		case "type":
			time.Sleep(30 * time.Millisecond) // echo is disabled just after the prompt appears
			if _, err := io.WriteString(keyboard, what+"\r"); err != nil {
				return err
			}
		case "ahead":
			if _, err := io.WriteString(keyboard, lineBreaks.Replace(what)); err != nil {
				return err
			}
		case "paste":
			time.Sleep(30 * time.Millisecond)
			if _, err := io.WriteString(keyboard, "\x1b[200~"+strings.ReplaceAll(what, `\n`, "\r")+"\x1b[201~"); err != nil {
				return err
			}
		case "key":
			if keyCodes[what] == "" {
				return fmt.Errorf("unknown key %q", what)
			}
			time.Sleep(30 * time.Millisecond)
			if _, err := io.WriteString(keyboard, keyCodes[what]); err != nil {
				return err
			}
		case "signal":
			if err := p.Signal(signals[what]); err != nil {
				return err
			}
		case "":
		default:
			return fmt.Errorf("unknown step %q", verb)
		}
	}
	return nil
}

var lineBreaks = strings.NewReplacer(`\r`, "\r", `\n`, "\n")

var keyCodes = map[string]string{
	"ctrl-c": "\x03", "ctrl-d": "\x04", "esc": "\x1b", "enter": "\r", "left": "\x1b[D", "down": "\x1b[B", "ctrl-u": "\x15", "latin-1": "\xe4",
}
