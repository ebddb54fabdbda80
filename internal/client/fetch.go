package client

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/json"
	"net/http"
	"net/url"
	"time"
)

const maxFetch = 4 << 20

// RawResponse is an HTTP response with any status and content type.
type RawResponse struct {
	Status    int
	MediaType string
	Body      []byte
	// AllowOrigin is the Access-Control-Allow-Origin header.
	AllowOrigin string
	// TLS is nil for plain HTTP.
	TLS *tls.ConnectionState

	header http.Header
}

// Fetch sends a GET request without a token. path must already be escaped. Fetch fails only if there is no complete
// response.
func (c *Client) Fetch(ctx context.Context, path string) (*RawResponse, error) {
	return c.fetch(ctx, request{method: http.MethodGet, path: path, anonymous: true})
}

// FetchFrom is like Fetch, as a script on another origin would send it.
func (c *Client) FetchFrom(ctx context.Context, origin, path string) (*RawResponse, error) {
	return c.fetch(ctx, request{method: http.MethodGet, path: path, anonymous: true, origin: origin})
}

// Do is like Fetch for any method, and sends the token. It never retries.
func (c *Client) Do(ctx context.Context, method, path string, query url.Values, body json.RawMessage) (*RawResponse, error) {
	r := request{method: method, path: path, query: query}
	if body != nil {
		r.body = body
	}
	return c.fetch(ctx, r)
}

// WithTimeout returns a client for the same instance with a different timeout per call.
func (c *Client) WithTimeout(timeout time.Duration) *Client {
	o := c.o
	o.Timeout = timeout
	return New(o)
}

func (c *Client) fetch(ctx context.Context, r request) (*RawResponse, error) {
	limited, cancel := context.WithTimeout(ctx, c.o.Timeout)
	defer cancel()
	r.accept = "*/*"
	req, token, err := c.prepare(ctx, limited, r)
	if err != nil {
		return nil, err
	}
	res, err := c.roundTrip(req)
	if err != nil {
		return nil, c.transportError(ctx, err)
	}
	defer func() { _ = res.Body.Close() }()
	body, err := c.readBody(r.method+" "+r.path, res.Body, maxFetch)
	if err != nil {
		return nil, err
	}
	if token != "" {
		body = bytes.ReplaceAll(body, []byte(token), []byte("[bearer]"))
	}
	return &RawResponse{
		Status:      res.StatusCode,
		MediaType:   mediaType(res.Header),
		Body:        body,
		AllowOrigin: res.Header.Get("Access-Control-Allow-Origin"),
		TLS:         res.TLS,
		header:      res.Header,
	}, nil
}
