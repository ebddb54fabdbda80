// Package e2e tests the zae binary on a real control plane with the shipped RBAC rules. Each test gets its own
// namespace, operator and API, and ends by searching all output for a canary secret.
package e2e

import (
	"context"
	"flag"
	"fmt"
	"os"
	"strconv"
	"testing"
	"time"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/stack"
)

var (
	bed     *testbed.Bed
	zae     string
	primary string
)

func TestMain(m *testing.M) {
	zae = tier.ZaeOrExit("e2e")
	flag.Parse()
	initSlots()
	os.Exit(run(m))
}

func run(m *testing.M) int {
	ctx, cancel := context.WithTimeout(context.Background(), 25*time.Minute)
	defer cancel()
	options := testbed.Full()
	options.Progress = os.Stderr
	options.Identity.AccessTokenLifetime = time.Hour // tests of token expiry use their own provider
	err := reduceCPUUse(&options)
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	if bed, err = testbed.Start(ctx, options); err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	defer func() {
		if err := bed.Stop(); err != nil {
			fmt.Fprintln(os.Stderr, err)
		}
	}()
	if err := stack.InstallCRDs(ctx, bed); err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	if primary, err = stack.BuildPrimary(ctx, bed.Dir); err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	for _, chart := range sharedCharts {
		s := &stack.Stack{Bed: bed}
		if _, _, err := s.PushChart(ctx, chart.dir, chart.name, chart.version); err != nil {
			fmt.Fprintln(os.Stderr, err)
			return 1
		}
	}
	return m.Run()
}

// allTiers reports whether this is "make test-all" or "make chaos".
func allTiers() bool { return tier.All() || chaos() }

// slow skips a test in the fast tier.
func slow(t *testing.T) {
	t.Helper()
	if !chaos() {
		tier.Slow(t)
	}
}

// pick returns the size of a corpus or loop for the current tier.
func pick(fast, all int) int {
	if allTiers() {
		return all
	}
	return fast
}

// leaderElection disables leader election in the fast tier, where a killed operator should not wait for its lease.
func leaderElection() string { return fmt.Sprint("--leader-elect=", allTiers()) }

// slots enforces -parallel in place of the testing package, which cannot start the longest tests first. The holder of
// servicesLock has a slot of its own.
var slots chan struct{}

func initSlots() {
	parallel := flag.Lookup("test.parallel").Value.(flag.Getter)
	slots = make(chan struct{}, max(parallel.Get().(int)-1, 1))
	if err := parallel.Set("1000"); err != nil {
		panic(err)
	}
}

// runParallel calls t.Parallel and waits for a slot. With first, it reserves one before any parallel test starts.
// One slot is never reserved, because the parallel subtests of a serial test must finish before those tests can start.
func runParallel(t *testing.T, first bool) {
	if first && len(slots) < cap(slots)-1 {
		slots <- struct{}{}
		t.Parallel()
	} else {
		t.Parallel()
		slots <- struct{}{}
	}
	t.Cleanup(func() { <-slots })
	logDuration(t)
}

// runWithServicesLock calls t.Parallel and holds servicesLock until the test ends. These tests run in sequence, so they
// would finish long after the others if each also queued for a common slot.
func runWithServicesLock(t *testing.T) {
	t.Parallel()
	servicesLock.Lock()
	t.Cleanup(servicesLock.Unlock)
	logDuration(t)
}

func logDuration(t *testing.T) {
	start := time.Now()
	t.Cleanup(func() {
		t.Logf("ran for %.0f s, excluding the wait for a slot", time.Since(start).Seconds())
	})
}

// chaos reports whether fault tests run at full length (make chaos).
func chaos() bool { return os.Getenv("CHAOS") != "" }

func envInt(t *testing.T, name string, fallback int) int {
	t.Helper()
	text := os.Getenv(name)
	if text == "" {
		return fallback
	}
	n, err := strconv.Atoi(text)
	if err != nil {
		t.Fatalf("%s: %v", name, err)
	}
	return n
}

// seed returns SEED or a random seed, and logs it.
func seed(t *testing.T) uint64 {
	t.Helper()
	n := uint64(envInt(t, "SEED", int(time.Now().UnixNano()%1e9)))
	t.Logf("repeat with SEED=%d", n)
	return n
}
