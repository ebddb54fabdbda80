package e2e

import (
	"context"
	"testing"
	"time"

	"zaentrum.io/zae/testbed/stack"
)

// replica is one of two operators.
type replica struct {
	*stack.Operator
	interceptor *interceptor
}

// pair is a world with two operators, one of which leads.
type pair struct {
	*model
	replicas [2]*replica
}

// currentLeader is the one that leads, and the other, once somebody does.
func (p *pair) currentLeader() (leader, other *replica) {
	p.Helper()
	var last auditEvent
	p.eventually("somebody leads", func() bool {
		for _, r := range p.requestsOf(p.replicas[0].Credential, p.replicas[1].Credential) {
			if r.ObjectRef.Resource == "leases" && (r.Verb == "update" || r.Verb == "create") && r.ResponseStatus.Code < 300 {
				last = r
			}
		}
		return time.Since(last.StageTimestamp) < 5*time.Second
	})
	if last.credential() == p.replicas[0].Credential {
		return p.replicas[0], p.replicas[1]
	}
	return p.replicas[1], p.replicas[0]
}

// waitLeader waits until this one leads.
func (p *pair) waitLeader(r *replica) {
	p.Helper()
	p.eventually("the other one leads", func() bool {
		now, _ := p.currentLeader()
		return now == r
	})
}

func (p *pair) start(r *replica) {
	p.Helper()
	ctx, cancel := context.WithTimeout(p.ctx, time.Minute)
	defer cancel()
	if err := r.Start(ctx); err != nil {
		p.Fatal(err)
	}
}

func (p *pair) stepAll() {
	p.Helper()
	for _, m := range p.addons {
		p.Log(p.step(m))
	}
}

// TestFault_LeaderFailover moves the leadership between two operators: by killing the leader in its work, by freezing it there
// for longer than its lease, and in order. Nothing may be done twice, and one that comes back from being frozen must write
// nothing.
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

// killLeader kills the leader in its work.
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
	p.waitLeader(other) // steps that need no operator were done before
	p.start(leader)
}

// runUntil waits until a point is reached, and has more steps taken until it is. It is not when the leader ended by itself, as
// one does that could not renew its lease for ten seconds; then it runs again.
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
			p.Log("the leader ended by itself: once more")
			leader.interceptor.set(nil)
			p.start(leader)
			return false
		}
		if p.diff() == "" && leader.interceptor.pending(at) {
			p.stepAll()
		}
	}
}

// pauseLeader freezes the leader in its work until the other one leads and has gone on, and lets it go on then.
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
	if err := leader.Resume(); err != nil {
		p.Fatal(err)
	}
	// It learns that it does not lead any more, and ends; a kubelet would start it again.
	p.eventually("the former leader has ended", func() bool { return !leader.Running() })
	var wrote []string
	for _, r := range p.requestsOf(leader.Credential) {
		if r.isWrite() && r.StageTimestamp.After(resumed) {
			wrote = append(wrote, r.String())
		}
	}
	if len(wrote) > 0 {
		p.Errorf("a leader that was frozen for longer than its lease wrote: %v", wrote)
	}
	p.waitConverged()
	p.start(leader)
}

// stopLeader stops the leader in order.
func (p *pair) stopLeader() {
	p.Helper()
	leader, other := p.currentLeader()
	p.stepAll()
	time.Sleep(time.Duration(p.random.IntN(1000)) * time.Millisecond)
	stopping := time.Now()
	if err := leader.Stop(); err != nil {
		p.Fatal(err)
	}
	p.waitLeader(other)
	p.waitConverged()
	p.Logf("all is well %s after the leader was asked to stop", time.Since(stopping).Round(100*time.Millisecond))
	p.start(leader)
}
