package proxy

import (
	"cmp"
	"context"
	"errors"
	"net"
	"net/http"
	"sync"
	"time"

	"zaentrum.io/zae/internal/base/async"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/telemetry"
)

const (
	// holdPoll is how often the first request of a queue checks for a pod or a concurrency slot.
	holdPoll = 20 * time.Millisecond
	// holdSpacing separates the requests that leave a queue, so that the new pod gets them in order.
	holdSpacing = 2 * time.Millisecond
	// catchUpTime is how long after a gap new requests still queue behind the held ones.
	catchUpTime = 5 * time.Second
)

// holdRedial waits for a pod that is ready but does not accept connections yet.
var holdRedial = Redial{Interval: 100 * time.Millisecond}

// holdQueue orders the requests that wait for one Service.
type holdQueue struct {
	// head is full while a request is first in the queue. A channel serves its senders in order.
	head chan struct{}

	mu       sync.Mutex
	inGap    bool // no connection has succeeded since a request found no pod
	gapEnded time.Time
}

func (q *holdQueue) startGap() {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.inGap = true
}

func (q *holdQueue) endGap() {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.inGap {
		q.inGap = false
		q.gapEnded = time.Now()
	}
}

func (q *holdQueue) isInGap() bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.inGap
}

// isCatchingUp reports whether requests are waiting because of a current or recent gap.
func (q *holdQueue) isCatchingUp() bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	return len(q.head) > 0 && (q.inGap || time.Since(q.gapEnded) < catchUpTime)
}

func (p *Proxy) queueOf(service string) *holdQueue {
	q, ok := p.queues.Load(service)
	if !ok {
		q, _ = p.queues.LoadOrStore(service, &holdQueue{head: make(chan struct{}, 1)})
	}
	return q.(*holdQueue)
}

// deliver forwards an admitted request. While the addon's pod is being replaced, it holds the request first, and again if
// no connection could be made.
func (p *Proxy) deliver(w http.ResponseWriter, r *http.Request, ex *exchange) error {
	ex.holdUntil = time.Now().Add(p.Limits.Hold)
	for {
		if err := p.deliverOnce(w, r, ex); err != nil || !ex.unsent {
			return err
		}
	}
}

func (p *Proxy) deliverOnce(w http.ResponseWriter, r *http.Request, ex *exchange) error {
	release, err := p.acquireOrHold(w, r, ex)
	if err != nil {
		return err
	}
	defer release()
	ex.unsent = false
	p.forward(w, r, ex)
	return nil
}

// mayHoldAgain reports whether a request failed before it had a connection, while its pod is being replaced. The old pod
// may just have closed its port, or the new one may have no readiness probe.
func (p *Proxy) mayHoldAgain(ex *exchange, err error) bool {
	failure, isOp := errors.AsType[*net.OpError](err)
	if !isOp || failure.Op != "dial" || !routingMayLag(err) {
		return false
	}
	return p.dialer.replacement(ex.target.Hostname()).Active && time.Now().Before(ex.holdUntil)
}

// acquireOrHold is acquire, after any wait for a pod. A waiting request counts only against Limits.Held.
func (p *Proxy) acquireOrHold(w http.ResponseWriter, r *http.Request, ex *exchange) (release func(), err error) {
	replacement := p.dialer.replacement(ex.target.Hostname())
	if !replacement.Active && !ex.unsent {
		return p.acquire(ex, ex.from)
	}

	q := p.queueOf(ex.target.Hostname())
	mustWait := replacement.NoPod || ex.unsent
	if mustWait {
		q.startGap()
	} else if !q.isCatchingUp() {
		return p.acquire(ex, ex.from)
	}

	leave, _ := p.open.Acquire(httpx.Quota{Key: "held", Max: p.Limits.Held})
	switch {
	case leave != nil:
		defer leave()
		return p.hold(w, r, ex, q)
	case mustWait:
		return nil, p.notDelivered(ex, "too many requests are waiting for its next pod")
	}
	return p.acquire(ex, ex.from)
}

