package e2e

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"
)

// history records everything seen by watches: generated values by Secret and path, and UIDs by resource/name.
type history struct {
	mu     sync.Mutex
	values map[string]map[string]bool
	uids   map[string]map[types.UID]bool
}

// watchHistory watches Secrets, Jobs and ReplicaSets until the test ends.
func watchHistory(w *model) *history {
	h := &history{values: map[string]map[string]bool{}, uids: map[string]map[types.UID]bool{}}
	ctx, cancel := context.WithCancel(w.ctx)
	var running sync.WaitGroup
	secrets, jobs, sets := w.client.CoreV1().Secrets(w.Namespace), w.client.BatchV1().Jobs(w.Namespace), w.client.AppsV1().ReplicaSets(w.Namespace)
	for resource, at := range map[string]lister{
		"secrets": {func(ctx context.Context, o metav1.ListOptions) (runtime.Object, error) {
			return secrets.List(ctx, o)
		}, secrets.Watch},
		"jobs": {func(ctx context.Context, o metav1.ListOptions) (runtime.Object, error) {
			return jobs.List(ctx, o)
		}, jobs.Watch},
		"replicasets": {func(ctx context.Context, o metav1.ListOptions) (runtime.Object, error) {
			return sets.List(ctx, o)
		}, sets.Watch},
	} {
		running.Go(func() {
			for ctx.Err() == nil {
				h.follow(ctx, resource, at)
				select {
				case <-ctx.Done():
				case <-time.After(100 * time.Millisecond): // the control plane may be down
				}
			}
		})
	}
	w.Cleanup(func() {
		cancel()
		running.Wait()
	})
	return h
}

// lister lists and watches one kind.
type lister struct {
	list  func(context.Context, metav1.ListOptions) (runtime.Object, error)
	watch func(context.Context, metav1.ListOptions) (watch.Interface, error)
}

func (h *history) follow(ctx context.Context, resource string, at lister) {
	list, err := at.list(ctx, metav1.ListOptions{})
	if err != nil {
		return
	}
	_ = meta.EachListItem(list, func(o runtime.Object) error {
		h.record(resource, o)
		return nil
	})
	whole, err := meta.ListAccessor(list)
	if err != nil {
		return
	}
	events, err := at.watch(ctx, metav1.ListOptions{ResourceVersion: whole.GetResourceVersion()})
	if err != nil {
		return
	}
	defer events.Stop()
	for e := range events.ResultChan() {
		h.record(resource, e.Object)
	}
}

func (h *history) record(resource string, o runtime.Object) {
	m, err := meta.Accessor(o)
	if err != nil {
		return // a watch error
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	object := resource + "/" + m.GetName()
	if h.uids[object] == nil {
		h.uids[object] = map[types.UID]bool{}
	}
	h.uids[object][m.GetUID()] = true
	s, ok := o.(*corev1.Secret)
	if !ok || !strings.HasSuffix(s.Name, "-generated") {
		return
	}
	for path, v := range s.Data {
		key := s.Name + " " + string(s.UID) + " " + path
		if h.values[key] == nil {
			h.values[key] = map[string]bool{}
		}
		h.values[key][string(v)] = true
	}
}

// creations returns the number of UIDs seen for each object.
func (h *history) creations() map[string]int {
	h.mu.Lock()
	defer h.mu.Unlock()
	n := map[string]int{}
	for object, uids := range h.uids {
		n[object] = len(uids)
	}
	return n
}

// timesCreated counts creates of the matching objects from two incomplete sources. The audit log can record a
// successful create as a 504 if the client disconnected, and an interrupted watch misses short-lived objects.
func (w *model) timesCreated(match func(object string) bool) int {
	w.Helper()
	n := 0
	times := w.createCounts()
	for object, seen := range w.history.creations() {
		times[object] = max(times[object], seen)
	}
	for object, is := range times {
		if match(object) {
			n += is
		}
	}
	return n
}

func (h *history) problem() string {
	h.mu.Lock()
	defer h.mu.Unlock()
	for key, values := range h.values {
		if len(values) > 1 {
			return fmt.Sprintf("Secret %s had %d values", key, len(values))
		}
	}
	return ""
}
