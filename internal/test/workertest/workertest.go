// Package workertest lets a test binary act as its own render worker.
package workertest

import (
	"flag"
	"fmt"
	"os"
	"testing"
	"time"

	"go.uber.org/goleak"

	"zaentrum.io/zae/internal/render/worker"
)

// Serve runs the worker and exits if the process was started as one. Call it first in TestMain.
func Serve() {
	if args := os.Args[1:]; worker.Requested(args) {
		os.Exit(worker.Serve(args, os.Stdin, os.Stdout))
	}
}

// Main is a TestMain that calls Serve and checks for goroutine leaks.
func Main(m *testing.M) {
	Serve()
	flag.Parse()
	code := m.Run()
	if err := goleak.Find(); code == 0 && err != nil {
		fmt.Fprintln(os.Stderr, err)
		code = 1
	}
	os.Exit(code)
}

// GenerousLimits returns limits that a valid chart does not reach, even on a busy machine with the race detector.
func GenerousLimits() worker.Limits { return worker.Limits{CPU: time.Minute, Wall: 5 * time.Minute} }

// Pool returns a pool that is closed when the test finishes.
func Pool(tb testing.TB, o worker.Options) *worker.Pool {
	tb.Helper()
	p, err := worker.NewPool(o)
	if err != nil {
		tb.Fatal(err)
	}
	tb.Cleanup(func() {
		if err := p.Close(); err != nil {
			tb.Error(err)
		}
	})
	return p
}
