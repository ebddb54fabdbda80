// Package cli is the root of the zae command line: it wires up the command groups, help and error reporting.
//
// Results go to stdout; prompts, progress and notes go to stderr. Prompts need a terminal on stdin and stderr, and
// without one every write needs --yes. Tokens and secret inputs are never printed.
package cli

import (
	"context"
	"errors"
	"os"
	"os/signal"
	"syscall"

	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/worker"
)

// Process is the environment that Main runs in.
type Process = cmdutil.Process

// Main runs one command line and returns its exit status (decisions §7).
//
// SIGINT cancels the command's context with fault.Interrupted as cause, SIGTERM and SIGHUP with fault.Terminated; a
// second signal ends the process at once. When nobody reads the answer any more, the status is that of a
// program that SIGPIPE ended, without a word.
//
// As a render worker, which package worker starts, the process does nothing else.
func Main(p Process) int {
	if worker.Requested(p.Args) {
		return worker.Serve(p.Args, p.Stdin, p.Stdout)
	}
	return run(p, cmdutil.DefaultTiming)
}

// exitBrokenPipe is what a shell has for a program that SIGPIPE ended.
const exitBrokenPipe = 128 + 13

func run(p Process, pace cmdutil.Timing) int {
	ctx, interrupt, stop := withSignals(context.Background())
	defer stop()
	a := cmdutil.NewApp(p, pace)
	a.Interrupt, a.Version = interrupt, build().Version
	defer a.Close()
	root := newRoot(a)
	root.SetArgs(p.Args)
	cmd, err := root.ExecuteContextC(ctx)
	if err == nil {
		err = a.HelpErr
	}
	if err != nil && !a.Started {
		err = asUsage(err) // cobra refused the line before any command ran
	}
	if err == nil && errors.Is(a.Out.Err(), syscall.EPIPE) {
		return exitBrokenPipe
	}
	if err == nil && a.Out.Err() != nil {
		err = fault.New(fault.Internal, "the answer could not be written").Because(a.Out.Err())
	}
	if err == nil {
		a.Err.Flush()
		return 0
	}
	return reportError(ctx, a, cmd, diagnoseURL(ctx, a, err))
}

// withSignals is a context that SIGINT, SIGTERM and SIGHUP cancel, what does the same as SIGINT, and the end of it.
func withSignals(parent context.Context) (ctx context.Context, interrupt, stop func()) {
	ctx, cancel := context.WithCancelCause(parent)
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, os.Interrupt, syscall.SIGTERM)
	if !signal.Ignored(syscall.SIGHUP) { // as nohup has it
		signal.Notify(signals, syscall.SIGHUP)
	}
	// A reader that goes away, as head does, is an error of the write: what was begun is still put back.
	broken := make(chan os.Signal, 1)
	signal.Notify(broken, syscall.SIGPIPE)
	done := make(chan struct{})
	finished := make(chan struct{})
	go func() {
		defer close(finished)
		select {
		case s := <-signals:
			signal.Stop(signals) // the next one ends the process
			if s == os.Interrupt {
				cancel(fault.New(fault.Interrupted, "interrupted"))
			} else {
				cancel(fault.New(fault.Terminated, "terminated"))
			}
		case <-done:
		}
	}()
	interrupt = func() {
		select {
		case signals <- os.Interrupt:
		default: // one is on its way
		}
	}
	return ctx, interrupt, func() {
		signal.Stop(signals)
		signal.Stop(broken)
		close(done)
		<-finished
		cancel(nil)
	}
}
