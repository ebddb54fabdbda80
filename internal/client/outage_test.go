package client

import (
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
)

// memoryNetwork connects net/http's client and server without sockets, so that they run on synctest's clock.
type memoryNetwork struct {
	accepted chan net.Conn
	refusals atomic.Int32 // how many of the next dials fail
	latest   atomic.Pointer[lossyConn]

	mu       sync.Mutex
	arrivals []time.Duration // of the requests, since the start
}

// lossyConn discards what the client writes once it is dead.
type lossyConn struct {
	net.Conn
	dead atomic.Bool
}

func (c *lossyConn) Write(b []byte) (int, error) {
	if c.dead.Load() {
		return len(b), nil
	}
	return c.Conn.Write(b)
}

func (n *memoryNetwork) Addr() net.Addr { return &net.TCPAddr{} }

func (n *memoryNetwork) Close() error {
	close(n.accepted)
	return nil
}

func (n *memoryNetwork) Accept() (net.Conn, error) {
	if conn, open := <-n.accepted; open {
		return conn, nil
	}
	return nil, net.ErrClosed
}

func (n *memoryNetwork) dial(context.Context, string, string) (net.Conn, error) {
	if n.refusals.Add(-1) >= 0 {
		return nil, &net.OpError{Op: "dial", Err: errors.New("connection refused")}
	}

	near, far := net.Pipe()
	n.accepted <- far
	conn := &lossyConn{Conn: near}
	n.latest.Store(conn)
	return conn, nil
}

func (n *memoryNetwork) requests() []time.Duration {
	n.mu.Lock()
	defer n.mu.Unlock()
	return slices.Clone(n.arrivals)
}

// answeredClient returns a client that zae has already answered. The server sends the responses in order, and repeats the last.
func answeredClient(t *testing.T, responses ...http.HandlerFunc) (*Client, *memoryNetwork) {
	t.Helper()
	n := &memoryNetwork{accepted: make(chan net.Conn)}
	start := time.Now()

	server := &http.Server{Protocols: new(http.Protocols)}
	server.Protocols.SetHTTP1(true)
	server.Protocols.SetUnencryptedHTTP2(true)
	server.Handler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, _ = io.Copy(io.Discard, r.Body)
		n.mu.Lock()
		respond := responses[min(len(n.arrivals), len(responses)-1)]
		n.arrivals = append(n.arrivals, time.Since(start))
		n.mu.Unlock()
		respond(w, r)
	})
	go func() { _ = server.Serve(n) }()

	transport := NewTransport()
	transport.DialContext = n.dial
	c := New(Options{Instance: Instance{base: "http://localhost"}, Transport: transport})
	c.server.Store(serverZae)
	c.recordSuccess()
	t.Cleanup(func() {
		c.Close()
		_ = server.Close()
	})
	return c, n
}

func runWithFakeClock(t *testing.T, name string, test func(*testing.T)) {
	t.Helper()
	t.Run(name, func(t *testing.T) { synctest.Test(t, test) })
}

func errorOf[T any](_ T, err error) error { return err }

func rateLimited(retryAfter string) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Retry-After", retryAfter)
		send(429, "text/html", "<html>")(w, r)
	}
}

var (
	succeed      = send(200, "application/json", accepted)
	badGateway   = send(502, "text/html", "<html>")
	zaeRateLimit = send(429, apitype.ProblemType, `{"code":"rate-limited"}`)
)

