package portal

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/big"
	"mime"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"unicode/utf8"

	kjson "sigs.k8s.io/json"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/store"
	"zaentrum.io/zae/internal/telemetry"
	"zaentrum.io/zae/internal/trace"
)

// maxBody is the largest request body (decisions §8).
const maxBody = 1 << 20

// access says who may call an endpoint, and what must be there for it to make sense.
type access int

const (
	anybody    access = iota
	signedIn          // any valid bearer
	admin             // an admin's bearer
	chartAdmin        // an admin's bearer, on an instance that can manage chart addons
)

// call is one request, for the function that answers it.
type call struct {
	request *http.Request
	// caller is who it is from; nobody where anybody may call.
	caller caller
	// name is the addon in the path.
	name string
	// header is of the answer; a problem has it too.
	header http.Header
	// audit is what is noted of a write; nil for what is none.
	audit *audited
	// once is the request's standing among those with an Idempotency-Key; nil without one.
	once *once
	// mayWait is the request's own context: it ends when the caller goes away.
	mayWait context.Context
	// mustEnd goes on when the caller goes away, so that a write is not left half done.
	mustEnd context.Context
}

// none is the body of a request that has none.
type none struct{}

// handle makes a handler of a function: it checks the bearer, reads the body, and writes what the function
// answers, or the problem. Every answer of the API goes through here.
func handle[In, Out any](s *Server, who access, status int, do func(*call, In) (Out, error)) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		out, err := answer(s, who, w, r, do)
		if err != nil {
			drain(r)
			s.problem(w, r, err)
			return
		}
		writeJSON(w, status, "application/json", out)
	}
}

func answer[In, Out any](s *Server, who access, w http.ResponseWriter, r *http.Request, do func(*call, In) (Out, error)) (out Out, err error) {
	mayWait, cancel := context.WithTimeout(r.Context(), s.o.RequestTimeout)
	defer cancel()
	mustEnd, cancelEnd := context.WithTimeout(context.WithoutCancel(r.Context()), s.o.RequestTimeout)
	defer cancelEnd()
	from, err := s.admit(mayWait, who, r)
	if err != nil {
		if writes(r.Method) {
			s.audit.refused(r, from, err)
		}
		return out, err
	}
	c := &call{request: r, caller: from, name: r.PathValue("name"), header: w.Header(), mayWait: mayWait, mustEnd: mustEnd}
	if writes(r.Method) { // every one, whatever becomes of it
		c.audit = s.audit.begin(r, from)
		ended := false
		defer func() {
			came := err
			if !ended { // a panic is on its way
				came = fault.New(fault.Internal, "panic")
			}
			s.audit.end(r, c.audit, w.Header().Get(apitype.HeaderReplayed) != "", came)
		}()
		out, err = perform(s, c, w, do)
		ended = true
		return out, err
	}
	return perform(s, c, w, do)
}

// perform reads the body of a request that is admitted, and does what it asks for.
func perform[In, Out any](s *Server, c *call, w http.ResponseWriter, do func(*call, In) (Out, error)) (out Out, _ error) {
	r := c.request
	var in In
	if err := s.asked(r); err != nil {
		return out, err
	}
	if err := decodeBody(w, r, &in); err != nil {
		return out, err
	}
	if c.name != "" && !possibleName(c.name) {
		return out, noAddon(c.name)
	}
	if r.Method != http.MethodPost && r.Method != http.MethodPatch {
		return do(c, in)
	}
	return onlyOnce(s, c, in, do)
}

// conditions are the headers that make a request one that is to be done only if something holds (RFC 9110, §13.1).
var conditions = []string{"If-Match", "If-Modified-Since", "If-None-Match", "If-Unmodified-Since"}

// asked refuses what would be lost silently: a query that cannot be read, and of a write a parameter, a condition or a body
// that it does not take. Whoever sends one means it: keepValues in the body of a DELETE, or dryRun in the query of a POST.
func (s *Server) asked(r *http.Request) error {
	takes := s.audit.routes[r.Pattern]
	if !writes(r.Method) && len(takes.query) == 0 {
		return nil
	}
	if _, err := url.ParseQuery(r.URL.RawQuery); err != nil { // URL.Query leaves out what it cannot read
		return malformed("invalid query string").WithHint("use percent-encoded name=value pairs separated by &")
	}
	if !writes(r.Method) {
		return nil
	}
	names := func(all []parameter) (out []string) {
		for _, p := range all {
			out = append(out, p.name)
		}
		return out
	}
	if err := onlyParameters(r, names(takes.query)...); err != nil {
		return err
	}
	for _, condition := range conditions {
		if len(r.Header.Values(condition)) > 0 && !slices.Contains(names(takes.header), condition) {
			return malformed("this endpoint does not support %s", condition).WithHint("remove the header")
		}
	}
	if r.Method == http.MethodDelete {
		if n, _ := io.ReadFull(r.Body, make([]byte, 1)); n > 0 {
			return malformed("this endpoint does not accept a body").WithHint("pass options as query parameters")
		}
	}
	return nil
}

