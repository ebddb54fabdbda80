package serve

import (
	"context"
	"io"
	"log/slog"
	"net/http"
	"time"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/httpx"
)

// slowStartup is how long opening the database may take before a temporary server starts answering liveness probes.
const slowStartup = time.Second

// serveWhileMigrating serves /healthz on address, starting after delay, until stop is called. Waiting for another
// replica's migration can take longer than a liveness probe allows. stop releases the address before it returns.
func serveWhileMigrating(ctx context.Context, log *slog.Logger, address string, delay time.Duration) (stop func()) {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /healthz", func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, "ok\n") })
	mux.HandleFunc("/", func(w http.ResponseWriter, r *http.Request) {
		httpx.Reject(log, w, r, fault.New(fault.Busy, "the server is waiting for database migrations"))
	})
	server := &http.Server{Handler: mux, ReadTimeout: 10 * time.Second}
	server.SetKeepAlivesEnabled(false)
	done := make(chan struct{})
	timer := time.AfterFunc(delay, func() {
		defer close(done)
		// A listen error is ignored here, because serveAPI reports it later.
		if listener, err := listenOn(ctx, "--listen", address); err == nil {
			log.Info("waiting for database migrations; serving only /healthz", "address", listener.Addr().String())
			_ = server.Serve(listener)
		}
	})
	return func() {
		if !timer.Stop() {
			_ = server.Close()
			<-done
		}
	}
}
