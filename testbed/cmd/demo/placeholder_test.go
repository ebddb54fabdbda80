package main

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

func TestPlaceholder(t *testing.T) {
	isolated := http.Header{"X-Forwarded-Host": {"webdav.apps.localhost:8080"}, "Remote-User": {"<admin>"}}
	shared := http.Header{"X-Forwarded-Host": {"127.0.0.1:8080"}, "X-Forwarded-Prefix": {"/portal/apps/notes"}}
	for _, test := range []struct {
		target string
		header http.Header
		want   string
	}{
		{"/", isolated, "<h1>webdav</h1>"},
		{"/oauth2/redirect", isolated, "<strong>&lt;admin&gt;</strong>"},
		{"/", shared, "<h1>notes</h1>"},
		{"/?guide", isolated, "--domain localhost"},
		{"/.well-known/zaentrum-capability.json", nil, "404"},
	} {
		request := httptest.NewRequest(http.MethodGet, test.target, nil)
		request.Header = test.header
		response := httptest.NewRecorder()
		servePlaceholder(response, request)
		if !strings.Contains(response.Body.String(), test.want) {
			t.Errorf("GET %s lacks %q:\n%s", test.target, test.want, response.Body)
		}
	}
}
