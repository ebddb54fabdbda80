package e2e

import (
	"context"
	"testing"
	"time"

	"zaentrum.io/zae/testbed/internal/audit"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

// replica is one of two operators.
type replica struct {
	*stack.Operator
	interceptor *interceptor
}

// pair is a model with two operator replicas.
type pair struct {
	*model
	replicas [2]*replica
}

// currentLeader waits for a leader and returns it and the standby.
func (p *pair) currentLeader() (leader, other *replica) {
	p.Helper()
	var last audit.Event
	wait.For(p, "a leader is elected", func() error {
		for _, r := range p.requestsOf(p.replicas[0].Credential, p.replicas[1].Credential) {
			if r.ObjectRef.Resource == "leases" && (r.Verb == "update" || r.Verb == "create") && r.ResponseStatus.Code < 300 {
				last = r
			}
		}
		return wait.That(time.Since(last.StageTimestamp) < 5*time.Second, "the Lease was last written at %s", last.StageTimestamp)
	})
	if last.Credential() == p.replicas[0].Credential {
		return p.replicas[0], p.replicas[1]
	}
	return p.replicas[1], p.replicas[0]
}

func (p *pair) waitLeader(r *replica) {
	p.Helper()
	wait.For(p, "the standby takes over", func() error {
		now, _ := p.currentLeader()
		return wait.That(now == r, "the leader is %s", now.Name())
	})
}

func (p *pair) start(r *replica) {
	p.Helper()
	ctx, cancel := context.WithTimeout(p.ctx, time.Minute)
	defer cancel()
	p.must(r.Start(ctx))
}

func (p *pair) stepAll() {
	p.Helper()
	for _, m := range p.addons {
		p.Log(p.step(m))
	}
}

// The leader is killed, paused for longer than its lease, and stopped gracefully. No work may be repeated, and a
// resumed former leader must not write.
func TestFault_LeaderFailover(t *testing.T) {
	slow(t)
	moves := 1
	if chaos() {
		moves = 8
	}
	first := &interceptor{}
	h := newHarnessWith(t, options{operatorProxy: first.wrap, timeout: time.Duration(moves)*6*time.Minute + 2*time.Minute})
	second := &interceptor{}
	other, err := h.AddOperator(h.ctx, stack.OperatorOptions{Name: "zae-operator-2-" + h.Namespace, Proxy: second.wrap})
	if err != nil {
		t.Fatal(err)
	}
	p := &pair{model: newModel(h, []string{"two-a", "two-b"}, seed(t))}
	p.replicas[0] = &replica{&stack.Operator{Process: h.Operator, MetricsURL: h.MetricsURL, Credential: h.Credential}, first}
	p.replicas[1] = &replica{other, second}
	p.stepAll()
	p.waitConverged()
	for range moves {
		p.killLeader()
		p.pauseLeader()
		p.stopLeader()
	}
}

// killLeader kills the leader during a reconcile.
func (p *pair) killLeader() {
	p.Helper()
	leader, other := p.currentLeader()
	at := &breakpoint{writes: true, n: p.random.IntN(20), after: p.random.IntN(2) == 0, fired: make(chan struct{}), action: func() {
		if err := leader.Kill(); err != nil {
			p.Error(err)
		}
	}}
	leader.interceptor.set(at)
	p.stepAll()
	if !p.runUntil(leader, at) {
		p.killLeader()
		return
	}
	p.waitConverged()
	p.waitLeader(other) // the steps may have converged without an operator
	p.start(leader)
}

// runUntil takes steps until the breakpoint fires. If the leader exits first because it could not renew its lease,
// runUntil restarts it and returns false.
func (p *pair) runUntil(leader *replica, at *breakpoint) bool {
	p.Helper()
	for {
		select {
		case <-at.fired:
			return true
		case <-p.ctx.Done():
			p.Fatal(p.ctx.Err())
		case <-time.After(300 * time.Millisecond):
		}
		if !leader.Running() && leader.interceptor.pending(at) {
			p.Log("the leader exited early; retrying")
			leader.interceptor.set(nil)
			p.start(leader)
			return false
		}
		if p.diff() == "" && leader.interceptor.pending(at) {
			p.stepAll()
		}
	}
}

// pauseLeader pauses the leader during a reconcile and resumes it after the standby has made further changes.
func (p *pair) pauseLeader() {
	p.Helper()
	leader, other := p.currentLeader()
	at := &breakpoint{writes: true, n: p.random.IntN(20), after: true, deliver: true, fired: make(chan struct{}), action: func() {
		if err := leader.Pause(); err != nil {
			p.Error(err)
		}
	}}
	leader.interceptor.set(at)
	p.stepAll()
	if !p.runUntil(leader, at) {
		p.pauseLeader()
		return
	}
	p.waitLeader(other)
	p.waitConverged()
	p.stepAll()
	p.waitConverged()
	resumed := time.Now()
	p.must(leader.Resume())
	// It exits once it notices that it lost the lease.
	wait.For(p, "the former leader has exited", func() error { return wait.That(!leader.Running(), "it is running") })
	var wrote []string
	for _, r := range p.requestsOf(leader.Credential) {
		if r.IsWrite() && r.StageTimestamp.After(resumed) {
			wrote = append(wrote, r.String())
		}
	}
	if len(wrote) > 0 {
		p.Errorf("a leader that was frozen for longer than its lease wrote: %v", wrote)
	}
	p.waitConverged()
	p.start(leader)
}

// stopLeader stops the leader gracefully.
func (p *pair) stopLeader() {
	p.Helper()
	leader, other := p.currentLeader()
	p.stepAll()
	time.Sleep(time.Duration(p.random.IntN(1000)) * time.Millisecond)
	stopping := time.Now()
	p.must(leader.Stop())
	p.waitLeader(other)
	p.waitConverged()
	p.Logf("converged %s after SIGTERM", time.Since(stopping).Round(100*time.Millisecond))
	p.start(leader)
}
