package serve

import (
	"bufio"
	"context"
	"encoding/json"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"go.uber.org/goleak"

	"zaentrum.io/zae/internal/addon/appmanifest"
	"zaentrum.io/zae/internal/portal"
	"zaentrum.io/zae/internal/portal/store"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// logLines delivers log records on a channel.
type logLines chan map[string]any

func (l logLines) Write(p []byte) (int, error) {
	var line map[string]any
	if err := json.Unmarshal(p, &line); err != nil {
		return 0, err
	}
	l <- line
	return len(p), nil
}

// until waits for the next record with the given message.
func (l logLines) until(t *testing.T, message string) map[string]any {
	t.Helper()
	for {
		select {
		case line := <-l:
			if line["msg"] == message {
				return line
			}
		case <-time.After(2 * time.Minute):
			t.Fatalf("no line %q", message)
		}
	}
}

func TestServeAPI_GracefulShutdown(t *testing.T) {
	t.Parallel()
	began, release := make(chan struct{}, 2), make(chan struct{})
	app := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/slow" {
			began <- struct{}{}
			<-release
			_, _ = io.WriteString(w, "finished")
			return
		}
		w.Header().Set("Content-Type", "text/event-stream")
		_, _ = io.WriteString(w, "data: first\n\n")
		w.(http.Flusher).Flush()
		<-r.Context().Done()
	}))
	defer app.Close()
	db, err := store.Open(t.Context(), store.InMemory)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = db.Close() }()
	err = db.Register(t.Context(), store.Registration{
		Source: store.SourceAddress, Manifest: &appmanifest.Manifest{Service: "example"}, Place: appmanifest.Place{ProxyURL: "http://example", Workload: "example"},
	})
	if err != nil {
		t.Fatal(err)
	}
	log := make(logLines, 100)
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	ended := make(chan error, 1)
	go func() {
		ended <- serveAPI(ctx, portal.Options{
			Store: db, Resolve: map[string]string{"example": strings.TrimPrefix(app.URL, "http://")}, Log: slog.New(slog.NewJSONHandler(log, nil)),
		}, "127.0.0.1:0", "127.0.0.1:0", shutdownTimes{drain: 10 * time.Second})
	}()
	serving, metrics := log.until(t, "serving"), log.until(t, "serving metrics")
	for _, line := range []map[string]any{serving, metrics} {
		if flags, ok := line["development"].([]any); !ok || len(flags) != 1 || flags[0] != "resolve: Service addresses are overridden: example" {
			t.Errorf("development settings are not logged: %v", line)
		}
	}
	client := &http.Client{Transport: &http.Transport{DisableKeepAlives: true}}
	get := func(address any, path string) *http.Response {
		t.Helper()
		r, err := http.NewRequestWithContext(t.Context(), http.MethodGet, "http://"+address.(string)+path, nil)
		if err != nil {
			t.Fatal(err)
		}
		response, err := client.Do(r)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = response.Body.Close() })
		return response
	}
	if status := get(metrics["address"], "/metrics").StatusCode; status != http.StatusOK { //nolint:bodyclose // by get
		t.Errorf("metrics: %d", status)
	}
	if status := get(serving["address"], "/metrics").StatusCode; status != http.StatusNotFound { //nolint:bodyclose // by get
		t.Errorf("metrics are on --listen too: %d", status)
	}
	stream := bufio.NewReader(get(serving["address"], "/portal/app/example/events").Body) //nolint:bodyclose // by get
	if line, err := stream.ReadString('\n'); err != nil || line != "data: first\n" {
		t.Fatalf("%q %v", line, err)
	}
	slow := make(chan string, 1)
	go func() {
		r, _ := http.NewRequestWithContext(t.Context(), http.MethodGet, "http://"+serving["address"].(string)+"/portal/app/example/slow", nil)
		response, err := client.Do(r)
		if err != nil {
			slow <- err.Error()
			return
		}
		defer func() { _ = response.Body.Close() }()
		body, err := io.ReadAll(response.Body)
		if err != nil {
			slow <- err.Error()
			return
		}
		slow <- string(body)
	}()
	<-began
	stop()
	if _, err := io.ReadAll(stream); err != nil {
		t.Errorf("the stream was not closed cleanly: %v", err)
	}
	close(release)
	if got := <-slow; got != "finished" {
		t.Errorf("in-flight request: %s", got)
	}
	select {
	case err := <-ended:
		if err != nil {
			t.Error(err)
		}
	case <-time.After(2 * time.Minute):
		t.Fatal("the API did not shut down")
	}
}

func TestServeWhileMigrating_LiveButNotReady(t *testing.T) {
	t.Parallel()
	log := make(logLines, 10)
	stop := serveWhileMigrating(t.Context(), slog.New(slog.NewJSONHandler(log, nil)), "127.0.0.1:0", 0)
	defer stop()
	address := log.until(t, "waiting for database migrations; serving only /healthz")["address"].(string)
	for path, want := range map[string]int{"/healthz": http.StatusOK, "/readyz": http.StatusServiceUnavailable} {
		response, err := http.Get("http://" + address + path)
		if err != nil {
			t.Fatal(err)
		}
		if _ = response.Body.Close(); response.StatusCode != want {
			t.Errorf("%s: got %d, want %d", path, response.StatusCode, want)
		}
	}
}
