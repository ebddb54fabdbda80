package service

import (
	"slices"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/client-go/util/workqueue"

	services "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/serviceplan"
)

// key identifies an object to reconcile, or something that a reconcile depends on.
type key struct{ Kind, Namespace, Name string }

func (k key) String() string { return k.Kind + "/" + k.Namespace + "/" + k.Name }

// consumers returns the key that is notified when a consumer of k changes.
func (k key) consumers() key { return key{"consumers of " + k.Kind, k.Namespace, k.Name} }

func serviceKey(namespace string, ref services.Ref) key {
	return key{string(ref.Kind), namespace, ref.Name}
}

func capabilityKey(id string) key { return key{Kind: serviceplan.KindCapability, Name: id} }

// instancesKey is notified when a service of a kind is deleted.
func instancesKey(kind services.Kind) key { return key{Kind: string(kind)} }

// tracker records what each service's last reconcile read, including objects that did not exist, and enqueues the
// service when any of it changes.
type tracker struct {
	queue workqueue.TypedRateLimitingInterface[key]

	mu      sync.Mutex
	readers map[key]sets.Set[key] // by dependency
	reads   map[key][]key         // by reader
}

func newTracker() *tracker {
	backoff := workqueue.NewTypedItemExponentialFailureRateLimiter[key](50*time.Millisecond, 30*time.Second)
	return &tracker{
		queue:   workqueue.NewTypedRateLimitingQueueWithConfig(backoff, workqueue.TypedRateLimitingQueueConfig[key]{Name: "service"}),
		readers: map[key]sets.Set[key]{},
		reads:   map[key][]key{},
	}
}

// track records that reader depends on dependency. Call it before reading the dependency, so that no change is missed.
func (t *tracker) track(reader, dependency key) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.readers[dependency] == nil {
		t.readers[dependency] = sets.New[key]()
	}
	t.readers[dependency].Insert(reader)
	t.reads[reader] = append(t.reads[reader], dependency)
}

func (t *tracker) forget(reader key) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, dependency := range t.reads[reader] {
		if t.readers[dependency].Delete(reader).Len() == 0 {
			delete(t.readers, dependency)
		}
	}
	delete(t.reads, reader)
}

func (t *tracker) notify(dependency key) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for reader := range t.readers[dependency] {
		t.queue.Add(reader)
	}
}

// notifyKind enqueues the readers of any object of a kind.
func (t *tracker) notifyKind(kind string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for reader, dependencies := range t.reads {
		if slices.ContainsFunc(dependencies, func(k key) bool { return k.Kind == kind }) {
			t.queue.Add(reader)
		}
	}
}
