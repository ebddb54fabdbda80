package registry

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"
)

// Limits is a fake of a hosted registry's front end, written from the OCI distribution specification. It paginates tag
// lists, and answers the first authenticated request for each manifest with 429.
type Limits struct {
	Next       http.Handler
	PageSize   int
	RetryAfter time.Duration

	mu    sync.Mutex
	until map[string]time.Time
	stats LimitStats
}

// LimitStats counts the responses of Limits.
type LimitStats struct {
	Pages, Throttled int
	// Early counts the retries that ignored Retry-After.
	Early int
}

// Stats returns the counts so far.
func (l *Limits) Stats() LimitStats {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.stats
}

func (l *Limits) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	switch {
	case strings.HasSuffix(r.URL.Path, "/tags/list"):
		l.listTags(w, r)
	case strings.Contains(r.URL.Path, "/manifests/") && r.Header.Get("Authorization") != "" && l.throttle(r.URL.Path):
		w.Header().Set("Retry-After", fmt.Sprint(int(l.RetryAfter.Seconds())))
		http.Error(w, `{"errors":[{"code":"TOOMANYREQUESTS"}]}`, http.StatusTooManyRequests)
	default:
		l.Next.ServeHTTP(w, r)
	}
}

func (l *Limits) throttle(path string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	until, seen := l.until[path]
	switch {
	case !seen:
		if l.until == nil {
			l.until = map[string]time.Time{}
		}
		l.until[path] = time.Now().Add(l.RetryAfter)
		l.stats.Throttled++
	case time.Now().Before(until):
		l.stats.Early++
	default:
		return false
	}
	return true
}

// listTags returns the tags after the parameter last in lexical order, and links to the next page (RFC 5988).
func (l *Limits) listTags(w http.ResponseWriter, r *http.Request) {
	all, whole := httptest.NewRecorder(), r.Clone(r.Context())
	whole.URL.RawQuery = ""
	l.Next.ServeHTTP(all, whole)
	var list struct {
		Name string   `json:"name"`
		Tags []string `json:"tags"`
	}
	if all.Code != http.StatusOK || json.Unmarshal(all.Body.Bytes(), &list) != nil {
		l.Next.ServeHTTP(w, r)
		return
	}
	slices.Sort(list.Tags)
	list.Tags = slices.DeleteFunc(list.Tags, func(tag string) bool { return tag <= r.URL.Query().Get("last") })
	if len(list.Tags) > l.PageSize {
		list.Tags = list.Tags[:l.PageSize]
		w.Header().Set("Link", fmt.Sprintf(`<%s?n=%d&last=%s>; rel="next"`, r.URL.Path, l.PageSize, url.QueryEscape(list.Tags[l.PageSize-1])))
	}
	l.mu.Lock()
	l.stats.Pages++
	l.mu.Unlock()
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(list) // the client may have disconnected
}
