package httpx

import (
	"encoding/json"
	"errors"
	"io"
	"log/slog"
	"maps"
	"net/http"
	"strings"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/store"
	"zaentrum.io/zae/internal/telemetry"
	"zaentrum.io/zae/internal/telemetry/trace"
)

// Reject drains the request body and writes err as a problem response.
func Reject(log *slog.Logger, w http.ResponseWriter, r *http.Request, err error) {
	Drain(r)
	WriteProblem(log, w, r, err)
}

// Drain discards a limited amount of the request body. Without it, a client that is still sending would see a
// connection reset instead of the response. A client waiting for 100 Continue is not asked for its body.
func Drain(r *http.Request) {
	if r.Header.Get("Expect") == "" {
		_, _ = io.CopyN(io.Discard, r.Body, maxBody)
	}
}

// WriteProblem writes err as an RFC 9457 problem.
func WriteProblem(log *slog.Logger, w http.ResponseWriter, r *http.Request, err error) {
	p := ProblemOf(log, w, r, err)
	WriteJSON(w, p.Status, apitype.ProblemType, p)
}

// ProblemOf describes err, sets its response headers, and logs what the response leaves out.
func ProblemOf(log *slog.Logger, w http.ResponseWriter, r *http.Request, err error) apitype.Problem {
	f := fault.From(err)
	meaning := f.Code.Meaning()
	p := apitype.Problem{
		Type:            "about:blank",
		Title:           meaning.Title,
		Status:          meaning.HTTP,
		Detail:          f.Error(),
		Code:            string(f.Code),
		Hint:            f.Hint,
		Fields:          f.Fields,
		FieldMessages:   f.FieldMessages,
		Trace:           trace.From(r.Context()).ID(),
		UnknownEndpoint: errors.Is(err, ErrUnknownEndpoint),
	}
	if own, ok := errors.AsType[*Error](err); ok {
		if own.Status != 0 {
			p.Status = own.Status
			p.Title = strings.ToLower(http.StatusText(own.Status))
		}
		maps.Copy(w.Header(), own.Header)
	}

	switch f.Code {
	case fault.Internal:
		// Internal details belong in the log, not in the response.
		log.ErrorContext(r.Context(), "internal error", telemetry.KeyTrace, p.Trace, "route", r.Pattern, telemetry.KeyError, err)
		p.Detail, p.Hint = "internal error; see the portal-api log", ""
	case fault.Database:
		log.ErrorContext(r.Context(), "database error", telemetry.KeyTrace, p.Trace, "route", r.Pattern, telemetry.KeyError, store.Cause(err))
	case fault.Unavailable:
		p.Note = f.Error()
	}

	if p.Status == http.StatusServiceUnavailable && w.Header().Get("Retry-After") == "" {
		w.Header().Set("Retry-After", "5")
	}
	if o, ok := w.(*Recorder); ok {
		o.Code = p.Code
	}
	if usesPlatformShapes(w) {
		p.Message = p.Detail
	}

	return p
}

// WriteJSON writes a JSON response with the given media type.
func WriteJSON(w http.ResponseWriter, status int, media string, body any) {
	out, err := json.Marshal(body)
	if err != nil { // unreachable for API types
		status, out = http.StatusInternalServerError, []byte("{}")
	}
	w.Header().Set("Content-Type", media)
	w.WriteHeader(status)
	_, _ = w.Write(append(out, '\n'))
}

// Recorder captures details of a response for logs and metrics.
type Recorder struct {
	http.ResponseWriter
	Status int
	Bytes  int64
	Code   string // the problem code, if any
	Addon  string // the addon or app that the request is for

	platform bool // see UsePlatformShapes
}

// WriteHeader records the first status that is not 1xx.
func (o *Recorder) WriteHeader(status int) {
	if o.Status == 0 && status >= 200 {
		o.Status = status
	}
	o.ResponseWriter.WriteHeader(status)
}

func (o *Recorder) Write(p []byte) (int, error) {
	if o.Status == 0 {
		o.Status = http.StatusOK
	}
	n, err := o.ResponseWriter.Write(p)
	o.Bytes += int64(n)
	return n, err
}

// Unwrap supports http.ResponseController.
func (o *Recorder) Unwrap() http.ResponseWriter { return o.ResponseWriter }
