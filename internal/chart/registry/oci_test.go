package registry

import (
	"context"
	"encoding/base64"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/test/tartest"
)

func TestFetch_OCI(t *testing.T) {
	for _, tls := range []bool{false, true} {
		t.Run(fmt.Sprintf("tls=%t", tls), func(t *testing.T) {
			reg := newRegistry(t, tls)
			o := FetcherOptions{}
			if tls {
				o.roots = roots(reg.server)
			}
			f := fetcher(t, o, reg.server)
			one := tartest.Example(t, "one")
			reg.push("a/example", "1.2.0", one)
			if a := mustFetch(t, f, reg.source("a/example", "1.2.0", ""), one); a.Stale != "" {
				t.Error(a.Stale)
			}
			c, err := chart.Load(mustFetch(t, f, reg.source("a/example", "1.2.0", ""), one))
			if err != nil || c.Description != "one" {
				t.Errorf("%+v, %v", c, err)
			}
		})
	}
}

func TestFetch_BuildMetadata(t *testing.T) {
	reg := newRegistry(t, false)
	f := fetcher(t, FetcherOptions{}, reg.server)
	reg.push("example", "1.2.0_b.1", tartest.Example(t, "one"))
	mustFetch(t, f, reg.source("example", "1.2.0+b.1", ""), tartest.Example(t, "one"))
}

func TestFetch_RevalidatesTag(t *testing.T) {
	reg := newRegistry(t, false)
	dir := t.TempDir()
	one, two := tartest.Example(t, "one"), tartest.Example(t, "two")
	src := reg.source("example", "1.2.0", "")
	f := fetcher(t, FetcherOptions{CacheDir: dir}, reg.server)
	reg.push("example", "1.2.0", one)
	mustFetch(t, f, src, one)
	full := []string{"GET /v2/", "GET /v2/example/blobs/DIGEST", "GET /v2/example/manifests/1.2.0"}
	if d := cmp.Diff(full, kinds(reg.requests())); d != "" {
		t.Error("first fetch:", d)
	}
	mustFetch(t, f, src, one)
	if d := cmp.Diff([]string{"HEAD /v2/example/manifests/1.2.0"}, kinds(reg.requests())); d != "" {
		t.Error("unchanged:", d)
	}
	head := []string{"GET /v2/", "HEAD /v2/example/manifests/1.2.0"} // a new fetcher pings first
	f = fetcher(t, FetcherOptions{CacheDir: dir}, reg.server)
	mustFetch(t, f, src, one)
	if d := cmp.Diff(head, kinds(reg.requests())); d != "" {
		t.Error("unchanged after a restart:", d)
	}
	reg.push("example", "1.2.0", one)
	mustFetch(t, f, src, one)
	if d := cmp.Diff([]string{"GET /v2/example/manifests/1.2.0", "HEAD /v2/example/manifests/1.2.0"}, kinds(reg.requests())); d != "" {
		t.Error("pushed again with the same content:", d)
	}
	reg.push("example", "1.2.0", two)
	mustFetch(t, f, src, two)
	if d := cmp.Diff(append(full[1:], "HEAD /v2/example/manifests/1.2.0"), kinds(reg.requests())); d != "" {
		t.Error("moved:", d)
	}
	reg.intercept(func(w http.ResponseWriter, r *http.Request) bool {
		if r.Method == http.MethodHead {
			w.WriteHeader(http.StatusMethodNotAllowed)
			return true
		}
		return false
	})
	mustFetch(t, f, src, two) // a registry without HEAD
}

