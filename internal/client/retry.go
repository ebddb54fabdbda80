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
type ambiguousError struct{ error }

func (e *ambiguousError) Unwrap() error { return e.error }

// markAmbiguous wraps reported in an ambiguousError, unless err shows that the request was never sent.
func markAmbiguous(err, reported error) error {
	if isDialError(err) {
		return reported
	}
	return &ambiguousError{reported}
}

// sendWithRetry sends a request. If the response to a write is lost, it retries with the same idempotency key, within
// the call's timeout. The platform has no idempotency keys, so its writes are sent once.
func (c *Client) sendWithRetry(ctx context.Context, r request) (json.RawMessage, http.Header, error) {
	needsKey := r.method == http.MethodPost || r.method == http.MethodPatch
	if !needsKey || c.knownPlatform() {
		return c.send(ctx, r)
	}
	r.key = c.o.NewKey()
	start := time.Now()
	for attempt := 1; ; attempt++ {
		raw, header, err := c.send(ctx, r)
		_, ambiguous := errors.AsType[*ambiguousError](err)
		stillRunning := attempt > 1 && fault.CodeOf(err) == fault.InFlight
		retryable := ambiguous || stillRunning
		if !retryable || attempt == maxAttempts || ctx.Err() != nil {
			return raw, header, err
		}
		pause := retryDelay << attempt
		if time.Since(start)+pause > c.o.Timeout || !async.Sleep(ctx, pause) {
			return nil, nil, err
		}
	}
}
