package template

import (
	"bytes"
	"io"
	"net/http"
	"time"

	"zaentrum.io/zae/internal/base/async"
)

// cacheInitRetries retries a request sooner than the API server asks while its watch cache for a kind initializes. That
// starts with the first request for a custom kind and usually takes milliseconds, but the response always asks for a
// delay of one second. Any other 429 response, such as throttling, is left to client-go.
type cacheInitRetries struct{ next http.RoundTripper }

const (
	firstCacheInitDelay = 20 * time.Millisecond
	maxCacheInitDelay   = 500 * time.Millisecond
)

func (t cacheInitRetries) RoundTrip(r *http.Request) (*http.Response, error) {
	for delay := firstCacheInitDelay; ; delay *= 2 {
		response, err := t.next.RoundTrip(r)
		if err != nil {
			return response, err
		}
		throttledRead := response.StatusCode == http.StatusTooManyRequests && r.Method == http.MethodGet
		if !throttledRead || delay > maxCacheInitDelay {
			return response, nil
		}
		body, err := io.ReadAll(io.LimitReader(response.Body, 64<<10))
		_ = response.Body.Close()
		if err != nil {
			return nil, err
		}
		if !bytes.Contains(body, []byte("storage is (re)initializing")) {
			response.Body = io.NopCloser(bytes.NewReader(body))
			return response, nil
		}
		if !async.Sleep(r.Context(), delay) {
			return nil, r.Context().Err()
		}
	}
}
