package operator

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	corev1 "k8s.io/api/core/v1"
	eventsv1 "k8s.io/api/events/v1"
	"k8s.io/client-go/tools/events"
)

// sink is a slow events.EventSink. Like the shipped Role, it allows only Create.
type sink struct {
	events.EventSink
	takes    time.Duration
	failures int // requests that get no response

	mu    sync.Mutex
	notes map[string]string // by the event's name
}

func (s *sink) Create(ctx context.Context, e *eventsv1.Event) (*eventsv1.Event, error) {
	select {
	case <-time.After(s.takes):
	case <-ctx.Done():
		return nil, ctx.Err()
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	if s.failures > 0 {
		s.failures--
		return nil, errors.New("connection refused")
	}
	if s.notes == nil {
		s.notes = map[string]string{}
	}
	s.notes[e.Name] = e.Note
	if e.Series != nil {
		s.notes[e.Name] += fmt.Sprintf(" (%d times)", e.Series.Count)
	}
	return e, nil
}

// record records events that differ only in their notes, and returns the recorder.
func (s *sink) record(notes ...string) *eventRecorder {
	about := &corev1.ConfigMap{Namespace: "zaentrum", Name: "example"}
	r := recorderFor(s, "test", slog.New(slog.DiscardHandler))
	for _, note := range notes {
		r.Eventf(about, nil, corev1.EventTypeNormal, "DataDeleted", "Reconcile", "%s", note)
	}
	return r
}

func TestEventRecorder_FlushesOnShutdown(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		notes    []string
		takes    time.Duration
		failures int
		ends     time.Duration // delay before shutdown
		took     time.Duration
		got      int
	}{
		"no events":           {},
		"one in flight":       {notes: []string{"a"}, takes: 300 * time.Millisecond, took: 300 * time.Millisecond, got: 1},
		"several":             {notes: []string{"a", "b", "c"}, takes: 300 * time.Millisecond, took: 300 * time.Millisecond, got: 3},
		"one was sent":        {notes: []string{"a"}, takes: 300 * time.Millisecond, ends: time.Minute, got: 1},
		"one was sent again":  {notes: []string{"a"}, failures: 2, ends: time.Minute, got: 1},
		"server hangs":        {notes: []string{"a"}, takes: time.Hour, took: drainTimeout},
		"one is only counted": {notes: []string{"a", "a", "a"}, got: 2},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) { // fails on leaked goroutines
				s := &sink{takes: c.takes, failures: c.failures}
				r := s.record(c.notes...)
				time.Sleep(c.ends)
				begun := time.Now()
				r.stop()
				if took := time.Since(begun); took != c.took {
					t.Errorf("shutdown took %s, want %s", took, c.took)
				}
				if len(s.notes) != c.got {
					t.Errorf("%d were sent, not %d", len(s.notes), c.got)
				}
			})
		})
	}
}

func TestEventRecorder_MergesOnlyIdenticalEvents(t *testing.T) {
	t.Parallel()
	s := &sink{}
	s.record("a", "b", "c", "c", "c", "c", "c").stop()

	var got []string
	for _, note := range s.notes {
		got = append(got, note)
	}
	slices.Sort(got)
	if want := []string{"a", "b", "c", "c (2 times)", "c (4 times)"}; !slices.Equal(got, want) {
		t.Errorf("got the events %q, want %q", got, want)
	}
}