func TestRetry_ByRequestAndFailure(t *testing.T) {
	t.Parallel()
	requests := map[string]struct {
		repeatable bool
		send       func(context.Context, *Client) error
	}{
		"read":    {true, func(ctx context.Context, c *Client) error { return errorOf(c.Get(ctx, "a")) }},
		"upload":  {true, func(ctx context.Context, c *Client) error { return c.UploadChart(ctx, "a", nil) }},
		"install": {true, func(ctx context.Context, c *Client) error { return errorOf(c.Install(ctx, "a", "")) }},
		"preview": {true, func(ctx context.Context, c *Client) error {
			return errorOf(c.Preview(ctx, apitype.PreviewRequest{}))
		}},
		"removal with a UID": {true, func(ctx context.Context, c *Client) error {
			return errorOf(c.Remove(ctx, "a", RemoveOptions{UID: "1"}))
		}},
		"removal without a UID": {false, func(ctx context.Context, c *Client) error {
			return errorOf(c.Remove(ctx, "a", RemoveOptions{}))
		}},
		"token": {false, func(ctx context.Context, c *Client) error {
			return errorOf(c.CreateToken(ctx, apitype.TokenRequest{}))
		}},
		"sign-in": {false, func(ctx context.Context, c *Client) error { return errorOf(c.StartSignIn(ctx, "")) }},
	}
	failures := map[string]struct {
		ambiguous bool
		respond   http.HandlerFunc // nil refuses the connection
	}{
		"refused":       {false, nil},
		"zae's 429":     {false, zaeRateLimit},
		"a proxy's 429": {false, rateLimited("1")},
		"plain 404":     {false, http.NotFound},
		"JSON 404":      {false, send(404, "application/json", `{"message":"no route"}`)},
		"lost response": {true, cutOff},
		"502":           {true, badGateway},
		"JSON 503":      {true, send(503, "application/json", `{"message":"no healthy upstream"}`)},
		"504":           {true, send(504, "text/plain", "timeout")},
		"JSON 500":      {true, send(500, "application/json", cloudflareError)},
		"problem 502":   {true, send(502, apitype.ProblemType, cloudflareError)},
		"JSON 522":      {true, send(522, "application/json", cloudflareError)},
		"problem 530":   {true, send(530, apitype.ProblemType, cloudflareError)},
	}

	for requestName, request := range requests {
		for failureName, failure := range failures {
			runWithFakeClock(t, requestName+"/"+failureName, func(t *testing.T) {
				const attempts = 6
				var outage []http.HandlerFunc
				if failure.respond != nil {
					outage = slices.Repeat([]http.HandlerFunc{failure.respond}, attempts)
				}
				c, network := answeredClient(t, append(outage, succeed)...)
				network.refusals.Store(int32(attempts - len(outage)))
				notes := 0
				c.o.OnOutage = func(error) { notes++ }

				err := request.send(t.Context(), c)

				if failure.ambiguous && !request.repeatable {
					if !errors.Is(err, ErrOutcomeUnknown) || len(network.requests()) != 1 {
						t.Errorf("got %v after requests at %v, want one with an unknown outcome", err, network.requests())
					}
				} else if err != nil || notes != 1 || c.Outage() != nil {
					t.Errorf("got %v after %d notes, want success after one; outage: %v", err, notes, c.Outage())
				}
			})
		}
	}
}

func TestRetry_Limits(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		first    bool
		respond  http.HandlerFunc
		requests int
		took     time.Duration
	}{
		"an outage":            {false, badGateway, 11, 30 * time.Second},
		"Retry-After":          {false, rateLimited("10"), 4, 30 * time.Second},
		"a long Retry-After":   {false, rateLimited("3600"), 2, 30 * time.Second},
		"zae's 404":            {false, send(404, apitype.ProblemType, `{"code":"not-found"}`), 1, 0},
		"zae's 503":            {false, send(503, apitype.ProblemType, `{"code":"unavailable"}`), 1, 0},
		"a sign-in proxy":      {false, send(401, "text/html", "<html>"), 1, 0},
		"502 at first":         {true, badGateway, 3, 1500 * time.Millisecond},
		"520 at first":         {true, send(520, "application/json", cloudflareError), 3, 1500 * time.Millisecond},
		"530 at first":         {true, send(530, apitype.ProblemType, cloudflareError), 3, 1500 * time.Millisecond},
		"531 at first":         {true, send(531, "text/html", "<html>"), 1, 0},
		"404 at first":         {true, http.NotFound, 1, 0},
		"no response at first": {true, cutOff, 1, 0},
	} {
		runWithFakeClock(t, name, func(t *testing.T) {
			c, network := answeredClient(t, tc.respond)
			c.answered.Store(!tc.first)
			start := time.Now()

			_, err := c.Get(t.Context(), "example")

			if err == nil || len(network.requests()) != tc.requests || time.Since(start) != tc.took {
				t.Errorf("got %v after requests at %v, want %d within %s", err, network.requests(), tc.requests, tc.took)
			}
		})
	}
}

