package proxy

import (
	"net/http"
	"sync"
	"time"
)

// maxReuse is how long connections to apps are reused. A Service picks a pod per connection, so a reused connection
// keeps reaching a pod that has become unready or is terminating.
const maxReuse = time.Second

// rotatingTransport starts a new connection pool every maxReuse. Requests and streams in flight keep their connections.
type rotatingTransport struct {
	now func() time.Time

	mu      sync.Mutex
	current *http.Transport
	since   time.Time
}

func (t *rotatingTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	return t.pool().RoundTrip(r)
}

func (t *rotatingTransport) pool() *http.Transport {
	t.mu.Lock()
	defer t.mu.Unlock()
	if now := t.now(); now.Sub(t.since) >= maxReuse {
		t.current.CloseIdleConnections() // also closes busy connections once their requests finish
		t.current, t.since = t.current.Clone(), now
	}
	return t.current
}

func (t *rotatingTransport) CloseIdleConnections() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.current.CloseIdleConnections()
}
