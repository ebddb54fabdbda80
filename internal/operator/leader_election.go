package operator

import (
	"context"
	"errors"
	"net/http"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/leaderelection/resourcelock"
	"k8s.io/client-go/tools/record"
	"sigs.k8s.io/controller-runtime/pkg/leaderelection"
	"sigs.k8s.io/controller-runtime/pkg/recorder"
)

// A standby replica takes over once the Lease has not been renewed for leaseDuration. The leader steps down if it
// cannot renew the Lease within renewDeadline.
const (
	leaseDuration = 15 * time.Second
	renewDeadline = 10 * time.Second
	renewPeriod   = 2 * time.Second
)

// fence blocks writes unless the Lease was renewed recently. Leader election alone is not enough: a process that was
// paused until after its Lease expired would keep writing alongside the new leader for up to renewDeadline. The fence
// counts from when the renewal was sent, so it closes before another replica can take over, regardless of clock skew.
type fence struct {
	now func() time.Time

	mu       sync.Mutex
	renewed  time.Time // zero: not leading
	released bool      // the Lease was released while still held
}

var errNotLeading = errors.New("write blocked: this replica is no longer the leader")

// open reports whether this replica is certain to be the leader.
func (f *fence) open() bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.leads()
}

func (f *fence) leads() bool {
	if f.renewed.IsZero() {
		return false
	}
	now := f.now()
	// Check both clocks: the monotonic one stops during system suspend, and the wall clock can be set back.
	return max(now.Sub(f.renewed), now.Round(0).Sub(f.renewed.Round(0))) < renewDeadline
}

func (f *fence) renew(sent time.Time) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.renewed, f.released = sent, false
}

// release closes the fence. Call it before releasing the Lease.
func (f *fence) release() {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.released = f.released || f.leads()
	f.renewed = time.Time{}
}

func (f *fence) wasReleased() bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.released
}

// wrap returns a transport that blocks writes while the fence is closed. The election's own client must not use it.
func (f *fence) wrap(next http.RoundTripper) http.RoundTripper { return f.guard(next, f.open) }

// wrapEvents is like wrap, but lets pending events be flushed after the Lease is released. If the Lease was lost
// instead they stay blocked, because they may be long out of date.
func (f *fence) wrapEvents(next http.RoundTripper) http.RoundTripper {
	return f.guard(next, func() bool { return f.open() || f.wasReleased() })
}

func (f *fence) guard(next http.RoundTripper, allowed func() bool) http.RoundTripper {
	return roundTripper(func(r *http.Request) (*http.Response, error) {
		if r.Method != http.MethodGet && r.Method != http.MethodHead && !allowed() {
			if r.Body != nil {
				_ = r.Body.Close() // required of a RoundTripper, even on error
			}
			return nil, errNotLeading
		}
		return next.RoundTrip(r)
	})
}

type roundTripper func(*http.Request) (*http.Response, error)

func (f roundTripper) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }

// fencedLock reports each renewal to the fence.
type fencedLock struct {
	resourcelock.Interface
	fence *fence
}

// election is a shard's leader election.
type election struct {
	fence *fence
	lock  resourcelock.Interface
	// Leader election events bypass the fence.
	events record.EventBroadcaster
	sink   record.EventSink
}

func newElection(cluster *rest.Config, namespace, name string) (*election, error) {
	cluster = rest.CopyConfig(cluster)
	c, err := corev1client.NewForConfig(cluster)
	if err != nil {
		return nil, err
	}
	l := &election{
		fence: &fence{now: time.Now}, events: record.NewBroadcaster(), sink: &corev1client.EventSinkImpl{Interface: c.Events("")},
	}
	lock, err := leaderelection.NewResourceLock(cluster, recorderProvider{events: l.events}, leaderelection.Options{
		LeaderElection: true, LeaderElectionID: name, LeaderElectionNamespace: namespace, RenewDeadline: renewDeadline,
	})
	l.lock = &fencedLock{lock, l.fence}
	return l, err
}

func (l *election) recordEvents() (stop func()) {
	l.events.StartRecordingToSink(l.sink)
	return l.events.Shutdown
}

// recorderProvider implements the one method of recorder.Provider that the lock calls.
type recorderProvider struct {
	recorder.Provider
	events record.EventBroadcaster
}

func (t recorderProvider) GetEventRecorderFor(name string) record.EventRecorder {
	return t.events.NewRecorder(Scheme(), corev1.EventSource{Component: name})
}

func (l *fencedLock) Create(ctx context.Context, r resourcelock.LeaderElectionRecord) error {
	return l.write(ctx, r, l.Interface.Create)
}

func (l *fencedLock) Update(ctx context.Context, r resourcelock.LeaderElectionRecord) error {
	return l.write(ctx, r, l.Interface.Update)
}

func (l *fencedLock) write(ctx context.Context, r resourcelock.LeaderElectionRecord, do func(context.Context, resourcelock.LeaderElectionRecord) error) error {
	mine := r.HolderIdentity == l.Identity()
	sent := l.fence.now()
	if !mine {
		l.fence.release()
	}
	err := do(ctx, r)
	if err == nil && mine {
		l.fence.renew(sent)
	}
	return err
}
