package portal

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/util/resourceversion"
	"k8s.io/client-go/tools/cache"
	"k8s.io/client-go/util/workqueue"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/store"
)

const (
	// maxPending is how many states of an addon may wait to be written as documents; the latest counts.
	maxPending = 16
	// sweepEvery is the pause between two looks at what no event tells: what another replica wrote to the registry.
	sweepEvery = 2 * time.Second
)

// streams are the event streams that are open. Each change of an addon is made into a document once, however many
// streams show it, and by one goroutine; a stream that does not keep up is dropped.
type streams struct {
	s     *Server
	queue workqueue.TypedInterface[string] // names of topics that have something to do

	// places are those of every stream, whatever it shows.
	places *places

	mu      sync.Mutex
	watched *addonWatch // nil while Run does not run
	topics  map[string]*topic
}

// topic is one addon that is streamed.
type topic struct {
	readers map[*reader]struct{}
	// pending are states of the resource that no document was made of yet; the last one is the newest known.
	pending []state
	// shown is the state that last was made from, and last the event with it; nil before the first.
	shown *v1alpha1.ZaentrumAddon
	last  *event
	with  registration
	// stale asks for another look at the registry.
	stale bool
	// absent counts the sweeps in a row that did not find the resource among those watched.
	absent int
}

// state is a resource as it was at one moment, or the moment at which it was gone.
type state struct {
	addon *v1alpha1.ZaentrumAddon
	gone  bool
}

func newStreams(s *Server) *streams {
	places := &places{most: s.o.Streams, perCaller: s.o.StreamsPerCaller, byCaller: map[string]int{}}
	return &streams{s: s, places: places, topics: map[string]*topic{}}
}

// follow makes the streams show what a watch sees.
func (b *streams) follow(w *addonWatch) error {
	_, err := w.AddEventHandler(cache.ResourceEventHandlerFuncs{
		AddFunc:    func(object any) { b.seen(object, false) },
		UpdateFunc: func(_, object any) { b.seen(object, false) },
		DeleteFunc: func(object any) {
			if last, ok := object.(cache.DeletedFinalStateUnknown); ok {
				object = last.Obj
			}
			b.seen(object, true)
		},
	})
	if err != nil {
		return fmt.Errorf("watch addons: %w", err)
	}
	return nil
}

// run makes documents of what is seen, until ctx ends; then all streams end.
func (b *streams) run(ctx context.Context, w *addonWatch) {
	queue := workqueue.NewTyped[string]()
	b.mu.Lock()
	b.watched, b.queue = w, queue
	b.mu.Unlock()
	var group sync.WaitGroup
	group.Go(func() {
		for {
			name, end := queue.Get()
			if end {
				return
			}
			b.work(ctx, name)
			queue.Done(name)
		}
	})
	tick := time.NewTicker(sweepEvery)
	defer tick.Stop()
	for ctx.Err() == nil {
		select {
		case <-ctx.Done():
		case <-tick.C:
			b.sweep(ctx)
		}
	}
	b.mu.Lock()
	b.watched, b.queue = nil, nil
	end := final(apitype.EventEnd, apitype.StreamEnd{Reason: apitype.EndShutdown})
	for name, t := range b.topics {
		for r := range t.readers {
			t.send(r, end)
		}
		delete(b.topics, name)
	}
	b.mu.Unlock()
	queue.ShutDown()
	group.Wait()
}

// wake has the worker look at a topic. The lock is held.
func (b *streams) wake(name string) {
	if b.queue != nil {
		b.queue.Add(name)
	}
}

// seen takes what the watch sees.
func (b *streams) seen(object any, gone bool) {
	b.s.listed.changed()
	if addon, ok := object.(*v1alpha1.ZaentrumAddon); ok {
		b.mu.Lock()
		defer b.mu.Unlock()
		if t := b.topics[addon.Name]; t != nil {
			t.take(state{addon, gone})
			b.wake(addon.Name)
		}
	}
}

// take takes a state that is newer than those it has: a watch may be behind what a stream was opened with.
func (t *topic) take(now state) {
	newest := t.shown
	if n := len(t.pending); n > 0 {
		newest = t.pending[n-1].addon
	}
	if newest != nil {
		// A deletion has a version of its own, unless the watch has missed it: then it has that of the last state seen.
		order, err := resourceversion.CompareResourceVersion(now.addon.ResourceVersion, newest.ResourceVersion)
		if err == nil && (order < 0 && now.addon.UID != newest.UID || order <= 0 && !now.gone) {
			return
		}
	}
	if len(t.pending) >= maxPending {
		t.pending = slices.Delete(t.pending, 0, 1)
	}
	t.pending = append(t.pending, now)
}

