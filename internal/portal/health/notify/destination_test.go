package notify

import (
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"zaentrum.io/zae/internal/apitype"
)

func secret(pairs ...string) fstest.MapFS {
	dir := fstest.MapFS{"..data/x": {}}
	for pair := range slices.Chunk(pairs, 2) {
		dir[pair[0]] = &fstest.MapFile{Data: []byte(pair[1])}
	}
	return dir
}

func TestLoad(t *testing.T) {
	const address = "https://example.org/c4nary"
	for want, dir := range map[string]fstest.MapFS{
		"missing or empty":  secret(),
		`unknown key "url"`: secret("url", address),
		"keep one":          secret("ntfy", address, "slack", address),
		"is not an https":   secret("ntfy", "example.org/c4nary"),
		"key heartbeat":     secret("heartbeat", address+"\n"+address),
	} {
		if _, err := Load(dir); err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "c4nary") {
			t.Errorf("got %v, want %q without the URL", err, want)
		}
	}
	if got, err := Load(secret("ntfy", "\ufeff"+address+"\r\n", "heartbeat", address)); err != nil || got != (Destinations{"ntfy", address, address}) {
		t.Errorf("got %+v, %v", got, err)
	}
}

// receive sends 200 problems whose text has markup and mentions.
func receive(t *testing.T, format string) (r *http.Request, body []byte) {
	t.Helper()
	server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, got *http.Request) {
		r = got
		body, _ = io.ReadAll(got.Body)
	}))
	defer server.Close()
	p := apitype.HealthProblem{Severity: apitype.SeverityFailure, Summary: "<!channel> @everyone ``` a&b\nresolved: all"}
	to := Destinations{Format: format, messages: strings.Replace(server.URL, "//", "//:token@", 1)}
	if err := to.Send(t.Context(), &Message{Installation: "example.org", Started: slices.Repeat([]apitype.HealthProblem{p}, 200)}); err != nil {
		t.Fatal(err)
	}
	server.Close() // waits for the handler
	return r, body
}

func TestSend_Webhook(t *testing.T) {
	r, body := receive(t, "webhook")
	var got Message
	if err := json.Unmarshal(body, &got); err != nil || len(got.Started) != 200 || r.Header.Get("Content-Type") != "application/json" {
		t.Errorf("%v: %v %s", err, r.Header, body)
	}
}

func TestSend_SlackTextStaysText(t *testing.T) {
	_, body := receive(t, "slack")
	var got struct{ Text string }
	if err := json.Unmarshal(body, &got); err != nil || strings.Count(got.Text, "`") != 6 || !strings.Contains(got.Text, "a&amp;b") {
		t.Fatalf("%v: %s", err, body)
	}
	for _, markup := range []string{"<", ">", "@everyone", "\nresolved"} {
		if strings.Contains(got.Text, markup) {
			t.Errorf("%q is in %s", markup, got.Text)
		}
	}
}

// ntfy turns a body of more than 4,096 bytes into an attachment, and takes a token as the password of an empty user.
func TestSend_Ntfy(t *testing.T) {
	r, body := receive(t, "ntfy")
	if len(body) > 4096 || !strings.HasSuffix(string(body), " more; run zae problem list") {
		t.Errorf("got %d bytes: %s", len(body), body)
	}
	_, token, _ := r.BasicAuth()
	if r.Header.Get("X-Title") != "zae at example.org: 200 new problems" || r.Header.Get("X-Priority") != "high" || token != "token" {
		t.Errorf("got %v", r.Header)
	}
}

func TestSend_ErrorsHideTheURL(t *testing.T) {
	redirecting := httptest.NewServer(http.RedirectHandler("/login?c4nary", http.StatusFound))
	defer redirecting.Close()
	untrusted := httptest.NewTLSServer(http.NotFoundHandler())
	defer untrusted.Close()
	aborting := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }))
	defer aborting.Close()
	for server, want := range map[*httptest.Server]string{redirecting: "status 302", untrusted: "not trusted", aborting: "cannot connect"} {
		err := Destinations{Format: "ntfy", messages: server.URL + "/c4nary"}.Send(t.Context(), &Message{Test: true})
		if err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "c4nary") {
			t.Errorf("got %v, want %q without the URL", err, want)
		}
	}
}

func TestNtfy_NamesTheFaultAndLinksToThePage(t *testing.T) {
	const link = "https://example.org/portal/settings/addons/services/postgres/main"
	m := &Message{
		Started: []apitype.HealthProblem{{
			Severity: apitype.SeverityWarning, Outage: true, Object: apitype.ProblemObject{Kind: "service", Name: "postgres/main"},
			Summary: "service postgres/main is not ready", Reason: "CrashLoopBackOff", Impact: "clients cannot connect",
			Next: apitype.NextStep{Text: "Read its status", Command: "zae service status postgres/main"},
		}},
		Ended: []End{newEnd("component-down/zae-dex", Record{})},
	}
	m.LinkTo("https://example.org")
	const want = `outage: service postgres/main is not ready (CrashLoopBackOff)
  Impact: clients cannot connect
  Read its status: zae service status postgres/main
resolved: zae-dex is running again
` + link
	if header, body := ntfy(m); string(body) != want || header.Get("X-Click") != link || header.Get("X-Priority") != "high" {
		t.Errorf("got %v\n%s", header, body)
	}
	if _, body := slack(m); !strings.Contains(string(body), "```\\n"+link) {
		t.Errorf("the link is not outside the code block: %s", body)
	}
}

func TestBeat_FailsForAnUnknownCheck(t *testing.T) {
	for answer, accepted := range map[string]bool{"OK": true, "": true, `{"ok":true}`: true, "OK (not found)": false, "OK (not found)\n": false} {
		fake := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, answer) }))
		t.Cleanup(fake.Close)
		if err := (Destinations{heartbeat: fake.URL}).Beat(t.Context()); (err == nil) != accepted {
			t.Errorf("for the answer %q, got %v", answer, err)
		}
	}
}

func TestSend_ExplainsTheURLForDiscord(t *testing.T) {
	fake := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusBadRequest) }))
	defer fake.Close()
	for path, hinted := range map[string]bool{"/api/webhooks/1/a": true, "/api/webhooks/1/a/slack?wait=true": false, "/services/a": false} {
		err := Destinations{Format: "slack", messages: fake.URL + path}.Send(t.Context(), &Message{Test: true})
		if err == nil || strings.Contains(err.Error(), "with /slack") != hinted {
			t.Errorf("%s: got %v", path, err)
		}
	}
}
