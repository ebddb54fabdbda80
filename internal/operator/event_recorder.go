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

// dispatchTimeout is how long to wait for a recorded event to reach the sink. Events that only increment a series never
// reach it.
const dispatchTimeout = time.Second

// eventRecorder flushes pending events on shutdown. The manager's recorder drops them, and the next leader would not
// record them again. It acts as its own events.EventSink to count the events in flight.
type eventRecorder struct {
	events.EventRecorder
	sink        events.EventSink
	broadcaster events.EventBroadcaster

	mu           sync.Mutex
	lastRecorded time.Time
	waiting      int // recorded, but not yet passed to the sink
	sending      int
}

func newEventRecorder(cluster *rest.Config, source string) (*eventRecorder, error) {
	c, err := eventsclient.NewForConfig(cluster)
	if err != nil {
		return nil, err
	}
	o := &eventRecorder{sink: &events.EventSinkImpl{Interface: c}}
	o.broadcaster = events.NewBroadcaster(o)
	o.EventRecorder = o.broadcaster.NewRecorder(Scheme(), source)
	return o, nil
}

// start sends events in the background and logs failures. The returned function flushes pending events and stops
// sending.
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

func (o *eventRecorder) Eventf(regarding, related runtime.Object, kind, reason, action, note string, args ...any) {
	o.mu.Lock()
	o.lastRecorded = time.Now()
	o.waiting++
	o.mu.Unlock()
	o.EventRecorder.Eventf(regarding, related, kind, reason, action, note, args...)
}

func (o *eventRecorder) Create(ctx context.Context, e *eventsv1.Event) (*eventsv1.Event, error) {
	defer o.send()()
	return o.sink.Create(ctx, e)
}

func (o *eventRecorder) Update(ctx context.Context, e *eventsv1.Event) (*eventsv1.Event, error) {
	defer o.send()()
	return o.sink.Update(ctx, e)
}

func (o *eventRecorder) Patch(ctx context.Context, e *eventsv1.Event, patch []byte) (*eventsv1.Event, error) {
	defer o.send()()
	return o.sink.Patch(ctx, e, patch)
}

func (o *eventRecorder) send() (sent func()) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.waiting = max(o.waiting-1, 0) // retries were never counted as waiting
	o.sending++
	return func() {
		o.mu.Lock()
		defer o.mu.Unlock()
		o.sending--
	}
}

// flush waits up to drainTimeout for pending events.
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
