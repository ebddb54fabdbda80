package e2e

import (
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"
)

// How much of the faults there is: a little with all tests, all of it with make chaos.
func chaos() bool { return os.Getenv("CHAOS") != "" }

// envInt is a number from the environment, or the default.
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

// seed is SEED, or one of the clock; a test says it, and takes it again to do the same.
func seed(t *testing.T) uint64 {
	t.Helper()
	n := uint64(envInt(t, "SEED", int(time.Now().UnixNano()%1e9)))
	t.Logf("seed: SEED=%d does the same again", n)
	return n
}

// interceptor stands between an operator and the API server and ends the operator at a point of its work.
type interceptor struct {
	mu           sync.Mutex
	breakpoint   *breakpoint
	seen         int // requests since the point was set
	hits         map[string]int
	dropResponse func(*http.Request) bool
}

// breakpoint is a request of the operator, counted from when it was set.
type breakpoint struct {
	n       int
	writes  bool // count only those that write
	after   bool // the API server has done it, and the operator has no answer yet
	deliver bool // the answer comes through in the end
	action  func()
	fired   chan struct{} // closed once act is done
}

func (g *interceptor) set(p *breakpoint) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.breakpoint, g.seen = p, 0
}

// pending tells whether a point was not reached.
func (g *interceptor) pending(p *breakpoint) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.breakpoint == p
}

// cancel takes a point back that was not reached; false when it was.
func (g *interceptor) cancel(p *breakpoint) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.breakpoint != p {
		return false
	}
	g.breakpoint = nil
	return true
}

// match tells whether this request is the point, which is over with that.
func (g *interceptor) match(r *http.Request) *breakpoint {
	if r.URL.Query().Get("watch") == "true" || strings.Contains(r.URL.Path, "/watch/") || strings.Contains(r.URL.Path, "/leases") ||
		strings.Contains(r.URL.Path, "accessreviews") {
		return nil
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.dropResponse != nil && g.dropResponse(r) {
		return &breakpoint{after: true, action: func() {}, fired: make(chan struct{})}
	}
	p := g.breakpoint
	if p == nil || p.writes && (r.Method == http.MethodGet || r.URL.Query().Has("dryRun")) {
		return nil
	}
	if g.seen++; g.seen <= p.n {
		return nil
	}
	g.breakpoint = nil
	if g.hits == nil {
		g.hits = map[string]int{}
	}
	g.hits[map[bool]string{true: "after ", false: "before "}[p.after]+describeRequest(r)]++
	return p
}

// describeRequest is a request without names.
func describeRequest(r *http.Request) string {
	verb := r.Method
	if r.URL.Query().Has("dryRun") {
		verb = "dry run"
	}
	parts := strings.Split(strings.Trim(r.URL.Path, "/"), "/")
	at := slices.Index(parts, "namespaces")
	if at < 0 || at+2 >= len(parts) {
		return verb + " of the cluster"
	}
	kind := parts[at+2]
	if at+4 < len(parts) {
		kind += "/" + parts[at+4]
	}
	return verb + " " + kind
}

func (g *interceptor) wrap(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		p := g.match(r)
		if p == nil {
			next.ServeHTTP(w, r)
			return
		}
		result := httptest.NewRecorder()
		if p.after {
			next.ServeHTTP(result, r.WithContext(context.WithoutCancel(r.Context())))
		}
		p.action()
		close(p.fired)
		if !p.deliver {
			panic(http.ErrAbortHandler)
		}
		maps.Copy(w.Header(), result.Header())
		w.WriteHeader(result.Code)
		_, _ = w.Write(result.Body.Bytes()) // or the operator does not want it any more
	})
}

// TestFault_KilledOperator kills the operator (SIGKILL) again and again while addons are added, upgraded, changed and
// removed: before a request of its own or when that is done and not yet answered, by the count, and at any time. Each time
// all must come out as if it had not been killed.
func TestFault_KilledOperator(t *testing.T) {
	kills := envInt(t, "KILLS", pick(4, 20))
	g := &interceptor{}
	// A lease that nobody gives back would be waited for after each kill: leaders have tests of their own.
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

// TestFault_LostResponses has the API server do what the operator asks for, and cuts the connection before the answer, for a
// part of all its requests.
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
		w.eventually("answers were lost", func() bool {
			g.mu.Lock()
			defer g.mu.Unlock()
			return lost > 0
		})
		time.Sleep(time.Duration(w.random.IntN(4000)) * time.Millisecond)
		g.setDropResponse(nil)
		w.waitConverged()
	}
	t.Logf("%d answers were lost in %d rounds; steps: %s", lost, rounds, formatCounts(w.steps))
}

func (g *interceptor) setDropResponse(loses func(*http.Request) bool) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.dropResponse = loses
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

// round has every addon take a step, kills the operator so many times in the course of it, and waits until all is well.
func (k *killer) round(kills int) {
	k.Helper()
	var steps []string
	points := make([]*breakpoint, kills)
	for i := range points {
		points[i] = k.newBreakpoint()
	}
	// The first may come while the steps are taken, or while the addons are at rest, which they mostly were before.
	k.arm(points[0])
	for _, m := range k.addons {
		steps = append(steps, k.step(m))
	}
	for i, p := range points {
		k.await(p)
		k.done++
		if i+1 < len(points) {
			k.arm(points[i+1])
		}
		k.restart()
	}
	k.Logf("kill %d: %s", k.done, strings.Join(steps, ", "))
	k.waitConverged()
}

// newBreakpoint is where the operator is killed next.
func (k *killer) newBreakpoint() *breakpoint {
	p := &breakpoint{fired: make(chan struct{}), action: k.kill}
	switch k.random.IntN(5) {
	case 0: // at any time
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
	k.when["at any time"]++
	time.AfterFunc(time.Duration(k.random.IntN(2500))*time.Millisecond, func() {
		for !k.Operator.Running() && k.ctx.Err() == nil {
			time.Sleep(time.Millisecond) // it is about to be started again
		}
		p.action()
		close(p.fired)
	})
}

// await waits for the point, and takes the moment when all is done for one when the count is not reached before.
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
			k.when["at rest"]++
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

// restart starts the operator again, which may be killed before it serves.
func (k *killer) restart() {
	k.Helper()
	for k.Operator.Running() {
		time.Sleep(time.Millisecond) // the kill is about to be through
	}
	ctx, cancel := context.WithTimeout(k.ctx, time.Minute)
	defer cancel()
	if err := k.Operator.Start(ctx); err != nil && !strings.Contains(err.Error(), "signal: killed") {
		k.Fatal(err)
	}
}

// checkNoOrphans wants no render worker whose operator was killed.
func (h *harness) checkNoOrphans() {
	h.Helper()
	h.eventually("the render workers of killed operators have ended", func() bool {
		return len(orphans(h)) == 0
	})
}

// orphans are processes of the product whose parent has ended.
func orphans(h *harness) []string {
	entries, err := os.ReadDir("/proc")
	if err != nil {
		h.Fatal(err)
	}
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