func TestStats(t *testing.T) {
	reg := newRegistry(t, false)
	one := tartest.Example(t, "one")
	reg.push("example", "1.2.0", one)
	f := fetcher(t, FetcherOptions{CacheDir: t.TempDir()}, reg.server)
	src := reg.source("example", "1.2.0", "")
	mustFetch(t, f, src, one)
	mustFetch(t, f, src, one)
	mustFetch(t, f, reg.source("example", "1.2.0", chart.DigestOf(one)), one)
	if _, err := f.Fetch(t.Context(), reg.source("example", "9.9.9", "")); err == nil {
		t.Fatal("a version that is not there was fetched")
	}
	reg.Close()
	mustFetch(t, f, src, one)
	size := int64(len(one))
	want := Stats{Cached: 1, Revalidated: 1, Downloaded: 1, Stale: 1, Failed: 1, DownloadedBytes: size, Archives: 1, Bytes: size}
	if d := cmp.Diff(want, f.Stats()); d != "" {
		t.Error(d)
	}
}

func TestFetch_Digests(t *testing.T) {
	reg := newRegistry(t, false)
	one, two := tartest.Example(t, "one"), tartest.Example(t, "two")
	first := reg.push("example", "1.2.0", one)
	f := fetcher(t, FetcherOptions{}, reg.server)

	for what, digest := range map[string]string{"the archive's": chart.DigestOf(one), "the manifest's": first} {
		f := fetcher(t, FetcherOptions{}, reg.server)
		mustFetch(t, f, reg.source("example", "1.2.0", digest), one)
		reg.requests()
		mustFetch(t, f, reg.source("example", "1.2.0", digest), one)
		if hits := reg.requests(); len(hits) != 0 {
			t.Errorf("%s digest is cached, and the registry was asked: %v", what, hits)
		}
	}

	_, err := f.Fetch(t.Context(), reg.source("example", "1.2.0", chart.DigestOf(two)))
	tartest.WantFault(t, err, fault.Digest, chart.DigestOf(two), chart.DigestOf(one), first)
	for _, hit := range reg.requests() {
		if strings.Contains(hit, "/blobs/") {
			t.Errorf("an archive that is not the one asked for was downloaded: %s", hit)
		}
	}

	// An archive fetched by tag stays available by digest after the tag moves.
	mustFetch(t, f, reg.source("example", "1.2.0", ""), one)
	second := reg.push("example", "1.2.0", two)
	mustFetch(t, f, reg.source("example", "1.2.0", ""), two)
	reg.requests()
	for digest, want := range map[string][]byte{chart.DigestOf(one): one, first: one, chart.DigestOf(two): two, second: two} {
		mustFetch(t, f, reg.source("example", "1.2.0", digest), want)
	}
	if hits := reg.requests(); len(hits) != 0 {
		t.Errorf("asked: %v", hits)
	}

	// The cache does not satisfy a different reference or version.
	reg.push("other", "1.2.0", two)
	reg.push("example", "2.0.0", two)
	for _, src := range []v1alpha1.ChartSource{reg.source("other", "1.2.0", chart.DigestOf(one)), reg.source("example", "2.0.0", chart.DigestOf(one))} {
		_, err = f.Fetch(t.Context(), src)
		tartest.WantFault(t, err, fault.Digest)
	}
}

func TestFetch_NotAChart(t *testing.T) {
	reg := newRegistry(t, false)
	f := fetcher(t, FetcherOptions{}, reg.server)
	chart := func(mark string) layer { return reg.blob("example", chartMediaType, tartest.Example(t, mark)) }
	image := reg.blob("example", "application/vnd.oci.image.layer.v1.tar+gzip", []byte("x"))
	huge := chart("one")
	huge.Size = maxResponse + 1
	reg.manifest("example", "image", image)
	reg.manifest("example", "two", chart("one"), chart("two"))
	reg.manifest("example", "huge", huge)
	reg.manifest("example", "signed", chart("one"), reg.blob("example", "application/vnd.cncf.helm.chart.provenance.v1.prov", []byte("x")))
	reg.do(http.MethodPut, "/v2/example/manifests/index", "application/vnd.oci.image.index.v1+json",
		[]byte(`{"schemaVersion":2,"mediaType":"application/vnd.oci.image.index.v1+json","manifests":[]}`))
	for tag, message := range map[string]string{
		"image": "has no chart layer",
		"two":   "contains 2 charts",
		"huge":  "10.0 MiB (10485761 bytes) is over the limit of 10 MiB",
		"index": "has no chart layer",
	} {
		_, err := f.Fetch(t.Context(), reg.source("example", tag, ""))
		tartest.WantFault(t, err, fault.Chart, message)
	}
	mustFetch(t, f, reg.source("example", "signed", ""), tartest.Example(t, "one"))

	reg.push("example", "forged", tartest.Example(t, "one"))
	reg.intercept(func(w http.ResponseWriter, r *http.Request) bool {
		if strings.Contains(r.URL.Path, "/blobs/") {
			_, _ = w.Write(tartest.Example(t, "two"))
			return true
		}
		return false
	})
	_, err := fetcher(t, FetcherOptions{}, reg.server).Fetch(t.Context(), reg.source("example", "forged", ""))
	tartest.WantFault(t, err, fault.Registry)
}

