package template

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

func TestCacheInitRetries_LeaveThrottlingToTheClient(t *testing.T) {
	for message, want := range map[string]string{"storage is (re)initializing": "listed", "Too many requests": "Too many requests"} {
		responses := []*http.Response{
			{StatusCode: http.StatusTooManyRequests, Body: io.NopCloser(strings.NewReader(message))},
			{StatusCode: http.StatusOK, Body: io.NopCloser(strings.NewReader("listed"))},
		}
		fake := roundTripper(func(*http.Request) (next *http.Response, _ error) {
			next, responses = responses[0], responses[1:]
			return next, nil
		})
		response, err := cacheInitRetries{fake}.RoundTrip(httptest.NewRequest(http.MethodGet, "/", nil))
		if err != nil {
			t.Fatal(err)
		}
		if body, _ := io.ReadAll(response.Body); string(body) != want {
			t.Errorf("after %q: got %q, want %q", message, body, want)
		}
		_ = response.Body.Close()
	}
}
