package serve

import (
	"context"
	"log/slog"
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	"zaentrum.io/zae/internal/portal"
	"zaentrum.io/zae/internal/portal/store"
)

func TestDelayShutdown_StartsAtStop(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		stop, terminate := context.WithCancel(t.Context())
		ctx, cancel := delayShutdown(stop, 5*time.Second, slog.New(slog.DiscardHandler))
		defer cancel()
		start := time.Now()
		time.AfterFunc(time.Minute, terminate)
		<-ctx.Done()
		if got, want := time.Since(start), time.Minute+5*time.Second; got != want {
			t.Errorf("shut down after %s, want %s", got, want)
		}
	})
}

func TestServeAPI_AcceptsConnectionsWhileDraining(t *testing.T) {
	t.Parallel()
	db, err := store.Open(t.Context(), store.InMemory)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = db.Close() }()
	log := make(logLines, 100)
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	ended := make(chan error, 1)
	go func() {
		ended <- serveAPI(ctx, portal.Options{Store: db, Log: slog.New(slog.NewJSONHandler(log, nil))}, "127.0.0.1:0", "", shutdownTimes{delay: 3 * time.Second})
	}()
	address := log.until(t, "serving")["address"].(string)
	client := &http.Client{Transport: &http.Transport{}}
	defer client.CloseIdleConnections()
	expect := func(when string, wantClose bool) {
		t.Helper()
		response, err := client.Get("http://" + address + "/readyz")
		if err != nil {
			t.Fatalf("%s: %v", when, err)
		}
		if _ = response.Body.Close(); response.StatusCode != http.StatusOK || response.Close != wantClose {
			t.Errorf("%s: got %d, close %t; want 200, close %t", when, response.StatusCode, response.Close, wantClose)
		}
	}
	expect("before the stop", false)
	stop()
	log.until(t, "draining before shutdown")
	expect("first request after the stop", true)
	expect("new connection after the stop", true)
	if err := <-ended; err != nil {
		t.Error(err)
	}
}
