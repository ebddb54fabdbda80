package chart

import (
	"container/list"
	"sync"
)

// lru is a cache limited by total weight. The newest item is kept even if it exceeds the capacity. It is safe for
// concurrent use, and a nil lru caches nothing.
type lru[T any] struct {
	mu                        sync.Mutex
	capacity, weight, evicted int64
	order                     list.List // of lruItem[T], most recently used first
	items                     map[string]*list.Element
}

type lruItem[T any] struct {
	key    string
	value  T
	weight int64
}

func newLRU[T any](capacity int64) *lru[T] {
	return &lru[T]{capacity: capacity, items: map[string]*list.Element{}}
}

func (l *lru[T]) get(key string) (value T, ok bool) {
	if l == nil {
		return value, false
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	e, ok := l.items[key]
	if !ok {
		return value, false
	}
	l.order.MoveToFront(e)
	return e.Value.(lruItem[T]).value, true
}

func (l *lru[T]) put(key string, value T, weight int64) {
	if l == nil {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.drop(l.items[key])
	l.items[key] = l.order.PushFront(lruItem[T]{key, value, weight})
	l.weight += weight
	for l.weight > l.capacity && l.order.Len() > 1 {
		l.drop(l.order.Back())
		l.evicted++
	}
}

func (l *lru[T]) remove(key string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.drop(l.items[key])
}

func (l *lru[T]) usage() (items, weight, evicted int64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return int64(l.order.Len()), l.weight, l.evicted
}

func (l *lru[T]) drop(e *list.Element) {
	if e != nil {
		item := l.order.Remove(e).(lruItem[T])
		delete(l.items, item.key)
		l.weight -= item.weight
	}
}