func TestFetch_OutageUsesCache(t *testing.T) {
	reg := newRegistry(t, false)
	dir := t.TempDir()
	one := tartest.Example(t, "one")
	reg.push("example", "1.2.0", one)
	src := reg.source("example", "1.2.0", "")
	mustFetch(t, fetcher(t, FetcherOptions{CacheDir: dir}, reg.server), src, one)
	hang := func(_ http.ResponseWriter, r *http.Request) bool { <-r.Context().Done(); return true }
	const silent = "no answer"
	for _, tc := range []struct {
		how     string
		what    func()
		message string
	}{
		{"503", func() { reg.fail(http.StatusServiceUnavailable) }, "status 503"},
		{"500", func() { reg.fail(http.StatusInternalServerError) }, "status 500"},
		{"429", func() { reg.fail(http.StatusTooManyRequests) }, "status 429"},
		{silent, func() { reg.intercept(hang) }, "did not respond within 300ms"},
		{"an answer that breaks off", func() {
			reg.intercept(func(http.ResponseWriter, *http.Request) bool { panic(http.ErrAbortHandler) })
		}, "connection broke"},
		{"refused", reg.Close, "connection refused"},
	} {
		t.Run(tc.how, func(t *testing.T) {
			tc.what()
			o := FetcherOptions{CacheDir: dir}
			if tc.how == silent {
				o.Timeout = 300 * time.Millisecond
			}
			f := fetcher(t, o, reg.server) // as after a restart
			a := mustFetch(t, f, src, one)
			if !strings.Contains(a.Stale, tc.message) {
				t.Errorf("%q does not say %q", a.Stale, tc.message)
			}
			if strings.Contains(a.Stale, "hunter2") {
				t.Errorf("the registry's text is shown: %s", a.Stale)
			}
			if a := mustFetch(t, f, reg.source("example", "1.2.0", chart.DigestOf(one)), one); a.Stale != "" {
				t.Errorf("a pinned archive is never stale: %s", a.Stale)
			}
			for _, other := range []v1alpha1.ChartSource{
				reg.source("example", "1.3.0", ""), reg.source("other", "1.2.0", ""), reg.source("example", "1.2.0", chart.DigestOf([]byte("x"))),
			} {
				_, err := f.Fetch(t.Context(), other)
				tartest.WantFault(t, err, fault.Registry, tc.message)
			}
		})
	}
}