// hold waits in a queue for a pod and a concurrency slot.
func (p *Proxy) hold(w http.ResponseWriter, r *http.Request, ex *exchange, q *holdQueue) (release func(), err error) {
	if err := p.bufferSmallBody(w, r, ex); err != nil {
		return nil, httpx.Malformed("cannot read the request body")
	}

	ctx, cancel := context.WithDeadline(r.Context(), ex.holdUntil)
	defer cancel()
	if p.Limits.Drain <= p.Limits.Hold { // the server would otherwise close the connection without a response
		stop := context.AfterFunc(p.closed, cancel)
		defer stop()
	}
	select {
	case q.head <- struct{}{}:
		defer func() { <-q.head }()
	case <-ctx.Done():
		return nil, p.notDelivered(ex, noPodReady)
	}

	if !p.awaitPod(ctx, ex, q) || !async.Sleep(ctx, holdSpacing) {
		return nil, p.notDelivered(ex, noPodReady)
	}
	if release, err = p.awaitSlot(ctx, ex, q); err != nil {
		return nil, err
	}
	if !p.stillAdmitted(ctx, r, ex) {
		release()
		return nil, p.notDelivered(ex, "access to it changed while the request waited for its next pod")
	}
	return release, nil
}

// awaitPod reports whether a request can be sent. After a gap, it first waits until the pod accepts a connection, so that
// the requests behind it keep their order.
func (p *Proxy) awaitPod(ctx context.Context, ex *exchange, q *holdQueue) bool {
	for {
		replacement := p.dialer.replacement(ex.target.Hostname())
		switch {
		case replacement.NoPod && !replacement.Active:
			return false
		case replacement.NoPod:
			q.startGap()
		case !replacement.Active || !q.isInGap() || p.probe(ctx, ex):
			q.endGap()
			return true
		}
		if !async.Sleep(ctx, holdPoll) {
			return false
		}
	}
}

// probe reports false if the addon's pod does not accept connections yet. Other errors are left for forward to report.
func (p *Proxy) probe(ctx context.Context, ex *exchange) bool {
	address := net.JoinHostPort(ex.target.Hostname(), cmp.Or(ex.target.Port(), defaultPorts[ex.target.Scheme]))
	conn, err := p.dialer.With(holdRedial).Dial(ctx, "tcp", address)
	if err == nil {
		_ = conn.Close()
	}
	return !routingMayLag(err) && ctx.Err() == nil
}

var defaultPorts = map[string]string{"http": "80", "https": "443"}

// awaitSlot is acquire, but waits while the queue catches up, which would otherwise exceed the limits at once.
func (p *Proxy) awaitSlot(ctx context.Context, ex *exchange, q *holdQueue) (release func(), err error) {
	for {
		release, err = p.acquire(ex, ex.from)
		if err == nil || !q.isCatchingUp() || !async.Sleep(ctx, holdPoll) {
			return release, err
		}
	}
}

// stillAdmitted reports whether a held request would be admitted now, and with the same headers. The change that it has
// waited for may have isolated the addon, or named another header for the user.
func (p *Proxy) stillAdmitted(ctx context.Context, r *http.Request, ex *exchange) bool {
	addon, err := p.isolatedAddon(ex.app)
	modeChanged := (addon != nil) != ex.isolated()
	expired := !ex.expires.IsZero() && !p.Now().Before(ex.expires)
	switch {
	case err != nil, modeChanged, expired:
		return false
	case ex.isolated():
		return addon.DeployedRoute().Equal(ex.route) && ex.allowed(ctx)
	case ex.token != "":
		_, err = p.Auth.Authenticate(ctx, r)
	}
	return err == nil
}

const noPodReady = "its next pod did not become ready"

func (p *Proxy) notDelivered(ex *exchange, reason string) error {
	p.Metrics.Proxied(ex.mount.pattern(), telemetry.ProxyUnreachable)
	return fault.New(fault.AddonDown, "%s did not receive the request: %s", displayName(ex.app), reason).
		WithHint("try again, or run zae addon status %s for details", ex.app.Key)
}
