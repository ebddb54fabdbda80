package auth

import (
	"context"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"
)

func TestCheck_ReportsCause(t *testing.T) {
	mux := http.NewServeMux()
	mux.HandleFunc("/.well-known/", func(w http.ResponseWriter, r *http.Request) { fmt.Fprintf(w, `{"issuer":"http://%s"}`, r.Host) })
	mux.HandleFunc("/html/", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, "<html>") })
	plain, private := httptest.NewServer(mux), httptest.NewTLSServer(mux)
	defer plain.Close()
	defer private.Close()
	noDNS := &http.Transport{DialContext: func(context.Context, string, string) (net.Conn, error) { return nil, &net.DNSError{} }}
	for want, config := range map[string]Config{
		"unknown authority":    {Issuer: private.URL},
		"identifies itself as": {Issuer: plain.URL + "/"},
		"HTTP 404 from /typo/": {Issuer: plain.URL + "/typo"},
		"invalid response":     {Issuer: plain.URL + "/html"},
		"jwks_uri is invalid":  {Issuer: plain.URL},
		"does not resolve":     {Issuer: plain.URL, Transport: noDNS},
	} {
		var log strings.Builder
		config.Log = slog.New(slog.NewTextHandler(&log, nil))
		now := time.Now()
		a, err := New(config, func() time.Time { return now }, nil)
		if err != nil {
			t.Fatal(err)
		}
		for range 2 {
			if got := a.Check(t.Context()); got.OK || !strings.Contains(got.Note, want) {
				t.Errorf("got %+v, want %q", got, want)
			}
			now = now.Add(time.Minute)
		}
		a.Close()
		if !strings.Contains(log.String(), want) || strings.Count(log.String(), "\n") != 1 {
			t.Errorf("want one log line with %q, got %s", want, &log)
		}
	}
}

func TestCheckAdmin_AudienceAsClient(t *testing.T) {
	for _, tc := range []struct {
		enabled  bool
		aud, azp any
		admin    bool
	}{
		{false, "zae", nil, false},
		{true, "zae", nil, true},
		{true, []any{"zae"}, nil, true},
		{true, []any{"zae", "other"}, nil, false},
		{true, "zae", "other", false},
		{true, "other", nil, false},
	} {
		a := Authenticator{Config: Config{AudienceAsClient: tc.enabled, RoleClaim: "groups"}.withDefaults()}
		if err := a.checkClient(map[string]any{"aud": tc.aud, "azp": tc.azp}); (err == nil) != tc.admin {
			t.Errorf("%+v: %v", tc, err)
		}
	}
}
