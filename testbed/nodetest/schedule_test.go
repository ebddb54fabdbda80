package nodetest

import (
	"sync"
	"testing"
)

// The tests of the shared node run first, and those with a node of their own after it has stopped. Each node gets an equal
// share of the CPU, so other nodes would starve the many tests of the shared one.
var (
	sharedUsers sync.WaitGroup
	sharedSlots = make(chan struct{}, 6)
	nodeSlots   = make(chan struct{}, 3)
)

// keepShared keeps the shared node running until the test ends. Call it before the test becomes parallel.
func keepShared(t *testing.T) {
	sharedUsers.Add(1)
	t.Cleanup(sharedUsers.Done)
}

// awaitSharedSlot marks the test as parallel, and waits until the shared node has room for it.
func awaitSharedSlot(t *testing.T) {
	keepShared(t)
	t.Parallel()
	occupy(t, sharedSlots)
}

// awaitNodeSlot marks the test as parallel, and waits until it may start a node.
func awaitNodeSlot(t *testing.T) {
	awaitSharedNodeStop(t)
	occupy(t, nodeSlots)
}

// exclusive lets one test at a time collect the node slots, since two would wait for each other.
var exclusive sync.Mutex

// awaitIdleMachine is like awaitNodeSlot, but lets no other node run. A test under load needs that, because the shared
// mode answers 429 once a client's requests take a quarter of a second.
func awaitIdleMachine(t *testing.T) {
	awaitSharedNodeStop(t)
	exclusive.Lock()
	defer exclusive.Unlock()
	for range cap(nodeSlots) {
		occupy(t, nodeSlots)
	}
}

// awaitSharedNodeStop marks the test as parallel, and waits until the shared node has stopped.
func awaitSharedNodeStop(t *testing.T) {
	t.Parallel()
	sharedUsers.Wait()
	if err := stopShared(); err != nil {
		t.Error(err)
	}
}

func occupy(t *testing.T, slots chan struct{}) {
	slots <- struct{}{}
	t.Cleanup(func() { <-slots })
}
