package scope

import (
	"slices"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/client-go/util/workqueue"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// Key identifies an object to reconcile, or something that a reconcile depends on.
type Key struct{ Kind, Namespace, Name string }

func (k Key) String() string { return k.Kind + "/" + k.Namespace + "/" + k.Name }

// Consumers returns the key that is notified when a consumer of k changes.
func (k Key) Consumers() Key { return Key{"consumers of " + k.Kind, k.Namespace, k.Name} }

// ServiceKey returns the key of a service.
func ServiceKey(namespace string, ref servicesv1.Ref) Key {
	return Key{string(ref.Kind), namespace, ref.Name}
}

// CapabilityKey returns the key of a Capability.
func CapabilityKey(id string) Key { return Key{Kind: serviceplan.KindCapability, Name: id} }

// InstancesKey is notified when a service of a kind is deleted.
func InstancesKey(kind servicesv1.Kind) Key { return Key{Kind: string(kind)} }

// Tracker records what each service's last reconcile read, including objects that did not exist, and enqueues the
// service when any of it changes.
type Tracker struct {
	Queue workqueue.TypedRateLimitingInterface[Key]

	mu      sync.Mutex
	readers map[Key]sets.Set[Key] // by dependency
	reads   map[Key][]Key         // by reader
}

// NewTracker returns a Tracker with an empty queue.
func NewTracker() *Tracker {
	backoff := workqueue.NewTypedItemExponentialFailureRateLimiter[Key](50*time.Millisecond, 30*time.Second)
	return &Tracker{
		Queue:   workqueue.NewTypedRateLimitingQueueWithConfig(backoff, workqueue.TypedRateLimitingQueueConfig[Key]{Name: "service"}),
		readers: map[Key]sets.Set[Key]{},
		reads:   map[Key][]Key{},
	}
}

// Track records that reader depends on dependency. Call it before reading the dependency, so that no change is missed.
func (t *Tracker) Track(reader, dependency Key) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.readers[dependency] == nil {
		t.readers[dependency] = sets.New[Key]()
	}
	t.readers[dependency].Insert(reader)
	t.reads[reader] = append(t.reads[reader], dependency)
}

// Forget removes what reader depends on.
func (t *Tracker) Forget(reader Key) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, dependency := range t.reads[reader] {
		if t.readers[dependency].Delete(reader).Len() == 0 {
			delete(t.readers, dependency)
		}
	}
	delete(t.reads, reader)
}

// Notify enqueues the readers of a dependency.
func (t *Tracker) Notify(dependency Key) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for reader := range t.readers[dependency] {
		t.Queue.Add(reader)
	}
}

// NotifyKind enqueues the readers of any object of a kind.
func (t *Tracker) NotifyKind(kind string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for reader, dependencies := range t.reads {
		if slices.ContainsFunc(dependencies, func(k Key) bool { return k.Kind == kind }) {
			t.Queue.Add(reader)
		}
	}
}
