package e2e

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"

	"zaentrum.io/zae/testbed/internal/wait"
)

// response is a decoded API response.
type response struct {
	status int
	header http.Header
	doc    map[string]any
	text   string
}

func (a response) code() string { return fmt.Sprint(a.doc["code"]) }

// request calls the API. An empty token sends no Authorization header; headers are name and value pairs.
func (h *harness) request(token, method, path, body string, headers ...string) response {
	h.Helper()
	out, err := h.tryRequest(http.DefaultClient, token, method, path, body, headers...)
	h.must(err)
	return out
}

// tryRequest is like request but returns transport errors.
func (h *harness) tryRequest(client *http.Client, token, method, path, body string, headers ...string) (response, error) {
	h.Helper()
	req, err := http.NewRequestWithContext(h.ctx, method, h.URL+path, strings.NewReader(body))
	h.must(err)
	if token != "" {
		req.Header.Set("Authorization", "Bearer "+token)
	}
	if body != "" {
		req.Header.Set("Content-Type", "application/json")
	}
	for i := 0; i < len(headers); i += 2 {
		req.Header.Set(headers[i], headers[i+1])
	}
	resp, err := client.Do(req)
	if err != nil {
		return response{}, err
	}
	defer resp.Body.Close()
	text, err := io.ReadAll(resp.Body)
	if err != nil {
		return response{}, err
	}
	h.record(string(text), fmt.Sprint(resp.Header))
	out := response{status: resp.StatusCode, header: resp.Header, text: string(text), doc: map[string]any{}}
	if strings.Contains(resp.Header.Get("Content-Type"), "json") {
		if err := json.Unmarshal(text, &out.doc); err != nil {
			h.Fatalf("%s %s: %v: %s", method, path, err, text)
		}
	}
	return out, nil
}

func (h *harness) token(user, client string) string {
	h.Helper()
	token, err := bed.Token(user, client)
	h.must(err)
	return token
}

// api calls the API as user and checks the status.
func (h *harness) api(status int, user, method, path string, body any) map[string]any {
	h.Helper()
	text, ok := body.(string)
	if !ok && body != nil {
		b, err := json.Marshal(body)
		h.must(err)
		text = string(b)
	}
	token := ""
	if user != "" {
		token = h.token(user, "zae")
	}
	r := h.request(token, method, path, text)
	if r.status != status {
		h.Fatalf("%s %s: %d, want %d: %s", method, path, r.status, status, r.text)
	}
	return r.doc
}

func httpGet(h *harness, url, token string) []byte {
	req, err := http.NewRequestWithContext(context.Background(), http.MethodGet, url, nil)
	if err != nil {
		h.Error(err)
		return nil
	}
	if token != "" {
		req.Header.Set("Authorization", "Bearer "+token)
	}
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		h.Error(err)
		return nil
	}
	defer resp.Body.Close()
	text, err := io.ReadAll(resp.Body)
	if err != nil {
		h.Error(err)
	}
	return text
}

// requestIfMatch calls the API as admin, with If-Match if set, and returns the status, ETag and body.
func (h *harness) requestIfMatch(method, path, ifMatch string) (int, string, map[string]any) {
	h.Helper()
	var headers []string
	if ifMatch != "" {
		headers = []string{"If-Match", ifMatch}
	}
	r := h.request(h.token("admin", "zae"), method, path, "", headers...)
	return r.status, r.header.Get("ETag"), r.doc
}

// call sends a request without a body and returns the response's status, header and body.
func (h *harness) call(token, method, path string) (int, http.Header, string) {
	h.Helper()
	r := h.request(token, method, path, "")
	return r.status, r.header, r.text
}

// getFromHost sends a GET request to the API server under another host name, and follows no redirect. An empty host is
// the portal's, and an empty token sends no Authorization header.
func (h *harness) getFromHost(host, path, token string) (status int, body string) {
	h.Helper()
	req, err := http.NewRequestWithContext(h.ctx, http.MethodGet, h.URL+path, nil)
	h.must(err)
	req.Host = host
	if token != "" {
		req.Header.Set("Authorization", "Bearer "+token)
	}

	resp, err := http.DefaultTransport.RoundTrip(req)
	h.must(err)
	defer resp.Body.Close()
	text, err := io.ReadAll(resp.Body)
	h.must(err)
	return resp.StatusCode, string(text)
}

// waitAnonymousGet waits until a request without credentials gets a status.
func (h *harness) waitAnonymousGet(host, path string, want int) {
	h.Helper()
	wait.For(h, "an anonymous request for "+host+path+" gets "+http.StatusText(want), func() error {
		status, _ := h.getFromHost(host, path, "")
		return wait.Equal(status, want)
	})
}

// appHost returns the host of an isolated addon.
func (h *harness) appHost(addon string) string { return strings.TrimPrefix(h.AppURL(addon), "http://") }
