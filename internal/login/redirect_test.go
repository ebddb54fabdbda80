package login

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"
)

func TestCheckRedirectURI(t *testing.T) {
	for page, want := range map[string]string{
		"<strong>error</strong>: invalid_client": "does not know client zae",
		"Unregistered redirect_uri.":             "does not allow the redirect URI",
		`<a href="?redirect_uri=x">Retry</a>`:    "<nil>",
	} {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			w.WriteHeader(http.StatusBadRequest)
			_, _ = io.WriteString(w, page)
		}))
		p := &Provider{web: HTTPConfig{Safe: func(*url.URL) bool { return true }}}
		p.config.ClientID = "zae"
		if err := p.checkRedirectURI(t.Context(), server.URL, defaultRedirectURI); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s: got %v, want %q", page, err, want)
		}
		server.Close()
	}
}
