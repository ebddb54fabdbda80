// Package client is the Go client for portal-api. Errors are faults that carry the server's error code.
//
// Timeouts and responses that are not from the API, such as a login page, are fault.Unreachable, so that scripts can
// distinguish a rejection from an unknown outcome. Once the server has answered, the client retries transient failures
// for 30 seconds: see retry.go. It never follows redirects or includes the token in an error.
//
// It also works with the platform's own portal-api: see platform.go, platform_calls.go and normalize.go.
package client

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"mime"
	"net/http"
	"net/http/httptrace"
	"net/url"
	"reflect"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/base/httpclient"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/telemetry/trace"
)

const (
	// DefaultTimeout limits one attempt, including reading the response.
	DefaultTimeout = 30 * time.Second
	// DefaultPoll is the interval for polling an addon when event streams are unavailable.
	DefaultPoll = 2 * time.Second
	// DefaultPollList is the polling interval for the addon list.
	DefaultPollList = 5 * time.Second
	// DefaultIdleTimeout is three times the server's heartbeat interval.
	DefaultIdleTimeout = 45 * time.Second

	maxResponse   = 8 << 20   // a list can hold many statuses of up to 512 KiB
	maxProblem    = 256 << 10 // an error body
	maxText       = 4 << 10   // one string in an error body
	maxIdentifier = 200       // an ETag or an event ID
)

// Options configures a Client. Only Instance is required.
type Options struct {
	Instance Instance
	// Bearer returns the token for a call. Its errors are returned unchanged.
	Bearer func(context.Context) (string, error)
	// SignInTime optionally returns when the sign-in behind that token began, or the zero time.
	SignInTime func(context.Context) time.Time
	// Transport defaults to NewTransport.
	Transport http.RoundTripper
	// NewKey generates idempotency keys. They are random by default.
	NewKey func() string
	// Timeout defaults to DefaultTimeout.
	Timeout time.Duration
	// Poll and PollList default to DefaultPoll and DefaultPollList.
	Poll     time.Duration
	PollList time.Duration
	// IdleTimeout is the idle timeout for event streams. It defaults to DefaultIdleTimeout.
	IdleTimeout time.Duration
	// FirstByteTimeout detects proxies that buffer a whole event stream. It defaults to 10 seconds.
	FirstByteTimeout time.Duration
	UserAgent        string
	// Debug receives each call's request line, status, duration and trace id, but no headers or bodies.
	Debug func(line string)
	// OnOutage is called once per outage, when a call or a watch starts to wait for the server.
	OnOutage func(error)
	// Clock defaults to the system's.
	Clock Clock
	// Trace returns the parent span for a call.
	Trace func() trace.Context
}

// Client calls one instance. It is safe for concurrent use.
type Client struct {
	o      Options
	http   *http.Client
	server atomic.Int32 // serverUnknown, serverZae or serverPlatform
	// answered is true once the API has responded, even with an error, which rules out a wrong URL.
	answered atomic.Bool
	// reached is true once a call has succeeded. From then on, a watch outlasts any outage.
	reached atomic.Bool
	outage  atomic.Pointer[error]
}

// New returns a Client without contacting the server.
func New(o Options) *Client {
	o.Timeout = cmp.Or(max(o.Timeout, 0), DefaultTimeout)
	o.Poll = cmp.Or(max(o.Poll, 0), DefaultPoll)
	o.PollList = cmp.Or(max(o.PollList, 0), DefaultPollList)
	o.IdleTimeout = cmp.Or(max(o.IdleTimeout, 0), DefaultIdleTimeout)
	o.FirstByteTimeout = cmp.Or(max(o.FirstByteTimeout, 0), firstByteTimeout)
	if o.NewKey == nil {
		o.NewKey = rand.Text
	}
	if o.Clock == nil {
		o.Clock = systemClock{}
	}
	if o.Transport == nil {
		o.Transport = NewTransport()
	}
	return &Client{
		o: o,
		http: &http.Client{
			Transport: o.Transport,
			CheckRedirect: func(*http.Request, []*http.Request) error {
				return http.ErrUseLastResponse
			},
		},
	}
}

