package e2e

import (
	"context"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
)

// interceptor is middleware in front of the API server that injects a fault at a chosen request.
type interceptor struct {
	mu           sync.Mutex
	breakpoint   *breakpoint
	seen         int // requests since the breakpoint was set
	hits         map[string]int
	dropResponse func(*http.Request) bool
}

// breakpoint runs an action after skipping n requests.
type breakpoint struct {
	n       int
	writes  bool // count only writes
	after   bool // fire after the API server has handled the request
	deliver bool // deliver the response instead of dropping the connection
	action  func()
	fired   chan struct{} // closed when action returns
}

func (g *interceptor) set(p *breakpoint) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.breakpoint, g.seen = p, 0
}

// pending reports whether p is still to be reached.
func (g *interceptor) pending(p *breakpoint) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.breakpoint == p
}

// cancel removes p. It returns false if p was already reached.
func (g *interceptor) cancel(p *breakpoint) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.breakpoint != p {
		return false
	}
	g.breakpoint = nil
	return true
}

// match returns and clears the breakpoint if r reaches it.
func (g *interceptor) match(r *http.Request) *breakpoint {
	if r.URL.Query().Get("watch") == "true" || strings.Contains(r.URL.Path, "/watch/") || strings.Contains(r.URL.Path, "/leases") ||
		strings.Contains(r.URL.Path, "accessreviews") {
		return nil
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.dropResponse != nil && g.dropResponse(r) {
		return &breakpoint{after: true, action: func() {}, fired: make(chan struct{})}
	}
	p := g.breakpoint
	if p == nil || (p.writes && (r.Method == http.MethodGet || r.URL.Query().Has("dryRun"))) {
		return nil
	}
	if g.seen++; g.seen <= p.n {
		return nil
	}
	g.breakpoint = nil
	if g.hits == nil {
		g.hits = map[string]int{}
	}
	g.hits[map[bool]string{true: "after ", false: "before "}[p.after]+describeRequest(r)]++
	return p
}

// describeRequest returns a request's verb and resource.
func describeRequest(r *http.Request) string {
	verb := r.Method
	if r.URL.Query().Has("dryRun") {
		verb = "dry run"
	}
	parts := strings.Split(strings.Trim(r.URL.Path, "/"), "/")
	at := slices.Index(parts, "namespaces")
	if at < 0 || at+2 >= len(parts) {
		return verb + " (cluster-scoped)"
	}
	kind := parts[at+2]
	if at+4 < len(parts) {
		kind += "/" + parts[at+4]
	}
	return verb + " " + kind
}

func (g *interceptor) wrap(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		p := g.match(r)
		if p == nil {
			next.ServeHTTP(w, r)
			return
		}
		result := httptest.NewRecorder()
		if p.after {
			next.ServeHTTP(result, r.WithContext(context.WithoutCancel(r.Context())))
		}
		p.action()
		close(p.fired)
		if !p.deliver {
			panic(http.ErrAbortHandler)
		}
		maps.Copy(w.Header(), result.Header())
		w.WriteHeader(result.Code)
		_, _ = w.Write(result.Body.Bytes()) // the client may have disconnected
	})
}

func (g *interceptor) setDropResponse(loses func(*http.Request) bool) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.dropResponse = loses
}
