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
	cmd    *exec.Cmd
	in     io.WriteCloser
	out    *bufio.Reader
	stderr *head
	has    map[string]bool // digests of the charts sent to it
	retire *time.Timer     // idle timer; nil during the first job

	got    bool                    // the current request was fully sent
	killed atomic.Pointer[Overrun] // why the pool killed it, if it did
	ended  chan struct{}
}

// start starts a worker. The ended channel is closed once it has exited.
func start(cmd *exec.Cmd) (*process, error) {
	w := &process{cmd: cmd, stderr: &head{}, has: map[string]bool{}, ended: make(chan struct{})}
	cmd.Env = []string{"GOMAXPROCS=2", "GOTRACEBACK=none"} // inherit no tokens or cluster settings
	cmd.Dir = string(filepath.Separator)
	cmd.Stderr = w.stderr
	apart(cmd)
	in, err := cmd.StdinPipe()
	if err != nil {
		return nil, err
	}
	out, err := cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	w.in, w.out = in, bufio.NewReaderSize(out, 64<<10)
	if err := cmd.Start(); err != nil {
		return nil, err
	}
	go func() {
		_ = cmd.Wait() // the caller reads ProcessState
		close(w.ended)
	}()
	return w, nil
}

func (w *process) end() {
	_ = w.cmd.Process.Kill() // fails only if it has already exited
}

// answer runs one request. After an error the process cannot be reused.
func (w *process) answer(ctx context.Context, a *chart.Archive, q *request, wall time.Duration) (*response, error) {
	late := time.AfterFunc(wall, func() {
		w.killed.Store(&Overrun{What: "timed out after " + wall.String(), Bound: boundTime, Again: true})
		w.end()
	})
	defer late.Stop()
	stop := context.AfterFunc(ctx, w.end)
	defer stop()
	if !w.has[q.Digest] {
		q.Archive = a.Bytes
	}
	w.got = false
	r, err := w.exchange(q)
	if err == nil && r.Need {
		q.Archive = a.Bytes
		r, err = w.exchange(q)
	}
	if err != nil {
		return nil, err
	}
	w.has[q.Digest] = true
	q.Archive = nil
	return r, nil
}

func (w *process) exchange(q *request) (*response, error) {
	frame, err := encode(q)
	if err != nil {
		return nil, err
	}
	if _, err := w.in.Write(frame); err != nil {
		return nil, err
	}
	w.got = true
	r := &response{}
	if err := receive(w.out, r); err != nil {
		return nil, err
	}
	return r, nil
}

// bury stops a failed process and returns the limit that it exceeded, or nil if the job was not the cause.
func (w *process) bury() *Overrun {
	// Let a crashing process exit on its own, because its exit code explains the failure.
	ours := false // we sent the SIGKILL
	select {
	case <-w.ended:
	case <-time.After(time.Second):
		ours = true
		w.end()
		<-w.ended
	}
	if o := w.killed.Load(); o != nil {
		return o
	}
	if !w.got {
		return nil
	}
	state := w.cmd.ProcessState
	switch state.ExitCode() {
	case exitCPU:
		return &Overrun{What: "CPU time limit exceeded", Bound: boundProcessor}
	case exitMemory:
		return tooMuchMemory()
	case exitGo:
		text := w.stderr.String()
		says := func(what string) bool { return strings.Contains(text, what) }
		switch {
		case slices.ContainsFunc(stackWords, says):
			return &Overrun{What: "recursion limit exceeded", Bound: boundRecursion}
		case slices.ContainsFunc(memoryWords, says):
			return tooMuchMemory()
		}
		return &Overrun{What: "the renderer crashed", Bound: boundCrash, Again: true}
	}
	if status, ok := state.Sys().(syscall.WaitStatus); ok && status.Signaled() && status.Signal() == syscall.SIGKILL && !ours {
		return &Overrun{What: "the renderer was killed, probably for lack of memory", Bound: boundKilled, Again: true, stray: true}
	}
	return nil
}

// tooMuchMemory returns an overrun that is retried in a new process, because earlier jobs may hold some of the memory.
func tooMuchMemory() *Overrun {
	return &Overrun{What: "memory limit exceeded", Bound: boundMemory, stray: true}
}

// exitGo is the exit status of a Go program that crashed.
const exitGo = 2

// Fatal errors of the Go runtime. Failing to start a thread also indicates a lack of memory.
var (
	stackWords  = []string{"stack exceeds", "stack overflow"}
	memoryWords = []string{"out of memory", "cannot allocate memory", "pthread_create failed", "newosproc", "failed to create new OS thread"}
)

// head keeps the start of a worker's stderr. It may contain chart output, so it is searched but never printed.
type head struct {
	mu   sync.Mutex
	text []byte
}

const maxHead = 4 << 10

func (h *head) Write(p []byte) (int, error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.text = append(h.text, p[:min(len(p), maxHead-len(h.text))]...)
	return len(p), nil
}

func (h *head) String() string {
	h.mu.Lock()
	defer h.mu.Unlock()
	return string(h.text)
}
