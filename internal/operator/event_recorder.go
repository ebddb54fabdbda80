package operator

import (
	"context"
	"log/slog"
	"sync"
	"time"

	"github.com/go-logr/logr"
	eventsv1 "k8s.io/api/events/v1"
	"k8s.io/apimachinery/pkg/runtime"
	eventsclient "k8s.io/client-go/kubernetes/typed/events/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/events"
)

// dispatchTimeout is how long after an event was told it may be about to be sent. Some are never sent: those that only add to
// the count of a series.
const dispatchTimeout = time.Second

// eventRecorder sends the events about addons, and knows which of them are on their way. They are sent in the background, and the
// manager's own recorder drops at its end what is not sent yet: just the events that say how far this operator came, which
// the next one has no reason to tell.
type eventRecorder struct {
	events.EventRecorder
	sink        events.EventSink
	broadcaster events.EventBroadcaster

	mu           sync.Mutex
	lastRecorded time.Time // when the last one was told
	waiting      int       // told, and not sent yet, or never
	sending      int
}

func newEventRecorder(cluster *rest.Config) (*eventRecorder, error) {
	c, err := eventsclient.NewForConfig(cluster)
	if err != nil {
		return nil, err
	}
	o := &eventRecorder{sink: &events.EventSinkImpl{Interface: c}}
	o.broadcaster = events.NewBroadcaster(o)
	o.EventRecorder = o.broadcaster.NewRecorder(Scheme(), "zae-operator")
	return o, nil
}

// start sends events until what it answers with is called, which waits for those that are on their way. What cannot be sent
// is logged.
func (o *eventRecorder) start(log *slog.Logger) (stop func(), err error) {
	ctx, cancel := context.WithCancel(logr.NewContextWithSlogLogger(context.Background(), log))
	if err := o.broadcaster.StartRecordingToSinkWithContext(ctx); err != nil {
		cancel()
		return nil, err
	}
	return func() {
		o.flush()
		cancel()
		o.broadcaster.Shutdown()
	}, nil
}

// Eventf tells an event.
func (o *eventRecorder) Eventf(regarding, related runtime.Object, kind, reason, action, note string, args ...any) {
	o.mu.Lock()
	o.lastRecorded = time.Now()
	o.waiting++
	o.mu.Unlock()
	o.EventRecorder.Eventf(regarding, related, kind, reason, action, note, args...)
}

// Create sends an event.
func (o *eventRecorder) Create(ctx context.Context, e *eventsv1.Event) (*eventsv1.Event, error) {
	defer o.send()()
	return o.sink.Create(ctx, e)
}

// Update is part of an events.EventSink, and nobody's.
func (o *eventRecorder) Update(ctx context.Context, e *eventsv1.Event) (*eventsv1.Event, error) {
	defer o.send()()
	return o.sink.Update(ctx, e)
}

// Patch makes an event a series.
func (o *eventRecorder) Patch(ctx context.Context, e *eventsv1.Event, patch []byte) (*eventsv1.Event, error) {
	defer o.send()()
	return o.sink.Patch(ctx, e, patch)
}

func (o *eventRecorder) send() (sent func()) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.waiting = max(o.waiting-1, 0) // one that is tried again does not wait
	o.sending++
	return func() {
		o.mu.Lock()
		defer o.mu.Unlock()
		o.sending--
	}
}

// flush waits until what was told is sent, for no longer than finishWithin.
func (o *eventRecorder) flush() {
	tick := time.NewTicker(5 * time.Millisecond)
	defer tick.Stop()
	for begun := time.Now(); !o.empty() && time.Since(begun) < drainTimeout; {
		<-tick.C
	}
}

func (o *eventRecorder) empty() bool {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.sending == 0 && (o.waiting == 0 || time.Since(o.lastRecorded) >= dispatchTimeout)
}
