package main

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"sync"
	"time"

	"zaentrum.io/zae/testbed/stack"
)

const (
	requestInterval = 100 * time.Millisecond
	requestTimeout  = 30 * time.Second
)

// response is the outcome of one request.
type response struct {
	sent    time.Time
	took    time.Duration
	version string
	err     error
}

// traffic sends requests at a fixed rate, without waiting for the earlier ones.
type traffic struct {
	done     chan struct{}
	requests sync.WaitGroup

	mu        sync.Mutex
	responses []response
}

func (t *traffic) start(ctx context.Context, cluster *stack.Real, url string) {
	// No HTTP client retries a POST, which could hide a dropped connection.
	methods := []string{http.MethodGet, http.MethodPost}
	t.done = make(chan struct{})
	t.requests.Go(func() {
		ticker := time.NewTicker(requestInterval)
		defer ticker.Stop()
		for i := 0; ; i++ {
			select {
			case <-t.done:
				return
			case <-ticker.C:
				t.requests.Go(func() { t.send(ctx, cluster, methods[i%len(methods)], url) })
			}
		}
	})
}

func (t *traffic) send(ctx context.Context, cluster *stack.Real, method, url string) {
	sent := time.Now()
	version, err := fetchVersion(ctx, cluster, method, url)
	took := time.Since(sent)

	t.mu.Lock()
	defer t.mu.Unlock()
	t.responses = append(t.responses, response{sent: sent, took: took, version: version, err: err})
}

// stop returns all responses. There are none if the traffic was never started.
func (t *traffic) stop() []response {
	if t.done != nil {
		close(t.done)
	}
	t.requests.Wait()
	return t.responses
}

func fetchVersion(ctx context.Context, cluster *stack.Real, method, url string) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, method, url, nil)
	if err != nil {
		return "", err
	}
	req.Header.Set("Authorization", "Bearer "+cluster.Token)

	resp, err := cluster.HTTP.Do(req)
	if err != nil {
		return "", err
	}
	defer resp.Body.Close()
	body, err := io.ReadAll(resp.Body)
	if err != nil {
		return "", err
	}
	if resp.StatusCode != http.StatusOK {
		return "", fmt.Errorf("%s %s: %s: %.200s", method, url, resp.Status, body)
	}
	return string(body), nil
}

// tally counts the requests of one kind of addon.
type tally struct {
	name    string
	sent    int
	slowest time.Duration
	failed  []error
	// stale counts the requests that were sent after the command had exited, and that the replaced version answered.
	stale int
}

func (t *tally) add(responses []response, wantVersion string, exited time.Time) {
	for _, r := range responses {
		t.sent++
		t.slowest = max(t.slowest, r.took)
		switch {
		case r.err != nil:
			t.failed = append(t.failed, r.err)
		case r.sent.After(exited) && r.version != wantVersion:
			t.stale++
		}
	}
}
