package main

import (
	"context"
	"crypto/rand"
	"crypto/rsa"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"github.com/coreos/go-oidc/v3/oidc/oidctest"

	"zaentrum.io/zae/internal/test/postgrestest"
)

func TestMain(m *testing.M) { os.Exit(postgrestest.Run(m)) }

// fakeIssuer returns an issuer's URL and a function that signs tokens for the user ada.
func fakeIssuer(t *testing.T) (string, func(lifetime time.Duration) string) {
	t.Helper()
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		t.Fatal(err)
	}
	issuer := &oidctest.Server{PublicKeys: []oidctest.PublicKey{{PublicKey: key.Public(), KeyID: "key", Algorithm: oidc.RS256}}}
	server := httptest.NewServer(issuer)
	t.Cleanup(server.Close)
	issuer.SetIssuer(server.URL)
	return server.URL, func(lifetime time.Duration) string {
		claims := fmt.Sprintf(`{"iss":%q,"sub":"1","preferred_username":"ada","exp":%d}`, server.URL, time.Now().Add(lifetime).Unix())
		return oidctest.SignIDToken(key, "key", oidc.RS256, claims)
	}
}

func post(h http.Handler, token, body string) *httptest.ResponseRecorder {
	w, r := httptest.NewRecorder(), httptest.NewRequest(http.MethodPost, notesPath, strings.NewReader(body))
	if token != "" {
		r.Header.Set("Authorization", "Bearer "+token)
	}
	h.ServeHTTP(w, r)
	return w
}

func TestAddNote_Rejects(t *testing.T) {
	t.Parallel()
	issuer, sign := fakeIssuer(t)
	h, valid := NewHandler(Options{Service: "example", Issuer: issuer}), sign(time.Hour)
	for name, tc := range map[string]struct {
		token, body string
		want        int
	}{
		"no token":      {"", `{"text":"a"}`, http.StatusUnauthorized},
		"invalid token": {"token", `{"text":"a"}`, http.StatusUnauthorized},
		"expired token": {sign(-time.Hour), `{"text":"a"}`, http.StatusUnauthorized},
		"not JSON":      {valid, "a", http.StatusBadRequest},
		"blank text":    {valid, `{"text":" "}`, http.StatusBadRequest},
		"NUL":           {valid, `{"text":"a\u0000"}`, http.StatusBadRequest},
		"long text":     {valid, `{"text":"` + strings.Repeat("a", maxNoteLength+1) + `"}`, http.StatusBadRequest},
		"no database":   {valid, `{"text":"a"}`, http.StatusServiceUnavailable},
	} {
		if w := post(h, tc.token, tc.body); w.Code != tc.want {
			t.Errorf("%s: got %d %s, want %d", name, w.Code, w.Body, tc.want)
		}
	}
}

func TestNotes_AreStoredCountedAndShown(t *testing.T) {
	t.Parallel()
	address := postgrestest.URL(t)
	env := func(name string) string { return map[string]string{"DATABASE_URL": address}[name] }
	db := openDatabase(t.Context(), address)
	defer db.close()
	issuer, sign := fakeIssuer(t)
	options := Options{Service: "example", Issuer: issuer, Database: db, ConfigKey: "key", Data: t.TempDir()}
	h := NewHandler(options)
	expect := func(h http.Handler, path, want string) {
		t.Helper()
		if got := get(t, h, path).Body.String(); !strings.Contains(got, want) {
			t.Errorf("GET %s: got %s, want it to contain %s", path, got, want)
		}
	}
	migrate := func() {
		t.Helper()
		if err := run(t.Context(), []string{"-migrate"}, env, io.Discard); err != nil {
			t.Fatal(err)
		}
	}

	expect(h, setupPath, "the migration has not run yet")
	migrate()
	expect(h, setupPath, `{"state":"ready"`)
	expect(h, notesPath, `{"notes":[]}`)
	if w := post(h, sign(time.Hour), `{"text":"<b>one</b>  two three"}`); w.Code != http.StatusCreated {
		t.Fatalf("POST: got %d %s, want 201", w.Code, w.Body)
	}
	migrate() // a rerun keeps the note
	expect(h, "/", "&lt;b&gt;one&lt;/b&gt;  two three")

	ctx, stop := context.WithCancel(t.Context())
	done := make(chan error, 1)
	go func() { done <- run(ctx, []string{"-worker", "-addr=127.0.0.1:0"}, env, io.Discard) }()
	var got struct{ Notes []Note }
	for deadline := time.Now().Add(2 * time.Minute); len(got.Notes) == 0 || got.Notes[0].Words == nil; time.Sleep(20 * time.Millisecond) {
		if err := json.Unmarshal(get(t, h, notesPath).Body.Bytes(), &got); err != nil || time.Now().After(deadline) {
			t.Fatalf("the worker did not count the words: %+v, %v", got, err)
		}
	}
	if note := got.Notes[0]; len(got.Notes) != 1 || note.Author != "ada" || *note.Words != 3 {
		t.Errorf("got %+v with %d words, want one note by ada with 3 words", got.Notes, *note.Words)
	}
	stop()
	if err := <-done; err != nil {
		t.Errorf("stop the worker: %v", err)
	}

	options.Data = "/nowhere"
	expect(NewHandler(options), setupPath, `{"state":"degraded"`)
}

func TestNotes_InMemory(t *testing.T) {
	issuer, sign := fakeIssuer(t)
	h := NewHandler(Options{Memory: &Memory{}, Issuer: issuer, ConfigKey: "key"})
	post(h, sign(time.Minute), `{"text": "first note"}`)
	page := httptest.NewRecorder()
	h.ServeHTTP(page, httptest.NewRequest(http.MethodGet, "/", nil))
	for _, want := range []string{"first note", "Setup: ready", "in memory"} {
		if !strings.Contains(page.Body.String(), want) {
			t.Errorf("the console lacks %q:\n%s", want, page.Body)
		}
	}
}
