package e2e

import (
	"context"
	"sync"
	"testing"
	"time"

	"zaentrum.io/zae/testbed"
)

// restartOnExit restarts processes that exit, like a kubelet, until the test ends.
func (h *harness) restartOnExit(programs ...*testbed.Process) {
	h.Helper()
	ctx, cancel := context.WithCancel(h.ctx)
	var running sync.WaitGroup
	running.Go(func() {
		for {
			select {
			case <-ctx.Done():
				return
			case <-time.After(200 * time.Millisecond):
			}
			for _, p := range programs {
				if p.Running() {
					continue
				}
				h.Logf("%s exited; restarting", p.Name())
				start, stop := context.WithTimeout(ctx, time.Minute)
				if err := p.Start(start); err != nil && ctx.Err() == nil {
					h.Logf("%v", err) // retried on the next tick
				}
				stop()
			}
		}
	})
	h.Cleanup(func() {
		cancel()
		running.Wait()
	})
}

// The API server and etcd fail while addons are added, upgraded, changed and removed.
func TestFault_ControlPlane(t *testing.T) {
	slow(t)
	rounds, outage := 1, 6*time.Second
	if chaos() {
		rounds, outage = 5, 30*time.Second
	}
	h := newHarnessWith(t, options{serial: true, timeout: time.Duration(rounds) * 10 * time.Minute})
	w := newModel(h, []string{"plane-a", "plane-b", "plane-c"}, seed(t))
	w.lossy = true // a killed API server does not log in-flight requests
	h.restartOnExit(h.Operator, h.API)
	api, etcd := bed.Process("kube-apiserver"), bed.Process("etcd")
	again := func(p *testbed.Process) error {
		ctx, cancel := context.WithTimeout(h.ctx, 2*time.Minute)
		defer cancel()
		return p.Start(ctx)
	}
	var steps int
	for range rounds {
		for _, fault := range []struct {
			name string
			do   func() error
		}{
			{"the API server is killed", func() error {
				if err := api.Kill(); err != nil {
					return err
				}
				return again(api)
			}},
			{"the API server restarts gracefully", func() error {
				if err := api.Stop(); err != nil {
					return err
				}
				return again(api)
			}},
			{"etcd is stopped", func() error {
				if err := etcd.Stop(); err != nil {
					return err
				}
				time.Sleep(outage)
				return again(etcd)
			}},
			{"etcd hangs", func() error {
				if err := etcd.Pause(); err != nil {
					return err
				}
				time.Sleep(outage)
				return etcd.Resume()
			}},
			{"the API server hangs", func() error {
				if err := api.Pause(); err != nil {
					return err
				}
				time.Sleep(outage)
				return api.Resume()
			}},
		} {
			start := time.Now()
			var done sync.WaitGroup
			delay := time.Duration(w.random.IntN(1500)) * time.Millisecond
			done.Go(func() {
				time.Sleep(delay)
				if err := fault.do(); err != nil {
					t.Error(err)
				}
			})
			var taken []string
			for _, m := range w.addons {
				taken = append(taken, w.step(m))
			}
			done.Wait()
			steps += len(taken)
			w.waitConverged()
			t.Logf("%s, %s into %v: converged after %s", fault.name, delay, taken, time.Since(start).Round(100*time.Millisecond))
		}
	}
	t.Logf("%d steps: %s", steps, formatCounts(w.steps))
}