// NewTransport returns the default transport, which honors proxy environment variables.
func NewTransport() *http.Transport {
	return &http.Transport{
		Proxy:                  proxy,
		DialContext:            dial,
		ForceAttemptHTTP2:      true,
		HTTP2:                  httpclient.HealthCheck(),
		MaxIdleConns:           4,
		IdleConnTimeout:        30 * time.Second,
		TLSHandshakeTimeout:    10 * time.Second,
		ExpectContinueTimeout:  time.Second,
		MaxResponseHeaderBytes: 64 << 10,
	}
}

// Close drops idle connections.
func (c *Client) Close() { c.http.CloseIdleConnections() }

// Response is a successful API response.
type Response[T any] struct {
	Doc T
	// Raw is the JSON converted to zae's response format, including fields unknown to this client.
	Raw json.RawMessage
	// Original is the JSON as the server sent it.
	Original json.RawMessage
	// ETag identifies the plan, if the server sent one.
	ETag string
}

type request struct {
	method, path string
	query        url.Values
	body         any
	key          string // the idempotency key
	anonymous    bool
	ifMatch      string
	origin       string
	accept       string // defaults to JSON
	lastEvent    string // Last-Event-ID

	// feature is set if a server may lack the endpoint.
	feature feature
	// returnsSecret marks a write that the server cannot deduplicate, because it does not store the response.
	returnsSecret bool
}

// setParameters returns a query with the parameters that are not zero. A pointer can pass a zero value.
func setParameters(all map[string]any) url.Values {
	query := url.Values{}
	for name, value := range all {
		if v := reflect.ValueOf(value); !v.IsZero() {
			query.Set(name, fmt.Sprint(reflect.Indirect(v).Interface()))
		}
	}
	return query
}

// call is like exchange, but explains the error if the server is too old to have the endpoint.
func (c *Client) call[T any](ctx context.Context, r request) (*Response[T], error) {
	got, err := c.exchange[T](ctx, r)
	return got, c.explainMissingEndpoint(err, r.feature)
}

// exchange sends a request and decodes its response.
func (c *Client) exchange[T any](ctx context.Context, r request) (*Response[T], error) {
	sent, err := c.adapt(ctx, r)
	if err != nil {
		return nil, err
	}
	raw, header, err := c.sendWithRetry(ctx, sent)
	if err != nil {
		return nil, err
	}
	got, err := c.decodeResponse[T](r, raw)
	if err != nil {
		return nil, c.detectUnsupported(ctx, r, header, err)
	}
	c.recordSuccess()
	got.ETag = strongETag(header.Get("ETag"))
	if addon, ok := any(&got.Doc).(*apitype.AddonChart); ok {
		if got.ETag != "" && addon.Jobs != nil { // the platform's portal-api sends neither
			c.server.CompareAndSwap(serverUnknown, serverZae)
		} else if addon.Plan != nil && c.IsPlatform(ctx) {
			completePlan(addon)
		}
	}
	return got, nil
}

// detectUnsupported replaces err if the platform's portal-api answered a call that it does not serve. header is nil
// if there was no answer.
func (c *Client) detectUnsupported(ctx context.Context, r request, header http.Header, err error) error {
	if header == nil || fault.CodeOf(err) == fault.Unauthenticated {
		return err
	}
	if r.platformCall() == "" && c.IsPlatform(ctx) {
		return c.unsupportedCall(r)
	}
	return err
}

// adapt restricts a request to what the server supports. No write is sent to an unidentified server.
func (c *Client) adapt(ctx context.Context, r request) (request, error) {
	if r.method != http.MethodGet {
		identify := func() error { return c.identify(ctx) }
		if err := c.retry(ctx, true, identify); err != nil {
			return r, err
		}
	}
	if c.knownPlatform() {
		return c.restrict(ctx, r)
	}
	return r, nil
}

