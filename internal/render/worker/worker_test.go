package worker_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/render/worker"
	"zaentrum.io/zae/internal/test/tier"
)

const examples = "../../../examples/"

func TestPool_MatchesDirect(t *testing.T) {
	pool, direct := newPool(t, worker.Options{}), &worker.Direct{}
	for _, dir := range []string{"example/1.2.0", "example/1.3.0", "tiny", "refused/violation", "hostile/fail-secret", "hostile/functions"} {
		a, j := archive(t, examples+dir), job(t, "example")
		for range 2 { // cold and warm
			c, err := pool.Inspect(t.Context(), a)
			if err != nil {
				t.Fatal(err)
			}
			want, err := direct.Inspect(t.Context(), a)
			if err != nil {
				t.Fatal(err)
			}
			if d := cmp.Diff(want, c); d != "" {
				t.Errorf("%s: Inspect differs: %s", dir, d)
			}
			got, err := pool.Render(t.Context(), a, j)
			if err != nil {
				t.Fatal(err)
			}
			rendered, err := direct.Render(t.Context(), a, j)
			if err != nil {
				t.Fatal(err)
			}
			if d := cmp.Diff(rendered, got); d != "" {
				t.Errorf("%s: Render differs: %s", dir, d)
			}
		}
	}
}

// After each hostile chart, the same pool must render a valid one.
func TestPool_IsolatesHostileCharts(t *testing.T) {
	for dir, want := range map[string]struct {
		inspect, render string // expected error substrings
		objects         int
		warnings        []string
	}{
		"aliases":            {render: "templates/config.yaml: line 11 of its output: too many alias expansions"},
		"depth":              {render: "templates/config.yaml: line 6 of its output: nested deeper than 100 levels"},
		"fail-location":      {render: "template error at fail-location/templates/config.yaml"},
		"fail-secret":        {render: "template error at fail-secret/templates/config.yaml:1:4"},
		"functions":          {objects: 2},
		"items":              {render: "the limit is 100000"},
		"memory":             {render: "memory limit exceeded"},
		"memory-slowly":      {render: "memory limit exceeded"},
		"objects":            {render: "the templates render 50001 objects, the limit is 500"},
		"output":             {render: "bytes, the limit is"},
		"random":             {objects: 3, warnings: []string{"now"}},
		"recursion-include":  {render: "template error at recursion-include/templates/config.yaml:6:11"},
		"recursion-template": {render: "template error at recursion-template/templates/_helpers.tpl"},
		"recursion-tpl":      {render: "limit exceeded"},
		"schema-cycle":       {render: "schema"},
		"schema-pattern":     {render: "schema"},
		"schema-remote":      {render: "schema"},
		"secret-in-names":    {objects: 3},
		"secret-in-yaml":     {render: "templates/config.yaml"},
		"time":               {render: "CPU time limit exceeded"},
		"values-aliases":     {inspect: "too many alias expansions"},
	} {
		t.Run(dir, func(t *testing.T) {
			if dir == "objects" || dir == "items" || dir == "memory-slowly" {
				tier.Slow(t)
			}
			cpu := time.Minute
			if dir == "time" || dir == "recursion-tpl" { // the others must hit a different limit
				cpu = time.Second * time.Duration(worker.Slow())
			}
			pool := newPool(t, worker.Options{Max: 1, Limits: worker.Limits{CPU: cpu, Wall: 5 * time.Minute}})
			start := time.Now()
			errText, got := tryAll(t, pool, archive(t, examples+"hostile/"+dir))
			took := time.Since(start)
			t.Logf("%s after %s", errText, took.Round(time.Millisecond))
			if strings.Contains(strings.ToLower(errText), canary) {
				t.Errorf("the error contains the secret: %s", errText)
			}
			if !strings.Contains(errText, want.inspect+want.render) || (errText == "") != (want.inspect+want.render == "") {
				t.Errorf("got %q, want %q", errText, want.inspect+want.render)
			}
			if got != nil {
				if len(got.Objects) != want.objects {
					t.Errorf("%d objects, want %d", len(got.Objects), want.objects)
				}
				all := fmt.Sprint(got.Warnings)
				for _, w := range want.warnings {
					if !strings.Contains(all, w) {
						t.Errorf("no warning of %s in: %s", w, all)
					}
				}
			}
			if errText, _ := tryAll(t, pool, archive(t, examples+"example/1.2.0")); errText != "" {
				t.Errorf("the next chart cannot be rendered: %s", errText)
			}
		})
	}
	entries, err := os.ReadDir(examples + "hostile")
	if err != nil || len(entries) < 20 {
		t.Fatalf("%d charts, %v", len(entries), err)
	}
}

