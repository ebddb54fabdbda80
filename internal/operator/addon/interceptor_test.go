package addon_test

import (
	"errors"
	"io"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
)

// interceptor records the operator's API requests and injects failures.
type interceptor struct {
	mu     sync.Mutex
	seen   []request
	before func(*http.Request) *http.Response
	lost   func(*http.Request) bool
	// addonsFrozen hides all further changes of addons from the operator's cache.
	addonsFrozen atomic.Bool
}

type request struct {
	verb   string // GET, PATCH, …
	path   string // relative to the namespace, such as secrets/x
	dryRun bool
	accept string
}

// hook calls before for each request. A non-nil response replaces the API server's.
func (r *interceptor) hook(before func(*http.Request) *http.Response) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.before = before
}

// lose drops the response to each request for which lost returns true.
func (r *interceptor) lose(lost func(*http.Request) bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.lost = lost
}

func (r *interceptor) wrap(next http.RoundTripper) http.RoundTripper {
	return roundTripper(func(req *http.Request) (*http.Response, error) {
		r.mu.Lock()
		r.seen = append(r.seen, request{req.Method, resourcePath(req), req.URL.Query().Has("dryRun"), req.Header.Get("Accept")})
		before := r.before
		loses := r.lost != nil && r.lost(req)
		r.mu.Unlock()
		if before != nil {
			if response := before(req); response != nil {
				if req.Body != nil {
					_ = req.Body.Close()
				}
				response.Request = req
				return response, nil
			}
		}
		if isAdminReview(req) {
			return fakeAllowed(req), nil
		}
		response, err := next.RoundTrip(req)
		if err != nil {
			return nil, err
		}
		if loses {
			_ = response.Body.Close()
			return nil, errLost
		}
		if req.URL.Query().Has("watch") && resourcePath(req) == "zaentrumaddons" {
			response.Body = freezableWatch{response.Body, &r.addonsFrozen}
		}
		return response, nil
	})
}

// freezableWatch drops the events that arrive once it is frozen.
type freezableWatch struct {
	io.ReadCloser
	frozen *atomic.Bool
}

func (w freezableWatch) Read(p []byte) (int, error) {
	for {
		n, err := w.ReadCloser.Read(p)
		if err != nil || !w.frozen.Load() {
			return n, err
		}
	}
}

var errLost = errors.New("the connection was cut")

type roundTripper func(*http.Request) (*http.Response, error)

func (f roundTripper) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }

// resourcePath returns the part of the path after the namespace.
func resourcePath(r *http.Request) string {
	_, rest, ok := strings.Cut(r.URL.Path, "/namespaces/")
	if !ok {
		return ""
	}
	_, rest, _ = strings.Cut(rest, "/")
	return rest
}

func isWrite(r *http.Request) bool {
	return r.Method != http.MethodGet && !r.URL.Query().Has("dryRun")
}

// of returns the requests so far for a path such as secrets/x.
func (r *interceptor) of(path string) []request {
	r.mu.Lock()
	defer r.mu.Unlock()
	var out []request
	for _, s := range r.seen {
		if s.path == path {
			out = append(out, s)
		}
	}
	return out
}

// status builds an API error response.
func status(code int, reason string) *http.Response {
	text := `{"kind":"Status","apiVersion":"v1","status":"Failure","reason":"` + reason + `"}`
	return &http.Response{
		StatusCode: code, Status: http.StatusText(code), Proto: "HTTP/1.1", ProtoMajor: 1, ProtoMinor: 1,
		Header: http.Header{"Content-Type": {"application/json"}}, Body: io.NopCloser(strings.NewReader(text)),
	}
}

// isAdminReview matches the access reviews of an operator that runs as an admin. Each operator sends about 70 at
// startup, which is much of the API server's work in these tests. The RBAC tests impersonate, so theirs are real.
func isAdminReview(req *http.Request) bool {
	return strings.HasSuffix(req.URL.Path, "/selfsubjectaccessreviews") && req.Header.Get("Impersonate-User") == ""
}

func fakeAllowed(req *http.Request) *http.Response {
	_ = req.Body.Close()
	const review = `{"apiVersion":"authorization.k8s.io/v1","kind":"SelfSubjectAccessReview","status":{"allowed":true}}`
	return &http.Response{
		StatusCode: http.StatusCreated, Header: http.Header{"Content-Type": {"application/json"}},
		Body: io.NopCloser(strings.NewReader(review)), Request: req,
	}
}
