// Package sse streams addons and the addon list as server-sent events.
package sse

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/api/addons"
	"zaentrum.io/zae/internal/portal/auth"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/portal/viewer"
	"zaentrum.io/zae/internal/telemetry"
)

const (
	// maxBehind is the number of queued events after which a subscriber is dropped.
	maxBehind      = 16
	writeTimeout   = 10 * time.Second
	reconnectDelay = time.Second
)

// Options configures a Hub. See portal.Options for the limits.
type Options struct {
	Addons                    *addons.Service
	Streams, StreamsPerCaller int
	Heartbeat, RequestTimeout time.Duration
	ResyncInterval            time.Duration
	Metrics                   *telemetry.Portal
	Now                       func() time.Time
}

// Hub manages all event streams of one replica.
type Hub struct {
	Options
	open  httpx.ConcurrencyLimiter
	addon *addonStreams
	list  *listStreams
	// stopped is done once Run is, and ends the feeds.
	stopped context.Context
	stop    context.CancelFunc
}

// NewHub returns a Hub, which accepts subscribers only during Run.
func NewHub(o Options) *Hub {
	h := &Hub{Options: o}
	h.stopped, h.stop = context.WithCancel(context.Background())
	h.addon = &addonStreams{hub: h, topics: map[string]*topic{}}
	h.list = &listStreams{hub: h, dirty: make(chan struct{}, 1), subscribers: map[*Subscriber]struct{}{}}
	return h
}

// Run publishes events until ctx is done, then closes all streams. watch is nil outside a cluster.
func (h *Hub) Run(ctx context.Context, watch *cluster.Watch) {
	var group sync.WaitGroup
	if watch != nil {
		group.Go(func() { h.addon.run(ctx, watch) })
	}
	h.list.run(ctx)
	h.stop()
	group.Wait()
}

type event struct {
	id    string
	frame []byte
	final bool // the stream closes after this event
	// redacted returns the frame for viewers. It is nil if the event has no document.
	redacted func() []byte
}

func (e *event) frameFor(to auth.Caller) []byte {
	if to.Viewer && e.redacted != nil {
		return e.redacted()
	}
	return e.frame
}

// Subscriber is an open stream. It must be passed to Serve, which releases it.
type Subscriber struct {
	events      chan *event // closed if the subscriber falls too far behind
	lastID      string      // the last event that the client has
	uid         types.UID   // the addon that it subscribed to
	started     bool        // it has the initial state
	unsubscribe func()
}

// deliver queues an event, or drops the subscriber if its queue is full. The caller must hold the map's lock.
func deliver(subscribers map[*Subscriber]struct{}, r *Subscriber, e *event) {
	select {
	case r.events <- e:
		if e.final {
			delete(subscribers, r)
		}
	default:
		close(r.events)
		delete(subscribers, r)
	}
}

// documentEvent encodes doc. The event id is a hash of salt and doc, so it is the same on every replica.
func documentEvent(kind, salt string, doc any) *event {
	data := encode(doc)
	sum := sha256.Sum256(append([]byte(salt), data...))
	id := base64.RawURLEncoding.EncodeToString(sum[:15])
	redacted := sync.OnceValue(func() []byte { return frame(kind, id, encode(viewer.Redact(doc))) })
	return &event{id: id, frame: frame(kind, id, data), redacted: redacted}
}

func encode(doc any) []byte {
	data, err := json.Marshal(doc)
	if err != nil { // unreachable for API types
		return []byte("{}")
	}
	return data
}

func finalEvent(kind string, data any) *event {
	return &event{frame: frame(kind, "", encode(data)), final: true}
}

// frame formats an event. Compact JSON has no newlines, so one data line is enough.
func frame(kind, id string, data []byte) []byte {
	if id == "" {
		return fmt.Appendf(nil, "event: %s\ndata: %s\n\n", kind, data)
	}
	return fmt.Appendf(nil, "event: %s\nid: %s\ndata: %s\n\n", kind, id, data)
}

func (h *Hub) acquire(from auth.Caller) (release func(), err error) {
	perCaller := httpx.Quota{Key: from.Key(), Max: h.StreamsPerCaller}
	release, full := h.open.Acquire(perCaller, httpx.Quota{Max: h.Streams})
	switch {
	case release != nil:
		return release, nil
	case full == perCaller:
		return nil, httpx.RetryAfter(fault.New(fault.RateLimited, "you have reached the limit of %d open event streams", full.Max).
			WithHint("close a stream, or poll instead"), 30*time.Second)
	}
	return nil, httpx.RetryAfter(fault.New(fault.Busy, "the server has reached its limit of %d open event streams", full.Max).
		WithHint("poll instead"), 30*time.Second)
}

// Serve writes a subscriber's events until the stream ends, the token expires or the client disconnects.
func (h *Hub) Serve(w http.ResponseWriter, r *http.Request, from auth.Caller, sub *Subscriber) {
	defer sub.unsubscribe()

	ended := h.Metrics.StreamOpened()
	reason := telemetry.StreamGone
	defer func() { ended(reason) }()

	out := &eventWriter{w: w, control: http.NewResponseController(w)}
	w.Header().Set("Content-Type", apitype.EventStreamType)
	w.Header().Set("X-Accel-Buffering", "no") // disable buffering in nginx and compatible proxies
	if r.Method == http.MethodHead {
		return
	}
	if !out.write([]byte("retry: " + strconv.FormatInt(reconnectDelay.Milliseconds(), 10) + "\n\n")) {
		return
	}

	var expiry <-chan time.Time
	if !from.Expires.IsZero() {
		expiry = time.After(from.Expires.Sub(h.Now()))
	}

	beat := time.NewTicker(h.Heartbeat)
	defer beat.Stop()

	for {
		select {
		case <-r.Context().Done():
			return
		case <-expiry:
			reason = telemetry.StreamExpired
			out.write(finalEvent(apitype.EventEnd, apitype.StreamEnd{Reason: apitype.EndExpired}).frame)
			return
		case <-beat.C:
			if !out.write([]byte(": still here\n\n")) {
				return
			}
		case e, ok := <-sub.events:
			if !ok {
				reason = telemetry.StreamSlow
				out.write(finalEvent(apitype.EventEnd, apitype.StreamEnd{Reason: apitype.EndSlow}).frame)
				return
			}
			if !out.write(e.frameFor(from)) {
				reason = telemetry.StreamSlow
				return
			}

			beat.Reset(h.Heartbeat)
			if e.final {
				reason = telemetry.StreamEnded
				return
			}
		}
	}
}

// eventWriter replaces the server's whole-response timeout with a per-write timeout.
type eventWriter struct {
	w       http.ResponseWriter
	control *http.ResponseController
}

// write flushes p and reports whether the client is still connected.
func (o *eventWriter) write(p []byte) bool {
	if err := o.control.SetWriteDeadline(time.Now().Add(writeTimeout)); err != nil && !errors.Is(err, http.ErrNotSupported) {
		return false
	}
	if _, err := o.w.Write(p); err != nil {
		return false
	}
	return o.control.Flush() == nil
}
