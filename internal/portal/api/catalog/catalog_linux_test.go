package catalog

import (
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/fstest"
	"time"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	chartregistry "zaentrum.io/zae/internal/chart/registry"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/test/charttest"
	"zaentrum.io/zae/internal/test/wait"
)

// serveRepositories serves HTTPS with a certificate that the process trusts. All test servers share that certificate.
func serveRepositories(tb testing.TB, handler http.Handler) *httptest.Server {
	server := httptest.NewTLSServer(handler)
	tb.Cleanup(server.Close)
	ca := filepath.Join(tb.TempDir(), "ca.pem")
	if err := os.WriteFile(ca, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}), 0o600); err != nil {
		tb.Fatal(err)
	}
	tb.Setenv("SSL_CERT_FILE", ca)
	return server
}

func newService(tb testing.TB, now func() time.Time, hosts []string, sources ...string) *Service {
	c, err := New(sources, chartregistry.FetcherOptions{AllowLoopback: hosts}, now)
	if err != nil {
		tb.Fatal(err)
	}
	tb.Cleanup(c.Close)
	return c
}

func call(tb testing.TB, query string) *httpx.Call {
	return &httpx.Call{Request: httptest.NewRequest(http.MethodGet, "/?"+query, nil), Ctx: tb.Context()}
}

func indexEntry(name, version, description string) string {
	return fmt.Sprintf("  - version: %s\n    description: %s\n    urls: [%s-%[1]s.tgz]\n    annotations:\n      zaentrum.io/addon: \"true\"\n", version, description, name)
}

func archive(t *testing.T, name, version string) []byte {
	dir := t.TempDir()
	err := os.CopyFS(dir, fstest.MapFS{
		"Chart.yaml": {Data: fmt.Appendf(nil, `{apiVersion: v2, name: %s, version: %s, description: From the archive,
			annotations: {zaentrum.io/addon: "true", artifacthub.io/changes: "- Faster"}}`, name, version)},
		"README.md":          {Data: []byte("# Read me")},
		"values.yaml":        {Data: []byte("{replicas: 2, token: not shown}")},
		"values.schema.json": {Data: []byte(`{"required": ["url"], "properties": {"url": {"type": "string"}, "replicas": {"type": "integer"}, "token": {"type": "string", "writeOnly": true}}}`)},
	})
	if err != nil {
		t.Fatal(err)
	}
	return charttest.Package(t, dir, name)
}

