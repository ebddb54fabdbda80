package proxy

import (
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"
)

func TestDeadlineBody_StaysAtEOFOnceTheResponseBegins(t *testing.T) {
	lateRead := make(chan error, 1)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body := &deadlineBody{body: r.Body, control: http.NewResponseController(w), timeout: time.Minute}
		_, _ = io.CopyN(io.Discard, body, r.ContentLength) // as the transport does
		_ = body.control.Flush()
		_, err := body.Read(make([]byte, 1))
		lateRead <- err
	}))
	defer server.Close()
	response, err := http.Post(server.URL, "text/plain", strings.NewReader("text"))
	if err != nil {
		t.Fatal(err)
	}
	defer response.Body.Close()
	if err := <-lateRead; !errors.Is(err, io.EOF) {
		t.Errorf("a read after the response began returned %v, want EOF", err)
	}
}