func TestFetch_OversizedResponseUsesCache(t *testing.T) {
	reg := newRegistry(t, false)
	one := tartest.Example(t, "one")
	reg.push("example", "1.2.0", one)
	dir := t.TempDir()
	mustFetch(t, fetcher(t, FetcherOptions{CacheDir: dir}, reg.server), reg.source("example", "1.2.0", ""), one)
	for how, answer := range map[string]func(http.ResponseWriter, *http.Request) bool{
		"says that it will": func(w http.ResponseWriter, _ *http.Request) bool {
			w.Header().Set("Content-Length", "1000000000000")
			w.WriteHeader(http.StatusOK)
			return true
		},
		"sends": func(w http.ResponseWriter, _ *http.Request) bool {
			for range 12 {
				_, _ = w.Write(make([]byte, 1<<20))
			}
			return true
		},
	} {
		t.Run(how, func(t *testing.T) {
			reg.intercept(answer)
			f := fetcher(t, FetcherOptions{CacheDir: dir}, reg.server)
			a := mustFetch(t, f, reg.source("example", "1.2.0", ""), one)
			if !strings.Contains(a.Stale, "over the limit of 10 MiB") {
				t.Errorf("%q", a.Stale)
			}
			_, err := f.Fetch(t.Context(), reg.source("example", "1.3.0", ""))
			tartest.WantFault(t, err, fault.Chart, "over the limit of 10 MiB")
		})
	}
}

func TestFetch_MissingChartIsServedOnlyByDigest(t *testing.T) {
	reg := newRegistry(t, false)
	one := tartest.Example(t, "one")
	reg.push("example", "1.2.0", one)
	f := fetcher(t, FetcherOptions{}, reg.server)
	mustFetch(t, f, reg.source("example", "1.2.0", ""), one)
	_, err := f.Fetch(t.Context(), reg.source("example", "9.9.9", ""))
	tartest.WantFault(t, err, fault.ChartMissing, "oci://"+reg.host()+"/example 9.9.9 not found")
	for _, status := range []int{http.StatusNotFound, http.StatusForbidden, http.StatusUnauthorized} {
		reg.fail(status)
		_, err = f.Fetch(t.Context(), reg.source("example", "1.2.0", ""))
		tartest.WantFault(t, err, fault.ChartMissing, "not found")
		reg.requests()
		mustFetch(t, f, reg.source("example", "1.2.0", chart.DigestOf(one)), one)
		if got := reg.requests(); len(got) > 0 {
			t.Errorf("after status %d, the pinned archive caused requests: %v", status, got)
		}
	}
}

func TestFetch_SharedByCallers(t *testing.T) {
	reg := newRegistry(t, false)
	one := tartest.Example(t, "one")
	reg.push("example", "1.2.0", one)
	f := fetcher(t, FetcherOptions{}, reg.server)
	release := make(chan struct{})
	var blobs atomic.Int32
	reg.intercept(func(_ http.ResponseWriter, r *http.Request) bool {
		if strings.Contains(r.URL.Path, "/blobs/") {
			blobs.Add(1)
			<-release
		}
		return false
	})
	var callers sync.WaitGroup
	for range 10 {
		callers.Go(func() {
			a, err := f.Fetch(context.Background(), reg.source("example", "1.2.0", ""))
			if err != nil || a.Digest != chart.DigestOf(one) {
				t.Error(err)
			}
		})
	}
	for blobs.Load() == 0 && !t.Failed() {
		time.Sleep(time.Millisecond)
	}
	canceled, cancel := context.WithCancel(t.Context())
	cancel()
	_, err := f.Fetch(canceled, reg.source("example", "1.2.0", ""))
	tartest.WantFault(t, err, fault.Registry, "fetch canceled")
	close(release)
	callers.Wait()
	if n := blobs.Load(); n != 1 {
		t.Errorf("%d downloads", n)
	}
}

func TestClose_CancelsFetches(t *testing.T) {
	reg := newRegistry(t, false)
	reached := make(chan struct{})
	var once sync.Once
	reg.intercept(func(_ http.ResponseWriter, r *http.Request) bool {
		once.Do(func() { close(reached) })
		<-r.Context().Done()
		return true
	})
	f := fetcher(t, FetcherOptions{Timeout: time.Hour}, reg.server)
	done := make(chan error, 1)
	go func() {
		_, err := f.Fetch(context.Background(), reg.source("example", "1.2.0", ""))
		done <- err
	}()
	<-reached
	if err := f.Close(); err != nil {
		t.Error(err)
	}
	tartest.WantFault(t, <-done, fault.Registry)
	if _, err := f.Fetch(t.Context(), reg.source("example", "1.2.0", "")); err == nil {
		t.Error("a closed fetcher fetches")
	}
}

