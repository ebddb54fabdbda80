package portal_test

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/rand"
	"k8s.io/apimachinery/pkg/util/uuid"
	"k8s.io/apimachinery/pkg/watch"
)

// memoryStore holds the objects of a memoryCluster. A stored object is never modified.
type memoryStore struct {
	mu      sync.Mutex                            // held by the caller of every method except watch
	objects map[string]*unstructured.Unstructured // by kind and name
	events  []memoryEvent                         // a resource version is the number of events up to that write
	changed chan struct{}                         // closed and replaced after each event
}

type memoryEvent struct {
	Type   watch.EventType            `json:"type"`
	Object *unstructured.Unstructured `json:"object"`
}

func newMemoryStore() *memoryStore {
	// The first event matches no request. It uses up version 0, which means "any".
	return &memoryStore{
		objects: map[string]*unstructured.Unstructured{}, events: []memoryEvent{{Object: &unstructured.Unstructured{}}}, changed: make(chan struct{}),
	}
}

func (r *resourceRequest) resource() schema.GroupResource {
	return schema.GroupResource{Group: r.kind.Group, Resource: strings.ToLower(r.kind.Kind) + "s"}
}

func (s *memoryStore) get(r *resourceRequest) (*unstructured.Unstructured, error) {
	stored := s.objects[r.kind.Kind+"/"+r.name]
	if stored == nil {
		return nil, apierrors.NewNotFound(r.resource(), r.name)
	}
	return stored, nil
}

func (s *memoryStore) list(r *resourceRequest) *unstructured.UnstructuredList {
	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(r.kind.GroupVersion().WithKind(r.kind.Kind + "List"))
	list.SetResourceVersion(strconv.Itoa(len(s.events)))
	for _, key := range slices.Sorted(maps.Keys(s.objects)) {
		if r.selects(s.objects[key]) {
			list.Items = append(list.Items, *s.objects[key])
		}
	}
	return list
}

func (s *memoryStore) create(r *resourceRequest) (*unstructured.Unstructured, error) {
	o := r.body
	if o.GetName() == "" {
		o.SetName(o.GetGenerateName() + rand.String(5))
	}
	r.name = o.GetName()
	if _, err := s.get(r); err == nil {
		return nil, apierrors.NewAlreadyExists(r.resource(), r.name)
	}
	o.SetUID(uuid.NewUUID())
	o.SetCreationTimestamp(metav1.Now())
	o.SetGeneration(1)
	delete(o.Object, "status")
	return s.commit(r, watch.Added, o), nil
}

func (s *memoryStore) update(r *resourceRequest) (*unstructured.Unstructured, error) {
	stored, err := s.get(r)
	if err != nil {
		return nil, err
	}
	if version := r.body.GetResourceVersion(); version != "" && version != stored.GetResourceVersion() {
		return nil, apierrors.NewConflict(r.resource(), r.name, errors.New("the object has been modified"))
	}
	o := withStatusOf(r.body, stored)
	if r.status {
		o = withStatusOf(stored, r.body)
	}
	o.SetUID(stored.GetUID())
	o.SetCreationTimestamp(stored.GetCreationTimestamp())
	o.SetResourceVersion(stored.GetResourceVersion())
	o.SetGeneration(stored.GetGeneration())
	if reflect.DeepEqual(o, stored) {
		return stored, nil
	}
	if !reflect.DeepEqual(o.Object["spec"], stored.Object["spec"]) {
		o.SetGeneration(stored.GetGeneration() + 1)
	}
	if o.GetDeletionTimestamp() != nil && len(o.GetFinalizers()) == 0 {
		return s.commit(r, watch.Deleted, o), nil
	}
	return s.commit(r, watch.Modified, o), nil
}

func withStatusOf(o, source *unstructured.Unstructured) *unstructured.Unstructured {
	o = o.DeepCopy()
	delete(o.Object, "status")
	if status, found := source.Object["status"]; found {
		o.Object["status"] = status
	}
	return o
}

