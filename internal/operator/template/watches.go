package template

import (
	"context"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/dynamic"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply"
)

// Instances share one watch per source kind and one per rendered kind. Each Secret parameter has its own, and rendered
// Secrets need one per namespace.

// watches runs one informer per scope for as long as the scope has a subscriber.
type watches struct {
	base      context.Context
	client    dynamic.Interface
	newMapper func() (meta.RESTMapper, error)
	mapper    atomic.Value // meta.RESTMapper
	running   sync.WaitGroup

	mu     sync.Mutex
	scopes map[scope]*sharedWatch
}

type sharedWatch struct {
	cache *scopeCache
	// subscribers are indexed by topic.owner, so that the cost of an event does not grow with the number of instances.
	subscribers map[string]map[*subscriber][]filter
}

// topic is the part of a scope's events that a filter sees.
type topic struct {
	scope scope
	owner string // the key or the UID of the instance that manages the objects, anyOwner, noOwner or one of orphanKeys
}

const (
	anyOwner = ""
	noOwner  = "-" // no event has it, so the subscriber is woken only if the cache fails or recovers
)

// event is a change to an object. Its labels are decoded once for all subscribers.
type event struct {
	namespace, name string
	labels          []labels.Set // before and after
	owner           string       // see ownerKey
	statusOnly      bool
}

// filter reports whether an event affects a subscriber.
type filter func(*event) bool

func newWatches(ctx context.Context, mgr ctrl.Manager) (*watches, error) {
	httpClient := *mgr.GetHTTPClient()
	httpClient.Transport = cacheInitRetries{httpClient.Transport}
	c, err := dynamic.NewForConfigAndClient(mgr.GetConfig(), &httpClient)
	if err != nil {
		return nil, err
	}
	w := &watches{
		base:   ctx,
		client: c,
		scopes: map[scope]*sharedWatch{},
		newMapper: func() (meta.RESTMapper, error) {
			return apiutil.NewDynamicRESTMapper(mgr.GetConfig(), mgr.GetHTTPClient())
		},
	}
	w.mapper.Store(mgr.GetRESTMapper())
	return w, nil
}

func (w *watches) mapping(kind schema.GroupKind, versions ...string) (*meta.RESTMapping, error) {
	return w.mapper.Load().(meta.RESTMapper).RESTMapping(kind, versions...)
}

// listError describes a failed list or watch. NotFound means that discovery is out of date, and must not be mistaken
// for a missing object.
func (w *watches) listError(kind schema.GroupVersionKind, err error) error {
	if !apierrors.IsNotFound(err) {
		return apply.RequestError(err, "list %s objects", kind.Kind)
	}
	if mapper, err := w.newMapper(); err == nil { // otherwise the next failed list refreshes it
		w.mapper.Store(mapper)
	}
	return fmt.Errorf("the cluster no longer serves %s %s", kind.GroupVersion(), kind.Kind)
}

func (w *watches) count() int {
	w.mu.Lock()
	defer w.mu.Unlock()
	return len(w.scopes)
}

// cachedNamespace returns nil unless a running informer has the namespace.
func (w *watches) cachedNamespace(name string) *unstructured.Unstructured {
	w.mu.Lock()
	defer w.mu.Unlock()
	if shared := w.scopes[scope{kind: namespaceKind}]; shared != nil && shared.cache.err.Load() == nil {
		return shared.cache.objects.Get("", name)
	}
	return nil
}

