package portal_test

import (
	"reflect"
	"testing"
	"time"

	"zaentrum.io/zae/internal/portal/timing"
)

const (
	// longTimeout does not expire on a busy machine. shortTimeout is for a request that is never answered.
	longTimeout   = time.Minute
	shortTimeout  = 200 * time.Millisecond
	shortInterval = 500 * time.Millisecond
)

func testTiming() timing.Timing {
	return timing.Timing{Timeouts: allFields[timing.Timeouts](longTimeout), Intervals: allFields[timing.Intervals](shortInterval)}
}

// allFields returns a struct whose fields are all d.
func allFields[T any](d time.Duration) T {
	var durations T
	for _, field := range reflect.ValueOf(&durations).Elem().Fields() {
		field.SetInt(int64(d))
	}
	return durations
}

// The other tests override every field, so they would miss a wrong default.
func TestTiming_HasAllDefaults(t *testing.T) {
	t.Parallel()
	for _, group := range reflect.ValueOf(timing.Default).Fields() {
		for field, value := range group.Fields() {
			if d := time.Duration(value.Int()); d < time.Second || d > 10*time.Second {
				t.Errorf("%s.%s is %s, want 1s to 10s", group.Type(), field.Name, d)
			}
		}
	}
}