// tryAll inspects and renders a chart and returns the error text, if any.
func tryAll(t *testing.T, pool *worker.Pool, a *chart.Archive) (string, *worker.Result) {
	t.Helper()
	if _, err := pool.Inspect(t.Context(), a); err != nil {
		return fault.From(err).Message, nil
	}
	r, err := pool.Render(t.Context(), a, job(t, "example"))
	var over *worker.Overrun
	switch {
	case errors.As(err, &over):
		return over.Message, nil
	case err != nil:
		t.Fatal(err)
	}
	return strings.Join(r.ValuesErrors.Strings(), "\n"), r
}

func TestPool_RetiresWorkerWithLargeHeap(t *testing.T) {
	pool := newPool(t, worker.Options{Max: 1, Limits: worker.Limits{CPU: time.Minute, Wall: time.Minute}})
	good := archive(t, examples+"example/1.2.0")
	if errText, _ := tryAll(t, pool, good); errText != "" {
		t.Fatal(errText)
	}
	before := worker.Processes(pool)
	if errText, _ := tryAll(t, pool, archive(t, examples+"hostile/items")); errText == "" {
		t.Fatal("it was accepted")
	}
	if errText, _ := tryAll(t, pool, good); errText != "" {
		t.Fatal(errText)
	}
	if after := worker.Processes(pool); slices.Equal(before, after) {
		t.Errorf("the process was reused: %v", after)
	}
}

func TestPool_EnforcesTimeout(t *testing.T) {
	pool := newPool(t, worker.Options{Limits: worker.Limits{CPU: time.Hour, Wall: 200 * time.Millisecond}})
	if _, err := pool.Render(t.Context(), archive(t, examples+"hostile/time"), job(t, "time")); err == nil || err.Error() != "timed out after 200ms" {
		t.Errorf("got %v, want a timeout", err)
	}
}

func TestPool_CachesOverruns(t *testing.T) {
	for name, tc := range map[string]struct {
		limits  worker.Limits
		wantErr string
		bound   string
		soon    time.Duration // still cached after this long
		later   time.Duration
	}{
		"CPU limit": {worker.Limits{CPU: 200 * time.Millisecond}, "CPU time", "processor", 9 * time.Minute, 2 * time.Minute},
		"timeout":   {worker.Limits{CPU: time.Hour, Wall: 200 * time.Millisecond}, "timed out", "time", 50 * time.Second, 11 * time.Second},
	} {
		t.Run(name, func(t *testing.T) {
			now := time.Unix(1e9, 0)
			var mu sync.Mutex
			pool := newPool(t, worker.Options{Limits: tc.limits, Now: func() time.Time {
				mu.Lock()
				defer mu.Unlock()
				return now
			}})
			a := archive(t, examples+"hostile/time")
			tries := func(after time.Duration, want int64) {
				t.Helper()
				mu.Lock()
				now = now.Add(after)
				mu.Unlock()
				if _, err := pool.Render(t.Context(), a, job(t, "time")); err == nil || !strings.Contains(err.Error(), tc.wantErr) {
					t.Fatalf("got %v, want %q", err, tc.wantErr)
				}
				if s := pool.Stats(); s.Overruns[tc.bound] != want || s.Working != 0 || s.Waiting != 0 {
					t.Errorf("after %d tries: %+v", want, s)
				}
			}
			tries(0, 1)
			tries(tc.soon, 1)
			tries(tc.later, 2)
		})
	}
}

