package serve

import (
	"context"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
)

// The addon controller's heap is mostly its cache. A large heap grows by only minGCPercent between collections, to save
// memory. A small one may grow to smallHeap, or a burst of changes would spend a quarter of its CPU on collections.
const (
	minGCPercent = 50
	maxGCPercent = 300
	smallHeap    = 96 << 20
)

// gcPercent returns the value of GOGC for a live heap of the given size.
func gcPercent(liveBytes uint64) int {
	growth := int(100*smallHeap/max(liveBytes, 1<<20)) - 100
	return min(max(growth, minGCPercent), maxGCPercent)
}

// tuneGC sets GOGC now and after each collection, until ctx is done.
func tuneGC(ctx context.Context) {
	if ctx.Err() != nil {
		return
	}
	live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(live)
	debug.SetGCPercent(gcPercent(live[0].Value.Uint64()))
	// The next collection frees this object. It holds a pointer, so that it is not batched with other small objects.
	runtime.AddCleanup(new(*int), tuneGC, ctx)
}
