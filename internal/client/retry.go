package client

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"time"

	"zaentrum.io/zae/internal/base/async"
	"zaentrum.io/zae/internal/fault"
)

const (
	maxAttempts = 3
	// retryDelay doubles with each attempt.
	retryDelay = 250 * time.Millisecond
)

// ambiguousError marks a failure after which a write may or may not have been applied.
type ambiguousError struct {
	error
	gateway bool // a proxy responded in place of the API
}

func (e *ambiguousError) Unwrap() error { return e.error }

// markAmbiguous wraps reported in an ambiguousError, unless err shows that the request was never sent.
func markAmbiguous(err, reported error) error {
	if isDialError(err) {
		return reported
	}
	return &ambiguousError{error: reported}
}

// sendWithRetry sends a request. If the response to a write is lost, it retries with the same idempotency key. The
// platform has no such keys, so its writes are sent once. GET and PUT need none, and are retried after a gateway error.
func (c *Client) sendWithRetry(ctx context.Context, r request) (raw json.RawMessage, header http.Header, err error) {
	idempotent := r.method == http.MethodGet || r.method == http.MethodPut
	keyed := (r.method == http.MethodPost || r.method == http.MethodPatch) && !c.knownPlatform()
	if keyed {
		r.key = c.o.NewKey()
	}
	c.retry(ctx, func(attempt int) bool {
		raw, header, err = c.send(ctx, r)
		if !keyed {
			return idempotent && fromGateway(err)
		}
		_, ambiguous := errors.AsType[*ambiguousError](err)
		stillRunning := attempt > 1 && fault.CodeOf(err) == fault.InFlight
		return ambiguous || stillRunning
	})
	if idempotent && err != nil && ctx.Err() != nil {
		return nil, nil, context.Cause(ctx)
	}
	return raw, header, err
}

func (c *Client) identifyWithRetry(ctx context.Context) (err error) {
	c.retry(ctx, func(int) bool {
		err = c.identify(ctx)
		return fromGateway(err)
	})
	return err
}

func fromGateway(err error) bool {
	ambiguous, ok := errors.AsType[*ambiguousError](err)
	return ok && ambiguous.gateway
}

// retry calls try while it returns true, up to maxAttempts times and within the timeout of one call.
func (c *Client) retry(ctx context.Context, try func(attempt int) (again bool)) {
	start := time.Now()
	for attempt := 1; try(attempt) && attempt < maxAttempts; attempt++ {
		pause := retryDelay << attempt
		if time.Since(start)+pause > c.o.Timeout || !async.Sleep(ctx, pause) {
			return
		}
	}
}
