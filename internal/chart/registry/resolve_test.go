package registry

import (
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/test/tartest"
)

// mustResolve checks the resolved digest and the requests made for it.
func mustResolve(t *testing.T, f *Fetcher, s *server, src v1alpha1.ChartSource, want []byte, requests ...string) *chart.Archive {
	t.Helper()
	s.requests()
	a, err := f.Resolve(t.Context(), src)
	if err != nil {
		t.Fatal(err)
	}
	if a.Digest != chart.DigestOf(want) {
		t.Errorf("%s, want %s", a.Digest, chart.DigestOf(want))
	}
	// Ignore the optional ping.
	got := slices.DeleteFunc(kinds(s.requests()), func(request string) bool { return request == "GET /v2/" })
	slices.Sort(requests)
	if d := cmp.Diff(requests, got); d != "" {
		t.Error(d)
	}
	return a
}

func TestResolve_DoesNotReadArchive(t *testing.T) {
	one, two := tartest.Example(t, "one"), tartest.Example(t, "two")
	for name, dir := range map[string]string{"in memory": "", "on disk": t.TempDir()} {
		t.Run(name, func(t *testing.T) {
			reg := newRegistry(t, false)
			reg.push("example", "1.2.0", one)
			src, pinned := reg.source("example", "1.2.0", ""), reg.source("example", "1.2.0", chart.DigestOf(one))
			f := fetcher(t, FetcherOptions{CacheDir: dir}, reg.server)
			head, full := "HEAD /v2/example/manifests/1.2.0", []string{"GET /v2/example/blobs/DIGEST", "GET /v2/example/manifests/1.2.0"}
			mustResolve(t, f, reg.server, src, one, full...) // nothing is cached
			mustFetch(t, f, src, one)
			for _, src := range []v1alpha1.ChartSource{src, pinned} {
				var asked []string
				if src.Digest == "" {
					asked = []string{head}
				}
				if a := mustResolve(t, f, reg.server, src, one, asked...); a.Bytes != nil || a.Stale != "" {
					t.Errorf("%d bytes were read; %q", len(a.Bytes), a.Stale)
				}
			}
			reg.push("example", "1.2.0", two)
			mustResolve(t, f, reg.server, src, two, append(slices.Clone(full), head)...)
			mustResolve(t, f, reg.server, src, two, head)
			mustFetch(t, f, src, two)

			reg.fail(http.StatusServiceUnavailable)
			reg.requests()
			a, err := f.Resolve(t.Context(), src)
			if err != nil || a.Digest != chart.DigestOf(two) || a.Bytes != nil || a.Stale == "" {
				t.Errorf("%+v, %v", a, err)
			}
			if a := mustFetch(t, f, src, two); a.Stale == "" {
				t.Error("it is not stale")
			}
			if _, err := f.Resolve(t.Context(), reg.source("example", "1.3.0", "")); fault.From(err).Code != fault.Registry {
				t.Error(err)
			}
			if _, err := f.Resolve(t.Context(), v1alpha1.ChartSource{Ref: "oci://example.org/a"}); fault.From(err).Code != fault.Invalid {
				t.Error(err)
			}
		})
	}
}

func TestResolve_HTTPS(t *testing.T) {
	one := tartest.Example(t, "one")
	s := serve(t, true, &archives{data: one, etag: `"x"`})
	f := fetcher(t, FetcherOptions{CacheDir: t.TempDir(), roots: roots(s)}, s)
	src := link(s, "/a.tgz")
	mustResolve(t, f, s, src, one, "GET /a.tgz")
	if a := mustResolve(t, f, s, src, one, "GET /a.tgz"); a.Bytes != nil {
		t.Error("it was read")
	}
	mustFetch(t, f, src, one)
}

// An evicted archive is downloaded again, so that it is available during a later outage.
func TestResolve_RefetchesEvictedArchive(t *testing.T) {
	reg := newRegistry(t, false)
	one := tartest.Example(t, "one")
	reg.push("example", "1.2.0", one)
	dir := t.TempDir()
	f := fetcher(t, FetcherOptions{CacheDir: dir}, reg.server)
	for _, src := range []v1alpha1.ChartSource{reg.source("example", "1.2.0", ""), reg.source("example", "1.2.0", chart.DigestOf(one))} {
		mustFetch(t, f, src, one)
		if err := os.Remove(filepath.Join(dir, blobFile(chart.DigestOf(one)))); err != nil {
			t.Fatal(err)
		}
		mustResolve(t, f, reg.server, src, one, "GET /v2/example/blobs/DIGEST", "GET /v2/example/manifests/1.2.0")
		reg.fail(http.StatusServiceUnavailable)
		mustFetch(t, f, src, one)
		reg.recover()
	}
}
