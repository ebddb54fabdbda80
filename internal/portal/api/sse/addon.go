package sse

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/util/resourceversion"
	"k8s.io/client-go/util/workqueue"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/base/async"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/api/addons"
	"zaentrum.io/zae/internal/portal/auth"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/portal/httpx"
)

// maxPending limits the unpublished states per addon. The oldest are dropped first.
const maxPending = 16

// addonStreams publishes per-addon streams. One worker encodes each change once for all subscribers.
type addonStreams struct {
	hub   *Hub
	queue workqueue.TypedInterface[string] // names of topics to process

	mu       sync.Mutex
	informer *cluster.Watch // nil unless running
	topics   map[string]*topic
}

// topic holds the subscribers of one addon. Its methods require addonStreams.mu.
type topic struct {
	subscribers map[*Subscriber]struct{}
	// pending holds unpublished states, oldest first.
	pending []state
	// current and last are the most recently published state and its event, or nil.
	current      *v1alpha1.ZaentrumAddon
	last         *event
	registration addons.Registration
	// stale is set when the registration must be read again.
	stale bool
	// absent counts consecutive resyncs that did not find the addon in the cache.
	absent int
	// recheck is the timer of checkAgain, which only the worker uses.
	recheck *time.Timer
}

type state struct {
	addon   *v1alpha1.ZaentrumAddon
	deleted bool
}

// run publishes changes until ctx is done, then closes all streams.
func (s *addonStreams) run(ctx context.Context, w *cluster.Watch) {
	queue := workqueue.NewTyped[string]()
	s.mu.Lock()
	s.informer, s.queue = w, queue
	s.mu.Unlock()

	var group sync.WaitGroup
	group.Go(func() {
		for {
			name, end := queue.Get()
			if end {
				return
			}
			s.process(ctx, name)
			queue.Done(name)
		}
	})

	for async.Sleep(ctx, s.hub.ResyncInterval) {
		s.resync(ctx)
	}

	s.mu.Lock()
	s.informer, s.queue = nil, nil
	end := finalEvent(apitype.EventEnd, apitype.StreamEnd{Reason: apitype.EndShutdown})
	for name, t := range s.topics {
		for r := range t.subscribers {
			deliver(t.subscribers, r, end)
		}
		delete(s.topics, name)
	}

	s.mu.Unlock()
	queue.ShutDown()
	group.Wait()
}

// enqueue requires s.mu.
func (s *addonStreams) enqueue(name string) {
	if s.queue != nil {
		s.queue.Add(name)
	}
}

// AddonChanged must be the handler of the watch that is passed to Run.
func (h *Hub) AddonChanged(before, after *v1alpha1.ZaentrumAddon) {
	h.list.changed()
	s, addon := h.addon, cmp.Or(after, before)
	s.mu.Lock()
	defer s.mu.Unlock()
	if t := s.topics[addon.Name]; t != nil {
		t.push(state{addon, after == nil})
		s.enqueue(addon.Name)
	}
}

// push queues a state unless a newer one is known. The informer may lag behind the read that opened a stream.
func (t *topic) push(next state) {
	newest := t.current
	if n := len(t.pending); n > 0 {
		newest = t.pending[n-1].addon
	}
	if newest != nil {
		// A deletion normally has a newer resourceVersion, but a tombstone repeats the last one seen.
		order, err := resourceversion.CompareResourceVersion(next.addon.ResourceVersion, newest.ResourceVersion)
		if err == nil && ((order < 0 && next.addon.UID != newest.UID) || (order <= 0 && !next.deleted)) {
			return
		}
	}
	if len(t.pending) >= maxPending {
		t.pending = slices.Delete(t.pending, 0, 1)
	}
	t.pending = append(t.pending, next)
}

// storeChanged is called after this replica changes an addon's registration.
func (s *addonStreams) storeChanged(name string) {
	s.hub.list.changed()
	s.mu.Lock()
	defer s.mu.Unlock()
	if t := s.topics[name]; t != nil {
		t.stale = true
		s.enqueue(name)
	}
}

// resync detects changes that produce no event: other replicas' database writes, and addons deleted before the informer
// saw them.
func (s *addonStreams) resync(ctx context.Context) {
	s.mu.Lock()
	quiet := len(s.topics) == 0
	s.mu.Unlock()
	if quiet {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, s.hub.RequestTimeout)
	defer cancel()
	registrationOf, err := s.hub.Addons.Registrations(ctx)
	if err != nil {
		return // the next resync retries
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	for name, t := range s.topics {
		if t.last != nil && registrationOf(name) != t.registration {
			t.stale = true
		}
		if s.informer.Get(name) == nil {
			t.absent++
		} else {
			t.absent = 0
		}
		if t.stale || t.absent > 1 || t.last == nil {
			s.enqueue(name)
		}
	}
}

// process publishes a topic's pending states.
func (s *addonStreams) process(ctx context.Context, name string) {
	ctx, cancel := context.WithTimeout(ctx, s.hub.RequestTimeout)
	defer cancel()

	s.mu.Lock()
	t := s.topics[name]
	lost := t != nil && t.absent > 1 && len(t.pending) == 0
	s.mu.Unlock()
	if t == nil {
		return
	}
	if lost {
		s.refetch(ctx, name, t)
	}

	// Clear the flag before reading the database, so that a concurrent write triggers another pass.
	s.mu.Lock()
	t.stale = false
	s.mu.Unlock()

	reg, err := s.hub.Addons.RegistrationOf(ctx, name)
	if err != nil {
		return // the next resync retries
	}

	s.mu.Lock()
	pending, current := t.pending, t.current
	t.pending = nil
	if len(pending) == 0 && current != nil {
		pending = []state{{addon: current}}
	}

	s.mu.Unlock()
	for _, next := range pending {
		draining := !next.deleted && s.hub.Addons.Cluster.Endpoints.Draining(ctx, next.addon)
		if draining {
			s.checkAgain(name, t)
		}
		e := addonEvent(next.addon, reg, draining)
		s.mu.Lock()
		t.publish(next, e, reg)
		s.mu.Unlock()
	}

	s.mu.Lock()
	t.sendInitial(func(*Subscriber) bool { return true })
	s.mu.Unlock()
}

// checkAgain processes a topic once more after cluster.DrainPoll.
func (s *addonStreams) checkAgain(name string, t *topic) {
	if t.recheck != nil {
		t.recheck.Stop()
	}
	t.recheck = time.AfterFunc(cluster.DrainPoll, func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.enqueue(name)
	})
}

