package proxy

import (
	"cmp"
	"context"
	"errors"
	"net"
	"syscall"
	"time"

	"zaentrum.io/zae/internal/base/async"
)

// RedialTime is how long after the first attempt to connect the last one starts.
const RedialTime = 1500 * time.Millisecond

// Redial starts further attempts to connect until one succeeds. A Service's routing follows its pods with a delay, so it
// can have no endpoint, or a deleted one, while the addon is ready, and an attempt stays with the pod that it was first
// routed to. Earlier attempts continue, so a slow DNS server or link costs no extra time. Nothing has been sent, so this
// is safe for every method.
type Redial struct {
	// Interval is the time between the starts of two attempts. The default is 500 ms.
	Interval time.Duration
	// AfterFailure, if set, limits how long the other attempts may take once one has failed.
	AfterFailure time.Duration
}

type dialResult struct {
	conn net.Conn
	err  error
}

// connect returns the first connection, or else the first error.
func (r Redial) connect(ctx context.Context, dial func(context.Context) (net.Conn, error)) (net.Conn, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()

	interval := cmp.Or(r.Interval, 500*time.Millisecond)
	attempts := 1 + RedialTime/interval
	results := make(chan dialResult)
	for attempt := range attempts {
		go dialAfter(ctx, attempt*interval, dial, results)
	}

	var firstErr error
	var giveUp <-chan time.Time
	for range attempts {
		select {
		case <-ctx.Done():
			return nil, ctx.Err()
		case <-giveUp:
			return nil, firstErr
		case result := <-results:
			if !routingMayLag(result.err) {
				return result.conn, result.err
			}
			if firstErr != nil {
				continue
			}
			firstErr = result.err
			if r.AfterFailure > 0 {
				giveUp = time.After(r.AfterFailure)
			}
		}
	}
	return nil, firstErr
}

// dialAfter makes one attempt, unless ctx is done before it is due. It closes a connection that is no longer needed.
func dialAfter(ctx context.Context, delay time.Duration, dial func(context.Context) (net.Conn, error), results chan<- dialResult) {
	if !async.Sleep(ctx, delay) {
		return
	}
	conn, err := dial(ctx)
	select {
	case results <- dialResult{conn, err}:
	case <-ctx.Done():
		if err == nil {
			_ = conn.Close()
		}
	}
}

// routingMayLag reports whether an attempt failed as it does if a Service has no endpoint, or a deleted one.
func routingMayLag(err error) bool {
	failure, isNet := errors.AsType[net.Error](err)
	unanswered := isNet && failure.Timeout()
	return unanswered || errors.Is(err, syscall.ECONNREFUSED) || errors.Is(err, syscall.EHOSTUNREACH)
}
