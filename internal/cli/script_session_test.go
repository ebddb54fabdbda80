package cli

import (
	"encoding/gob"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
	"syscall"

	"github.com/rogpeppe/go-internal/testscript"

	"zaentrum.io/zae/internal/test/tier"
)

// Starting zae costs more than most of its commands. In the fast tier, a script's plain commands therefore share one
// process, for as long as their environment and directory stay the same. The slow tier starts a process for each.

const sessionKey = "session"

// canShareProcess excludes the servers, which register global loggers and metrics.
func canShareProcess(cmd *exec.Cmd) bool {
	return !tier.All() && cmd.Args[0] == "zae" && !slices.ContainsFunc(cmd.Args, func(arg string) bool { return strings.HasPrefix(arg, "serve-") })
}

type sessionResult struct {
	Exit           int
	Stdout, Stderr []byte
}

// serveSession reads command lines from descriptor 3 and writes their results to descriptor 4.
func serveSession() {
	syscall.CloseOnExec(3)
	syscall.CloseOnExec(4)
	requests, results := gob.NewDecoder(os.NewFile(3, "requests")), gob.NewEncoder(os.NewFile(4, "results"))
	for {
		var args []string
		if requests.Decode(&args) != nil {
			return
		}
		var stdout, stderr screen
		exit := runTestZae(args[1:], os.Stdin, &stdout, &stderr)
		if results.Encode(sessionResult{exit, stdout.raw(), stderr.raw()}) != nil {
			return
		}
	}
}

func (s *screen) raw() []byte {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.buf.Bytes())
}

// zaeSession is the shared process of one script. The zero value has not been started.
type zaeSession struct {
	setting  string // the directory and the environment
	process  *exec.Cmd
	files    []*os.File
	requests *gob.Encoder
	results  *gob.Decoder
	// direct reads what bypasses zae's streams, such as a library's log or a panic. Assertions must see that too.
	direct [2]*os.File
}

func (s *zaeSession) run(ts *testscript.TestScript, cmd *exec.Cmd, stdout, stderr io.Writer) int {
	if setting := fmt.Sprintf("%q %q", cmd.Dir, cmd.Env); setting != s.setting {
		s.close()
		s.start(ts, cmd)
		s.setting = setting
	}
	ts.Check(s.requests.Encode(cmd.Args))
	var result sessionResult
	err := s.results.Decode(&result)
	_, _ = io.Copy(stdout, s.direct[0])
	_, _ = io.Copy(stderr, s.direct[1])
	_, _ = stdout.Write(result.Stdout)
	_, _ = stderr.Write(result.Stderr)
	ts.Check(err)
	return result.Exit
}

func (s *zaeSession) start(ts *testscript.TestScript, cmd *exec.Cmd) {
	readRequests, writeRequests, err := os.Pipe()
	ts.Check(err)
	readResults, writeResults, err := os.Pipe()
	ts.Check(err)
	defer func() { _, _ = readRequests.Close(), writeResults.Close() }()
	s.files = []*os.File{writeRequests, readResults}
	s.requests, s.results = gob.NewEncoder(writeRequests), gob.NewDecoder(readResults)

	process := exec.Command("zae-session")
	process.Dir, process.Env, process.ExtraFiles = cmd.Dir, cmd.Env, []*os.File{readRequests, writeResults}
	for i, stream := range []*io.Writer{&process.Stdout, &process.Stderr} {
		file, err := os.CreateTemp("", "zae-session-")
		ts.Check(err)
		s.direct[i], err = os.Open(file.Name())
		ts.Check(err)
		ts.Check(os.Remove(file.Name()))
		*stream, s.files = file, append(s.files, file, s.direct[i])
	}
	ts.Check(process.Start())
	s.process = process
}

// close ends the process by closing its requests.
func (s *zaeSession) close() {
	for _, file := range s.files {
		_ = file.Close()
	}
	if s.process != nil {
		_ = s.process.Wait()
	}
	*s = zaeSession{}
}