func TestRetry_StopsWithItsContext(t *testing.T) {
	t.Parallel()
	const after = 700 * time.Millisecond // between the second attempt and the third
	interrupted := func(ctx context.Context) context.Context {
		ctx, cancel := context.WithCancelCause(ctx)
		time.AfterFunc(after, func() { cancel(fault.New(fault.Interrupted, "interrupted")) })
		return ctx
	}
	gracePeriod := func(ctx context.Context) context.Context { return WithRetriesUntil(ctx, interrupted(ctx)) }

	for name, tc := range map[string]struct {
		limit func(context.Context) context.Context
		code  fault.Code
		took  time.Duration
	}{
		"an interrupt":           {interrupted, fault.Interrupted, after},
		"a write's grace period": {gracePeriod, fault.Unreachable, after},
		"no retries":             {WithoutRetries, fault.Unreachable, 0},
	} {
		runWithFakeClock(t, name, func(t *testing.T) {
			c, _ := answeredClient(t, badGateway, badGateway, succeed)
			start := time.Now()

			_, err := c.Install(tc.limit(t.Context()), "example", "")

			wantFault(t, err, tc.code)
			if took := time.Since(start); took != tc.took {
				t.Errorf("took %s, want %s", took, tc.took)
			}
		})
	}
}

func TestRetry_OutcomeStaysUnknown(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		first   http.HandlerFunc
		unknown bool
	}{
		"after a 502":                     {badGateway, true},
		"after a 522":                     {send(522, apitype.ProblemType, cloudflareError), true},
		"after net/http resent the write": {cutOff, true},
		"after only refusals":             {zaeRateLimit, false},
	} {
		runWithFakeClock(t, name, func(t *testing.T) {
			c, _ := answeredClient(t, succeed, tc.first, zaeRateLimit)
			if _, err := c.Get(t.Context(), "example"); err != nil { // leaves a connection to reuse
				t.Fatal(err)
			}

			_, err := c.Install(t.Context(), "example", "")

			wantFault(t, err, fault.RateLimited)
			if got := errors.Is(err, ErrOutcomeUnknown); got != tc.unknown {
				t.Errorf("the outcome is unknown: %t, want %t", got, tc.unknown)
			}
		})
	}
}

func TestRetry_LeavesDeadHTTP2Connection(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		c, network := answeredClient(t, succeed)
		transport := c.o.Transport.(*http.Transport)
		transport.Protocols = new(http.Protocols)
		transport.Protocols.SetUnencryptedHTTP2(true)
		if _, err := c.Get(t.Context(), "example"); err != nil {
			t.Fatal(err)
		}

		network.latest.Load().dead.Store(true)
		if _, err := c.Install(t.Context(), "example", ""); err != nil {
			t.Errorf("the write did not reach a new connection: %v", err)
		}
	})
}

func TestWatch_HonorsRequestedDelays(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		limited := rateLimited("10") // for three streams and one poll
		c, network := answeredClient(t, events("retry: 2000\n\n"+addonEvent("a", 1)), limited, limited, limited, limited, succeed)

		_, err := generations(t, c, 7)

		want := []time.Duration{0, 2 * time.Second, 12 * time.Second, 22 * time.Second, 32 * time.Second, 42 * time.Second}
		if err != nil || !slices.Equal(network.requests(), want) {
			t.Errorf("got %v after requests at %v, want them at %v", err, network.requests(), want)
		}
	})
}

func TestIdentify_ProxyNotFound(t *testing.T) {
	t.Parallel()
	discovery := send(200, "application/json", `{"capabilityVersion":1}`)

	runWithFakeClock(t, "an outage ends between the probes", func(t *testing.T) {
		c, _ := answeredClient(t, http.NotFound, discovery, send(200, "application/json", `{"/{name}/values-secrets":{}}`))
		c.server.Store(serverUnknown)
		if c.IsPlatform(t.Context()) {
			t.Error("zae was identified as the platform")
		}
	})

	runWithFakeClock(t, "the platform lacks the endpoint", func(t *testing.T) {
		page := send(404, "text/html", "<html>")
		c, _ := answeredClient(t, page, page, discovery, page)
		c.server.Store(serverUnknown)
		start := time.Now()
		if _, err := c.History(t.Context(), "example"); !errors.Is(err, errors.ErrUnsupported) || time.Since(start) > 0 {
			t.Errorf("got %v after %s, want it to be unsupported at once", err, time.Since(start))
		}
	})
}
