package registry

import (
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/test/tartest"
)

func TestFetchFromRepository(t *testing.T) {
	one, two := tartest.Example(t, "one"), tartest.Example(t, "two")
	elsewhere, unlisted := serve(t, true, &archives{data: two}), serve(t, true, &archives{data: two})
	index := fmt.Sprintf(`apiVersion: v1
entries:
  example:
  - {version: v1.0.0, urls: [files/one.tgz], digest: %q}
  - {version: 2.0.0, urls: [%q]}
  - {version: 3.0.0, urls: [%[2]q], digest: %[1]q}
  - {version: 4.0.0, urls: [%[3]q]}
  - {version: 5.0.0, urls: ["file:///chart.tgz"]}
`, strings.TrimPrefix(chart.DigestOf(one), "sha256:"), elsewhere.URL+"/two.tgz", unlisted.URL+"/two.tgz")
	large := index + "  other:\n" + strings.Repeat("  - description: "+strings.Repeat("x", 1<<10)+"\n", 4<<10) + "  - description: " + strings.Repeat("x", maxIndexPart) + "\n"
	mux := http.NewServeMux()
	mux.Handle("/charts/index.yaml", &archives{data: []byte(index)})
	mux.Handle("/large/index.yaml", &archives{data: []byte(large)})
	mux.Handle("/page/index.yaml", &archives{data: []byte("<html></html>")})
	mux.Handle("/{repository}/files/one.tgz", &archives{data: one})
	mux.HandleFunc("/gzip/index.yaml", func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Encoding", "gzip")
		zipped := gzip.NewWriter(w)
		_, _ = io.WriteString(zipped, index)
		_ = zipped.Close()
	})
	s := serve(t, true, mux)
	f := fetcher(t, FetcherOptions{roots: roots(s)}, s, elsewhere)
	fetch := func(path, version, digest string, want []byte) *chart.Archive {
		t.Helper()
		a, err := f.FetchFromRepository(t.Context(), s.URL+path, "example", version, digest)
		if err != nil || !bytes.Equal(a.Bytes, want) {
			t.Fatalf("%s %s: wrong archive, or error %v", path, version, err)
		}
		return a
	}
	for _, path := range []string{"/charts", "/charts/", "/large", "/gzip"} {
		fetch(path, "1.0.0", "", one)
	}
	fetch("/charts?token=hunter2", "2.0.0", "", two)
	if strings.Count(fmt.Sprint(s.hits), "/charts/files/") != 1 || fmt.Sprint(elsewhere.hits) != "[GET /two.tgz]" {
		t.Errorf("an archive was downloaded twice, or the token leaked: %v, %v", s.hits, elsewhere.hits)
	}

	for _, tc := range []struct {
		path, name, version, digest string
		code                        fault.Code
		message                     string
	}{
		{"/charts", "example", "1.0.0", chart.DigestOf(two), fault.Digest, "does not match"},
		{"/charts", "example", "3.0.0", "", fault.Digest, "does not match"},
		{"/charts", "example", "4.0.0", "", fault.Chart, "refusing to connect"},
		{"/charts", "example", "5.0.0", "", fault.Chart, "unusable URL"},
		{"/charts", "example", "9.0.0", "", fault.ChartMissing, "available: 5.0.0"},
		{"/charts", "typo", "1.0.0", "", fault.ChartMissing, "not found"},
		{"/charts", "example", "", "", fault.Invalid, "needs a version"},
		{"/charts", "a/b", "1.0.0", "", fault.Invalid, "invalid chart name"},
		{"/large", "other", "1.0.0", "", fault.Chart, "over the limit"},
		{"/page", "example", "1.0.0", "", fault.Registry, "invalid index.yaml"},
	} {
		_, err := f.FetchFromRepository(t.Context(), s.URL+tc.path, tc.name, tc.version, tc.digest)
		tartest.WantFault(t, err, tc.code, tc.message)
	}

	s.Close()
	if fetch("/charts", "1.0.0", chart.DigestOf(one), one).Stale != "" || fetch("/charts", "1.0.0", "", one).Stale == "" {
		t.Error("during an outage, only an archive without a pinned digest is stale")
	}
}

var indexSamples = []string{
	"apiVersion: v1\nentries:\n  a:\n  - description: |\n      b:\n\n      entries:\n    version: 1.0.0\n  b:\n  - version: 2.0.0\ngenerated: x\n",
	"---\r\nentries:\r\n# comment\r\n    \"a\":\r\n        - version: 1.0.0\r\n    'ab': []\r\napiVersion: v1\r\n",
	`{"apiVersion": "v1", "entries": {"a": [{"version": "1.0.0", "urls": ["a.tgz"]}]}}`,
	`{"apiVersion": v1, "entries": {"a": [{version: 1.0.0}]}}`,
	"apiVersion: v1\nentries: # all\n  b:\n  - &base\n    urls: &urls [b.tgz]\n    version: 1.0.0\n  a: [\n    {<<: *base, digest: x},\n  ]\n" +
		"  c:\n  - {urls: &urls [c.tgz], version: 2.0.0}\n  d:\n  - {urls: *urls, description: '*base & more'}",
}

// ZAE_REAL_INDEXES optionally names a directory of real indexes to check as well.
func TestParseIndex_MatchesFullDecoding(t *testing.T) {
	samples := slices.Clone(indexSamples)
	files, _ := os.ReadDir(os.Getenv("ZAE_REAL_INDEXES"))
	for _, file := range files {
		data, err := os.ReadFile(filepath.Join(os.Getenv("ZAE_REAL_INDEXES"), file.Name()))
		if err != nil {
			t.Fatal(err)
		}
		samples = append(samples, string(data))
	}
	for _, sample := range samples {
		var full struct{ Entries map[string][]indexEntry }
		if err := yaml.Unmarshal([]byte(sample), &full); err != nil {
			t.Fatal(err)
		}
		for name, want := range full.Entries {
			if got, err := parseIndex(strings.NewReader(sample), name); err != nil || (len(got)+len(want) > 0 && !reflect.DeepEqual(got, want)) {
				t.Errorf("chart %s: got %d versions, %v, want %d", name, len(got), err, len(want))
			}
		}
		t.Logf("%d charts in %d bytes", len(full.Entries), len(sample))
	}
}

func FuzzParseIndex(f *testing.F) {
	for _, sample := range indexSamples {
		f.Add(sample, "a")
	}
	f.Fuzz(func(t *testing.T, index, name string) {
		if _, err := parseIndex(strings.NewReader(index), name); err != nil && !errors.Is(err, errInvalidIndex) {
			t.Errorf("unexpected error: %v", err)
		}
	})
}
