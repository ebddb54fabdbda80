package portal_test

import (
	"bufio"
	"io"
	"net/http"
	"testing"
	"time"
)

// A Service picks a pod per connection, so only a new connection leaves an unready pod.
func TestProxy_ReconnectsWithoutEndingStreams(t *testing.T) {
	t.Parallel()
	app, finish := newBackend(t), make(chan struct{})
	app.with(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/events" {
			return
		}
		w.Header().Set("Content-Type", "text/event-stream")
		w.(http.Flusher).Flush()
		select {
		case <-finish:
			_, _ = io.WriteString(w, "data: last\n")
		case <-r.Context().Done():
		}
	})
	b := newProxyFixture(t, map[string]string{"example": app.address()})
	_, reader := b.raw("GET " + consoleBase + "/events HTTP/1.1\nHost: portal\n\n")
	stream, err := http.ReadResponse(reader, nil)
	b.must(err)

	connections := map[string]bool{}
	const requests = 3
	for range requests {
		b.do(http.MethodGet, apiBase+"/who", nil)
		connections[app.last().RemoteAddr] = true
		b.skew.Add(int64(time.Second))
	}
	if len(connections) != requests {
		t.Errorf("%d requests a second apart used %d connections, want one each", requests, len(connections))
	}

	close(finish)
	if line, err := bufio.NewReader(stream.Body).ReadString('\n'); line != "data: last\n" {
		t.Errorf("the open stream: got %q, %v; want its last event", line, err)
	}
	b.must(stream.Body.Close())
}
