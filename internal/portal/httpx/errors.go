package httpx

import (
	"cmp"
	"errors"
	"net/http"
	"strconv"
	"time"
	"unicode/utf8"

	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/fault"
)

// Sanitize truncates untrusted text and replaces control characters, so that it can be echoed.
func Sanitize(s string) string {
	return display.Truncate(display.Replace(s, func(r rune) bool { return display.IsControl(r) || r == utf8.RuneError }, '?'), 200)
}

// Error is a fault with extra response headers or, if Status is set, a different HTTP status.
type Error struct {
	*fault.Fault
	Status int
	Header http.Header
}

func (f *Error) Unwrap() error { return f.Fault }

// WithHint returns a copy of err with another hint, and the same status and headers.
func WithHint(err error, hint string) error {
	f := *fault.From(err)
	f.Hint = hint
	out := &Error{Fault: &f}
	if own, ok := errors.AsType[*Error](err); ok {
		out.Status, out.Header = own.Status, own.Header
	}
	return out
}

// StatusOf returns the HTTP status for err.
func StatusOf(err error) int {
	if e, ok := errors.AsType[*Error](err); ok && e.Status != 0 {
		return e.Status
	}
	return fault.CodeOf(err).Meaning().HTTP
}

// ErrUnknownEndpoint is the error for a path that no route matches.
var ErrUnknownEndpoint = fault.New(fault.NotFound, "no such endpoint")

// ErrNoAppsDomain is the error for a request about isolated addons on an installation that serves none.
var ErrNoAppsDomain = fault.New(fault.NotFound, "this installation has no domain for applications").
	WithHint(route.DomainHint)

// AddonNotFound is the error for a missing chart addon.
func AddonNotFound(name string) error {
	return fault.New(fault.NotFound, "chart addon %s not found", Sanitize(name)).
		WithHint("run zae addon list to see installed addons")
}

// Malformed is the error for a request that cannot be parsed.
func Malformed(format string, args ...any) *fault.Fault {
	return fault.New(fault.Malformed, format, args...)
}

// Invalid is the error for a request that fails validation.
func Invalid(format string, args ...any) *fault.Fault {
	return fault.New(fault.Invalid, format, args...)
}

// CrossOriginDenied is the error for a request made by another site's page.
func CrossOriginDenied() error {
	return fault.New(fault.Forbidden, "cross-origin requests are not allowed").
		WithHint("send the request from the portal's origin, or without the Origin and Sec-Fetch-Site headers")
}

// MethodNotAllowed is a 405 error. allow is the Allow header, or "" for a method that no path supports.
func MethodNotAllowed(allow string) error {
	f := &Error{
		Fault:  Malformed("method not allowed").WithHint("use %s", cmp.Or(allow, "any other method")),
		Status: http.StatusMethodNotAllowed,
	}
	if allow != "" {
		f.Header = http.Header{"Allow": {allow}}
	}
	return f
}

// RetryAfter adds a Retry-After header to f, rounded up to at least one second.
func RetryAfter(f *fault.Fault, after time.Duration) error {
	seconds := max(1, int64((after+time.Second-1)/time.Second))
	return &Error{Fault: f, Header: http.Header{"Retry-After": {strconv.FormatInt(seconds, 10)}}}
}
