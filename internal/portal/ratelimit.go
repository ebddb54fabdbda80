package portal

import (
	"net/http"
	"sync"
	"time"

	"golang.org/x/time/rate"
	"k8s.io/utils/lru"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/auth"
	"zaentrum.io/zae/internal/portal/httpx"
)

// maxCallers is the size of the LRU cache of limiters.
const maxCallers = 4096

// rateLimiter limits writes per caller.
type rateLimiter struct {
	limit rate.Limit
	burst int
	now   func() time.Time

	mu      sync.Mutex
	callers *lru.Cache // Caller.Key → *rate.Limiter
}

func newRateLimiter(perSecond float64, burst int, now func() time.Time) *rateLimiter {
	return &rateLimiter{limit: rate.Limit(perSecond), burst: burst, now: now, callers: lru.New(maxCallers)}
}

// allow counts a write, or returns a 429 error with Retry-After.
func (l *rateLimiter) allow(from auth.Caller) error {
	now := l.now()
	wait := l.limiterFor(from.Key()).ReserveN(now, 1)
	after := wait.DelayFrom(now)
	if after <= 0 {
		return nil
	}
	wait.CancelAt(now) // rejected writes use no tokens
	return httpx.RetryAfter(fault.New(fault.RateLimited, "write rate limit exceeded").
		WithHint("each caller is limited to a burst of %d writes, then %g per second", l.burst, float64(l.limit)), after)
}

func (l *rateLimiter) limiterFor(key string) *rate.Limiter {
	l.mu.Lock()
	defer l.mu.Unlock()
	if known, ok := l.callers.Get(key); ok {
		return known.(*rate.Limiter)
	}
	limiter := rate.NewLimiter(l.limit, l.burst)
	l.callers.Add(key, limiter)
	return limiter
}

func isWriteMethod(method string) bool {
	return method != http.MethodGet && method != http.MethodHead && method != http.MethodOptions
}
