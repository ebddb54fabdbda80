package sse

import (
	"context"
	"maps"
	"net/http"
	"slices"
	"sync"
	"time"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/base/async"
	"zaentrum.io/zae/internal/portal/auth"
)

// minListInterval coalesces bursts of changes into one event.
const minListInterval = time.Second

// listStreams publishes the addon list. One worker encodes it once for all subscribers, and only if there are any.
type listStreams struct {
	hub   *Hub
	dirty chan struct{}

	mu          sync.Mutex
	subscribers map[*Subscriber]struct{}
	running     bool
}

// changed marks the list as out of date. It never blocks.
func (l *listStreams) changed() { async.Signal(l.dirty) }

// run publishes the list until ctx is done, then closes all streams. It also polls, to see other replicas' writes.
func (l *listStreams) run(ctx context.Context) {
	l.mu.Lock()
	l.running = true
	l.mu.Unlock()
	resync := time.NewTicker(l.hub.ResyncInterval)
	defer resync.Stop()
	for ctx.Err() == nil {
		select {
		case <-ctx.Done():
		case <-l.dirty:
		case <-resync.C:
		}
		if l.send(ctx) {
			async.Sleep(ctx, minListInterval)
		}
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.running = false
	end := finalEvent(apitype.EventEnd, apitype.StreamEnd{Reason: apitype.EndShutdown})
	for r := range l.subscribers {
		deliver(l.subscribers, r, end)
	}
}

// send delivers the current list to the subscribers that do not have it, and reports whether there were any.
func (l *listStreams) send(ctx context.Context) (sent bool) {
	// Skip subscribers that join while the list is being built: their initial list may be newer than this one.
	l.mu.Lock()
	waiting := slices.Collect(maps.Keys(l.subscribers))
	l.mu.Unlock()
	if len(waiting) == 0 || ctx.Err() != nil {
		return false
	}
	ctx, cancel := context.WithTimeout(ctx, l.hub.RequestTimeout)
	defer cancel()
	e, err := l.snapshot(ctx)
	if err != nil {
		return false // the next resync retries
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, r := range waiting {
		if _, exists := l.subscribers[r]; exists && r.lastID != e.id {
			r.lastID, sent = e.id, true
			deliver(l.subscribers, r, e)
		}
	}
	return sent
}

func (l *listStreams) snapshot(ctx context.Context) (*event, error) {
	all, err := l.hub.Addons.All(ctx)
	if err != nil {
		return nil, err
	}
	return documentEvent(apitype.EventAddons, "", all), nil
}

// SubscribeList opens the stream for GET /api/portal/addons/events.
func (h *Hub) SubscribeList(ctx context.Context, req *http.Request, from auth.Caller) (*Subscriber, error) {
	l := h.list
	if !l.isRunning() {
		return nil, notRunning()
	}

	release, err := h.acquire(from)
	if err != nil {
		return nil, err
	}

	first, err := l.snapshot(ctx)
	if err != nil {
		release()
		return nil, err
	}

	r := &Subscriber{events: make(chan *event, maxBehind), lastID: first.id}
	if req.Header.Get("Last-Event-ID") != first.id {
		r.events <- first
	}

	l.mu.Lock()
	defer l.mu.Unlock()

	if !l.running { // stopped while the list was being built
		release()
		return nil, notRunning()
	}

	l.subscribers[r] = struct{}{}
	l.changed() // the list may have changed since the snapshot
	r.unsubscribe = func() {
		l.mu.Lock()
		defer l.mu.Unlock()
		delete(l.subscribers, r)
		release()
	}

	return r, nil
}

func (l *listStreams) isRunning() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.running
}