// refetch queries the Kubernetes API server for an addon that is missing from the cache.
func (s *addonStreams) refetch(ctx context.Context, name string, t *topic) {
	r, err := s.hub.Addons.Cluster.Get(ctx, name)
	s.mu.Lock()
	defer s.mu.Unlock()
	t.absent = 0
	switch {
	case err == nil:
		t.push(state{addon: &r.Addon})
	case fault.CodeOf(err) == fault.NotFound && t.current != nil:
		t.pending = append(t.pending, state{addon: t.current, deleted: true})
	}
}

// publish sends a state to the subscribers. If the addon was deleted or recreated, it closes the old one's streams.
func (t *topic) publish(next state, e *event, reg addons.Registration) {
	if t.current != nil && (t.current.UID != next.addon.UID || next.deleted) {
		// New subscribers of the old addon get its last state before the deletion.
		t.sendInitial(func(r *Subscriber) bool { return r.uid == t.current.UID })
		t.end(finalEvent(apitype.EventDeleted, apitype.Deleted{Name: t.current.Name}))
	}
	if next.deleted {
		t.current, t.last = nil, nil
		return
	}
	if t.last != nil && t.last.id == e.id {
		t.current, t.registration = next.addon, reg
		return
	}
	t.current, t.last, t.registration = next.addon, e, reg
	for r := range t.subscribers {
		if r.started {
			deliver(t.subscribers, r, e)
		}
	}
}

// sendInitial sends the last event to matching new subscribers, unless their Last-Event-ID shows they have it.
func (t *topic) sendInitial(match func(*Subscriber) bool) {
	if t.last == nil {
		return
	}
	for r := range t.subscribers {
		if !r.started && match(r) {
			r.started = true
			if r.lastID != t.last.id {
				deliver(t.subscribers, r, t.last)
			}
		}
	}
}

// end sends a final event to the subscribers that already have the initial state.
func (t *topic) end(e *event) {
	for r := range t.subscribers {
		if r.started {
			deliver(t.subscribers, r, e)
		}
	}
}

func addonEvent(a *v1alpha1.ZaentrumAddon, reg addons.Registration, draining bool) *event {
	doc, err := addons.Document(a, reg)
	if err != nil { // publish the addon without its undecodable values
		doc.Message = err.Error()
		doc.MessageRoutine = false
	}
	if draining {
		addons.MarkDraining(&doc)
	}
	return documentEvent(apitype.EventAddon, string(a.UID), doc)
}

func (s *addonStreams) waitForSync(ctx context.Context) bool {
	s.mu.Lock()
	informer := s.informer
	s.mu.Unlock()
	return informer != nil && informer.WaitForSync(ctx)
}

func (s *addonStreams) subscribe(from auth.Caller, live *v1alpha1.ZaentrumAddon, lastID string) (*Subscriber, error) {
	s.mu.Lock()
	defer s.mu.Unlock()

	if s.informer == nil {
		return nil, notRunning()
	}

	release, err := s.hub.acquire(from)
	if err != nil {
		return nil, err
	}

	t := s.topics[live.Name]
	if t == nil {
		t = &topic{subscribers: map[*Subscriber]struct{}{}}
		s.topics[live.Name] = t
	}

	r := &Subscriber{events: make(chan *event, maxBehind), lastID: lastID, uid: live.UID}
	t.subscribers[r] = struct{}{}
	t.push(state{addon: live})

	// The informer may have delivered a newer state after live was read but before the topic existed.
	if known := s.informer.Get(live.Name); known != nil {
		t.push(state{addon: known})
	}

	s.enqueue(live.Name)
	r.unsubscribe = func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		delete(t.subscribers, r)
		if len(t.subscribers) == 0 && s.topics[live.Name] == t {
			delete(s.topics, live.Name)
		}
		release()
	}

	return r, nil
}

func notRunning() error {
	return httpx.RetryAfter(fault.New(fault.Busy, "event streams are unavailable while portal-api is starting or stopping"), 0)
}

// SubscribeAddon opens the stream for GET /api/portal/addon-charts/{name}/events.
func (h *Hub) SubscribeAddon(ctx context.Context, r *http.Request, from auth.Caller) (*Subscriber, error) {
	name := r.PathValue("name")
	if !httpx.ValidName(name) {
		return nil, httpx.AddonNotFound(name)
	}
	live, err := h.Addons.Cluster.Get(ctx, name)
	if err != nil {
		return nil, err
	}
	if !h.addon.waitForSync(ctx) {
		return nil, httpx.RetryAfter(fault.New(fault.Busy, "the addon cache has not synced yet"), 0)
	}
	return h.addon.subscribe(from, &live.Addon, r.Header.Get("Last-Event-ID"))
}
