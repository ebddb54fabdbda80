package serve

import (
	"context"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
)

// A small heap may grow to smallHeap between collections, which would otherwise take much of a busy server's CPU.
const (
	maxGCPercent = 300
	smallHeap    = 96 << 20
)

// The GOGC of a large heap. The addon controller's is mostly its cache, so a lower value saves memory.
const (
	addonsGCPercent = 50
	apiGCPercent    = 100
)

// gcPercent returns the value of GOGC for a live heap of the given size.
func gcPercent(liveBytes uint64, minPercent int) int {
	growth := int(100*smallHeap/max(liveBytes, 1<<20)) - 100
	return min(max(growth, minPercent), maxGCPercent)
}

// tuneGC sets GOGC now and after each collection, until ctx is done.
func tuneGC(ctx context.Context, minPercent int) {
	if ctx.Err() != nil {
		return
	}
	live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(live)
	debug.SetGCPercent(gcPercent(live[0].Value.Uint64(), minPercent))
	// The next collection frees this object. It holds a pointer, so that it is not batched with other small objects.
	runtime.AddCleanup(new(*int), func(ctx context.Context) { tuneGC(ctx, minPercent) }, ctx)
}
