// Package fault defines the user-facing error type and maps each error code to an exit status, an HTTP status and
// whether a retry can help.
//
// Create a fault in the code that knows how the user can fix the problem. A fault must never contain an input value or
// Secret data.
package fault

import (
	"errors"
	"fmt"
	"maps"
	"slices"
)

// Code is a machine-readable error code. Codes are part of the API and never change meaning.
type Code string

// The error codes.
const (
	Internal        Code = "internal"            // a bug in zae
	Usage           Code = "usage"               // invalid command line
	Malformed       Code = "malformed"           // the request or document cannot be parsed
	Invalid         Code = "invalid"             // well-formed but not acceptable
	TooLarge        Code = "too-large"           // over a stated limit
	NotJSON         Code = "not-json"            // the body is not declared as JSON
	Unauthenticated Code = "no-bearer"           // no valid bearer token
	Forbidden       Code = "forbidden"           // a valid token without the permission
	NotFound        Code = "not-found"           // no such resource
	Conflict        Code = "conflict"            // modified concurrently
	NameTaken       Code = "name-taken"          // the name is in use
	NoPlan          Code = "no-current-plan"     // no plan for the current generation
	PlanBlocked     Code = "plan-blocked"        // the plan has violations or values errors
	Deleting        Code = "being-deleted"       // the resource is terminating
	Refused         Code = "refused-by-cluster"  // the cluster refused the object
	Cluster         Code = "cluster-failed"      // the Kubernetes API server failed or is unreachable
	Unavailable     Code = "unavailable"         // this server lacks the CRDs or permissions for a feature
	NotReady        Code = "not-ready"           // not Ready in time
	Declined        Code = "declined"            // the user declined a prompt
	Database        Code = "database-failed"     // the portal database failed or is unreachable
	SignIn          Code = "sign-in-unavailable" // the issuer is unreachable, so tokens cannot be verified
	Unreachable     Code = "unreachable"         // the server is unreachable or is not a zae server
	Chart           Code = "chart"               // the chart cannot be used
	Manifest        Code = "manifest"            // the addon's manifest cannot be used
	Overrun         Code = "chart-overrun"       // the chart exceeded its time or memory limit
	ChartMissing    Code = "chart-not-found"     // there is no such chart or version
	Registry        Code = "registry"            // the chart's registry failed
	Digest          Code = "digest-mismatch"     // the archive does not have the requested digest
	Unverified      Code = "chart-unverified"    // the trust policy refuses the chart
	AddonDown       Code = "addon-unreachable"   // the addon's server is unreachable or overloaded
	AddonFailed     Code = "addon-failed"        // the addon's server misbehaved
	KeyReused       Code = "key-reused"          // the idempotency key was used for a different request
	InFlight        Code = "in-flight"           // the same request is still in progress
	RateLimited     Code = "rate-limited"        // too many requests
	Busy            Code = "busy"                // the server is at capacity
	NewerSchema     Code = "newer-schema"        // the server's capabilityVersion is newer than this CLI
	Differs         Code = "differs"             // diff --exit-code found changes
	Interrupted     Code = "interrupted"         // SIGINT
	Terminated      Code = "terminated"          // SIGTERM
)

// Meaning says how a code is reported.
type Meaning struct {
	Exit  int    // exit status of zae
	HTTP  int    // HTTP status of portal-api
	Title string // RFC 9457 title
	Retry bool   // whether the same call may succeed later
}

