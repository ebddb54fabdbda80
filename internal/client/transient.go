package client

import (
	"crypto/tls"
	"errors"
	"net/http"
	"time"

	"zaentrum.io/zae/internal/base/httpclient"
	"zaentrum.io/zae/internal/fault"
)

// ErrOutcomeUnknown is in the chain of a failed write's error if any of its attempts may have been applied. The error's
// code describes only the last attempt.
var ErrOutcomeUnknown = errors.New("the write may have been applied")

func withUnknownOutcome(err error) error {
	return fault.From(err).WithCause(errors.Join(err, ErrOutcomeUnknown))
}

// transientError marks a failure that a later attempt may not have.
type transientError struct {
	error
	ambiguous  bool // the server may have handled the request
	gateway    bool // a proxy responded with 502 to 504, or 520 to 530
	retryAfter time.Duration
}

func (e *transientError) Unwrap() error { return e.error }

// RetryAfter returns the delay that the response behind err asked for, up to 30 seconds, or 0.
func RetryAfter(err error) time.Duration {
	if failure, ok := errors.AsType[*transientError](err); ok {
		return min(failure.retryAfter, maxBackoff)
	}
	return 0
}

// classifyConnection marks the error of a request that got no response. sent is false if it never had a connection.
func classifyConnection(err error, sent bool) error {
	_, untrusted := errors.AsType[*tls.CertificateVerificationError](err)
	if untrusted || fault.CodeOf(err) != fault.Unreachable {
		return err
	}
	return &transientError{error: err, ambiguous: sent}
}

// classifyResponse marks the error for a response, unless the API or a proxy has refused the request for good.
func (c *Client) classifyResponse(err error, status int, header http.Header) error {
	failure := &transientError{
		error:      err,
		retryAfter: httpclient.RetryAfter(header.Get("Retry-After"), c.o.Clock.Now()),
	}

	// The platform's own errors can be JSON too, so a JSON 502 may have been read as one of them.
	jsonBadGateway := status == http.StatusBadGateway && mediaType(header) == "application/json"
	foreign := fault.CodeOf(err) == fault.Unreachable || jsonBadGateway

	switch {
	case status == http.StatusTooManyRequests, foreign && status == http.StatusNotFound:
		return failure
	case foreign && status >= http.StatusInternalServerError:
		failure.ambiguous = true
		failure.gateway = isGatewayError(status)
		return failure
	case errors.Is(err, errIncomplete), fault.CodeOf(err) == fault.InFlight:
		failure.ambiguous = true
		return failure
	default:
		return err
	}
}

// errIncomplete is the cause of an error for a response whose body ends early.
var errIncomplete = errors.New("incomplete response")
