package e2e

import (
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"net/http"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/testbed/internal/wait"
)

// The operator gets SIGKILL before requests, before responses and at random times while addons change. The result must
// be the same as without the kills.
func TestFault_KilledOperator(t *testing.T) {
	kills := envInt(t, "KILLS", pick(4, 20))
	g := &interceptor{}
	// With leader election, each restart would wait for the lease to expire. TestFault_LeaderFailover covers that.
	h := newHarnessWith(t, options{operatorArgs: []string{"--leader-elect=false"}, operatorProxy: g.wrap, timeout: time.Duration(kills)*time.Minute + 4*time.Minute})
	w := newModel(h, []string{"kill-a", "kill-b", "kill-c"}, seed(t))
	k := &killer{model: w, interceptor: g, when: map[string]int{}}
	start := time.Now()
	rounds := 0
	for k.done < kills {
		rounds++
		k.round(min(1+w.random.IntN(3), kills-k.done))
	}
	h.checkNoOrphans()
	t.Logf("%d kills in %d rounds and %s\nsteps: %s\nkilled: %s\nof these %s", k.done, rounds, time.Since(start).Round(time.Second),
		formatCounts(w.steps), formatCounts(k.when), formatCounts(g.hits))
}

// One in six of the operator's requests is executed but gets no response.
func TestFault_LostResponses(t *testing.T) {
	slow(t)
	rounds := 4
	if chaos() {
		rounds = 40
	}
	g := &interceptor{}
	h := newHarnessWith(t, options{operatorProxy: g.wrap, timeout: time.Duration(rounds)*time.Minute + 4*time.Minute})
	w := newModel(h, []string{"lost-a", "lost-b", "lost-c"}, seed(t))
	lost := 0
	random := rand.New(rand.NewPCG(w.random.Uint64(), 1))
	for range rounds {
		g.setDropResponse(func(*http.Request) bool {
			loses := random.IntN(6) == 0
			if loses {
				lost++
			}
			return loses
		})
		for _, m := range w.addons {
			t.Log(w.step(m))
		}
		wait.For(w, "a response is dropped", func() error {
			g.mu.Lock()
			defer g.mu.Unlock()
			return wait.AtLeast(lost, 1)
		})
		time.Sleep(time.Duration(w.random.IntN(4000)) * time.Millisecond)
		g.setDropResponse(nil)
		w.waitConverged()
	}
	t.Logf("dropped %d responses in %d rounds; steps: %s", lost, rounds, formatCounts(w.steps))
}

func formatCounts(of map[string]int) string {
	var out []string
	for _, what := range slices.Sorted(maps.Keys(of)) {
		out = append(out, fmt.Sprintf("%s %d", what, of[what]))
	}
	return strings.Join(out, ", ")
}

type killer struct {
	*model
	interceptor *interceptor
	done        int
	when        map[string]int
}

// round changes every addon, kills the operator the given number of times, and waits for convergence.
func (k *killer) round(kills int) {
	k.Helper()
	var steps []string
	points := make([]*breakpoint, kills)
	for i := range points {
		points[i] = k.newBreakpoint()
	}
	// The first kill may happen before or during the steps.
	k.arm(points[0])
	restarted := false
	k.onBlocked = func() {
		select {
		case <-points[0].fired:
			if !restarted {
				restarted = true
				k.restart()
			}
		default:
		}
	}
	for _, m := range k.addons {
		steps = append(steps, k.step(m))
	}
	for i, p := range points {
		k.await(p)
		k.done++
		if i+1 < len(points) {
			k.arm(points[i+1])
		}
		if i > 0 || !restarted {
			k.restart()
		}
	}
	k.Logf("kill %d: %s", k.done, strings.Join(steps, ", "))
	k.waitConverged()
}

// newBreakpoint picks when to kill the operator next.
func (k *killer) newBreakpoint() *breakpoint {
	p := &breakpoint{fired: make(chan struct{}), action: k.kill}
	switch k.random.IntN(5) {
	case 0: // on a timer
		p.n = -1
	case 1:
		p.n = k.random.IntN(60)
	default:
		p.writes, p.n = true, k.random.IntN(12)
	}
	p.after = k.random.IntN(2) == 0
	return p
}

func (k *killer) arm(p *breakpoint) {
	if p.n >= 0 {
		k.interceptor.set(p)
		return
	}
	k.when["on a timer"]++
	time.AfterFunc(time.Duration(k.random.IntN(2500))*time.Millisecond, func() {
		for !k.Operator.Running() && k.ctx.Err() == nil {
			time.Sleep(time.Millisecond) // wait for the restart
		}
		p.action()
		close(p.fired)
	})
}

// await waits for p to fire. If the addons converge first, it kills the idle operator.
func (k *killer) await(p *breakpoint) {
	k.Helper()
	for {
		select {
		case <-p.fired:
			if p.n >= 0 {
				k.when["at a request"]++
			}
			return
		case <-k.ctx.Done():
			k.Fatal(k.ctx.Err())
		case <-time.After(500 * time.Millisecond):
		}
		if p.n < 0 || k.diff() != "" {
			continue
		}
		if k.interceptor.cancel(p) {
			k.when["while idle"]++
			k.kill()
			return
		}
	}
}

func (k *killer) kill() {
	if err := k.Operator.Kill(); err != nil {
		k.Error(err)
	}
}

// restart starts the operator, which may be killed again before it is ready.
func (k *killer) restart() {
	k.Helper()
	for k.Operator.Running() {
		time.Sleep(time.Millisecond) // wait for the kill to complete
	}
	ctx, cancel := context.WithTimeout(k.ctx, time.Minute)
	defer cancel()
	if err := k.Operator.Start(ctx); err != nil && !strings.Contains(err.Error(), "signal: killed") {
		k.Fatal(err)
	}
}

// checkNoOrphans waits for the render workers of killed operators to exit.
func (h *harness) checkNoOrphans() {
	h.Helper()
	wait.For(h, "orphaned render workers have exited", func() error {
		return wait.Len(orphans(h), 0)
	})
}

// orphans returns the PIDs of zae processes whose parent has exited.
func orphans(h *harness) []string {
	entries, err := os.ReadDir("/proc")
	h.must(err)
	var out []string
	for _, e := range entries {
		exe, err := os.Readlink("/proc/" + e.Name() + "/exe")
		if err != nil || exe != h.Binary() {
			continue
		}
		stat, err := os.ReadFile("/proc/" + e.Name() + "/stat")
		if err != nil {
			continue
		}
		_, rest, _ := strings.Cut(string(stat), ") ")
		if f := strings.Fields(rest); len(f) > 1 && f[1] == "1" {
			out = append(out, e.Name())
		}
	}
	return out
}
