package client

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"zaentrum.io/zae/internal/fault"
)

func TestClient_DialsLoopbackUnderLocalhost(t *testing.T) {
	t.Parallel()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { w.Header().Set("Got-Host", r.Host) }))
	defer server.Close()
	port := strings.TrimPrefix(server.URL, "http://127.0.0.1:")
	c := New(Options{})
	res, err := c.http.Get("http://zae.localhost:" + port)
	if err != nil {
		t.Fatal(err)
	}
	res.Body.Close()
	if got := res.Header.Get("Got-Host"); got != "zae.localhost:"+port {
		t.Errorf("the server saw the host %q", got)
	}

	// Nothing can listen on port 0.
	for host, wantForward := range map[string]bool{"zae.localhost": true, "id.localhost": true, "other.localhost": false} {
		_, err := dial(t.Context(), "tcp", host+":0")
		hint := fault.From(c.transportError(t.Context(), err)).Hint
		if strings.HasSuffix(hint, "port-forward svc/zae-api 0:80; done") != wantForward {
			t.Errorf("%s: got %v with the hint %q", host, err, hint)
		}
	}
}
