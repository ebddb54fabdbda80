package cli

import (
	"encoding/gob"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
	"syscall"

	"github.com/rogpeppe/go-internal/testscript"

	"zaentrum.io/zae/internal/testutil/tier"
)

// Starting zae costs more than most of its commands. In the fast tier, the plain commands of all scripts therefore share a
// few processes, each of which runs one command at a time. The slow tier starts a process for each command.

// canShareProcess excludes the servers, which register global loggers and metrics, and the system keyring, whose
// connection is global.
func canShareProcess(cmd *exec.Cmd) bool {
	isServer := slices.ContainsFunc(cmd.Args, func(arg string) bool { return strings.HasPrefix(arg, "serve-") })
	return !tier.All() && cmd.Args[0] == "zae" && !isServer && !slices.Contains(cmd.Env, "TEST_KEYRING=system")
}

type sessionRequest struct {
	Args, Env []string
	Dir       string
}

// enter gives the process the request's environment and directory.
func (r *sessionRequest) enter() error {
	os.Clearenv()
	for _, variable := range r.Env {
		name, value, _ := strings.Cut(variable, "=")
		if err := os.Setenv(name, value); err != nil {
			return err
		}
	}
	return os.Chdir(r.Dir)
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
		var request sessionRequest
		if requests.Decode(&request) != nil {
			return
		}
		if err := request.enter(); err != nil {
			panic(err)
		}
		var stdout, stderr screen
		exit := runTestZae(request.Args[1:], os.Stdin, &stdout, &stderr)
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

// zaeSession is a shared process.
type zaeSession struct {
	process  *exec.Cmd
	files    []*os.File
	requests *gob.Encoder
	results  *gob.Decoder
	// direct reads what bypasses zae's streams, such as a library's log or a panic. Assertions must see that too.
	direct [2]*os.File
}

// idleSessions holds the processes that are not running a command. It is larger than the number of parallel scripts.
var idleSessions = make(chan *zaeSession, 256)

// runShared runs a command in an idle process, or in a new one, and returns its exit code.
func runShared(ts *testscript.TestScript, cmd *exec.Cmd, stdout, stderr io.Writer) int {
	s := new(zaeSession)
	select {
	case s = <-idleSessions:
	default:
		s.start(ts, cmd)
	}
	exit := s.run(ts, cmd, stdout, stderr) // a process that fails is not reused
	idleSessions <- s
	return exit
}

func closeIdleSessions() {
	for len(idleSessions) > 0 {
		(<-idleSessions).close()
	}
}

func (s *zaeSession) run(ts *testscript.TestScript, cmd *exec.Cmd, stdout, stderr io.Writer) int {
	ts.Check(s.requests.Encode(sessionRequest{cmd.Args, cmd.Env, cmd.Dir}))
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
	_ = s.process.Wait()
}
