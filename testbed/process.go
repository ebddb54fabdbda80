package testbed

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"runtime"
	"sync"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"zaentrum.io/zae/testbed/internal/server"
)

// stopGrace is the time between SIGTERM and SIGKILL.
const stopGrace = 10 * time.Second

// Process is a child process or in-process server that tests can stop, pause and restart. It is safe for concurrent
// use.
type Process struct {
	name   string
	log    string
	runner runner
}

// runner is implemented by child and inProcess.
type runner interface {
	start(context.Context) error
	stop(grace time.Duration) error
	kill() error
	pause() error
	resume() error
	running() bool
	pid() int
}

// Name returns the name to pass to [Bed.Process].
func (p *Process) Name() string { return p.name }

// Log returns the path of the log file.
func (p *Process) Log() string { return p.log }

// Start restarts a stopped process with the same address and data, and waits until it is ready.
func (p *Process) Start(ctx context.Context) error { return p.wrap("start", p.runner.start(ctx)) }

// Stop sends SIGTERM, then SIGKILL after 10 seconds. It does nothing if the process is not running.
func (p *Process) Stop() error { return p.wrap("stop", p.runner.stop(stopGrace)) }

// Kill sends SIGKILL and waits for the process to exit.
func (p *Process) Kill() error { return p.wrap("kill", p.runner.kill()) }

// Pause sends SIGSTOP. Connections stay open, but requests hang.
func (p *Process) Pause() error { return p.wrap("pause", p.runner.pause()) }

// Resume ends a Pause.
func (p *Process) Resume() error { return p.wrap("resume", p.runner.resume()) }

// Running reports whether the process is running or paused.
func (p *Process) Running() bool { return p.runner.running() }

// PID returns the process ID, or 0 for a stopped process or an in-process server.
func (p *Process) PID() int { return p.runner.pid() }

func (p *Process) wrap(verb string, err error) error {
	if err != nil {
		return fmt.Errorf("%s %s: %w", verb, p.name, err)
	}
	return nil
}

var errNotRunning = errors.New("not running")

// child runs an executable.
type child struct {
	spawner *spawner
	path    string
	args    []string
	env     []string // added to this process's environment
	dir     string
	log     string
	ready   func(context.Context) error // optional readiness check

	op sync.Mutex // serializes start and stop

	mu   sync.Mutex
	cmd  *exec.Cmd     // nil while not running
	done chan struct{} // closed when cmd has exited
	exit error         // of the last run; valid once done is closed
}

func (c *child) start(ctx context.Context) error {
	c.op.Lock()
	defer c.op.Unlock()
	if c.running() {
		return nil
	}
	log, err := os.OpenFile(c.log, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o644)
	if err != nil {
		return err
	}
	defer log.Close() // the child has its own copy
	from, err := log.Seek(0, io.SeekEnd)
	if err != nil {
		return err
	}
	cmd := exec.Command(c.path, c.args...)
	cmd.Dir, cmd.Stdout, cmd.Stderr = c.dir, log, log
	cmd.Env = append(os.Environ(), c.env...)
	cmd.SysProcAttr = &syscall.SysProcAttr{
		Setpgid:   true,            // Ctrl-C reaches only the parent, which stops children in order
		Pdeathsig: syscall.SIGKILL, // children never outlive the parent
	}
	if err := c.spawner.start(cmd); err != nil {
		return err
	}
	done := make(chan struct{})
	c.mu.Lock()
	c.cmd, c.done, c.exit = cmd, done, nil
	c.mu.Unlock()
	go func() {
		err := cmd.Wait()
		c.mu.Lock()
		c.cmd, c.exit = nil, err
		c.mu.Unlock()
		close(done)
	}()
	if err := c.waitReady(ctx, done, from); err != nil {
		return errors.Join(err, c.terminate(syscall.SIGKILL, 0))
	}
	return nil
}

// waitReady polls until the program is ready or exits, or ctx is done.
func (c *child) waitReady(ctx context.Context, done chan struct{}, from int64) error {
	if c.ready == nil {
		return nil
	}
	tick := time.NewTicker(50 * time.Millisecond)
	defer tick.Stop()
	for {
		try, cancel := context.WithTimeout(ctx, 5*time.Second)
		err := c.ready(try)
		cancel()
		if err == nil {
			return nil
		}
		select {
		case <-done:
			return &exitError{log: c.log, tail: tail(c.log, from), err: c.exit}
		case <-ctx.Done():
			return fmt.Errorf("not ready: %w (%w), see %s", ctx.Err(), err, c.log)
		case <-tick.C:
		}
	}
}