// registryChanged takes that this replica wrote about an addon to the registry.
func (b *streams) registryChanged(name string) {
	b.s.listed.changed()
	b.mu.Lock()
	defer b.mu.Unlock()
	if t := b.topics[name]; t != nil {
		t.stale = true
		b.wake(name)
	}
}

// sweep looks at what no event tells: what other replicas wrote to the registry, and a resource that was gone before the
// watch had seen it.
func (b *streams) sweep(ctx context.Context) {
	b.mu.Lock()
	quiet := len(b.topics) == 0
	b.mu.Unlock()
	if quiet {
		return
	}
	sources, failures, err := b.registrations(ctx)
	if err != nil {
		return // what was shown stays; the next sweep asks again
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	for name, t := range b.topics {
		now := registration{is: sources[name] == store.SourceChart, failure: failures[name].Message}
		if t.last != nil && now != t.with {
			t.stale = true
		}
		if addon, err := b.watched.get(name); err == nil && addon == nil {
			t.absent++
		} else {
			t.absent = 0
		}
		if t.stale || t.absent > 1 || t.last == nil {
			b.wake(name)
		}
	}
}

func (b *streams) registrations(ctx context.Context) (map[string]store.Source, map[string]store.Failure, error) {
	ctx, cancel := context.WithTimeout(ctx, b.s.o.RequestTimeout)
	defer cancel()
	sources, err := b.s.o.Registry.Sources(ctx)
	if err != nil {
		return nil, nil, err
	}
	failures, err := b.s.o.Registry.Failures(ctx)
	return sources, failures, err
}

// work makes events of everything that a topic has to show.
func (b *streams) work(ctx context.Context, name string) {
	ctx, cancel := context.WithTimeout(ctx, b.s.o.RequestTimeout)
	defer cancel()
	b.mu.Lock()
	t := b.topics[name]
	lost := t != nil && t.absent > 1 && len(t.pending) == 0
	b.mu.Unlock()
	if t == nil {
		return
	}
	if lost {
		b.findLost(ctx, name, t)
	}
	// The registry is read before the states are taken: what is written to it meanwhile asks for another look.
	b.mu.Lock()
	t.stale = false
	b.mu.Unlock()
	with, err := b.s.registrationOf(ctx, name)
	if err != nil {
		return // the sweep asks again
	}
	b.mu.Lock()
	pending, shown := t.pending, t.shown
	t.pending = nil
	if len(pending) == 0 && shown != nil {
		pending = []state{{addon: shown}}
	}
	b.mu.Unlock()
	for _, now := range pending {
		e := render(now.addon, with)
		b.mu.Lock()
		t.show(now, e, with)
		b.mu.Unlock()
	}
	b.mu.Lock()
	t.greet(func(*reader) bool { return true })
	b.mu.Unlock()
}

// findLost asks the cluster about a resource that the watch does not have.
func (b *streams) findLost(ctx context.Context, name string, t *topic) {
	r, err := b.s.read(ctx, name)
	b.mu.Lock()
	defer b.mu.Unlock()
	t.absent = 0
	switch {
	case err == nil:
		t.take(state{addon: &r.addon})
	case fault.CodeOf(err) == fault.NotFound && t.shown != nil:
		t.pending = append(t.pending, state{addon: t.shown, gone: true})
	}
}

// show sends a state to the readers. One of another resource than before ends the streams of that one. The lock is held.
func (t *topic) show(now state, e *event, with registration) {
	if t.shown != nil && (t.shown.UID != now.addon.UID || now.gone) {
		// Who came last has not got the state before, unless that is of another resource than the one it came for.
		t.greet(func(r *reader) bool { return r.of == t.shown.UID })
		t.end(final(apitype.EventDeleted, apitype.Deleted{Name: t.shown.Name}))
	}
	if now.gone {
		t.shown, t.last = nil, nil
		return
	}
	if t.last != nil && t.last.id == e.id {
		t.shown, t.with = now.addon, with
		return
	}
	t.shown, t.last, t.with = now.addon, e, with
	for r := range t.readers {
		if r.greeted {
			t.send(r, e)
		}
	}
}

// greet sends the last event to those of some who have got none, unless they have it from a stream before. The lock is held.
func (t *topic) greet(some func(*reader) bool) {
	if t.last == nil {
		return
	}
	for r := range t.readers {
		if !r.greeted && some(r) {
			r.greeted = true
			if r.seen != t.last.id {
				t.send(r, t.last)
			}
		}
	}
}

// end sends the last event of the streams that show something. The lock is held.
func (t *topic) end(e *event) {
	for r := range t.readers {
		if r.greeted {
			t.send(r, e)
		}
	}
}

// send hands an event to a reader of the topic. The lock is held.
func (t *topic) send(r *reader, e *event) { hand(t.readers, r, e) }

// render makes the event that shows an addon. Its id stands for what it shows, on every replica.
func render(a *v1alpha1.ZaentrumAddon, with registration) *event {
	doc, err := chartDocument(a, with)
	if err != nil { // values that are none: the resource is shown without them
		doc.Message = err.Error()
	}
	return showing(apitype.EventAddon, string(a.UID), doc)
}

// ready waits until the first list of addons is complete.
func (b *streams) ready(ctx context.Context) bool {
	b.mu.Lock()
	watched := b.watched
	b.mu.Unlock()
	return watched != nil && cache.WaitForCacheSync(ctx.Done(), watched.HasSynced)
}

// join opens a stream of an addon, which was just read. The function closes it.
func (b *streams) join(from caller, live *v1alpha1.ZaentrumAddon, seen string) (*reader, func(), error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.watched == nil {
		return nil, nil, notWatched()
	}
	release, err := b.places.take(from)
	if err != nil {
		return nil, nil, err
	}
	t := b.topics[live.Name]
	if t == nil {
		t = &topic{readers: map[*reader]struct{}{}}
		b.topics[live.Name] = t
	}
	r := &reader{events: make(chan *event, maxBehind), seen: seen, of: live.UID}
	t.readers[r] = struct{}{}
	t.take(state{addon: live})
	// The watch may have told of a newer one since that was read, when nobody listened.
	if known, err := b.watched.get(live.Name); err == nil && known != nil {
		t.take(state{addon: known})
	}
	b.wake(live.Name)
	return r, func() {
		b.mu.Lock()
		defer b.mu.Unlock()
		delete(t.readers, r)
		if len(t.readers) == 0 && b.topics[live.Name] == t {
			delete(b.topics, live.Name)
		}
		release()
	}, nil
}

func notWatched() error {
	return later(fault.New(fault.Busy, "event streams are unavailable while portal-api is starting or stopping"), 0)
}

// chartEvents answers GET /api/portal/addon-charts/{name}/events.
func (s *Server) chartEvents(w http.ResponseWriter, r *http.Request) {
	s.stream(w, r, s.joinEvents)
}

// joinEvents opens a stream of an addon.
func (s *Server) joinEvents(ctx context.Context, r *http.Request) (from caller, _ *reader, leave func(), err error) {
	if from, err = s.admit(ctx, chartAdmin, r); err != nil {
		return from, nil, nil, err
	}
	name := r.PathValue("name")
	if !possibleName(name) {
		return from, nil, nil, noAddon(name)
	}
	live, err := s.read(ctx, name)
	if err != nil {
		return from, nil, nil, err
	}
	if !s.streams.ready(ctx) {
		return from, nil, nil, later(fault.New(fault.Busy, "the addon cache has not synced yet"), 0)
	}
	reader, leave, err := s.streams.join(from, &live.addon, r.Header.Get("Last-Event-ID"))
	return from, reader, leave, err
}

// noting is the registry, with a word on each write about an addon.
type noting struct {
	store.Store
	changed func(name string)
}

// Register writes an addon's rows.
func (n *noting) Register(ctx context.Context, r store.Registration) error {
	err := n.Store.Register(ctx, r)
	if err == nil {
		n.changed(r.Manifest.Service)
	}
	return err
}

// Remove removes an addon's rows.
func (n *noting) Remove(ctx context.Context, key string, source store.Source) ([]string, error) {
	removed, err := n.Store.Remove(ctx, key, source)
	n.changed(key)
	return removed, err
}

// Fail keeps why an addon could not be registered.
func (n *noting) Fail(ctx context.Context, key, message string, at time.Time) error {
	err := n.Store.Fail(ctx, key, message, at)
	n.changed(key)
	return err
}

// Clear forgets an addon's failure.
func (n *noting) Clear(ctx context.Context, key string) error {
	err := n.Store.Clear(ctx, key)
	n.changed(key)
	return err
}
