package main

import (
	"context"
	"log/slog"
	"net/http"
	"sync"
	"time"
)

const pollInterval = time.Second

// runWorker counts the words of new notes until ctx is canceled, and serves a health check.
func runWorker(ctx context.Context, addr string, db *Database, log *slog.Logger) error {
	var polling sync.WaitGroup
	defer polling.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	polling.Go(func() { poll(ctx, db, log) })
	mux := http.NewServeMux()
	mux.HandleFunc("GET /healthz", healthy)
	return serve(ctx, addr, mux, log)
}

func poll(ctx context.Context, db *Database, log *slog.Logger) {
	ticker := time.NewTicker(pollInterval)
	defer ticker.Stop()
	failing := false
	for {
		select {
		case <-ticker.C:
		case <-ctx.Done():
			return
		}
		notes, err := db.countWords(ctx)
		if err != nil && !failing && ctx.Err() == nil {
			log.Warn("cannot process notes; retrying", "error", err)
		}
		failing = err != nil
		for _, note := range notes {
			log.Info("note processed", "id", note.ID, "words", *note.Words)
		}
	}
}
