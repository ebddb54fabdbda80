package portal_test

import (
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"zaentrum.io/zae/internal/addon/appmanifest"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal"
	"zaentrum.io/zae/internal/portal/store"
)

const setupManifest = `{"service":"example","setup":{"path":"/api/setup","sections":[
	{"key":"storage","title":"Storage","ord":2,"target":"#/storage"},
	{"key":"database","title":"Database","description":"Where it keeps things","required":true,"target":"/db","ord":1},
	{"key":"later","ord":3}]}}`

func (b *fixture) registerManifest(text string) {
	b.t.Helper()
	m, err := appmanifest.Parse([]byte(text))
	b.must(err)
	b.must(b.db.Register(b.t.Context(), store.Registration{
		Source: store.SourceAddress, Manifest: m, Place: appmanifest.Place{ProxyURL: "http://" + m.Service, Workload: m.Service},
	}))
}

func TestSetup_ReadsChecklist(t *testing.T) {
	t.Parallel()
	app := newBackend(t)
	b := newProxyFixture(t, map[string]string{"example": app.address()})
	b.registerManifest(setupManifest)
	app.with(func(w http.ResponseWriter, r *http.Request) {
		_, _ = io.WriteString(w, `{"state":"needs-setup","more":1,"sections":[{"key":"storage","state":"ready","summary":"12 GB\u0000 \u001b[31m\u202e free\n\n<b>of 20</b>"},
			{"key":"database","state":"broken","summary":"`+strings.Repeat("é", 400)+`"},{"key":"storage","state":"degraded"},{"key":"undeclared","state":"ready"}]}`)
	})
	var got apitype.Setup
	b.expect("GET", "/api/portal/addons/example/setup", nil, 200, &got)
	want := apitype.Setup{Name: "example", State: "needs-setup", Sections: []apitype.SetupSection{
		{Key: "database", Title: "Database", Description: "Where it keeps things", Required: true, Target: "/portal/app/example/db", State: "unknown", Summary: strings.Repeat("é", 299) + "…"},
		{Key: "storage", Title: "Storage", Target: "/portal/app/example/#/storage", State: "ready", Summary: "12 GB [31m free <b>of 20</b>"},
		{Key: "later", Title: "later", Target: "/portal/app/example", State: "unknown"},
	}}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
	if r := app.last(); r.RequestURI != "/api/setup" || r.Header.Get("Authorization") != "Bearer "+b.token || r.Header.Get("X-Forwarded-Prefix") != apiBase || r.Host != "example" {
		t.Errorf("the addon got %s %s %v", r.Host, r.RequestURI, r.Header)
	}
	b.expectProblem(b.do("GET", "/api/portal/addons/missing/setup", nil), 404, "not-found")
	viewer := b.issuer.token(map[string]any{"realm_access": nil})
	b.expectProblem(b.do("GET", "/api/portal/addons/example/setup", nil, bearer(viewer)), 403, "forbidden")
	b.expectProblem(b.do("GET", "/api/portal/addons/example/setup", nil, bearer("")), 401, "no-bearer")

	// If the manifest declares no sections, the reported ones are used.
	b.registerManifest(`{"service":"example","setup":{"path":"/api/setup"}}`)
	got = apitype.Setup{}
	b.expect("GET", "/api/portal/addons/example/setup", nil, 200, &got)
	if len(got.Sections) != 3 || got.Sections[0].Key != "storage" || got.Sections[2].Key != "undeclared" {
		t.Errorf("%+v", got)
	}
	b.registerManifest(`{"service":"example"}`)
	b.expectProblem(b.do("GET", "/api/portal/addons/example/setup", nil), 404, "not-found")
}

func TestSetup_UnknownOnBadResponse(t *testing.T) {
	t.Parallel()
	app := newBackend(t)
	b := newProxyFixture(t, map[string]string{"example": app.address(), "down": refusingAddr(t)})
	b.registerManifest(setupManifest)
	for name, tc := range map[string]struct {
		answer http.HandlerFunc
		note   string
	}{
		"an error":    {func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(500); _, _ = io.WriteString(w, canary) }, "returned HTTP 500 for its setup checklist"},
		"a redirect":  {func(w http.ResponseWriter, r *http.Request) { http.Redirect(w, r, "/elsewhere", http.StatusFound) }, "returned HTTP 302 for its setup checklist"},
		"no document": {func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, "<html>"+canary) }, "an invalid setup checklist"},
		"other shape": {func(w http.ResponseWriter, _ *http.Request) {
			_, _ = io.WriteString(w, `{"state":"ready","sections":"`+canary+`"}`)
		}, "an invalid setup checklist"},
		"other state": {func(w http.ResponseWriter, _ *http.Request) {
			_, _ = io.WriteString(w, `{"state":"`+canary+`","sections":[{"key":"storage","state":"ready"}]}`)
		}, "with an unknown state"},
		"too much": {func(w http.ResponseWriter, _ *http.Request) {
			_, _ = io.WriteString(w, `{"state":"ready","x":"`+strings.Repeat("x", 65<<10)+`"}`)
		}, "larger than 64 KiB"},
		"broken off": {func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Content-Length", "100")
			_, _ = io.WriteString(w, "{")
		}, "returned a truncated setup checklist"},
		"silence": {func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() }, "timed out"},
	} {
		t.Run(name, func(t *testing.T) {
			b := *b
			b.t = t
			if tc.note == "timed out" {
				b.serve(func(o *portal.Options) {
					o.Resolve = map[string]string{"example": app.address()}
					o.Timing.Timeouts.Setup = shortTimeout
				})
			}
			app.with(tc.answer)
			start := time.Now()
			var got apitype.Setup
			b.expect("GET", "/api/portal/addons/example/setup", nil, 200, &got)
			if got.State != "unknown" || len(got.Sections) != 3 || got.Sections[0].State != "unknown" || got.Sections[1].State != "unknown" ||
				!strings.HasPrefix(got.Note, "addon example ") || !strings.Contains(got.Note, tc.note) {
				t.Errorf("%+v", got)
			}
			if took := time.Since(start); took > 40*time.Second {
				t.Errorf("took %s", took)
			}
		})
	}
	b.registerManifest(strings.Replace(setupManifest, "example", "down", 1))
	var got apitype.Setup
	b.expect("GET", "/api/portal/addons/down/setup", nil, 200, &got)
	if got.State != "unknown" || !strings.Contains(got.Note, "refused the connection") {
		t.Errorf("%+v", got)
	}
}
