package portal

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"io"
	"net/http"
	"net/url"
	"slices"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/api/sse"
	"zaentrum.io/zae/internal/portal/auth"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/portal/idempotency"
	"zaentrum.io/zae/internal/portal/viewer"
)

// access is the authorization that an endpoint requires. Each level includes the ones before it. For the
// operations that package viewer lists, a viewer's token counts as an admin's.
type access int

const (
	public         access = iota
	signedIn              // any valid token
	admin                 // an admin token
	inClusterAdmin        // an admin token, and the server must run in a cluster
	chartAdmin            // an admin token, and chart addons must be available
)

type handlerFunc[In, Out any] func(*httpx.Call, In) (Out, error)

// endpoint returns r with a handler that decodes a JSON request, calls do and encodes the response.
func (s *Server) endpoint[In, Out any](r route, do handlerFunc[In, Out]) route {
	r.in, r.out = bodyType[In](), bodyType[Out]()
	r.handler = func(w http.ResponseWriter, req *http.Request) {
		out, status, err := s.invoke(r, w, req, do)
		if err != nil {
			httpx.Reject(s.log, w, req, err)
			return
		}
		httpx.WriteJSON(w, status, "application/json", out)
	}
	return r
}

// streamEndpoint returns r with a handler for server-sent events. The request timeout covers only subscribing.
func (s *Server) streamEndpoint(r route, subscribe func(context.Context, *http.Request, auth.Caller) (*sse.Subscriber, error)) route {
	r = r.asStream()
	r.handler = func(w http.ResponseWriter, req *http.Request) {
		ctx, cancel := context.WithTimeout(req.Context(), s.o.RequestTimeout)
		defer cancel()
		var sub *sse.Subscriber
		from, err := s.authorize(ctx, r, req)
		if err == nil {
			sub, err = subscribe(ctx, req, from)
		}
		if err != nil {
			httpx.WriteProblem(s.log, w, req, err)
			return
		}
		req, stop := s.whileAuthorized(r, req, from)
		defer stop()
		s.events.Serve(w, req, from, sub)
	}
	return r
}

// feedEndpoint is like streamEndpoint, for a stream that is not shared. Opening it is authorized and audited like a JSON
// request.
func (s *Server) feedEndpoint(r route, open handlerFunc[httpx.Empty, sse.Feed]) route {
	r = r.asStream()
	r.handler = func(w http.ResponseWriter, req *http.Request) {
		var from auth.Caller
		feed, _, err := s.invoke(r, w, req, func(c *httpx.Call, in httpx.Empty) (_ sse.Feed, err error) {
			if from, err = s.auth.Authenticate(c.Ctx, req); err != nil { // for the token's expiry, which ends the stream
				return nil, err
			}
			return open(c, in)
		})
		if err != nil {
			httpx.WriteProblem(s.log, w, req, err)
			return
		}
		req, stop := s.whileAuthorized(r, req, from)
		defer stop()
		s.events.ServeFeed(w, req, from, feed)
	}
	return r
}

func (rt route) asStream() route {
	rt.media, rt.codes = apitype.EventStreamType, slices.Concat(rt.codes, []fault.Code{fault.Busy, fault.RateLimited})
	rt.header = []parameter{{"Last-Event-ID", "The id of the last event received, to resume a stream."}}
	rt.responseHeaders = []parameter{{"X-Accel-Buffering", "Always set to no, so that proxies do not buffer events."}}
	return rt
}

// invoke authorizes and handles a request. Every JSON endpoint goes through it, so every write is audited.
func (s *Server) invoke[In, Out any](rt route, w http.ResponseWriter, r *http.Request, do handlerFunc[In, Out]) (out Out, status int, err error) {
	ctx, cancel := context.WithTimeout(r.Context(), s.o.RequestTimeout)
	defer cancel()
	writeCtx, cancelWrite := context.WithTimeout(context.WithoutCancel(r.Context()), s.o.RequestTimeout)
	defer cancelWrite()
	from, err := s.authorize(ctx, rt, r)
	if err != nil {
		if rt.audited() {
			s.audit.Rejected(r, from, rt.id, err)
		}
		return out, 0, err
	}
	c := &httpx.Call{Request: r, Caller: from.Key(), Viewer: from.Viewer, Name: r.PathValue("name"), Header: w.Header(), Status: rt.status, Ctx: ctx, WriteCtx: writeCtx}
	c.Limited = isScoped(from)
	if from.Person != nil {
		c.PersonRoles = from.Person.Roles
	}
	if rt.audited() {
		entry := s.audit.Begin(c, from, rt.id)
		err = fault.New(fault.Internal, "panic") // overwritten unless the handler panics
		defer func() { s.audit.End(r, entry, rt.status, w.Header().Get(apitype.HeaderReplayed) != "", err) }()
	}
	out, err = s.decodeAndHandle(rt, from, c, w, do)
	if from.Viewer && err == nil {
		out = viewer.Redact(out).(Out)
	}
	if hasOnlyPrefixes(from) && err == nil {
		out = s.prefixScope(from).filter(out).(Out)
	}
	return out, c.Status, err
}

