// Package postgrestest starts temporary PostgreSQL servers on loopback for tests, from Debian's package or PATH.
package postgrestest

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net"
	"net/url"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"zaentrum.io/zae/internal/test/tier"
)

// Password is the superuser's password. Tests use it as a canary for leaks.
const Password = "c4nary-p@ss w%rd"

const (
	superuser    = "zae"
	startTimeout = 2 * time.Minute
	stopTimeout  = 2 * time.Minute
)

// Server is one PostgreSQL server.
type Server struct {
	bin, dir   string
	port       int
	credential *syscall.Credential // nil to run as the current user

	mu       sync.Mutex
	process  *process
	database int
}

type process struct {
	cmd  *exec.Cmd
	log  *bytes.Buffer
	done chan struct{} // closed on exit
}

var shared struct {
	sync.Mutex
	server *Server
	err    error
}

// URL creates an empty database on the package's shared server, which starts on first use.
func URL(tb testing.TB) string {
	tb.Helper()
	bin := installed(tb)
	shared.Lock()
	if shared.server == nil && shared.err == nil {
		shared.server, shared.err = start(bin)
	}
	server, err := shared.server, shared.err
	shared.Unlock()
	if err != nil {
		tb.Fatal(err)
	}
	return server.URL(tb)
}

// Start starts a dedicated server, which the test may stop or crash. It is removed on cleanup.
func Start(tb testing.TB) *Server {
	tb.Helper()
	return StartFrom(tb, installed(tb))
}

// StartFrom is Start with the programs in a directory.
func StartFrom(tb testing.TB, bin string) *Server {
	tb.Helper()
	tier.Integration(tb, "PostgreSQL")
	s, err := start(bin)
	if err != nil {
		tb.Fatal(err)
	}
	tb.Cleanup(func() {
		if err := s.remove(); err != nil {
			tb.Error(err)
		}
	})
	return s
}

// Run is for TestMain. It runs the tests, stops the shared server and returns the exit code.
func Run(m *testing.M) int {
	code := m.Run()
	shared.Lock()
	defer shared.Unlock()
	if shared.server != nil {
		if err := shared.server.remove(); err != nil {
			fmt.Fprintln(os.Stderr, "stop PostgreSQL:", err)
			code = max(code, 1)
		}
	}
	return code
}

// installed returns the directory of PostgreSQL's programs. It skips the test with -short, or if there is none.
func installed(tb testing.TB) string {
	tb.Helper()
	tier.Integration(tb, "PostgreSQL")
	debian, _ := filepath.Glob("/usr/lib/postgresql/*/bin/initdb") // the pattern is valid
	if len(debian) > 0 {
		return filepath.Dir(slices.Max(debian))
	}
	initdb, err := exec.LookPath("initdb")
	if err != nil {
		tier.Missing(tb, "PostgreSQL")
	}
	return filepath.Dir(initdb)
}

// URL creates an empty database and returns its URL.
func (s *Server) URL(tb testing.TB) string {
	tb.Helper()
	s.mu.Lock()
	s.database++
	name := fmt.Sprintf("test%d", s.database)
	s.mu.Unlock()
	// The database inherits a locale-aware collation, as on many real servers.
	s.Do(tb, "CREATE DATABASE "+name)
	return s.address(name)
}

// Do runs a statement as the superuser in the postgres database.
func (s *Server) Do(tb testing.TB, statement string) {
	tb.Helper()
	ctx, cancel := context.WithTimeout(context.WithoutCancel(tb.Context()), startTimeout)
	defer cancel()
	c, err := pgx.Connect(ctx, s.address("postgres"))
	if err != nil {
		tb.Fatal(err)
	}
	defer func() { _ = c.Close(ctx) }()
	if _, err := c.Exec(ctx, statement); err != nil {
		tb.Fatal(err)
	}
}

func (s *Server) address(database string) string {
	u := url.URL{
		Scheme: "postgres", User: url.UserPassword(superuser, Password),
		Host: net.JoinHostPort("127.0.0.1", strconv.Itoa(s.port)), Path: "/" + database, RawQuery: "sslmode=disable",
	}
	return u.String()
}

// Stop performs a fast shutdown, which disconnects clients and flushes committed data.
func (s *Server) Stop(tb testing.TB) {
	tb.Helper()
	if err := s.shutdown(syscall.SIGINT); err != nil {
		tb.Fatal(err)
	}
}

// Crash performs an immediate shutdown, which forces crash recovery.
func (s *Server) Crash(tb testing.TB) {
	tb.Helper()
	if err := s.shutdown(syscall.SIGQUIT); err != nil {
		tb.Fatal(err)
	}
}

// Resume restarts a stopped server with the same port and data. It retries, because an outgoing connection may briefly
// occupy the port.
func (s *Server) Resume(tb testing.TB) {
	tb.Helper()
	for deadline := time.Now().Add(startTimeout); ; time.Sleep(50 * time.Millisecond) {
		err := s.run()
		if err == nil {
			return
		}
		if time.Now().After(deadline) {
			tb.Fatal(err)
		}
	}
}

