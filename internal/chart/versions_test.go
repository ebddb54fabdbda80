package chart

import (
	"fmt"
	"net/http"
	"strconv"
	"testing"
)

// The registry uses HTTPS on a local address, for which the registry client assumes plain HTTP.
func TestListVersions_Pages(t *testing.T) {
	const limit = maxTags / minPageCost
	for _, pages := range []int{30, limit + 1} {
		s := serve(t, true, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			last, _ := strconv.Atoi(r.FormValue("last"))
			if last+1 < pages {
				w.Header().Set("Link", fmt.Sprintf(`<%s?last=%d>; rel="next"`, r.URL.Path, last+1))
			}
			_, _ = fmt.Fprintf(w, `{"tags":["1.%d.0","latest"]}`, last+1)
		}))
		got, truncated, err := fetcher(t, FetcherOptions{roots: roots(s)}, s).ListVersions(t.Context(), "oci://"+s.host()+"/example")
		if n := min(pages, limit); err != nil || len(got) != n || got[0] != fmt.Sprintf("1.%d.0", n) || truncated != (pages > limit) {
			t.Errorf("%d pages: got %d versions, truncated %t, %v", pages, len(got), truncated, err)
		}
	}
}
