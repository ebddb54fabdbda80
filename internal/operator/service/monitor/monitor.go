// Package monitor checks that the published connections work.
package monitor

import (
	"context"
	"errors"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/base/async"
	"zaentrum.io/zae/internal/operator/service/scope"
	"zaentrum.io/zae/internal/service/connection"
)

const (
	// checkInterval is the time between successful checks, and the limit of the backoff after a failure.
	checkInterval   = 10 * time.Minute
	firstCheckRetry = 5 * time.Second
	maxChecks       = 16 // at a time
	// routeTimeout is how long a Service in the cluster may refuse connections after it got a ready endpoint, until
	// kube-proxy has caught up. A NetworkPolicy can have the same effect, and for good.
	routeTimeout = 30 * time.Second
	routeRetry   = 500 * time.Millisecond
)

// Monitor checks the published connections in the background, so that an unreachable server delays no reconcile. It
// sends no Kubernetes request, and enqueues a service only when the result changes.
type Monitor struct {
	ctx     context.Context // ends all checks
	dial    connection.Dialer
	enqueue func(scope.Key)
	slots   chan struct{}
	running sync.WaitGroup

	mu     sync.Mutex
	checks map[scope.Key]*check
}

// check is the repeated check of one revision of a connection.
type check struct {
	revision string
	stop     context.CancelFunc
	result   *metav1.Condition // nil if unknown
}

// New returns a monitor that runs until ctx is done.
func New(ctx context.Context, dial connection.Dialer, enqueue func(scope.Key)) *Monitor {
	return &Monitor{ctx: ctx, dial: dial, enqueue: enqueue, slots: make(chan struct{}, maxChecks), checks: map[scope.Key]*check{}}
}

// Watch starts to check a connection, unless it already does. stored is the result from before a restart, or nil.
func (m *Monitor) Watch(k scope.Key, revision string, c connection.Connection, stored *metav1.Condition) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if previous := m.checks[k]; previous != nil {
		if previous.revision == revision {
			return
		}
		previous.stop()
		stored = nil
	}
	ctx, stop := context.WithCancel(m.ctx)
	next := &check{revision: revision, stop: stop, result: stored.DeepCopy()}
	m.running.Go(func() { m.run(ctx, k, next, c) })
	m.checks[k] = next
}

// Wait returns once all checks have ended.
func (m *Monitor) Wait() { m.running.Wait() }

// Forget stops checking a connection.
func (m *Monitor) Forget(k scope.Key) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if c := m.checks[k]; c != nil {
		c.stop()
		delete(m.checks, k)
	}
}

// Result returns the Connected condition, or nil if there is no result yet.
func (m *Monitor) Result(k scope.Key) (_ *metav1.Condition, watched bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if c := m.checks[k]; c != nil {
		return c.result.DeepCopy(), true
	}
	return nil, false
}

func (m *Monitor) run(ctx context.Context, k scope.Key, state *check, c connection.Connection) {
	routed := time.Now().Add(routeTimeout)
	for retry := firstCheckRetry; ; routed = (time.Time{}) {
		result := connectedCondition(m.ping(ctx, k.Namespace, c, routed))
		if ctx.Err() != nil {
			return
		}
		m.mu.Lock()
		if previous := state.result; previous == nil || previous.Reason != result.Reason || previous.Message != result.Message {
			state.result = &result
			m.enqueue(k)
		}
		m.mu.Unlock()
		delay := checkInterval
		if result.Status == metav1.ConditionFalse || result.Reason == connection.ReasonNoModels {
			delay = retry
			retry = min(2*retry, checkInterval)
		} else {
			retry = firstCheckRetry
		}
		if !async.Sleep(ctx, delay) {
			return
		}
	}
}

// ping checks a connection. Until routed, it retries if a Service in the cluster refuses the connection.
func (m *Monitor) ping(ctx context.Context, namespace string, c connection.Connection, routed time.Time) error {
	for {
		m.slots <- struct{}{}
		err := m.dial.InNamespace(namespace).Ping(ctx, c)
		<-m.slots
		unrouted := c.IsInCluster() && connection.IsRefused(err) && !time.Now().After(routed)
		if !unrouted || !async.Sleep(ctx, routeRetry) {
			return err
		}
	}
}

func connectedCondition(err error) metav1.Condition {
	c := metav1.Condition{Type: servicesv1.ConditionConnected, Status: metav1.ConditionTrue, Reason: "Connected"}
	if e, ok := errors.AsType[*connection.Error](err); ok {
		c.Status = metav1.ConditionFalse
		c.Reason = e.Reason
		c.Message = e.Message
		switch e.Reason {
		case connection.ReasonNotChecked:
			c.Status = metav1.ConditionUnknown
		case connection.ReasonNoModels:
			c.Status = metav1.ConditionTrue
		}
	}
	return c
}
