package memo

import (
	"context"
	"sync"
)

// entryOverhead estimates the bytes that a cache needs for an entry, apart from its key and value.
const entryOverhead = 150

// Owned caches values until their owner is invalidated. When it is full, it evicts arbitrary owners.
type Owned struct {
	MaxBytes int

	mu     sync.RWMutex
	values map[string]any
	owners map[string]holding
	bytes  int
	// generation keeps a slow load from storing a value that was invalidated meanwhile.
	generation int
}

type holding struct {
	keys  []string
	bytes int
}

// Loaded is a value for an Owned cache, with its approximate size.
type Loaded[V any] struct {
	Value *V
	Owner string
	Bytes int
}

// GetOwned returns the cached value, or else calls load. Errors and nil are not cached.
func GetOwned[V any](ctx context.Context, c *Owned, key string, load func(context.Context) (Loaded[V], error)) (*V, error) {
	c.mu.RLock()
	value, cached := c.values[key].(*V)
	generation := c.generation
	c.mu.RUnlock()
	if cached {
		return value, nil
	}
	loaded, err := load(ctx)
	if err != nil || loaded.Value == nil {
		return nil, err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if generation == c.generation && c.values[key] == nil {
		c.add(key, loaded.Value, loaded.Owner, loaded.Bytes+len(key)+entryOverhead)
	}
	return loaded.Value, nil
}

func (c *Owned) add(key string, value any, owner string, bytes int) {
	if c.values == nil {
		c.values, c.owners = map[string]any{}, map[string]holding{}
	}
	for other := range c.owners {
		if c.bytes+bytes <= c.MaxBytes {
			break
		}
		c.drop(other)
	}
	held := c.owners[owner]
	c.owners[owner] = holding{keys: append(held.keys, key), bytes: held.bytes + bytes}
	c.values[key] = value
	c.bytes += bytes
}

func (c *Owned) drop(owner string) {
	for _, key := range c.owners[owner].keys {
		delete(c.values, key)
	}
	c.bytes -= c.owners[owner].bytes
	delete(c.owners, owner)
}

// Invalidate drops the values of these owners.
func (c *Owned) Invalidate(owners ...string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, owner := range owners {
		c.generation++
		c.drop(owner)
	}
}

// Clear drops all values.
func (c *Owned) Clear() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.generation++
	c.values, c.owners, c.bytes = nil, nil, 0
}