func TestFetch_ReusesPuller(t *testing.T) {
	reg := newRegistry(t, false)
	one := tartest.Example(t, "one")
	reg.push("example", "1.2.0", one)
	src := reg.source("example", "1.2.0", "")
	var mu sync.Mutex
	now := time.Unix(1_000_000, 0)
	later := func(d time.Duration) {
		mu.Lock()
		defer mu.Unlock()
		now = now.Add(d)
	}
	f := fetcher(t, FetcherOptions{Now: func() time.Time {
		mu.Lock()
		defer mu.Unlock()
		return now
	}}, reg.server)
	asks := func(what string, want ...string) {
		t.Helper()
		if a := mustFetch(t, f, src, one); a.Stale != "" {
			t.Errorf("%s: stale: %s", what, a.Stale)
		}
		if d := cmp.Diff(want, kinds(reg.requests())); d != "" {
			t.Errorf("%s: %s", what, d)
		}
	}
	head := "HEAD /v2/example/manifests/1.2.0"
	asks("first", "GET /v2/", "GET /v2/example/blobs/DIGEST", "GET /v2/example/manifests/1.2.0")
	asks("again", head)
	later(pullerIdle)
	asks("in time", head)
	later(pullerIdle + time.Second)
	asks("after a long time", "GET /v2/", head)
	later(-2 * pullerIdle)
	asks("the clock was set back", "GET /v2/", head)

	// The registry starts to require a token, then rotates it.
	token := "first"
	reg.requireToken(t, &token)
	asksToken := "GET /token?scope=repository%3Aexample%3Apull&service=x"
	asks("a token is wanted", asksToken, "GET /v2/", "GET /v2/example/manifests/1.2.0", head)
	asks("the token is remembered", head)
	token = "second"
	asks("the token expired", asksToken, head)
	asks("the new one is remembered", head)

	// A failure discards the puller.
	reg.intercept(func(w http.ResponseWriter, _ *http.Request) bool {
		w.WriteHeader(http.StatusInternalServerError)
		return true
	})
	if a, err := f.Fetch(t.Context(), src); err != nil || a.Stale == "" {
		t.Errorf("%+v, %v", a, err)
	}
	reg.requests()
	reg.intercept(nil)
	asks("after a failure", "GET /v2/", head)
}

// requireToken makes the registry require a token that it issues to anonymous clients.
func (r *ociRegistry) requireToken(t *testing.T, token *string) {
	t.Helper()
	r.intercept(func(w http.ResponseWriter, req *http.Request) bool {
		if req.URL.Path == "/token" {
			if req.Header.Get("Authorization") != "" {
				t.Error("credentials were sent to the token server")
			}
			_, _ = fmt.Fprintf(w, `{"token":%q}`, *token)
			return true
		}
		if req.Header.Get("Authorization") != "Bearer "+*token {
			w.Header().Set("WWW-Authenticate", fmt.Sprintf(`Bearer realm="%s/token",service="x"`, r.URL))
			w.WriteHeader(http.StatusUnauthorized)
			return true
		}
		return false
	})
}