func start(bin string) (*Server, error) {
	s := &Server{bin: bin}
	var err error
	if s.dir, err = os.MkdirTemp("", "postgrestest-"); err != nil {
		return nil, err
	}
	if err := s.init(); err != nil {
		return nil, errors.Join(err, os.RemoveAll(s.dir))
	}
	for attempt := 0; ; attempt++ {
		if s.port, err = freePort(); err == nil {
			err = s.run()
		}
		if err == nil {
			return s, nil
		}
		if attempt == 2 { // retried because another process may take the port
			return nil, errors.Join(err, os.RemoveAll(s.dir))
		}
	}
}

func (s *Server) init() error {
	if os.Geteuid() == 0 { // PostgreSQL does not run as root
		owner, err := user.Lookup("postgres")
		if err != nil {
			return err
		}
		uid, err1 := strconv.ParseUint(owner.Uid, 10, 32)
		gid, err2 := strconv.ParseUint(owner.Gid, 10, 32)
		if err := errors.Join(err1, err2, os.Chown(s.dir, int(uid), int(gid))); err != nil {
			return err
		}
		s.credential = &syscall.Credential{Uid: uint32(uid), Gid: uint32(gid)}
	}
	file := filepath.Join(s.dir, "password")
	if err := os.WriteFile(file, []byte(Password+"\n"), 0o644); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(context.Background(), startTimeout)
	defer cancel()
	cmd := exec.CommandContext(ctx, filepath.Join(s.bin, "initdb"), "-D", s.data(), "-U", superuser, "--pwfile", file,
		"--auth=scram-sha-256", "--encoding=UTF8", "--locale=C.UTF-8", "--locale-provider=icu", "--icu-locale=en", "--no-sync")
	s.prepare(cmd)
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("initdb: %w\n%s", err, out)
	}
	return os.Remove(file)
}

func (s *Server) data() string { return filepath.Join(s.dir, "data") }

func (s *Server) prepare(cmd *exec.Cmd) {
	cmd.Dir = s.dir
	cmd.Env = []string{"LC_ALL=C.UTF-8", "PATH=/usr/bin:/bin"}
	// Use a separate process group, so that Ctrl-C reaches only the test binary, which stops the server.
	cmd.SysProcAttr = &syscall.SysProcAttr{Credential: s.credential, Setpgid: true}
}

// run starts the server and waits until it accepts connections.
func (s *Server) run() error {
	log := &bytes.Buffer{}
	cmd := exec.Command(filepath.Join(s.bin, "postgres"), "-D", s.data(), "-p", strconv.Itoa(s.port), //nolint:noctx // outlives the call
		"-c", "listen_addresses=127.0.0.1", "-c", "unix_socket_directories=", "-c", "fsync=off", "-c", "max_connections=100",
		"-c", "shared_buffers=16MB", "-c", "log_statement=none")
	s.prepare(cmd)
	quitWithParent(cmd.SysProcAttr)
	cmd.Stdout, cmd.Stderr = log, log
	p := &process{cmd: cmd, log: log, done: make(chan struct{})}
	started := make(chan error)
	go func() {
		defer close(p.done)
		// Pdeathsig fires when the thread that started the process exits.
		runtime.LockOSThread()
		defer runtime.UnlockOSThread()
		err := cmd.Start()
		started <- err
		if err == nil {
			_ = cmd.Wait() // the log shows why it exited
		}
	}()
	if err := <-started; err != nil {
		return err
	}
	s.mu.Lock()
	s.process = p
	s.mu.Unlock()
	ctx, cancel := context.WithTimeout(context.Background(), startTimeout)
	defer cancel()
	for {
		c, err := pgx.Connect(ctx, s.address("postgres"))
		if err == nil {
			return c.Close(ctx)
		}
		select {
		case <-p.done:
			return fmt.Errorf("PostgreSQL exited:\n%s", log)
		case <-ctx.Done():
			return errors.Join(fmt.Errorf("PostgreSQL is not responding: %w", err), s.shutdown(syscall.SIGQUIT))
		case <-time.After(20 * time.Millisecond):
		}
	}
}

func (s *Server) shutdown(with syscall.Signal) error {
	s.mu.Lock()
	p := s.process
	s.process = nil
	s.mu.Unlock()
	if p == nil {
		return nil
	}
	if err := p.cmd.Process.Signal(with); err != nil && !errors.Is(err, os.ErrProcessDone) {
		return err
	}
	select {
	case <-p.done:
		return nil
	case <-time.After(stopTimeout):
		_ = p.cmd.Process.Kill()
		<-p.done
		return fmt.Errorf("PostgreSQL did not stop:\n%s", strings.TrimSpace(p.log.String()))
	}
}

func (s *Server) remove() error { return errors.Join(s.shutdown(syscall.SIGINT), os.RemoveAll(s.dir)) }

func freePort() (int, error) {
	l, err := net.Listen("tcp", "127.0.0.1:0") //nolint:noctx // closed at once
	if err != nil {
		return 0, err
	}
	defer func() { _ = l.Close() }()
	address, ok := l.Addr().(*net.TCPAddr)
	if !ok {
		return 0, errors.New("no TCP port")
	}
	return address.Port, nil
}
