package proxy

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

// slowReader returns one byte in each interval.
type slowReader struct {
	io.Reader
	interval time.Duration
}

func (r slowReader) Read(p []byte) (int, error) {
	time.Sleep(r.interval)
	return r.Reader.Read(p[:1])
}

func TestBufferSmallBody_KeepsBodyAndHoldTime(t *testing.T) {
	const body = "12345678"
	for name, tc := range map[string]struct{ interval, want time.Duration }{
		"within the hold time": {time.Second, 8 * time.Second},
		"beyond the hold time": {7 * time.Second, 35 * time.Second},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				p := &Proxy{Limits: Limits{}.withDefaults()}
				r := httptest.NewRequestWithContext(t.Context(), http.MethodPost, "/", slowReader{strings.NewReader(body), tc.interval})
				r.ContentLength = int64(len(body))
				started := time.Now()
				ex := &exchange{holdUntil: started.Add(p.Limits.Hold)}

				if err := p.bufferSmallBody(httptest.NewRecorder(), r, ex); err != nil {
					t.Fatal(err)
				}
				if took, left := time.Since(started), time.Until(ex.holdUntil); took != tc.want || left != p.Limits.Hold {
					t.Errorf("read for %s and left %s to wait, want %s and %s", took, left, tc.want, p.Limits.Hold)
				}
				if got, err := io.ReadAll(r.Body); err != nil || string(got) != body {
					t.Errorf("got the body %q and %v, want %q", got, err, body)
				}
			})
		})
	}
}