var table = map[Code]Meaning{
	Internal:        {1, 500, "internal error", false},
	Usage:           {2, 400, "invalid usage", false},
	Malformed:       {1, 400, "malformed request", false},
	Invalid:         {1, 400, "invalid request", false},
	TooLarge:        {1, 413, "too large", false},
	NotJSON:         {1, 415, "not JSON", false},
	Unauthenticated: {5, 401, "missing or invalid token", false},
	Forbidden:       {5, 403, "not allowed", false},
	NotFound:        {3, 404, "not found", false},
	Conflict:        {1, 409, "modified concurrently", true},
	NameTaken:       {1, 409, "name taken", false},
	NoPlan:          {1, 409, "no current plan", true},
	PlanBlocked:     {1, 409, "plan blocked", false},
	Deleting:        {1, 409, "being deleted", true},
	Refused:         {1, 422, "refused by the cluster", false},
	Cluster:         {1, 502, "cluster failed", true},
	Unavailable:     {3, 503, "not available", true},
	NotReady:        {1, 504, "not ready in time", true},
	Declined:        {1, 400, "declined", false},
	Database:        {1, 503, "database failed", true},
	SignIn:          {4, 503, "sign-in not available", true},
	Unreachable:     {4, 502, "unreachable", true},
	Chart:           {1, 422, "chart unusable", false},
	Manifest:        {1, 422, "manifest unusable", false},
	Overrun:         {1, 422, "chart exceeds resource limits", true},
	ChartMissing:    {1, 422, "chart not found", true},
	Registry:        {1, 502, "chart registry failed", true},
	Digest:          {1, 422, "digest mismatch", false},
	Unverified:      {1, 422, "chart not verified", true},
	AddonDown:       {1, 503, "addon unreachable", true},
	AddonFailed:     {1, 502, "addon failed", true},
	KeyReused:       {1, 422, "idempotency key reused", false},
	InFlight:        {1, 409, "request in flight", true},
	RateLimited:     {1, 429, "too many requests", true},
	Busy:            {4, 503, "busy", true},
	NewerSchema:     {6, 502, "newer capability schema", false},
	Differs:         {1, 409, "changes found", false},
	Interrupted:     {130, 500, "interrupted", true},
	Terminated:      {143, 500, "terminated", true},
}

// Codes returns all codes, sorted.
func Codes() []Code { return slices.Sorted(maps.Keys(table)) }

// Meaning returns how c is reported. Unknown codes are treated as Internal.
func (c Code) Meaning() Meaning {
	if m, ok := table[c]; ok {
		return m
	}
	return table[Internal]
}

// Fault is an error with a code and a suggested fix.
type Fault struct {
	Code     Code
	Message  string   // lower case, no trailing period
	Hint     string   // suggested fix; optional
	Trace    string   // trace ID in the server's log; optional
	Fields   []string // paths of the request's fields at fault, so that a client can name its flags; optional
	Position Position // where a file is invalid; optional, and not sent to API clients

	// FieldMessages has, by path, what is wrong with each of Fields; optional.
	FieldMessages map[string]string

	cause error // for errors.Is and errors.As only; its text is never shown
}

// Position is a place in a file. Each part is optional.
type Position struct {
	File string
	Line int    // 1-based
	Key  string // a top-level key in YAML, or a JSON pointer that starts with #
}

// New returns a fault. The message must not contain an input value or Secret data.
func New(code Code, format string, args ...any) *Fault {
	return &Fault{Code: code, Message: fmt.Sprintf(format, args...)}
}

// WithHint returns a copy of f with a suggested fix.
func (f *Fault) WithHint(format string, args ...any) *Fault {
	g := *f
	g.Hint = fmt.Sprintf(format, args...)
	return &g
}

// WithFields returns a copy of f with the paths of the fields at fault.
func (f *Fault) WithFields(paths ...string) *Fault {
	g := *f
	g.Fields = paths
	return &g
}

// WithFieldMessages returns a copy of f with the fields at fault, and what is wrong with each.
func (f *Fault) WithFieldMessages(byPath map[string]string) *Fault {
	g := f.WithFields(slices.Sorted(maps.Keys(byPath))...)
	g.FieldMessages = byPath
	return g
}

// WithPosition returns a copy of f with the place at which a file is invalid.
func (f *Fault) WithPosition(at Position) *Fault {
	g := *f
	g.Position = at
	return &g
}

// WithTrace returns a copy of f with a trace ID.
func (f *Fault) WithTrace(id string) *Fault {
	g := *f
	g.Trace = id
	return &g
}

// WithCause returns a copy of f that wraps err, whose text is not shown.
func (f *Fault) WithCause(err error) *Fault {
	g := *f
	g.cause = err
	return &g
}

// Error returns the message without the hint.
func (f *Fault) Error() string { return f.Message }

// Unwrap returns the cause.
func (f *Fault) Unwrap() error { return f.cause }

// From returns the fault in err's chain, or an Internal fault with err's text. It returns nil for nil.
func From(err error) *Fault {
	if err == nil {
		return nil
	}
	if f, ok := errors.AsType[*Fault](err); ok {
		if text := err.Error(); text != f.Message { // keep the context added by wrapping
			g := *f
			g.Message = text
			return &g
		}
		return f
	}
	return &Fault{Code: Internal, Message: err.Error(), cause: err}
}

// PositionOf returns the position of From(err), or the zero Position for nil.
func PositionOf(err error) Position {
	if err == nil {
		return Position{}
	}
	return From(err).Position
}

// CodeOf returns the code of From(err), or "" for nil.
func CodeOf(err error) Code {
	if err == nil {
		return ""
	}
	return From(err).Code
}