func TestPool_SlowChartDoesNotBlockOthers(t *testing.T) {
	pool := newPool(t, worker.Options{Max: 2, Limits: worker.Limits{CPU: time.Hour, Wall: time.Hour}})
	bad, good := archive(t, examples+"hostile/time"), archive(t, examples+"example/1.2.0")
	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan error, 1)
	go func() {
		_, err := pool.Render(ctx, bad, job(t, "time"))
		done <- err
	}()
	for range 20 {
		if errText, _ := tryAll(t, pool, good); errText != "" {
			t.Fatal(errText)
		}
	}
	select {
	case err := <-done:
		t.Fatalf("the hostile chart was done first: %v", err)
	default:
	}
	cancel()
	if err := <-done; !errors.Is(err, context.Canceled) {
		t.Errorf("got %v", err)
	}
}

func TestPool_ReplacesKilledWorker(t *testing.T) {
	pool := newPool(t, worker.Options{Max: 1})
	a := archive(t, examples+"example/1.2.0")
	for i := range 3 {
		if errText, _ := tryAll(t, pool, a); errText != "" {
			t.Fatalf("after %d kills: %s", i, errText)
		}
		for _, pid := range worker.Processes(pool) {
			if err := syscall.Kill(pid, syscall.SIGKILL); err != nil && !errors.Is(err, syscall.ESRCH) {
				t.Fatal(err)
			}
		}
	}
	if s := pool.Stats(); s.Started < 3 || s.Jobs < 4 || len(s.Overruns) != 0 || s.Max != 1 {
		t.Errorf("three processes were killed between jobs, counted as %+v", s)
	}
}

func TestPool_StopsIdleWorker(t *testing.T) {
	pool := newPool(t, worker.Options{Idle: 50 * time.Millisecond})
	if errText, _ := tryAll(t, pool, archive(t, examples+"example/1.2.0")); errText != "" {
		t.Fatal(errText)
	}
	for deadline := time.Now().Add(time.Minute); len(worker.Processes(pool)) > 0; time.Sleep(10 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatalf("%d processes are left", len(worker.Processes(pool)))
		}
	}
}

func TestPool_ClearsEnvironment(t *testing.T) {
	t.Setenv("ZAE_TOKEN", canary)
	pool := newPool(t, worker.Options{Max: 1})
	if errText, _ := tryAll(t, pool, archive(t, examples+"example/1.2.0")); errText != "" {
		t.Fatal(errText)
	}
	for _, pid := range worker.Processes(pool) {
		env, err := os.ReadFile(fmt.Sprintf("/proc/%d/environ", pid))
		if err != nil {
			t.Fatal(err)
		}
		want := []string{"GOMAXPROCS=2", "GOTRACEBACK=none", "GOGC=400"}
		if got := strings.Split(strings.TrimRight(string(env), "\x00"), "\x00"); !cmp.Equal(got, want) {
			t.Errorf("its environment is %q", got)
		}
	}
}

func TestPool_RejectsInvalidProgram(t *testing.T) {
	for program, want := range map[string]string{"/bin/false": "invalid response", "/bin/echo": "invalid response", "/nowhere": "failed to start"} {
		pool := newPool(t, worker.Options{Program: program})
		_, err := pool.Inspect(t.Context(), archive(t, examples+"tiny"))
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v", program, err)
		}
	}
}

func TestPool_FailsAfterClose(t *testing.T) {
	pool := newPool(t, worker.Options{})
	if err := pool.Close(); err != nil {
		t.Fatal(err)
	}
	if _, err := pool.Inspect(t.Context(), archive(t, examples+"tiny")); err == nil || !strings.Contains(err.Error(), "shutting down") {
		t.Errorf("got %v", err)
	}
}
