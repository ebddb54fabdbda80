// Package loadgen sends POSTs to the application in cmd/rollout/app while its addon changes.
package loadgen

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"zaentrum.io/zae/testbed/stack"
)

const (
	interval = 10 * time.Millisecond
	// timeout is longer than the proxy holds a request.
	timeout = time.Minute
	// heldAfter is longer than a request takes unless the proxy holds it.
	heldAfter = 250 * time.Millisecond
)

// Client sends requests to one addon as an admin.
type Client struct {
	url, token string
	transport  *http.Transport
}

// NewClient returns a Client that keeps its connections to the node's ingress open. Call Close.
func NewClient(cluster *stack.Real, addon string, shared bool) *Client {
	c := &Client{url: cluster.AddonURL(addon) + "/", token: cluster.Token, transport: cluster.Node.Transport.Clone()}
	if shared {
		c.url = cluster.URL + "/api/portal/apps/" + addon + "/"
	}
	c.transport.DisableKeepAlives = false
	c.transport.ForceAttemptHTTP2 = true
	return c
}

// Close closes the idle connections.
func (c *Client) Close() { c.transport.CloseIdleConnections() }

// Response is the outcome of one request.
type Response struct {
	Sent time.Time
	Took time.Duration
	Pod  string
	Err  error
}

// Post sends a request with a new ID. No HTTP client retries a POST, which could hide a dropped connection.
func (c *Client) Post(ctx context.Context) Response {
	sent := time.Now()
	pod, err := c.post(ctx)
	return Response{Sent: sent, Took: time.Since(sent), Pod: pod, Err: err}
}

func (c *Client) post(ctx context.Context) (pod string, _ error) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodPost, c.url, strings.NewReader(rand.Text()))
	if err != nil {
		return "", err
	}
	req.Header.Set("Authorization", "Bearer "+c.token)

	resp, err := c.transport.RoundTrip(req)
	if err != nil {
		return "", err
	}
	defer resp.Body.Close()
	body, err := io.ReadAll(resp.Body)
	if err != nil {
		return "", err
	}
	if resp.StatusCode != http.StatusOK {
		return "", fmt.Errorf("POST %s: %s: %.300s", c.url, resp.Status, body)
	}
	return string(body), nil
}

// start sends 100 requests a second, without waiting for the earlier ones. stop returns all responses.
func (c *Client) start(ctx context.Context) (stop func() []Response) {
	var (
		requests  sync.WaitGroup
		mu        sync.Mutex
		responses []Response
	)
	send := func() {
		r := c.Post(ctx)
		mu.Lock()
		defer mu.Unlock()
		responses = append(responses, r)
	}

	done := make(chan struct{})
	requests.Go(func() {
		ticker := time.NewTicker(interval)
		defer ticker.Stop()
		for {
			select {
			case <-done:
				return
			case <-ticker.C:
				requests.Go(send)
			}
		}
	})
	return func() []Response {
		close(done)
		requests.Wait()
		return responses
	}
}

// During sends requests from shortly before a command that replaces the addon's pods until a second after it, and adds
// them to tally.
func (c *Client) During(ctx context.Context, tally *Tally, command func() error) error {
	stop := c.start(ctx)
	time.Sleep(500 * time.Millisecond)
	began := time.Now()
	err := command()
	exited := time.Now()
	time.Sleep(time.Second)
	tally.add(stop(), began, exited)
	return err
}

// Tally counts requests.
type Tally struct {
	Sent    int
	Slowest time.Duration
	// Held is the time during which the proxy held any request.
	Held   time.Duration
	Failed []error
	// Stale counts the requests that were sent after a command had exited, and that a replaced pod answered.
	Stale int
}

func (t *Tally) add(responses []Response, began, exited time.Time) {
	t.Held += heldTime(responses)
	replaced := map[string]bool{}
	for _, r := range responses {
		if r.Sent.Add(r.Took).Before(began) {
			replaced[r.Pod] = true
		}
	}
	for _, r := range responses {
		t.Sent++
		t.Slowest = max(t.Slowest, r.Took)
		switch {
		case r.Err != nil:
			t.Failed = append(t.Failed, r.Err)
		case r.Sent.After(exited) && replaced[r.Pod]:
			t.Stale++
		}
	}
}

// heldTime returns the length of the union of the slow requests' intervals.
func heldTime(responses []Response) (held time.Duration) {
	bySent := slices.SortedFunc(slices.Values(responses), func(a, b Response) int { return a.Sent.Compare(b.Sent) })
	var counted time.Time
	for _, r := range bySent {
		answered := r.Sent.Add(r.Took)
		if r.Took > heldAfter && answered.After(counted) {
			held += min(r.Took, answered.Sub(counted))
			counted = answered
		}
	}
	return held
}

// Err returns an error if a request failed or reached a replaced pod.
func (t *Tally) Err() error {
	var errs []error
	if len(t.Failed) > 0 {
		errs = append(errs, fmt.Errorf("%d of %d requests failed, first: %w", len(t.Failed), t.Sent, t.Failed[0]))
	}
	if t.Stale > 0 {
		errs = append(errs, fmt.Errorf("a replaced pod answered %d requests after the command had exited", t.Stale))
	}
	return errors.Join(errs...)
}
