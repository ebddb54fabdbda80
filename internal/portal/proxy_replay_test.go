package portal_test

import (
	"io"
	"net/http"
	"slices"
	"testing"
)

// dropFirst makes a pod close the connection instead of answering the first request for /drop.
func (p *fakePod) dropFirst(received chan<- *http.Request) {
	p.with(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/drop" {
			received <- r
			if len(received) == 1 {
				panic(http.ErrAbortHandler)
			}
		}
		_, _ = io.WriteString(w, "hello")
	})
}

func TestProxy_SendsEmptyWriteOnce(t *testing.T) {
	t.Parallel()
	var clock stoppedClock // keeps the connection pool
	f := newPodsFixture(t, clock.use)

	for _, addon := range bothModes {
		pod := f.startPod(addon, "only")
		pod.waitUntilPicked()
		send := func(method, path, name string) reply {
			if addon == "example" {
				return f.do(method, apiBase+path, nil, header(name, "k1"))
			}
			return f.visit(addon, method, path, "Authorization: Bearer "+f.token, name+": k1")
		}

		for _, method := range []string{http.MethodPost, http.MethodPatch, http.MethodDelete} {
			for _, name := range []string{"Idempotency-Key", "X-Idempotency-Key"} {
				received := make(chan *http.Request, 100)
				pod.dropFirst(received)
				f.expectAnswer(send(http.MethodGet, "/", name), "hello") // leaves an idle connection

				r := send(method, "/drop", name)
				if r.status != http.StatusBadGateway || len(received) != 1 {
					t.Fatalf("%s to %s with %s: got %s after %d requests, want 502 after one", method, addon, name, r, len(received))
				}
				got := <-received
				if !slices.Equal(got.Header[name], []string{"k1"}) || got.ContentLength != 0 {
					t.Errorf("%s to %s: got the headers %v and the length %d, want %s and no body", method, addon, got.Header, got.ContentLength, name)
				}
			}
		}
	}
}