// notify wakes the subscribers that a change affects, or all of them if both objects are nil.
func (w *watches) notify(s scope, before, after *unstructured.Unstructured) {
	e := &event{statusOnly: s.owned && before != nil && after != nil && statusOnly(before, after)}
	for _, u := range []*unstructured.Unstructured{before, after} {
		if u != nil {
			e.namespace = u.GetNamespace()
			e.name = u.GetName()
			e.labels = append(e.labels, u.GetLabels())
			e.owner = ownerKey(u)
		}
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	shared := w.scopes[s]
	if shared == nil {
		return
	}

	owners := append(s.orphanKeys(after), anyOwner, e.owner)
	for _, set := range e.labels {
		owners = append(owners, set[templatesv1.LabelOwner])
	}
	if e.labels == nil {
		owners = slices.Collect(maps.Keys(shared.subscribers))
	}
	slices.Sort(owners)
	for _, owner := range slices.Compact(owners) {
		for sub, filters := range shared.subscribers[owner] {
			if e.labels == nil || slices.ContainsFunc(filters, func(affects filter) bool { return affects(e) }) {
				sub.wake(s)
			}
		}
	}
}

// statusOnly reports whether an update changed only the status, or the checkpoint of a child instance.
func statusOnly(before, after *unstructured.Unstructured) bool {
	changed := apply.ChangedFields(before.Object, after.Object)
	if len(changed) == 0 {
		return !reflect.DeepEqual(before.Object["status"], after.Object["status"])
	}
	return slices.Equal(changed, []string{"metadata.annotations[" + templatesv1.AnnotationCheckpoint + "]"})
}

// subscriber is woken by a change to anything that it read in its last reconcile. It is not safe for concurrent use.
type subscriber struct {
	watches           *watches
	wake              func(changed scope)
	previous, current map[topic][]filter
}

func (w *watches) newSubscriber(wake func(changed scope)) *subscriber {
	return &subscriber{watches: w, wake: wake, current: map[topic][]filter{}}
}

// restartDelay keeps the subscribers of a failed informer from each restarting it.
const restartDelay = time.Second

// read returns the cache of a scope. It subscribes first, so that no event is missed.
func (sub *subscriber) read(ctx context.Context, s scope, affects filter) (*objectCache, error) {
	return sub.readTopic(ctx, topic{s, anyOwner}, affects)
}

func (sub *subscriber) readTopic(ctx context.Context, t topic, affects filter) (*objectCache, error) {
	c, err := sub.subscribe(t, affects)
	if err != nil {
		return nil, err
	}
	return c.objects, c.wait(ctx, t.scope.kind.Kind)
}

// prefetch starts the informers of scopes that are about to be read, so that they sync concurrently.
func (sub *subscriber) prefetch(scopes ...scope) {
	for _, s := range scopes {
		_, _ = sub.subscribe(topic{s, noOwner}, func(*event) bool { return false }) // the read reports the error
	}
}

func (sub *subscriber) subscribe(t topic, affects filter) (*scopeCache, error) {
	w := sub.watches
	s := t.scope
	mapping, err := w.mapping(s.kind.GroupKind(), s.kind.Version)
	if err != nil {
		return nil, err
	}
	w.mu.Lock()
	shared := w.scopes[s]
	if shared == nil {
		shared = &sharedWatch{subscribers: map[string]map[*subscriber][]filter{}}
		w.scopes[s] = shared
	}
	c := shared.cache
	if c == nil || (c.err.Load() != nil && time.Since(c.started) > restartDelay) {
		c = w.start(s, w.client.Resource(mapping.Resource).Namespace(s.namespace))
		shared.cache = c
	}
	if shared.subscribers[t.owner] == nil {
		shared.subscribers[t.owner] = map[*subscriber][]filter{}
	}
	shared.subscribers[t.owner][sub] = append(shared.subscribers[t.owner][sub], affects)
	w.mu.Unlock()
	sub.current[t] = append(sub.current[t], affects)
	return c, nil
}

// commit unsubscribes from everything that was not read since the last commit.
func (sub *subscriber) commit() {
	w := sub.watches
	w.mu.Lock()
	defer w.mu.Unlock()
	for t, filters := range sub.current {
		w.scopes[t.scope].subscribers[t.owner][sub] = filters
		delete(sub.previous, t)
	}
	for t := range sub.previous {
		shared := w.scopes[t.scope]
		delete(shared.subscribers[t.owner], sub)
		if len(shared.subscribers[t.owner]) == 0 {
			delete(shared.subscribers, t.owner)
		}
		if len(shared.subscribers) == 0 {
			shared.cache.stop()
			delete(w.scopes, t.scope)
		}
	}
	sub.previous = sub.current
	sub.current = map[topic][]filter{}
}
