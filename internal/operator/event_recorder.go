package operator

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"math/bits"
	"os"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	eventsv1 "k8s.io/api/events/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	eventsclient "k8s.io/client-go/kubernetes/typed/events/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/events"
	recordutil "k8s.io/client-go/tools/record/util"
	"k8s.io/client-go/tools/reference"

	"zaentrum.io/zae/internal/base/async"
	"zaentrum.io/zae/internal/base/display"
)

const (
	// maxEventNote is the API's limit on an event's note.
	maxEventNote = 1024
	// seriesGap is the pause after which an identical event starts a new series.
	seriesGap = 6 * time.Minute
	// These apply while the API server is unreachable.
	eventAttempts   = 12
	eventRetryDelay = 10 * time.Second
)

// eventRecorder records events, and only ever creates them. client-go's recorder merges events that differ in their notes,
// needs the permission to patch them, and drops pending ones on shutdown, which the next leader would not record again.
type eventRecorder struct {
	create           func(context.Context, *eventsv1.Event) (*eventsv1.Event, error)
	scheme           *runtime.Scheme
	source, instance string
	log              *slog.Logger

	ctx     context.Context // of the requests, which outlive the reconciles that cause them
	cancel  context.CancelFunc
	sending sync.WaitGroup

	mu       sync.Mutex
	stopped  bool
	lastName int64 // keeps the names of simultaneous events apart
	series   map[eventKey]eventSeries
}

// eventKey is equal for identical events.
type eventKey struct {
	regarding, related         corev1.ObjectReference
	kind, reason, action, note string
}

type eventSeries struct {
	first, last time.Time
	count       int32
}

func newEventRecorder(cluster *rest.Config, source string, log *slog.Logger) (*eventRecorder, error) {
	c, err := eventsclient.NewForConfig(cluster)
	if err != nil {
		return nil, err
	}
	return recorderFor(&events.EventSinkImpl{Interface: c}, source, log), nil
}

func recorderFor(sink events.EventSink, source string, log *slog.Logger) *eventRecorder {
	host, _ := os.Hostname() // it only tells replicas apart
	ctx, cancel := context.WithCancel(context.Background())
	return &eventRecorder{
		create:   sink.Create,
		scheme:   Scheme(),
		source:   source,
		instance: source + "-" + host,
		log:      log,
		ctx:      ctx,
		cancel:   cancel,
		series:   map[eventKey]eventSeries{},
	}
}

// Eventf implements events.EventRecorder. It sends the event in the background.
func (r *eventRecorder) Eventf(regarding, related runtime.Object, kind, reason, action, note string, args ...any) {
	about, err := reference.GetReference(r.scheme, regarding)
	if err != nil {
		r.log.Error("cannot record an event", "event", reason, "reason", err.Error())
		return
	}

	event := &eventsv1.Event{
		Namespace:           cmp.Or(about.Namespace, metav1.NamespaceDefault),
		ReportingController: r.source,
		ReportingInstance:   r.instance,
		Regarding:           *about,
		Type:                kind,
		Reason:              reason,
		Action:              action,
		Note:                display.Fit(fmt.Sprintf(note, args...), maxEventNote),
	}
	if related != nil {
		event.Related, _ = reference.GetReference(r.scheme, related) // the event is complete without it
	}

	r.mu.Lock()
	defer r.mu.Unlock()
	if r.stopped {
		return
	}

	now := time.Now()
	series := r.count(event, now)
	if bits.OnesCount32(uint32(series.count)) != 1 { // only the 1st, 2nd, 4th, 8th and so on, so that a retry loop causes no flood
		return
	}
	if series.count > 1 {
		event.Series = &eventsv1.EventSeries{Count: series.count, LastObservedTime: metav1.NewMicroTime(now)}
	}

	r.lastName = max(r.lastName+1, now.UnixNano())
	event.Name = recordutil.GenerateEventName(about.Name, r.lastName)
	event.EventTime = metav1.NewMicroTime(series.first)
	r.sending.Go(func() { r.send(event) })
}

// count adds an event to the series of identical ones, and returns that series. The caller holds the lock.
func (r *eventRecorder) count(e *eventsv1.Event, now time.Time) eventSeries {
	maps.DeleteFunc(r.series, func(_ eventKey, s eventSeries) bool { return now.Sub(s.last) > seriesGap })

	key := eventKey{regarding: e.Regarding, kind: e.Type, reason: e.Reason, action: e.Action, note: e.Note}
	if e.Related != nil {
		key.related = *e.Related
	}

	series, found := r.series[key]
	if !found {
		series.first = now
	}
	series.last = now
	series.count++
	r.series[key] = series
	return series
}

// send creates an event, and retries unless the API server has answered.
func (r *eventRecorder) send(event *eventsv1.Event) {
	for attempt := 1; ; attempt++ {
		_, err := r.create(r.ctx, event)
		superfluous := apierrors.IsAlreadyExists(err) || apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause)
		if err == nil || superfluous {
			return
		}

		_, refused := errors.AsType[*apierrors.StatusError](err)
		if refused || attempt == eventAttempts {
			r.log.Error("cannot record an event", "event", event.Reason, "reason", err.Error())
			return
		}
		if !async.Sleep(r.ctx, eventRetryDelay) {
			return
		}
	}
}

// stop waits up to drainTimeout for the pending events. Later ones are dropped.
func (r *eventRecorder) stop() {
	r.mu.Lock()
	r.stopped = true
	r.mu.Unlock()

	defer r.cancel()
	timeout := time.AfterFunc(drainTimeout, r.cancel)
	defer timeout.Stop()
	r.sending.Wait()
}