func (c *Client) decodeResponse[T any](r request, raw json.RawMessage) (*Response[T], error) {
	got := &Response[T]{Original: raw}
	got.Raw = normalize(&got.Doc, r, raw)
	if err := decode(got.Raw, &got.Doc); err != nil {
		return nil, c.unreachable("returned unexpected JSON for %s %s", r.method, r.path).WithCause(err)
	}
	return got, nil
}

func decode(raw []byte, into any) error {
	dec := json.NewDecoder(bytes.NewReader(raw))
	dec.UseNumber() // preserve large integers in values
	return dec.Decode(into)
}

// strongETag returns tag in the form that If-Match needs, or "" if it is invalid. A compressing proxy weakens the tag,
// but it still identifies the same plan.
func strongETag(tag string) string {
	tag = strings.TrimPrefix(tag, "W/")
	quoted := strings.HasPrefix(tag, `"`) && strings.HasSuffix(tag, `"`) && strings.Count(tag, `"`) == 2
	if !quoted || len(tag) > maxIdentifier || !ValidToken(tag) {
		return ""
	}
	return tag
}

// send makes one attempt. It returns the response header even if the server rejected the request.
func (c *Client) send(ctx context.Context, r request) (json.RawMessage, http.Header, error) {
	limited, cancel := context.WithTimeout(ctx, c.o.Timeout)
	defer cancel()

	var connections atomic.Int32
	limited = httptrace.WithClientTrace(limited, &httptrace.ClientTrace{
		GotConn: func(httptrace.GotConnInfo) { connections.Add(1) },
	})

	req, token, err := c.prepare(ctx, limited, r)
	if err != nil {
		return nil, nil, classifyConnection(err, false) // an outage can include the issuer
	}

	res, err := c.roundTrip(req)
	if err != nil {
		err = explainClosedConnection(c.transportError(ctx, err), token)
		return nil, nil, classifyConnection(err, connections.Load() > 0)
	}
	defer func() { _ = res.Body.Close() }()

	raw, err := c.read(ctx, r, res)
	if err == nil {
		return raw, res.Header, nil
	}
	if ctx.Err() != nil {
		return nil, nil, context.Cause(ctx)
	}

	err = c.classifyResponse(redactToken(err, token), res.StatusCode, res.Header)
	if isAmbiguous(err) {
		return nil, nil, err
	}
	if r.key != "" && connections.Load() > 1 { // net/http has resent the write
		err = withUnknownOutcome(err)
	}
	return nil, res.Header, err
}

// prepare builds a request with limited as its context. It obtains the token with ctx, so the call's timeout does not
// cancel that step.
func (c *Client) prepare(ctx, limited context.Context, r request) (_ *http.Request, token string, err error) {
	if c.o.Bearer != nil && !r.anonymous {
		token, err = c.o.Bearer(ctx)
		if err != nil {
			return nil, "", err
		}
		if !ValidToken(token) {
			return nil, "", fault.New(fault.Unauthenticated, "the token contains invalid characters")
		}
	}
	req, err := c.build(limited, r, token)
	if err != nil {
		return nil, "", err
	}
	if token != "" && c.o.SignInTime != nil {
		if at := c.o.SignInTime(ctx); !at.IsZero() {
			req.Header.Set(apitype.HeaderSignedIn, strconv.FormatInt(at.Unix(), 10))
		}
	}
	if c.o.Trace != nil {
		if span := c.o.Trace(); span.Valid() {
			req.Header.Set(trace.HeaderParent, span.String())
		}
	}
	return req, token, nil
}

