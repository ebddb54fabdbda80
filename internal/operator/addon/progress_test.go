package addon

import (
	"testing"
	"time"
)

func TestProgressLimiter(t *testing.T) {
	start := time.Unix(1e9, 0)
	for _, tc := range []struct{ addons, seconds, writes int }{
		{addons: 1, seconds: 60, writes: 30},
		{addons: 500, seconds: 60, writes: 68},
	} {
		limiter := newProgressLimiter()
		writtenAfter := make([]time.Duration, tc.addons)
		writes := 0
		for elapsed := time.Second; elapsed.Seconds() <= float64(tc.seconds); elapsed += time.Second {
			for i, last := range writtenAfter {
				if limiter.delay(start.Add(last), start.Add(elapsed)) == 0 {
					writtenAfter[i] = elapsed
					writes++
				}
			}
		}
		if writes != tc.writes {
			t.Errorf("%+v: got %d writes", tc, writes)
		}
		now := start.Add(time.Duration(tc.seconds) * time.Second)
		if delay := limiter.delay(now.Add(-maxProgressDelay), now); delay != 0 {
			t.Errorf("%+v: overdue progress waits another %s", tc, delay)
		}
	}
}