// admit is who a request is from, if they may call and what they call is there.
func (s *Server) admit(ctx context.Context, who access, r *http.Request) (from caller, err error) {
	switch who {
	case anybody:
		return from, nil
	case signedIn:
		return s.auth.requireValid(ctx, r)
	}
	if from, err = s.auth.requireAdmin(ctx, r); err != nil {
		return from, err
	}
	if writes(r.Method) {
		if err := s.rates.take(from); err != nil {
			return from, err
		}
	}
	if who == chartAdmin {
		return from, s.available.require(ctx)
	}
	return from, nil
}

// drain throws away what is left of a body that is not much too large: a caller that is still sending would
// find the connection broken instead of the answer. One that waits to be asked for the body is not asked.
func drain(r *http.Request) {
	if r.Header.Get("Expect") == "" {
		_, _ = io.CopyN(io.Discard, r.Body, maxBody) // whatever comes of it, the answer is the same
	}
}

// decodeBody reads a body of exactly one JSON object with known fields only.
func decodeBody(w http.ResponseWriter, r *http.Request, into any) error {
	if r.Method == http.MethodGet || r.Method == http.MethodDelete || r.Method == http.MethodHead {
		return nil
	}
	body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxBody))
	if err != nil {
		if _, ok := errors.AsType[*http.MaxBytesError](err); ok {
			return fault.New(fault.TooLarge, "the body is larger than %d KiB", maxBody>>10)
		}
		return fault.New(fault.Malformed, "cannot read the request body")
	}
	switch into.(type) {
	case *none, *apitype.InstallRequest: // which need none
		if len(body) == 0 {
			return nil
		}
	}
	if coding := r.Header.Values("Content-Encoding"); len(coding) > 0 && !strings.EqualFold(strings.Join(coding, ","), "identity") {
		return fault.New(fault.NotJSON, "unsupported Content-Encoding").WithHint("send the body uncompressed")
	}
	media, params, err := mime.ParseMediaType(r.Header.Get("Content-Type"))
	if charset := strings.ToLower(params["charset"]); err != nil || media != "application/json" || charset != "" && charset != "utf-8" {
		return fault.New(fault.NotJSON, "unsupported Content-Type").
			WithHint("send Content-Type: application/json")
	}
	return decodeStrict(body, into)
}

// decodeStrict decodes one JSON object. Names of fields are taken to the letter, unknown and repeated ones are
// refused by name: a typo in secretValues must not be lost silently. Nothing else of the body is quoted.
func decodeStrict(body []byte, into any) error {
	switch trimmed := bytes.TrimSpace(body); {
	case len(trimmed) == 0:
		return fault.New(fault.Malformed, "the body is empty")
	case !utf8.Valid(body):
		return fault.New(fault.Malformed, "the body is not valid UTF-8")
	case trimmed[0] != '{':
		return fault.New(fault.Malformed, "the body is not a JSON object")
	}
	strict, err := kjson.UnmarshalStrict(body, into)
	if err != nil {
		if is, at := kjson.SyntaxErrorOffset(err); is {
			return fault.New(fault.Malformed, "the body is not valid JSON: syntax error at byte %d", at)
		}
		if typed, ok := errors.AsType[*json.UnmarshalTypeError](err); ok && typed.Field != "" {
			return fault.New(fault.Malformed, "%s has the wrong type", shown(typed.Field))
		}
		return fault.New(fault.Malformed, "the body has a field of the wrong type")
	}
	if len(strict) == 0 {
		return refuseLost(body)
	}
	var what []string
	for _, e := range strict {
		what = append(what, shown(e.Error()))
	}
	slices.Sort(what)
	return fault.New(fault.Malformed, "%s", strings.Join(slices.Compact(what), "; ")).
		WithHint("field names are case-sensitive")
}

