package template

import (
	"time"

	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// scheduler queues passes on behalf of one instance.
type scheduler struct {
	queue queue
	key   string
}

// requeue schedules another pass of the instance itself.
func (s scheduler) requeue(delay time.Duration) { s.wakeAfter(s.key, delay) }

// wake schedules a pass of the instance with this key.
func (s scheduler) wake(key string) { s.wakeAfter(key, coalesceDelay) }

func (s scheduler) wakeAfter(key string, delay time.Duration) {
	s.queue.AddAfter(reconcile.Request{NamespacedName: parseKey(key)}, delay)
}