func TestCatalog_SourcesAreIndependent(t *testing.T) {
	var down atomic.Bool
	var elapsed, reads atomic.Int64
	notes := archive(t, "notes", "1.0.0")
	mux := http.NewServeMux()
	mux.HandleFunc("/main/index.yaml", func(w http.ResponseWriter, _ *http.Request) {
		if reads.Add(1); down.Load() {
			w.WriteHeader(http.StatusForbidden)
			return
		}
		fmt.Fprint(w, "apiVersion: v1\nentries:\n  agenda:\n"+indexEntry("agenda", "1.0.0", "Meetings with Notes")+
			"  notes:\n"+indexEntry("notes", "1.1.0", "Text")+indexEntry("notes", "1.0.0", "Text")+"  wiki:\n"+indexEntry("wiki", "1.0.0", "Pages"))
	})
	mux.HandleFunc("/main/notes-1.0.0.tgz", func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(notes) })
	mux.HandleFunc("/page/index.yaml", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, "<html></html>") })
	server, registry := serveRepositories(t, mux), charttest.Serve(t)
	registry.PushArchive("wiki", "2.0.0", archive(t, "wiki", "2.0.0"))
	c := newService(t, func() time.Time { return time.Unix(elapsed.Load(), 0) }, []string{server.Listener.Addr().String(), registry.Host},
		"page="+server.URL+"/page", "gone="+server.URL+"/gone", "main="+server.URL+"/main/", "oci=oci://"+registry.Host+"/charts/wiki")
	search := func(query string, want ...string) apitype.Catalog {
		t.Helper()
		found, err := c.Search(call(t, query), httpx.Empty{})
		var ids []string
		for _, e := range found.Charts {
			ids = append(ids, e.ID)
		}
		if err != nil || !slices.Equal(ids, want) {
			t.Fatalf("search %q: got %v, %v, want %v; sources: %+v", query, ids, err, want, found.Sources)
		}
		return found
	}

	all := search("", "main/agenda", "main/notes", "main/wiki", "oci/wiki")
	for i, want := range []string{"invalid index.yaml", "not found", "", ""} {
		if got := all.Sources[i].Error; !strings.Contains(got, want) || (got == "") != (want == "") {
			t.Errorf("source %s has the error %q, want %q", all.Sources[i].Name, got, want)
		}
	}
	search("q=NOTES", "main/notes", "main/agenda")
	search("q=notes+meet", "main/agenda")
	if got := search("q=wiki&limit=1", "main/wiki"); got.Matched != 2 || reads.Load() != 1 {
		t.Errorf("%d charts matched after %d reads of the index, want 2 after 1", got.Matched, reads.Load())
	}

	shown, err := c.Chart(call(t, "name=notes&version=~1.0"), httpx.Empty{})
	if err != nil || shown.Version != "1.0.0" || shown.Repo != server.URL+"/main" || shown.Chart != "notes" || shown.Readme != "# Read me" ||
		!slices.Equal(shown.Versions, []string{"1.1.0", "1.0.0"}) || len(shown.ReleaseNotes) != 1 || len(shown.Inputs) != 3 {
		t.Fatalf("got %+v, %v", shown, err)
	}
	if in := shown.Inputs; in[0].State != v1alpha1.InputMissing || in[1].ChartValue != int64(2) || in[2].ChartValue != nil {
		t.Errorf("want a missing input, a default of 2 and no default for the secret, got %+v", in)
	}
	if shown, err := c.Chart(call(t, "name=oci/wiki"), httpx.Empty{}); err != nil || shown.Chart != "oci://"+registry.Host+"/charts/wiki" || shown.Repo != "" {
		t.Errorf("got %+v, %v", shown, err)
	}
	for query, want := range map[string]string{
		"name=wiki": "main/wiki, oci/wiki", "name=typo": "source page", "name=oci/notes": "zae addon search", "name=notes&version=3.0.0": "available: 1.1.0, 1.0.0",
		"name=bitnami/wiki": "--repo URL",
	} {
		if _, err := c.Chart(call(t, query), httpx.Empty{}); err == nil || !strings.Contains(err.Error()+fault.From(err).Hint, want) {
			t.Errorf("%s: got %+v, want an error with %q", query, fault.From(err), want)
		}
	}

	// A source that goes down keeps its charts.
	down.Store(true)
	elapsed.Add(int64(listingTTL.Seconds()))
	wait.For(t, func() error {
		if search("q=agenda", "main/agenda").Sources[2].Error == "" {
			return errors.New("the source's error was not reported")
		}
		return nil
	})
}

func TestNew_RejectsInvalidSources(t *testing.T) {
	t.Parallel()
	for _, sources := range [][]string{
		{"https://example.org"}, {"Main=https://example.org"}, {"a=http://example.org"}, {"a=oci://example.org"}, {"a=oci://example.org/chart:1.0.0"},
		{"a=https://user:hunter2@example.org"}, {"a=https://example.org?token=hunter2"}, {"https://example.org?hunter2=x"},
		{"a=https://example.org", "a=https://example.com"},
	} {
		if _, err := New(sources, chartregistry.FetcherOptions{}, time.Now); fault.CodeOf(err) != fault.Usage || strings.Contains(err.Error(), "hunter2") {
			t.Errorf("%v: got %v, want a usage error without the credential", sources, err)
		}
	}
}

// BenchmarkSearch searches 5,000 charts with 10 versions each, and encodes the response.
func BenchmarkSearch(b *testing.B) {
	index := []byte("apiVersion: v1\nentries:\n")
	for i := range 5000 {
		name := fmt.Sprintf("addon-%x", uint32(i)*2654435761)
		index = append(index, "  "+name+":\n"...)
		for minor := range 10 {
			index = append(index, indexEntry(name, fmt.Sprintf("1.%d.0", minor), strings.Repeat("A few words about it. ", 8))...)
		}
	}
	server := serveRepositories(b, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(index) }))
	start := time.Now()
	c := newService(b, func() time.Time { return start }, []string{server.Listener.Addr().String()}, "main="+server.URL)
	wait.For(b, func() error {
		if listing := c.listings(b.Context(), c.sources)[0]; listing.refreshedAt == nil {
			return errors.New(listing.problem)
		}
		return nil
	})
	b.Logf("reading an index of %d MB took %s", len(index)/1e6, time.Since(start))
	for name, query := range map[string]string{"first 100": "q=words+about", "all 5000": "q=words+about&limit=5000"} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				found, err := c.Search(call(b, query), httpx.Empty{})
				if _, encodeErr := json.Marshal(found); err != nil || encodeErr != nil || found.Matched != 5000 {
					b.Fatalf("%d charts matched: %v, %v", found.Matched, err, encodeErr)
				}
			}
		})
	}
}
