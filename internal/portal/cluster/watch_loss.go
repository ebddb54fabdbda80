package cluster

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/tools/cache"
)

// watchSettleTime is how long a watch must be closed to count as lost, and then open to count as restored. The former
// covers its routine renewal. The latter covers its initial events, and the closed watch that client-go returns after a
// timeout.
const watchSettleTime = 2 * time.Second

// watchLoss detects that a watch has ended and was not reopened. An informer stays current until its next request fails,
// which takes minutes if the Kubernetes API server does not respond.
type watchLoss struct {
	// onChange is called when the watch is lost or restored.
	onChange func(lost bool)
	lost     atomic.Bool

	mu      sync.Mutex
	pending *time.Timer
}

// observe returns a source whose watches report to l.
func (l *watchLoss) observe(source *cache.ListWatch) *cache.ListWatch {
	return &cache.ListWatch{
		ListWithContextFunc: source.ListWithContext,
		WatchFuncWithContext: func(ctx context.Context, o metav1.ListOptions) (watch.Interface, error) {
			events, err := source.WatchWithContext(ctx, o)
			if err != nil {
				return nil, err
			}
			l.settle(ctx, false)
			return observedWatch{Interface: events, onStop: sync.OnceFunc(func() { l.settle(ctx, true) })}, nil
		},
	}
}

// settle changes the state after watchSettleTime, unless it is called again first.
func (l *watchLoss) settle(ctx context.Context, lost bool) {
	l.mu.Lock()
	defer l.mu.Unlock()

	if l.pending != nil {
		l.pending.Stop()
		l.pending = nil
	}
	if l.lost.Load() == lost {
		return
	}

	var timer *time.Timer
	timer = time.AfterFunc(watchSettleTime, func() {
		l.mu.Lock()
		defer l.mu.Unlock()
		if l.pending == timer && ctx.Err() == nil {
			l.lost.Store(lost)
			l.onChange(lost)
		}
	})
	l.pending = timer
}

// observedWatch relies on the informer, which stops each watch that has ended.
type observedWatch struct {
	watch.Interface
	onStop func()
}

func (w observedWatch) Stop() {
	w.Interface.Stop()
	w.onStop()
}
