package sse

import (
	"context"
	"time"

	"zaentrum.io/zae/internal/portal/store"
)

// Observe wraps db so that registration changes made through it are published immediately.
func (h *Hub) Observe(db store.Store) store.Store {
	return &notifyingStore{Store: db, changed: h.addon.storeChanged}
}

type notifyingStore struct {
	store.Store
	changed func(name string)
}

func (n *notifyingStore) Register(ctx context.Context, r store.Registration) error {
	err := n.Store.Register(ctx, r)
	if err == nil {
		n.changed(r.Manifest.Service)
	}
	return err
}

func (n *notifyingStore) Remove(ctx context.Context, key string, source store.Source) ([]string, error) {
	defer n.changed(key)
	return n.Store.Remove(ctx, key, source)
}

func (n *notifyingStore) Fail(ctx context.Context, key, message string, at time.Time) error {
	defer n.changed(key)
	return n.Store.Fail(ctx, key, message, at)
}

func (n *notifyingStore) Clear(ctx context.Context, key string) error {
	defer n.changed(key)
	return n.Store.Clear(ctx, key)
}

func (n *notifyingStore) RecordAttempt(ctx context.Context, key string, attempt store.Attempt) error {
	defer n.changed(key)
	return n.Store.RecordAttempt(ctx, key, attempt)
}