func (c *Client) build(ctx context.Context, r request, token string) (*http.Request, error) {
	var body io.Reader
	if r.body != nil {
		text, err := json.Marshal(r.body)
		if err != nil {
			// Omit the encoder's message, which may quote a value.
			return nil, fault.New(fault.Internal, "cannot encode the request for %s %s as JSON", r.method, r.path).WithCause(err)
		}
		body = bytes.NewReader(text)
	}

	target := c.o.Instance.base + r.path
	if len(r.query) > 0 {
		target += "?" + r.query.Encode()
	}

	req, err := http.NewRequestWithContext(ctx, r.method, target, body)
	if err != nil {
		return nil, fault.New(fault.Internal, "cannot build the request for %s %s", r.method, r.path).WithCause(err)
	}

	req.Header.Set("Accept", cmp.Or(r.accept, "application/json")+", "+apitype.ProblemType)
	req.Header.Set(apitype.HeaderShapes, apitype.ShapesNative)
	if body != nil {
		req.Header.Set("Content-Type", "application/json")
	}
	if token != "" {
		req.Header.Set("Authorization", "Bearer "+token)
	}

	for name, value := range map[string]string{
		"Last-Event-ID":              r.lastEvent,
		apitype.HeaderIdempotencyKey: r.key,
		"If-Match":                   r.ifMatch,
		"Origin":                     r.origin,
		"User-Agent":                 c.o.UserAgent,
	} {
		if value != "" {
			req.Header.Set(name, value)
		}
	}

	return req, nil
}

// read returns the JSON body of a successful response, or the fault for any other.
func (c *Client) read(ctx context.Context, r request, res *http.Response) (json.RawMessage, error) {
	endpoint := r.method + " " + r.path
	switch {
	case res.StatusCode >= 300 && res.StatusCode < 400:
		return nil, c.redirectError(endpoint, res)
	case res.StatusCode >= 400:
		return nil, c.problem(ctx, endpoint, res)
	case res.StatusCode < 200:
		return nil, c.unreachable("responded to %s with status %d", endpoint, res.StatusCode)
	}
	kind := mediaType(res.Header)
	if kind != "application/json" {
		return nil, c.unreachable("responded to %s with %s instead of JSON", endpoint, describeMediaType(kind)).
			WithHint("%s", c.o.Instance.notFoundHint())
	}
	raw, err := c.readBody(endpoint, res.Body, maxResponse)
	if err != nil {
		return nil, err
	}
	if !json.Valid(raw) {
		return nil, c.unreachable("responded to %s with invalid JSON", endpoint).WithCause(errIncomplete)
	}
	return raw, nil
}

func (c *Client) readBody(endpoint string, body io.Reader, limit int64) ([]byte, error) {
	raw, err := io.ReadAll(io.LimitReader(body, limit+1))
	if err != nil {
		err = errors.Join(err, errIncomplete)
		if errors.Is(err, context.DeadlineExceeded) {
			return nil, c.unreachable("did not finish responding to %s within %s", endpoint, c.o.Timeout).WithCause(err)
		}
		return nil, c.unreachable("sent a truncated response to %s", endpoint).WithCause(err)
	}
	if int64(len(raw)) > limit {
		return nil, c.unreachable("responded to %s with more than %d KiB", endpoint, limit>>10)
	}
	return raw, nil
}

// roundTrip sends a request and reports it to Options.Debug.
func (c *Client) roundTrip(req *http.Request) (*http.Response, error) {
	start := time.Now()
	res, err := c.http.Do(req)
	if err != nil {
		c.logCall(req, "no response", start)
		return nil, err
	}
	c.logCall(req, strconv.Itoa(res.StatusCode), start)
	return res, nil
}

func (c *Client) logCall(req *http.Request, status string, start time.Time) {
	if c.o.Debug == nil {
		return
	}
	line := fmt.Sprintf("%s %s %s %s", req.Method, req.URL.RequestURI(), status, time.Since(start).Round(time.Millisecond))
	if span, ok := trace.Parse(req.Header.Get(trace.HeaderParent)); ok {
		line += " trace " + span.ID()
	}
	c.o.Debug(line)
}

// ValidToken reports whether token is non-empty and valid in a header.
func ValidToken(token string) bool {
	return token != "" && !strings.ContainsFunc(token, func(r rune) bool { return r <= ' ' || r >= 0x7f })
}

func mediaType(header http.Header) string {
	kind, _, err := mime.ParseMediaType(header.Get("Content-Type"))
	if err != nil {
		return ""
	}
	return kind
}
