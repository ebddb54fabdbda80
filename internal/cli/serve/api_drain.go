package serve

import (
	"context"
	"log/slog"
	"net"
	"net/http"
	"time"

	"zaentrum.io/zae/internal/base/async"
)

// shutdownTimes is how long the server accepts new requests after SIGTERM, and how long it then waits for open ones.
type shutdownTimes struct{ delay, drain time.Duration }

// drain closes the listeners, and waits for open requests until the timeout, even though ctx is done.
func drain(ctx context.Context, servers map[*http.Server]net.Listener, timeout time.Duration, log *slog.Logger) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), timeout)
	defer cancel()
	for server := range servers {
		if server.Shutdown(ctx) != nil {
			log.Warn("shutdown timed out; closing in-flight requests")
			_ = server.Close() // the process is exiting
		}
	}
}

// delayShutdown returns a context that is done delay after stop. Kubernetes sends SIGTERM while it is still removing the
// pod from its Service, so new connections keep arriving for a moment.
func delayShutdown(stop context.Context, delay time.Duration, log *slog.Logger) (context.Context, context.CancelFunc) {
	if delay <= 0 {
		return context.WithCancel(stop)
	}
	ctx, cancel := context.WithCancel(context.WithoutCancel(stop))
	go func() {
		defer cancel()
		select {
		case <-stop.Done():
		case <-ctx.Done():
			return
		}
		log.Info("draining before shutdown", "delay", delay.String())
		async.Sleep(ctx, delay)
	}()
	return ctx, cancel
}

// closeConnectionsAfter ends keep-alive with each response once stop is done, so that clients reconnect to another
// replica. Closing idle connections instead would race with a client that is sending its next request.
func closeConnectionsAfter(stop context.Context, next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if stop.Err() != nil {
			w.Header().Set("Connection", "close")
		}
		next.ServeHTTP(w, r)
	})
}
