package node

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"syscall"
	"time"
)

// A node runs as three processes of the same binary:
//
//	the caller
//	└─ the supervisor, in the host's namespaces; it creates the cgroups and removes them when init has exited
//	   └─ init, PID 1 of the node's namespaces; it starts the programs that the caller writes to its standard input
//
// Init exits when that pipe closes, which also happens when the caller is killed. The kernel then kills every other
// process of the node, and its mounts, interfaces and firewall rules disappear with the namespaces.
const (
	supervisorName = "zae-node-supervisor"
	initName       = "zae-node-init"
)

func init() {
	run, ok := map[string]func(dir string) error{supervisorName: supervise, initName: runInit}[os.Args[0]]
	if !ok {
		return
	}
	if err := run(os.Args[1]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	os.Exit(0)
}

func reexec(name, dir string) *exec.Cmd {
	return &exec.Cmd{Path: "/proc/self/exe", Args: []string{name, dir}, Env: []string{"PATH=" + systemPath}}
}

const systemPath = "/usr/sbin:/usr/bin:/sbin:/bin"

// program is a request to init. It replaces a running program of the same name.
type program struct {
	Name      string
	Args, Env []string
}

// boot is one run of a node, from start to kill.
type boot struct {
	pid      int // of init, on the host
	log      string
	requests io.WriteCloser
	exited   chan struct{}

	ctx    context.Context // done when the node is killed
	cancel context.CancelFunc
	tasks  sync.WaitGroup
}

// startBoot returns when init has set up the mounts and the network.
func startBoot(dir string) (_ *boot, err error) {
	b := &boot{log: filepath.Join(dir, "logs", "init.log"), exited: make(chan struct{})}
	b.ctx, b.cancel = context.WithCancel(context.Background())
	log, err := os.Create(b.log)
	if err != nil {
		return nil, err
	}
	defer log.Close()
	cmd := reexec(supervisorName, dir)
	cmd.Stderr = log
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true} // it must survive a signal to the caller's process group
	if b.requests, err = cmd.StdinPipe(); err != nil {
		return nil, err
	}
	answers, err := cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	if err := cmd.Start(); err != nil {
		return nil, err
	}
	_, err = fmt.Fscanln(answers, &b.pid)
	go func() {
		_ = cmd.Wait() // the log has the reason
		close(b.exited)
	}()
	if err == nil {
		err = os.WriteFile(filepath.Join(dir, "pid"), fmt.Append(nil, b.pid), 0o644)
	}
	if err != nil {
		return nil, fmt.Errorf("start the node: %w", errors.Join(b.kill(), err))
	}
	return b, nil
}

func (b *boot) run(programs []program) error {
	for _, p := range programs {
		if err := json.NewEncoder(b.requests).Encode(p); err != nil {
			return fmt.Errorf("start %s: %w", p.Name, err)
		}
	}
	return nil
}

// background runs a task until the node is killed.
func (b *boot) background(task func(context.Context)) { b.tasks.Go(func() { task(b.ctx) }) }

// await polls until check passes.
func (b *boot) await(ctx context.Context, what string, check func() error) error {
	for {
		err := check()
		if err == nil {
			return nil
		}
		select {
		case <-b.exited:
			return errors.New("the node stopped")
		case <-ctx.Done():
			return fmt.Errorf("wait for %s: %w", what, errors.Join(ctx.Err(), err))
		case <-time.After(200 * time.Millisecond):
		}
	}
}

// kill returns what init and the supervisor logged, since they log only failures.
func (b *boot) kill() error {
	b.cancel()
	b.requests.Close()
	<-b.exited
	b.tasks.Wait()
	if text, _ := os.ReadFile(b.log); len(text) > 0 {
		return errors.New(string(text))
	}
	return nil
}
