// Command load measures the operator's time, CPU, memory and requests while it installs many addons, and during an idle
// resync.
package main

import (
	"bufio"
	"context"
	"errors"
	"flag"
	"fmt"
	"net/http"
	"os"
	"os/signal"
	"strconv"
	"strings"
	"syscall"
	"time"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/bench"
	"zaentrum.io/zae/testbed/stack"
)

func main() {
	zae := flag.String("zae", "", "path of the zae binary")
	addons := flag.Int("addons", 500, "addons to install")
	resync := flag.Duration("resync", 5*time.Minute, "the operator's resync period, and the length of the idle measurement")
	timeout := flag.Duration("within", 30*time.Minute, "timeout for all addons to become Ready")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	err := run(ctx, *zae, *addons, *resync, *timeout)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "load:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context, zae string, n int, resync, timeout time.Duration) (err error) {
	if zae == "" {
		return errors.New("-zae is missing: run make load")
	}
	o := testbed.Full()
	o.Progress, o.Nodes = os.Stdout, bench.Nodes(n)
	bed, err := testbed.Start(ctx, o)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, bed.Stop()) }()
	s, err := bench.StartZae(ctx, bed, zae, "--resync", resync.String())
	if err != nil {
		return err
	}
	if err := bench.PushCharts(ctx, bed, n, "1.0.0"); err != nil {
		return err
	}
	l := &load{stack: s, n: n}
	if err := l.install(ctx, timeout); err != nil {
		return err
	}
	if err := l.idle(ctx, resync); err != nil {
		return err
	}
	return l.checkNoLeak()
}

type load struct {
	stack *stack.Stack
	n     int
}

// install creates all resources at once and waits until the last one is Ready.
func (l *load) install(ctx context.Context, timeout time.Duration) error {
	before, err := l.measure()
	if err != nil {
		return err
	}
	start := time.Now()
	for from := 0; from < l.n; from += 50 {
		var yaml strings.Builder
		for i := from; i < min(from+50, l.n); i++ {
			yaml.WriteString(bench.Addon(l.stack.Bed, i, "1.0.0"))
		}
		if err := l.stack.Apply(ctx, yaml.String()); err != nil {
			return err
		}
	}
	created := time.Since(start)
	for {
		phases, err := l.phases(ctx)
		if err != nil {
			return err
		}
		if phases["Ready"] == l.n {
			break
		}
		if time.Since(start) > timeout {
			return fmt.Errorf("not all are Ready after %s: %v", timeout, phases)
		}
		fmt.Printf("  %4.0f s: %v\n", time.Since(start).Seconds(), phases)
		select {
		case <-time.After(5 * time.Second):
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	took := time.Since(start)
	time.Sleep(5 * time.Second) // include trailing status updates and events
	after, err := l.measure()
	if err != nil {
		return err
	}
	used := after.since(before)
	// The rendered objects, the generated values Secret, and the adopted values Secret.
	written := float64(l.n * (bench.Objects + 2))
	fmt.Printf("\n%d addons of %d objects: created in %.0f s, all Ready after %.0f s\n", l.n, bench.Objects, created.Seconds(), took.Seconds())
	used.print(l.n)
	_, writes := used.requests.Totals()
	fmt.Printf("  writes per object             %.2f (%d objects including 2 values Secrets; counts status writes), %.2f with events\n",
		float64(writes-used.requests["create event"]-used.requests["patch event"])/written, bench.Objects+2, float64(writes)/written)
	return nil
}

// idle measures one resync period with no changes.
func (l *load) idle(ctx context.Context, resync time.Duration) error {
	before, err := l.measure()
	if err != nil {
		return err
	}
	select {
	case <-time.After(resync):
	case <-ctx.Done():
		return ctx.Err()
	}
	after, err := l.measure()
	if err != nil {
		return err
	}
	used := after.since(before)
	fmt.Printf("\nidle for %s with %d Ready addons\n", resync, l.n)
	used.print(l.n)
	return nil
}

func (l *load) phases(ctx context.Context) (map[string]int, error) {
	out, err := l.stack.Kubectl(ctx, "", "get", "zaddon", "-o", `jsonpath={range .items[*]}{.status.phase}{"\n"}{end}`)
	if err != nil {
		return nil, err
	}
	phases := map[string]int{}
	for p := range strings.SplitSeq(strings.TrimSpace(out), "\n") {
		phases[p]++
	}
	return phases, nil
}

// usage is the operator's cumulative resource use.
type usage struct {
	cpu, workers time.Duration // CPU time of the operator, and of its running and exited render workers
	peak         int64         // memory in bytes
	reconciles   float64
	requests     bench.Requests
}

func (f usage) since(b usage) usage {
	return usage{
		cpu: f.cpu - b.cpu, workers: f.workers - b.workers, peak: f.peak,
		reconciles: f.reconciles - b.reconciles, requests: f.requests.Since(b.requests),
	}
}

func (f usage) print(addons int) {
	fmt.Printf("  operator CPU time             %.2f s, plus %.2f s in render workers\n", f.cpu.Seconds(), f.workers.Seconds())
	fmt.Printf("  operator peak memory          %d MiB\n", f.peak>>20)
	fmt.Printf("  reconciles                    %.0f, %.1f per addon\n", f.reconciles, f.reconciles/float64(addons))
	reads, writes := f.requests.Totals()
	fmt.Printf("  requests                      %d reads and dry runs, %d writes; per addon %.1f and %.1f: %v\n", reads, writes,
		float64(reads)/float64(addons), float64(writes)/float64(addons), f.requests)
}

func (l *load) measure() (usage, error) {
	var f usage
	var err error
	if f.cpu, f.workers, err = bench.CPUTime(l.stack.Operator.PID()); err != nil {
		return f, err
	}
	if f.peak, err = testbed.PeakMemory(l.stack.Operator.PID()); err != nil {
		return f, err
	}
	if f.reconciles, err = metric(l.stack.MetricsURL, `controller_runtime_reconcile_total{controller="addon"`); err != nil {
		return f, err
	}
	f.requests, err = bench.CountRequests(l.stack.Bed, "zae-operator")
	return f, err
}

// metric returns the sum of the series with the given prefix.
func metric(url, prefix string) (float64, error) {
	resp, err := http.Get(url) //nolint:noctx // the operator's own address
	if err != nil {
		return 0, err
	}
	defer resp.Body.Close()
	sum := 0.0
	lines := bufio.NewScanner(resp.Body)
	for lines.Scan() {
		if strings.HasPrefix(lines.Text(), prefix) {
			f := strings.Fields(lines.Text())
			v, err := strconv.ParseFloat(f[len(f)-1], 64)
			if err != nil {
				return 0, err
			}
			sum += v
		}
	}
	return sum, lines.Err()
}

// checkNoLeak searches the operator's log and the addons for the secret.
func (l *load) checkNoLeak() error {
	log, err := os.ReadFile(l.stack.Operator.Log())
	if err != nil {
		return err
	}
	resources, err := l.stack.Kubectl(context.Background(), "", "get", "zaddon", "-o", "json")
	if err != nil {
		return err
	}
	if strings.Contains(string(log)+resources, bench.Secret) {
		return errors.New("the secret input leaked")
	}
	return nil
}
