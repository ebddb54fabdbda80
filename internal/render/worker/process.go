package worker

import (
	"bufio"
	"context"
	"io"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"zaentrum.io/zae/internal/chart"
)

// process is the pool's handle on a worker.
type process struct {
	cmd       *exec.Cmd
	in        io.WriteCloser
	out       *bufio.Reader
	stderr    *prefixBuffer
	digests   map[string]bool // digests of the charts sent to it
	idleTimer *time.Timer     // idle timer; nil during the first job

	sent   bool                    // the current request was fully sent
	killed atomic.Pointer[Overrun] // why the pool killed it, if it did
	exited chan struct{}
}

// start starts a worker. Its exited channel is closed when the process exits.
func start(cmd *exec.Cmd) (*process, error) {
	w := &process{cmd: cmd, stderr: &prefixBuffer{}, digests: map[string]bool{}, exited: make(chan struct{})}
	// The worker inherits no tokens or cluster settings. Its heap is short-lived, so it relies on its memory limit.
	// Unlike debug.SetGCPercent, GOGC also applies while packages initialize.
	cmd.Env = []string{"GOMAXPROCS=2", "GOTRACEBACK=none", "GOGC=400"}
	cmd.Dir = string(filepath.Separator)
	cmd.Stderr = w.stderr
	setProcessGroup(cmd)
	in, err := cmd.StdinPipe()
	if err != nil {
		return nil, err
	}
	out, err := cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	w.in = in
	w.out = bufio.NewReaderSize(out, 64<<10)
	if err := cmd.Start(); err != nil {
		return nil, err
	}
	go func() {
		_ = cmd.Wait() // the caller reads ProcessState
		close(w.exited)
	}()
	return w, nil
}

func (w *process) kill() {
	_ = w.cmd.Process.Kill() // fails only if it has already exited
}

// call runs one request. After an error the process cannot be reused.
func (w *process) call(ctx context.Context, a *chart.Archive, q *request, wall time.Duration) (*response, error) {
	timeout := time.AfterFunc(wall, func() {
		w.killed.Store(&Overrun{Message: "timed out after " + wall.String(), Cause: causeTime, Retryable: true})
		w.kill()
	})
	defer timeout.Stop()
	stop := context.AfterFunc(ctx, w.kill)
	defer stop()
	if !w.digests[q.Digest] {
		q.Archive = a.Bytes
	}
	w.sent = false
	r, err := w.exchange(q)
	if err != nil {
		return nil, err
	}
	if r.NeedArchive {
		q.Archive = a.Bytes
		r, err = w.exchange(q)
		if err != nil {
			return nil, err
		}
	}
	w.digests[q.Digest] = true
	q.Archive = nil
	return r, nil
}

func (w *process) exchange(q *request) (*response, error) {
	frame, err := encode(q, maxFrame)
	if err != nil {
		return nil, err
	}
	if _, err := w.in.Write(frame); err != nil {
		return nil, err
	}
	w.sent = true
	r := &response{}
	if err := receive(w.out, r, q.responseLimit()); err != nil {
		return nil, err
	}
	return r, nil
}

// reap stops a failed process and returns the limit that it exceeded, or nil if the job was not the cause.
func (w *process) reap() *Overrun {
	// Let a crashing process exit on its own, because its exit code explains the failure.
	killedHere := false
	select {
	case <-w.exited:
	case <-time.After(time.Second):
		killedHere = true
		w.kill()
		<-w.exited
	}

	if o := w.killed.Load(); o != nil {
		return o
	}
	if !w.sent {
		return nil
	}

	state := w.cmd.ProcessState
	switch state.ExitCode() {
	case exitCPU:
		return &Overrun{Message: "CPU time limit exceeded", Cause: causeProcessor}
	case exitMemory:
		return tooMuchMemory()
	case exitGo:
		text := w.stderr.String()
		contains := func(what string) bool { return strings.Contains(text, what) }
		switch {
		case slices.ContainsFunc(stackErrors, contains):
			return &Overrun{Message: "recursion limit exceeded", Cause: causeRecursion}
		case slices.ContainsFunc(memoryErrors, contains), strings.HasPrefix(text, runtimeSegfault):
			return tooMuchMemory()
		}
		return &Overrun{Message: "the renderer crashed", Cause: causeCrash, Retryable: true}
	}

	status, ok := state.Sys().(syscall.WaitStatus)
	wasKilled := ok && status.Signaled() && status.Signal() == syscall.SIGKILL
	if wasKilled && !killedHere {
		return &Overrun{Message: "the renderer was killed, probably for lack of memory", Cause: causeKilled, Retryable: true, retryFresh: true}
	}
	return nil
}

// tooMuchMemory returns an overrun that is retried in a new process, because earlier jobs may hold some of the memory.
func tooMuchMemory() *Overrun {
	return &Overrun{Message: "memory limit exceeded", Cause: causeMemory, retryFresh: true}
}

// exitGo is the exit status of a Go program that crashed.
const exitGo = 2

// Fatal errors of the Go runtime. Failing to start a thread also indicates a lack of memory.
var (
	stackErrors  = []string{"stack exceeds", "stack overflow"}
	memoryErrors = []string{"out of memory", "cannot allocate memory", "pthread_create failed", "newosproc", "failed to create new OS thread"}
)

// runtimeSegfault starts the report of a fault in the Go runtime itself; in other code, a fault is a panic. The garbage
// collector can crash this way if the kernel's memory limit denies it a work queue.
const runtimeSegfault = "SIGSEGV: segmentation violation"

// prefixBuffer keeps the start of a worker's stderr. It may contain chart output, so it is searched but never printed.
type prefixBuffer struct {
	mu   sync.Mutex
	text []byte
}

const maxHead = 4 << 10

func (h *prefixBuffer) Write(p []byte) (int, error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.text = append(h.text, p[:min(len(p), maxHead-len(h.text))]...)
	return len(p), nil
}

func (h *prefixBuffer) String() string {
	h.mu.Lock()
	defer h.mu.Unlock()
	return string(h.text)
}