// refuseLost refuses what would become something else on its way into a request. No field may be null, which would be the
// same as leaving it out: a generation that is the condition of an install, or values that somebody wants to be rid of. A
// whole number that neither 64 bits nor a float hold would be another one.
func refuseLost(body []byte) error {
	decoder := json.NewDecoder(bytes.NewReader(body))
	decoder.UseNumber()
	var fields map[string]any
	if err := decoder.Decode(&fields); err != nil { // which it has been read as before
		return malformed("the body is not a JSON object")
	}
	for _, name := range sortedKeys(fields) {
		if fields[name] == nil {
			return malformed("%s is null", shown(name)).WithHint("omit the field or set a value")
		}
	}
	if at := firstInexact("", fields); at != "" {
		return malformed("%s is an integer too large to store exactly", shown(at)).WithHint("send it as a string")
	}
	return nil
}

// firstInexact is the dotted path of the first whole number that would not be kept as it is; empty when there is none.
func firstInexact(at string, value any) string {
	switch value := value.(type) {
	case map[string]any:
		for _, key := range sortedKeys(value) {
			if found := firstInexact(strings.TrimPrefix(at+"."+key, "."), value[key]); found != "" {
				return found
			}
		}
	case []any:
		for i, item := range value {
			if found := firstInexact(fmt.Sprintf("%s[%d]", at, i), item); found != "" {
				return found
			}
		}
	case json.Number:
		whole, ok := new(big.Int).SetString(value.String(), 10)
		if !ok || whole.IsInt64() {
			return ""
		}
		float, _ := value.Float64() // an infinite one has been refused
		if kept, _ := big.NewFloat(float).Int(nil); kept == nil || kept.Cmp(whole) != 0 {
			return at
		}
	}
	return ""
}

// shown is a piece of a request that an answer repeats: cut, and without control characters.
func shown(s string) string {
	const most = 200
	s = strings.Map(func(r rune) rune {
		if r < ' ' || r == 0x7f || r == utf8.RuneError {
			return '?'
		}
		return r
	}, s)
	if len(s) > most {
		s = strings.ToValidUTF8(s[:most], "") + "…"
	}
	return s
}

// httpFault is a fault that this door answers in a way of its own.
type httpFault struct {
	*fault.Fault
	status int
	header http.Header
}

func (f *httpFault) Unwrap() error { return f.Fault }

// problem answers an error (RFC 9457).
func (s *Server) problem(w http.ResponseWriter, r *http.Request, err error) {
	f := fault.From(err)
	meaning := f.Code.Means()
	p := apitype.Problem{
		Type: "about:blank", Title: meaning.Title, Status: meaning.HTTP, Detail: f.Error(), Code: string(f.Code), Hint: f.Hint,
		Trace: trace.From(r.Context()).ID(),
	}
	if own, ok := errors.AsType[*httpFault](err); ok {
		if own.status != 0 {
			p.Status = own.status
			p.Title = strings.ToLower(http.StatusText(own.status))
		}
		for name, values := range own.header {
			w.Header()[name] = values
		}
	}
	switch f.Code {
	case fault.Internal:
		// What went wrong inside is for those who run this, not for those who call it.
		s.log.ErrorContext(r.Context(), "internal error", telemetry.KeyTrace, p.Trace, "route", r.Pattern, telemetry.KeyError, err)
		p.Detail, p.Hint = "internal error; see the portal-api log", ""
	case fault.Database:
		s.log.ErrorContext(r.Context(), "database error", telemetry.KeyTrace, p.Trace, "route", r.Pattern, telemetry.KeyError, store.Cause(err))
	case fault.Unavailable:
		p.Note = f.Error()
	}
	if p.Status == http.StatusServiceUnavailable && w.Header().Get("Retry-After") == "" {
		w.Header().Set("Retry-After", "5")
	}
	if o, ok := w.(*observer); ok {
		o.code = p.Code
	}
	writeJSON(w, p.Status, apitype.ProblemType, p)
}

func writeJSON(w http.ResponseWriter, status int, media string, body any) {
	out, err := json.Marshal(body)
	if err != nil { // only a document that JSON cannot hold, and none of ours is one
		status, out = http.StatusInternalServerError, []byte("{}")
	}
	w.Header().Set("Content-Type", media)
	w.WriteHeader(status)
	_, _ = w.Write(append(out, '\n')) // a caller that has gone misses nothing
}

func noAddon(name string) error {
	return fault.New(fault.NotFound, "chart addon %s not found", shown(name)).WithHint("run zae addon list to see installed addons")
}

func malformed(format string, args ...any) *fault.Fault {
	return fault.New(fault.Malformed, format, args...)
}

func invalid(format string, args ...any) *fault.Fault {
	return fault.New(fault.Invalid, format, args...)
}

// count is a number with the word it counts.
func count(n int, one, many string) string {
	if n == 1 {
		return "1 " + one
	}
	return fmt.Sprintf("%d %s", n, many)
}