func TestFetch_AnonymousByDefault(t *testing.T) {
	reg := newRegistry(t, false)
	one := tartest.Example(t, "one")
	reg.push("example", "1.2.0", one)
	home := t.TempDir()
	auth := base64.StdEncoding.EncodeToString([]byte("user:hunter2"))
	config := fmt.Sprintf(`{"auths":{%q:{"auth":%q}}}`, reg.host(), auth)
	if err := os.WriteFile(filepath.Join(home, "config.json"), []byte(config), 0o600); err != nil {
		t.Fatal(err)
	}
	t.Setenv("DOCKER_CONFIG", home)
	t.Setenv("REGISTRY_AUTH_FILE", filepath.Join(home, "config.json"))

	token := "anonymous-token"
	reg.requireToken(t, &token)
	mustFetch(t, fetcher(t, FetcherOptions{}, reg.server), reg.source("example", "1.2.0", ""), one)

	reg.intercept(func(w http.ResponseWriter, r *http.Request) bool {
		if r.Header.Get("Authorization") != "" {
			t.Error("credentials were sent")
		}
		w.Header().Set("WWW-Authenticate", `Basic realm="x"`)
		w.WriteHeader(http.StatusUnauthorized)
		return true
	})
	_, err := fetcher(t, FetcherOptions{}, reg.server).Fetch(t.Context(), reg.source("example", "1.2.0", ""))
	tartest.WantFault(t, err, fault.ChartMissing, "not public")
}

func TestFetch_IndexAndLegacyLayer(t *testing.T) {
	reg, one := newRegistry(t, false), tartest.Example(t, "one")
	f := fetcher(t, FetcherOptions{}, reg.server)
	legacy := reg.manifest("example", "legacy", reg.blob("example", legacyMediaType, one))
	image := reg.manifest("example", "image", reg.blob("example", "application/vnd.oci.image.layer.v1.tar+gzip", []byte("x")))
	index := func(tag, a, b string) string {
		const entry = `{"mediaType":"application/vnd.oci.image.manifest.v1+json","digest":%q,"size":1}`
		body := fmt.Appendf(nil, `{"schemaVersion":2,"manifests":[`+entry+`,`+entry+`]}`, a, b)
		reg.do(http.MethodPut, "/v2/example/manifests/"+tag, "application/vnd.oci.image.index.v1+json", body)
		return chart.DigestOf(body)
	}
	digest := index("index", image, legacy)
	mustFetch(t, f, reg.source("example", "index", digest), one)
	mustResolve(t, f, reg.server, reg.source("example", "index", ""), one, "HEAD /v2/example/manifests/index")
	mustFetch(t, f, reg.source("example", "legacy", ""), one)

	index("ambiguous", legacy, reg.push("example", "other", tartest.Example(t, "two")))
	index("nested", image, digest)
	for tag, want := range map[string]string{"ambiguous": "contains 2 charts", "nested": "has no chart layer"} {
		_, err := f.Fetch(t.Context(), reg.source("example", tag, ""))
		tartest.WantFault(t, err, fault.Chart, want)
	}
}

func TestFetch_RedirectToAnotherPortDropsToken(t *testing.T) {
	backend, one := newRegistry(t, false), tartest.Example(t, "one")
	backend.push("example", "1.2.0", one)
	backend.intercept(func(_ http.ResponseWriter, r *http.Request) bool {
		if r.Header.Get("Authorization") != "" {
			t.Errorf("%s received the token", r.URL.Path)
		}
		return false
	})
	front := &ociRegistry{server: serve(t, false, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		http.Redirect(w, r, backend.URL+r.URL.Path, http.StatusTemporaryRedirect)
	}))}
	front.requireToken(t, new("token"))
	mustFetch(t, fetcher(t, FetcherOptions{}, front.server, backend.server), front.source("example", "1.2.0", ""), one)
}

func TestFetch_RedirectToRegistryWithTokens(t *testing.T) {
	backend, one := newRegistry(t, false), tartest.Example(t, "one")
	backend.push("org/example", "1.2.0", one)
	backend.requireToken(t, new("token"))
	front := &ociRegistry{server: serve(t, false, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if rest := strings.TrimPrefix(r.URL.Path, "/v2/"); rest != "" {
			http.Redirect(w, r, backend.URL+"/v2/org/"+rest, http.StatusTemporaryRedirect)
		}
	}))}
	mustFetch(t, fetcher(t, FetcherOptions{}, front.server, backend.server), front.source("example", "1.2.0", ""), one)
}
