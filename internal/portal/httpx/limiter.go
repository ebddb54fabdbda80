package httpx

import "sync"

// Quota limits the concurrent requests that share a key.
type Quota struct {
	Key string
	Max int
}

// ConcurrencyLimiter counts open requests. The zero value is ready to use.
type ConcurrencyLimiter struct {
	mu   sync.Mutex
	open map[string]int
}

// Acquire takes a slot in every quota. If any quota is full, it takes no slot, and returns a nil release function and
// the full quota.
func (l *ConcurrencyLimiter) Acquire(quotas ...Quota) (release func(), full Quota) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, q := range quotas {
		if l.open[q.Key] >= q.Max {
			return nil, q
		}
	}
	if l.open == nil {
		l.open = map[string]int{}
	}
	for _, q := range quotas {
		l.open[q.Key]++
	}
	return func() {
		l.mu.Lock()
		defer l.mu.Unlock()
		for _, q := range quotas {
			if l.open[q.Key]--; l.open[q.Key] == 0 {
				delete(l.open, q.Key)
			}
		}
	}, Quota{}
}
