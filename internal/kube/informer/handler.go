package informer

import "k8s.io/client-go/tools/cache"

// Handler receives the events of any informer. before is the zero T for a creation, and after for a deletion.
type Handler[T any] func(before, after T)

// OnAdd implements cache.ResourceEventHandler.
func (h Handler[T]) OnAdd(item any, _ bool) { h.OnUpdate(nil, item) }

// OnUpdate implements cache.ResourceEventHandler.
func (h Handler[T]) OnUpdate(before, after any) { h(as[T](before), as[T](after)) }

// OnDelete implements cache.ResourceEventHandler.
func (h Handler[T]) OnDelete(item any) {
	if tombstone, ok := item.(cache.DeletedFinalStateUnknown); ok {
		item = tombstone.Obj
	}
	if item != nil {
		h.OnUpdate(item, nil)
	}
}

func as[T any](item any) T {
	object, _ := item.(T)
	return object
}

type skipInitial struct{ cache.ResourceEventHandler }

func (h skipInitial) OnAdd(item any, initial bool) {
	if !initial {
		h.ResourceEventHandler.OnAdd(item, false)
	}
}
