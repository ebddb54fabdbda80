package registry

import (
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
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

func TestFetch_MissingVersionListsThePublishedOnes(t *testing.T) {
	for name, tc := range map[string]struct {
		tags           string
		manifestStatus int
		want           string
	}{
		"newest first":             {`{"tags":["1.2.0","latest","1.10.0"]}`, http.StatusNotFound, "1.10.0, 1.2.0"},
		"no semantic version":      {`{"tags":["latest"]}`, http.StatusNotFound, ""},
		"the tag is listed":        {`{"tags":["1.2.0","9.0.0"]}`, http.StatusNotFound, ""},
		"the list is unreadable":   {`<html>`, http.StatusNotFound, ""},
		"the version is forbidden": {`{"tags":["1.2.0"]}`, http.StatusForbidden, ""},
	} {
		s := serve(t, true, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if strings.Contains(r.URL.Path, "/manifests/") {
				w.WriteHeader(tc.manifestStatus)
				return
			}
			_, _ = fmt.Fprint(w, tc.tags)
		}))
		_, err := fetcher(t, FetcherOptions{roots: roots(s)}, s).Fetch(t.Context(), v1alpha1.ChartSource{Ref: "oci://" + s.host() + "/example", Version: "9.0.0"})
		if err == nil {
			t.Fatalf("%s: fetched a version that does not exist", name)
		}
		if _, got, _ := strings.Cut(err.Error(), "; available: "); got != tc.want {
			t.Errorf("%s: got %q, want the versions %q", name, err, tc.want)
		}
	}
}