func (c *child) stop(grace time.Duration) error {
	c.op.Lock()
	defer c.op.Unlock()
	return c.terminate(syscall.SIGTERM, grace)
}

func (c *child) kill() error {
	// Do not lock c.op, so that a kill interrupts a start or stop in progress.
	return c.terminate(syscall.SIGKILL, 0)
}

// terminate sends sig and waits for the program to exit, sending SIGKILL after grace.
func (c *child) terminate(sig syscall.Signal, grace time.Duration) error {
	c.mu.Lock()
	cmd, done := c.cmd, c.done
	c.mu.Unlock()
	if cmd == nil {
		return nil
	}
	if err := cmd.Process.Signal(sig); err != nil && !errors.Is(err, os.ErrProcessDone) {
		return err
	}
	if sig != syscall.SIGKILL {
		_ = cmd.Process.Signal(syscall.SIGCONT) // a paused process cannot handle sig
		select {
		case <-done:
			return nil
		case <-time.After(grace):
			if err := cmd.Process.Kill(); err != nil && !errors.Is(err, os.ErrProcessDone) {
				return err
			}
		}
	}
	<-done
	return nil
}

// pause waits until all threads have stopped, because SIGSTOP is delivered asynchronously.
func (c *child) pause() error {
	if err := c.signal(syscall.SIGSTOP); err != nil {
		return err
	}
	for {
		pid := c.pid()
		if pid == 0 {
			return errNotRunning
		}
		err := unix.Waitid(unix.P_PID, pid, nil, unix.WSTOPPED|unix.WEXITED|unix.WNOWAIT, nil)
		if !errors.Is(err, unix.EINTR) {
			return err
		}
	}
}

func (c *child) resume() error { return c.signal(syscall.SIGCONT) }

func (c *child) signal(sig syscall.Signal) error {
	c.mu.Lock()
	cmd := c.cmd
	c.mu.Unlock()
	if cmd == nil {
		return errNotRunning
	}
	return cmd.Process.Signal(sig)
}

func (c *child) running() bool { return c.pid() != 0 }

func (c *child) pid() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.cmd == nil {
		return 0
	}
	return c.cmd.Process.Pid
}

// exitError reports that a program exited before it was ready.
type exitError struct {
	log  string
	tail []byte
	err  error
}

func (e *exitError) Error() string {
	status := "exit status 0"
	if e.err != nil {
		status = e.err.Error()
	}
	return fmt.Sprintf("exited before it was ready (%s), see %s:\n%s", status, e.log, e.tail)
}

// addressInUse reports whether another process took the program's port.
func (e *exitError) addressInUse() bool {
	return bytes.Contains(e.tail, []byte("address already in use"))
}

// tail returns at most the last 4 KiB that were logged after offset from.
func tail(path string, from int64) []byte {
	data, err := os.ReadFile(path)
	if err != nil || int64(len(data)) < from {
		return nil
	}
	return bytes.TrimSpace(data[max(int(from), len(data)-4<<10):])
}

// spawner starts programs from one long-lived OS thread. The kernel sends Pdeathsig when the forking thread exits, and
// Go may terminate other threads at any time.
type spawner struct {
	requests chan func()
	quit     chan struct{}
	ended    chan struct{}
}

func newSpawner() *spawner {
	s := &spawner{requests: make(chan func()), quit: make(chan struct{}), ended: make(chan struct{})}
	go s.run()
	return s
}

func (s *spawner) run() {
	defer close(s.ended)
	runtime.LockOSThread() // never unlocked: the thread ends with this goroutine
	for {
		select {
		case f := <-s.requests:
			f()
		case <-s.quit:
			return
		}
	}
}

func (s *spawner) start(cmd *exec.Cmd) error {
	err := make(chan error, 1)
	select {
	case s.requests <- func() { err <- cmd.Start() }:
		return <-err
	case <-s.ended:
		return errors.New("the testbed was stopped")
	}
}

// stop terminates the thread, which kills any remaining children.
func (s *spawner) stop() {
	close(s.quit)
	<-s.ended
}

// inProcess runs a server in this process.
type inProcess struct{ *server.Server }

func (p inProcess) start(context.Context) error    { return p.Start() }
func (p inProcess) stop(grace time.Duration) error { return p.Stop(grace) }
func (p inProcess) kill() error                    { return p.Kill() }
func (p inProcess) running() bool                  { return p.Running() }
func (p inProcess) pid() int                       { return 0 }

func (p inProcess) pause() error {
	p.Pause()
	return nil
}

func (p inProcess) resume() error {
	p.Resume()
	return nil
}
