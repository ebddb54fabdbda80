package service

import (
	"context"
	"errors"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	services "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/async"
	"zaentrum.io/zae/internal/connection"
	"zaentrum.io/zae/internal/operator/service/pending"
	"zaentrum.io/zae/internal/operator/service/scope"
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

// monitor checks the published connections in the background, so that an unreachable server delays no reconcile. It
// sends no Kubernetes request, and enqueues a service only when the result changes.
type monitor struct {
	ctx     context.Context // ends all checks
	dial    connection.Dialer
	enqueue func(key)
	slots   chan struct{}
	running sync.WaitGroup

	mu     sync.Mutex
	checks map[key]*check
}

// check is the repeated check of one revision of a connection.
type check struct {
	revision string
	stop     context.CancelFunc
	result   *metav1.Condition // nil if unknown
}

func newMonitor(ctx context.Context, dial connection.Dialer, enqueue func(key)) *monitor {
	return &monitor{ctx: ctx, dial: dial, enqueue: enqueue, slots: make(chan struct{}, maxChecks), checks: map[key]*check{}}
}

// watch starts to check a connection, unless it already does. stored is the result from before a restart, or nil.
func (m *monitor) watch(k key, revision string, c connection.Connection, stored *metav1.Condition) {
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

func (m *monitor) forget(k key) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if c := m.checks[k]; c != nil {
		c.stop()
		delete(m.checks, k)
	}
}

// result returns the Connected condition, or nil if there is no result yet.
func (m *monitor) result(k key) (_ *metav1.Condition, watched bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if c := m.checks[k]; c != nil {
		return c.result.DeepCopy(), true
	}
	return nil, false
}

func (m *monitor) run(ctx context.Context, k key, state *check, c connection.Connection) {
	routed := time.Now().Add(routeTimeout)
	for retry := firstCheckRetry; ; routed = (time.Time{}) {
		result := connectedCondition(m.ping(ctx, c, routed))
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
			delay, retry = retry, min(2*retry, checkInterval)
		} else {
			retry = firstCheckRetry
		}
		if !async.Sleep(ctx, delay) {
			return
		}
	}
}

// ping checks a connection. Until routed, it retries if a Service in the cluster refuses the connection.
func (m *monitor) ping(ctx context.Context, c connection.Connection, routed time.Time) error {
	for {
		m.slots <- struct{}{}
		err := m.dial.Ping(ctx, c)
		<-m.slots
		unrouted := c.IsInCluster() && connection.IsRefused(err) && !time.Now().After(routed)
		if !unrouted || !async.Sleep(ctx, routeRetry) {
			return err
		}
	}
}

func connectedCondition(err error) metav1.Condition {
	c := metav1.Condition{Type: services.ConditionConnected, Status: metav1.ConditionTrue, Reason: "Connected"}
	if e, ok := errors.AsType[*connection.Error](err); ok {
		c.Status, c.Reason, c.Message = metav1.ConditionFalse, e.Reason, e.Message
		switch e.Reason {
		case connection.ReasonNotChecked:
			c.Status = metav1.ConditionUnknown
		case connection.ReasonNoModels:
			c.Status = metav1.ConditionTrue
		}
	}
	return c
}

// monitorConnection checks the published connection for as long as its datastore is ready.
func (p *pass) monitorConnection(c connection.Connection, ready bool) {
	conditions := &p.Service.Status.Conditions
	if !ready || p.Dial == nil || p.connection == nil {
		p.monitor.forget(p.Key)
		meta.RemoveStatusCondition(conditions, services.ConditionConnected)
		return
	}
	p.monitor.watch(p.Key, p.connection.Annotations[scope.AnnotationRevision], c, meta.FindStatusCondition(*conditions, services.ConditionConnected))
}

// awaitFirstCheck keeps a service from becoming ready before its connection has been checked. The result does not matter,
// because consumers may reach a server that the controller cannot.
func (p *pass) awaitFirstCheck() error {
	if result, watched := p.monitor.result(p.Key); watched && result == nil && !p.wasReady() {
		return pending.Waiting("CheckingConnection", "checking the connection")
	}
	return nil
}

// reportConnection copies the monitor's latest result to the status.
func (p *pass) reportConnection() {
	switch c, watched := p.monitor.result(p.Key); {
	case c != nil:
		c.ObservedGeneration = p.Service.Generation
		meta.SetStatusCondition(&p.Service.Status.Conditions, *c)
	case watched:
		meta.RemoveStatusCondition(&p.Service.Status.Conditions, services.ConditionConnected)
	}
}
