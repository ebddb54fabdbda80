package proxy

import (
	"net/http"
	"strings"
)

// replayHeaders make http.Transport repeat a request without a body if a reused connection closes. Many clients send one
// with every POST, whether or not the application honors it.
var replayHeaders = []string{"Idempotency-Key", "X-Idempotency-Key"}

// preventReplay spells replayHeaders in lowercase, which means the same to the application, but which the transport does
// not recognize.
func preventReplay(out *http.Request) {
	if out.Body != nil || out.Method == http.MethodGet {
		return
	}
	for _, name := range replayHeaders {
		if values, ok := out.Header[name]; ok {
			delete(out.Header, name)
			out.Header[strings.ToLower(name)] = values
		}
	}
}
