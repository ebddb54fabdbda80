package portal

import (
	"context"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"errors"
	"net/http"
	"strconv"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/telemetry"
)

// An event stream as it is served, whatever it shows.

const (
	// maxBehind is how many events may wait for a reader; one that is further behind is dropped.
	maxBehind = 16
	// streamWrite is the time in which a reader must take what is written to it.
	streamWrite = 10 * time.Second
	// streamRetry is the time after which a reader whose stream broke off shall come back.
	streamRetry = time.Second
)

// event is one event in the form in which it is sent.
type event struct {
	id    string
	frame []byte
	// final says that the stream ends with it.
	final bool
}

// reader is one stream.
type reader struct {
	events chan *event // closed with a reader that is too far behind
	// seen is the id of the last event of a stream that this one goes on from.
	seen string
	// of is the resource that it was opened on.
	of types.UID
	// greeted tells that it has got the first event.
	greeted bool
}

// hand hands an event to one of the readers, or drops it when it is too far behind. Their lock is held.
func hand(readers map[*reader]struct{}, r *reader, e *event) {
	select {
	case r.events <- e:
		if e.final {
			delete(readers, r)
		}
	default:
		close(r.events)
		delete(readers, r)
	}
}

// showing is an event with a document. Its id stands for that, and for what else it is told apart by.
func showing(kind, apart string, doc any) *event {
	data, err := json.Marshal(doc)
	if err != nil { // only a document that JSON cannot hold, and ours came from JSON
		data = []byte("{}")
	}
	sum := sha256.Sum256(append([]byte(apart), data...))
	id := base64.RawURLEncoding.EncodeToString(sum[:15])
	return &event{id: id, frame: frame(kind, id, data)}
}

// final is the last event of a stream.
func final(kind string, data any) *event {
	raw, err := json.Marshal(data)
	if err != nil { // two plain types
		raw = []byte("{}")
	}
	return &event{frame: frame(kind, "", raw), final: true}
}

// frame is an event as it is sent. JSON has no line breaks of its own.
func frame(kind, id string, data []byte) []byte {
	out := make([]byte, 0, len(data)+len(kind)+len(id)+32)
	out = append(out, "event: "+kind+"\n"...)
	if id != "" {
		out = append(out, "id: "+id+"\n"...)
	}
	out = append(out, "data: "...)
	out = append(out, data...)
	return append(out, "\n\n"...)
}

// places are the streams that may be open at once.
type places struct {
	most, perCaller int

	mu       sync.Mutex
	open     int
	byCaller map[string]int
}

// take takes a place; the function gives it back.
func (p *places) take(from caller) (release func(), err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	key := from.key()
	switch {
	case p.byCaller[key] >= p.perCaller:
		return nil, later(fault.New(fault.RateLimited, "you have reached the limit of %d open event streams", p.byCaller[key]).
			WithHint("close a stream, or poll instead"), 30*time.Second)
	case p.open >= p.most:
		return nil, later(fault.New(fault.Busy, "the server has reached its limit of %d open event streams", p.open).
			WithHint("poll instead"), 30*time.Second)
	}
	p.open++
	p.byCaller[key]++
	return func() {
		p.mu.Lock()
		defer p.mu.Unlock()
		p.open--
		if p.byCaller[key]--; p.byCaller[key] == 0 {
			delete(p.byCaller, key)
		}
	}, nil
}

// later is a fault with the time after which to try again, in whole seconds; 0 means soon.
func later(f *fault.Fault, after time.Duration) error {
	seconds := max(1, int64((after+time.Second-1)/time.Second))
	return &httpFault{Fault: f, header: http.Header{"Retry-After": {strconv.FormatInt(seconds, 10)}}}
}

// joining opens the stream that a request asks for. The function closes it.
type joining func(context.Context, *http.Request) (from caller, _ *reader, leave func(), err error)

// stream sends a reader its events until one side ends it.
func (s *Server) stream(w http.ResponseWriter, r *http.Request, join joining) {
	from, reader, leave, err := s.joined(r, join)
	if err != nil {
		s.problem(w, r, err)
		return
	}
	defer leave()
	ended := s.metrics.StreamOpened()
	reason := telemetry.StreamGone
	defer func() { ended(reason) }()
	out := &eventWriter{w: w, control: http.NewResponseController(w)}
	w.Header().Set("Content-Type", apitype.EventStreamType)
	w.Header().Set("X-Accel-Buffering", "no") // nginx, and others that follow it, pass each event on at once
	if r.Method == http.MethodHead {
		return
	}
	if !out.write([]byte("retry: " + strconv.FormatInt(streamRetry.Milliseconds(), 10) + "\n\n")) {
		return
	}
	var expiry <-chan time.Time
	if !from.expires.IsZero() {
		timer := time.NewTimer(from.expires.Sub(s.now()))
		defer timer.Stop()
		expiry = timer.C
	}
	beat := time.NewTicker(s.o.Heartbeat)
	defer beat.Stop()
	for {
		select {
		case <-r.Context().Done():
			return
		case <-expiry:
			reason = telemetry.StreamExpired
			out.write(final(apitype.EventEnd, apitype.StreamEnd{Reason: apitype.EndExpired}).frame)
			return
		case <-beat.C:
			if !out.write([]byte(": still here\n\n")) {
				return
			}
		case e, ok := <-reader.events:
			if !ok {
				reason = telemetry.StreamSlow
				out.write(final(apitype.EventEnd, apitype.StreamEnd{Reason: apitype.EndSlow}).frame)
				return
			}
			if !out.write(e.frame) {
				reason = telemetry.StreamSlow
				return
			}
			beat.Reset(s.o.Heartbeat)
			if e.final {
				reason = telemetry.StreamEnded
				return
			}
		}
	}
}

// joined joins in the time that there is for an answer.
func (s *Server) joined(r *http.Request, join joining) (caller, *reader, func(), error) {
	ctx, cancel := context.WithTimeout(r.Context(), s.o.RequestTimeout)
	defer cancel()
	return join(ctx, r)
}

// eventWriter writes to a reader who must take it in time. The server's own limit, which is for a whole answer, does not
// hold for a stream.
type eventWriter struct {
	w       http.ResponseWriter
	control *http.ResponseController
}

// write tells whether the reader is still there.
func (o *eventWriter) write(p []byte) bool {
	if err := o.control.SetWriteDeadline(time.Now().Add(streamWrite)); err != nil && !errors.Is(err, http.ErrNotSupported) {
		return false
	}
	if _, err := o.w.Write(p); err != nil {
		return false
	}
	return o.control.Flush() == nil
}
