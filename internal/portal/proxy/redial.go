package proxy

import (
	"context"
	"errors"
	"net"
	"syscall"
	"time"

	"zaentrum.io/zae/internal/base/async"
)

const (
	dialAttempts   = 4
	redialInterval = 500 * time.Millisecond

	// RedialTime is how long after the first attempt to connect the last one starts.
	RedialTime = (dialAttempts - 1) * redialInterval
)

type dialResult struct {
	conn net.Conn
	err  error
}

// redial starts another attempt every redialInterval until one connects. A Service's routing follows its pods with a
// delay, so it can have no endpoint, or a deleted one, while the addon is ready, and an attempt stays with the pod that
// it was first routed to. Earlier attempts continue, so a slow DNS server or link costs no extra time.
// Nothing has been sent, so this is safe for every method.
func redial(ctx context.Context, dial func(context.Context) (net.Conn, error)) (net.Conn, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()

	results := make(chan dialResult)
	for attempt := range time.Duration(dialAttempts) {
		go dialAfter(ctx, attempt*redialInterval, dial, results)
	}

	var err error
	for range dialAttempts {
		select {
		case result := <-results:
			if !routingMayLag(result.err) {
				return result.conn, result.err
			}
			err = result.err
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
	return nil, err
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
