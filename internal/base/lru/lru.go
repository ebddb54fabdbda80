// Package lru is a cache that evicts the least recently used items by weight.
package lru

import (
	"container/list"
	"sync"
)

// Cache is limited by total weight. The newest item is kept even if it exceeds the capacity. It is safe for
// concurrent use, and a nil Cache caches nothing.
type Cache[T any] struct {
	mu                        sync.Mutex
	capacity, weight, evicted int64
	order                     list.List // of entry[T], most recently used first
	items                     map[string]*list.Element
}

type entry[T any] struct {
	key    string
	value  T
	weight int64
}

// New returns an empty cache.
func New[T any](capacity int64) *Cache[T] {
	return &Cache[T]{capacity: capacity, items: map[string]*list.Element{}}
}

// Get returns an item, and marks it as used.
func (l *Cache[T]) Get(key string) (value T, ok bool) {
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
	return e.Value.(entry[T]).value, true
}

// Put adds or replaces an item.
func (l *Cache[T]) Put(key string, value T, weight int64) {
	if l == nil {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.drop(l.items[key])
	l.items[key] = l.order.PushFront(entry[T]{key, value, weight})
	l.weight += weight
	for l.weight > l.capacity && l.order.Len() > 1 {
		l.drop(l.order.Back())
		l.evicted++
	}
}

// Remove deletes an item.
func (l *Cache[T]) Remove(key string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.drop(l.items[key])
}

// Usage returns the number and the weight of the items, and how many were evicted.
func (l *Cache[T]) Usage() (items, weight, evicted int64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return int64(l.order.Len()), l.weight, l.evicted
}

func (l *Cache[T]) drop(e *list.Element) {
	if e != nil {
		item := l.order.Remove(e).(entry[T])
		delete(l.items, item.key)
		l.weight -= item.weight
	}
}