func (s *Server) decodeAndHandle[In, Out any](rt route, from auth.Caller, c *httpx.Call, w http.ResponseWriter, do handlerFunc[In, Out]) (out Out, _ error) {
	if err := rt.rejectUnsupported(c.Request); err != nil {
		return out, err
	}
	var in In
	if err := httpx.DecodeBody(w, c.Request, &in); err != nil {
		return out, err
	}
	if err := s.checkBodyScope(c, rt, from, &in); err != nil {
		return out, err
	}
	if c.Name != "" && !httpx.ValidName(c.Name) {
		return out, fault.New(fault.NotFound, "%s not found: the name is not valid", httpx.Sanitize(c.Name))
	}
	if rt.idempotent() {
		return idempotency.Do(s.keys, s.openID, c, in, do)
	}
	return do(c, in)
}

var preconditionHeaders = []string{"If-Match", "If-Modified-Since", "If-None-Match", "If-Unmodified-Since"}

// rejectUnsupported rejects parts of a request that would otherwise be ignored silently, such as keepValues in a
// DELETE body or dryRun in a POST query.
func (rt route) rejectUnsupported(r *http.Request) error {
	if !isWriteMethod(r.Method) && len(rt.query) == 0 {
		return nil
	}
	if _, err := url.ParseQuery(r.URL.RawQuery); err != nil { // URL.Query skips invalid pairs
		return httpx.Malformed("invalid query string").WithHint("use percent-encoded name=value pairs separated by &")
	}
	if !isWriteMethod(r.Method) {
		return nil
	}

	names := func(all []parameter) (out []string) {
		for _, p := range all {
			out = append(out, p.name)
		}
		return out
	}

	if err := httpx.CheckQuery(r, names(rt.query)...); err != nil {
		return err
	}

	for _, condition := range preconditionHeaders {
		if len(r.Header.Values(condition)) > 0 && !slices.Contains(names(rt.header), condition) {
			return httpx.Malformed("this endpoint does not support %s", condition).WithHint("remove the header")
		}
	}

	if r.Method == http.MethodDelete {
		if n, _ := io.ReadFull(r.Body, make([]byte, 1)); n > 0 {
			return httpx.Malformed("this endpoint does not accept a body").WithHint("pass options as query parameters")
		}
	}
	return nil
}

// authorize checks the token, the write rate limit and, if required, that chart addons are available.
func (s *Server) authorize(ctx context.Context, rt route, r *http.Request) (from auth.Caller, err error) {
	if rt.access == public {
		return from, nil
	}
	if from, err = s.checkAccess(ctx, rt, r); err != nil {
		return from, err
	}
	if rt.audited() || rt.personal {
		if err := s.rates.allow(from); err != nil {
			return from, err
		}
	}
	if rt.access == inClusterAdmin && s.o.Client == nil {
		return from, fault.New(fault.Unavailable, "portal-api is not running in a cluster")
	}
	if rt.access == chartAdmin {
		return from, s.cluster.RequireAvailable(ctx)
	}
	return from, nil
}

// cacheableEndpoint is an endpoint that sets an ETag and honors If-None-Match (RFC 9110, §13.1.2).
func (s *Server) cacheableEndpoint[In, Out any](r route, do handlerFunc[In, Out]) route {
	r.in, r.out = bodyType[In](), bodyType[Out]()
	r.header = []parameter{{"If-None-Match", "ETags of responses the client has cached."}}
	r.responseHeaders = []parameter{{"ETag", "Identifies the response body."}}
	r.otherStatuses = map[int]string{http.StatusNotModified: "The cached response is still current."}
	r.codes = append(r.codes, fault.Malformed)

	r.handler = func(w http.ResponseWriter, req *http.Request) {
		out, _, err := s.invoke(r, w, req, do)
		if err != nil {
			httpx.Reject(s.log, w, req, err)
			return
		}

		body := &bytes.Buffer{}
		_ = json.NewEncoder(body).Encode(out) // API types always encode
		sum := sha256.Sum256(body.Bytes())
		tag := `"` + base64.RawURLEncoding.EncodeToString(sum[:]) + `"`

		// Clients may cache the response, but must revalidate it.
		w.Header().Set("Cache-Control", "private, no-cache")
		w.Header().Set("Vary", "Authorization")
		w.Header().Set("ETag", tag)

		if httpx.NoneMatch(req.Header, tag) {
			w.WriteHeader(http.StatusNotModified)
			return
		}

		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(r.status)
		_, _ = w.Write(body.Bytes())
	}

	return r
}
