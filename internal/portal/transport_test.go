package portal_test

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"strings"
	"sync"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// testTransport records and intercepts portal-api's requests to the API server.
type testTransport struct {
	mu     sync.Mutex
	writes []string
	// watching holds the open watches of addons and previews, and watched counts all of them.
	watching []io.Closer
	watched  int
	// before can replace the API server's response to a request.
	before func(*http.Request) *http.Response
	// lose selects responses to drop after the API server has processed the request.
	lose func(*http.Request) bool
	// onEvent sees each watch event before portal-api does.
	onEvent func(event string)
}

func (w *testTransport) wrap(next http.RoundTripper) http.RoundTripper {
	return roundTripper(func(r *http.Request) (*http.Response, error) {
		w.mu.Lock()
		before, lose := w.before, w.lose
		w.mu.Unlock()
		if before != nil {
			if answer := before(r); answer != nil {
				if err := r.Context().Err(); err != nil {
					return nil, err
				}
				answer.Request = r
				return answer, nil
			}
		}
		if isWrite(r) {
			w.mu.Lock()
			w.writes = append(w.writes, r.Method+" "+r.URL.Path)
			w.mu.Unlock()
		}
		response, err := next.RoundTrip(r)
		if err == nil && lose != nil && lose(r) {
			_ = response.Body.Close()
			return nil, errors.New("connection lost")
		}
		if err == nil && r.URL.Query().Has("watch") && strings.Contains(r.URL.Path, "/zaentrumaddon") {
			response.Body = &watchBody{Closer: response.Body, w: w, events: bufio.NewReader(response.Body)}
			w.mu.Lock()
			w.watching = append(w.watching, response.Body)
			w.watched++
			w.mu.Unlock()
		}
		return response, err
	})
}

// watchBody passes each line of a watch through onEvent.
type watchBody struct {
	io.Closer
	w      *testTransport
	events *bufio.Reader
	event  []byte // the unread rest of the current event
}

func (b *watchBody) Read(p []byte) (int, error) {
	if len(b.event) == 0 {
		event, err := b.events.ReadBytes('\n')
		if len(event) == 0 {
			return 0, err
		}
		b.w.mu.Lock()
		onEvent := b.w.onEvent
		b.w.mu.Unlock()
		if onEvent != nil {
			onEvent(string(event))
		}
		b.event = event
	}
	n := copy(p, b.event)
	b.event = b.event[n:]
	return n, nil
}

// onWatchEvent delays each watch event until f returns.
func (w *testTransport) onWatchEvent(f func(event string)) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.onEvent = f
}

// watches returns the number of watches opened so far.
func (w *testTransport) watches() int {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.watched
}

func (w *testTransport) closeWatches() {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, body := range w.watching {
		_ = body.Close()
	}
	w.watching = nil
}

func isWrite(r *http.Request) bool {
	return r.Method != http.MethodGet && !r.URL.Query().Has("dryRun") && !strings.HasSuffix(r.URL.Path, "selfsubjectaccessreviews")
}

type roundTripper func(*http.Request) (*http.Response, error)

func (f roundTripper) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }

func (w *testTransport) intercept(f func(*http.Request) *http.Response) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.before = f
}

// dropResponses drops matching responses until it is called with nil.
func (w *testTransport) dropResponses(f func(*http.Request) bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.lose = f
}

func (w *testTransport) takeWrites() []string {
	w.mu.Lock()
	defer w.mu.Unlock()
	out := w.writes
	w.writes = nil
	return out
}

// failure returns an API server error whose message contains the canary.
func failure(status int32, reason metav1.StatusReason) *http.Response {
	return statusResponse(metav1.Status{Code: status, Reason: reason})
}

func statusResponse(status metav1.Status) *http.Response {
	status.TypeMeta = metav1.TypeMeta{APIVersion: "v1", Kind: "Status"}
	status.Status, status.Message = metav1.StatusFailure, "broken, and it says "+canary
	body, err := json.Marshal(status)
	if err != nil {
		panic(err)
	}
	return &http.Response{
		StatusCode: int(status.Code), Status: http.StatusText(int(status.Code)), Header: http.Header{"Content-Type": {"application/json"}},
		Body: io.NopCloser(bytes.NewReader(body)),
	}
}
