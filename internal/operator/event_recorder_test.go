package operator

import (
	"context"
	"log/slog"
	"testing"
	"testing/synctest"
	"time"

	corev1 "k8s.io/api/core/v1"
	eventsv1 "k8s.io/api/events/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
)

// sink is a slow events.EventSink.
type sink struct {
	events.EventSink
	takes time.Duration
	got   chan string
}

func (s sink) Create(ctx context.Context, e *eventsv1.Event) (*eventsv1.Event, error) {
	return e, s.take(ctx, e.Reason)
}

func (s sink) Patch(ctx context.Context, e *eventsv1.Event, _ []byte) (*eventsv1.Event, error) {
	return e, s.take(ctx, "more of "+e.Reason)
}

func (s sink) take(ctx context.Context, what string) error {
	select {
	case <-time.After(s.takes):
		s.got <- what
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

func TestEventRecorder_FlushesOnShutdown(t *testing.T) {
	t.Parallel()
	about := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: "zaentrum", Name: "example"}}
	for name, c := range map[string]struct {
		reported []string // reasons
		takes    time.Duration
		ends     time.Duration // delay before shutdown
		took     time.Duration
		got      int
	}{
		"no events":              {},
		"one in flight":          {reported: []string{"Ready"}, takes: 300 * time.Millisecond, took: 300 * time.Millisecond, got: 1},
		"several":                {reported: []string{"Ready", "Degraded", "Failed"}, takes: 300 * time.Millisecond, took: 300 * time.Millisecond, got: 3},
		"one was sent":           {reported: []string{"Ready"}, takes: 300 * time.Millisecond, ends: time.Minute, got: 1},
		"server hangs":           {reported: []string{"Ready"}, takes: time.Hour, took: drainTimeout},
		"one is only counted":    {reported: []string{"Ready", "Ready", "Ready"}, took: dispatchTimeout, got: 2},
		"one was counted before": {reported: []string{"Ready", "Ready", "Ready"}, ends: time.Minute, got: 2},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) { // fails on leaked goroutines
				s := sink{takes: c.takes, got: make(chan string, 10)}
				o := &eventRecorder{sink: s}
				o.broadcaster = events.NewBroadcaster(o)
				o.EventRecorder = o.broadcaster.NewRecorder(Scheme(), "test")
				stop, err := o.start(slog.New(slog.DiscardHandler))
				if err != nil {
					t.Fatal(err)
				}
				for _, reason := range c.reported {
					synctest.Wait() // the broadcaster may restart a series if it handles equal events concurrently
					o.Eventf(about, nil, corev1.EventTypeNormal, reason, "Reconcile", "note")
				}
				time.Sleep(c.ends)
				begun := time.Now()
				stop()
				if took := time.Since(begun); took < c.took || took > c.took+10*time.Millisecond {
					t.Errorf("shutdown took %s, want %s", took, c.took)
				}
				if len(s.got) != c.got {
					t.Errorf("%d were sent, not %d", len(s.got), c.got)
				}
			})
		})
	}
}