// apply assumes that the object has one field manager.
func (s *memoryStore) apply(r *resourceRequest) (*unstructured.Unstructured, error) {
	o, err := s.update(r)
	if apierrors.IsNotFound(err) {
		return s.create(r)
	}
	return o, err
}

func (s *memoryStore) delete(r *resourceRequest) (*unstructured.Unstructured, error) {
	stored, err := s.get(r)
	if err != nil {
		return nil, err
	}
	return s.deleteObject(r, stored), nil
}

func (s *memoryStore) deleteAll(r *resourceRequest) *unstructured.UnstructuredList {
	list := s.list(r)
	for _, stored := range list.Items {
		s.deleteObject(r, &stored)
	}
	return list
}

func (s *memoryStore) deleteObject(r *resourceRequest, stored *unstructured.Unstructured) *unstructured.Unstructured {
	o := stored.DeepCopy()
	if len(o.GetFinalizers()) == 0 {
		return s.commit(r, watch.Deleted, o)
	}
	o.SetDeletionTimestamp(new(metav1.Now()))
	o.SetGeneration(o.GetGeneration() + 1)
	return s.commit(r, watch.Modified, o)
}

func (s *memoryStore) commit(r *resourceRequest, event watch.EventType, o *unstructured.Unstructured) *unstructured.Unstructured {
	if r.query.Has("dryRun") {
		return o
	}
	s.events = append(s.events, memoryEvent{event, o})
	o.SetResourceVersion(strconv.Itoa(len(s.events)))
	key := o.GetKind() + "/" + o.GetName()
	s.objects[key] = o
	if event == watch.Deleted {
		delete(s.objects, key)
	}
	close(s.changed)
	s.changed = make(chan struct{})
	return o
}

// watch streams the events after the request's resource version, or else the current objects and all later events.
func (s *memoryStore) watch(ctx context.Context, r *resourceRequest) io.ReadCloser {
	s.mu.Lock()
	defer s.mu.Unlock()
	w := &memoryWatch{store: s, request: r}
	w.ctx, w.cancel = context.WithCancel(ctx)
	w.version, _ = strconv.Atoi(r.query.Get("resourceVersion")) // 0 without one
	streamingList := r.query.Has("sendInitialEvents")
	if w.version == 0 || streamingList {
		w.version = len(s.events)
		for _, o := range s.list(r).Items {
			w.send(memoryEvent{watch.Added, &o})
		}
	}
	if streamingList {
		end := &unstructured.Unstructured{}
		end.SetGroupVersionKind(r.kind)
		end.SetResourceVersion(strconv.Itoa(w.version))
		end.SetAnnotations(map[string]string{metav1.InitialEventsAnnotationKey: "true"})
		w.send(memoryEvent{watch.Bookmark, end})
	}
	return w
}

// memoryWatch is the response body of a watch.
type memoryWatch struct {
	store   *memoryStore
	request *resourceRequest
	ctx     context.Context
	cancel  context.CancelFunc
	version int
	unread  bytes.Buffer
}

func (w *memoryWatch) send(event memoryEvent) {
	_ = json.NewEncoder(&w.unread).Encode(event) // the object was decoded from JSON
}

// catchUp sends the new events, and returns the channel that signals the next one.
func (w *memoryWatch) catchUp() <-chan struct{} {
	w.store.mu.Lock()
	defer w.store.mu.Unlock()
	for _, event := range w.store.events[w.version:] {
		if w.request.selects(event.Object) {
			w.send(event)
		}
	}
	w.version = len(w.store.events)
	return w.store.changed
}

func (w *memoryWatch) Read(p []byte) (int, error) {
	for {
		changed := w.catchUp()
		if w.unread.Len() > 0 {
			return w.unread.Read(p)
		}
		select {
		case <-changed:
		case <-w.ctx.Done():
			return 0, io.EOF
		}
	}
}

func (w *memoryWatch) Close() error {
	w.cancel()
	return nil
}
