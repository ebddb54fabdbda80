// Package fence tells a leader whether it may still write. Leader election alone is not enough: a process that was
// paused until after its Lease expired would keep writing alongside the new leader until its next renewal fails.
package fence

import (
	"context"
	"sync"
	"time"

	"k8s.io/client-go/tools/leaderelection/resourcelock"
)

// Lock is a leader election lock that records its renewals. It counts from when a renewal was sent, so it stops being
// held before another replica can take over, regardless of clock skew.
type Lock struct {
	resourcelock.Interface
	RenewDeadline time.Duration
	Now           func() time.Time

	mu       sync.Mutex
	renewed  time.Time // zero: not leading
	released bool      // the Lease was released while still held
}

// Held reports whether this replica is certain to be the leader.
func (l *Lock) Held() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.held()
}

// HeldOrReleased is like Held, but stays true after the Lease has been released. It is false if the Lease was lost.
func (l *Lock) HeldOrReleased() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.released || l.held()
}

func (l *Lock) held() bool {
	now := l.Now()
	// Check both clocks: the monotonic one stops during system suspend, and the wall clock can be set back.
	return !l.renewed.IsZero() && max(now.Sub(l.renewed), now.Round(0).Sub(l.renewed.Round(0))) < l.RenewDeadline
}

// Create implements resourcelock.Interface.
func (l *Lock) Create(ctx context.Context, r resourcelock.LeaderElectionRecord) error {
	return l.write(ctx, r, l.Interface.Create)
}

// Update implements resourcelock.Interface.
func (l *Lock) Update(ctx context.Context, r resourcelock.LeaderElectionRecord) error {
	return l.write(ctx, r, l.Interface.Update)
}

func (l *Lock) write(ctx context.Context, r resourcelock.LeaderElectionRecord, do func(context.Context, resourcelock.LeaderElectionRecord) error) error {
	if r.HolderIdentity != l.Identity() { // writes must stop before the Lease is released
		l.set(time.Time{}, l.HeldOrReleased())
		return do(ctx, r)
	}
	sent := l.Now()
	err := do(ctx, r)
	if err == nil {
		l.set(sent, false)
	}
	return err
}

func (l *Lock) set(renewed time.Time, released bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.renewed, l.released = renewed, released
}
