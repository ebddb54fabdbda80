package serve

import (
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"testing"
	"time"
)

func TestGCPercent(t *testing.T) {
	for liveMiB, want := range map[uint64]int{0: 300, 10: 300, 32: 200, 48: 100, 64: 50, 4096: 50} {
		if got := gcPercent(liveMiB<<20, addonsGCPercent); got != want {
			t.Errorf("GOGC is %d with %d MiB, want %d", got, liveMiB, want)
		}
	}
	if got := gcPercent(64<<20, apiGCPercent); got != 100 {
		t.Errorf("the API server's GOGC is %d with 64 MiB, want Go's default", got)
	}
}

func TestTuneGC_FollowsTheLiveHeap(t *testing.T) {
	previous := debug.SetGCPercent(100)
	t.Cleanup(func() { debug.SetGCPercent(previous) })
	collectUntil := func(what string, reached func(percent uint64) bool) {
		t.Helper()
		percent := []metrics.Sample{{Name: "/gc/gogc:percent"}}
		for start := time.Now(); time.Since(start) < time.Minute; {
			runtime.GC()
			metrics.Read(percent)
			if reached(percent[0].Value.Uint64()) {
				return
			}
		}
		t.Fatalf("GOGC stays at %d with %s", percent[0].Value.Uint64(), what)
	}

	tuneGC(t.Context(), addonsGCPercent)
	cache := make([]byte, smallHeap)
	collectUntil("a large heap", func(percent uint64) bool { return percent == addonsGCPercent })
	runtime.KeepAlive(cache)
	collectUntil("a small heap", func(percent uint64) bool { return percent > addonsGCPercent })
}
