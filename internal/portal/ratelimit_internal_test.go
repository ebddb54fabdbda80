package portal

import (
	"fmt"
	"testing"
	"time"

	"zaentrum.io/zae/internal/portal/auth"
)

func TestRateLimiter_EvictsOldCallers(t *testing.T) {
	t.Parallel()
	l := newRateLimiter(1, 1, time.Now)
	for i := range 3 * maxCallers {
		if err := l.allow(auth.Caller{Subject: fmt.Sprint(i)}); err != nil {
			t.Fatal(err)
		}
	}
	if n := l.callers.Len(); n != maxCallers {
		t.Errorf("%d callers are remembered", n)
	}
	if err := l.allow(auth.Caller{Subject: fmt.Sprint(3*maxCallers - 1)}); err == nil {
		t.Error("the most recent caller was evicted")
	}
}
