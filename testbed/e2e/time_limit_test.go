package e2e

import (
	"context"
	"testing"
	"testing/synctest"
	"time"
)

// timeLimit cancels a test's context. Unlike a context's deadline, it can pause while the test waits for other tests.
type timeLimit struct {
	timer *time.Timer
	end   time.Time
}

func startTimeLimit(t *testing.T, limit time.Duration) (context.Context, *timeLimit) {
	ctx, cancel := context.WithCancel(context.Background())
	timer := time.AfterFunc(limit, cancel)
	t.Cleanup(func() {
		if ctx.Err() != nil {
			t.Logf("the test reached its limit of %s", limit)
		}
		timer.Stop()
		cancel()
	})
	return ctx, &timeLimit{timer: timer, end: time.Now().Add(limit)}
}

// exclude calls wait, and does not count its duration.
func (l *timeLimit) exclude(wait func()) {
	l.timer.Stop()
	remaining := time.Until(l.end)
	wait()
	l.end = time.Now().Add(remaining)
	l.timer.Reset(remaining)
}

func TestTimeLimit_ExcludesWaits(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		start := time.Now()
		ctx, limit := startTimeLimit(t, 15*time.Minute)
		for range 2 {
			time.Sleep(time.Minute)
			limit.exclude(func() { time.Sleep(time.Hour) })
		}
		<-ctx.Done()
		if got, want := time.Since(start), 2*time.Hour+15*time.Minute; got != want {
			t.Errorf("the context ended after %s, want %s", got, want)
		}
	})
}
