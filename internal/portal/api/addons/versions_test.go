package addons

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"zaentrum.io/zae/internal/chart/registry"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/test/charttest"
)

func TestVersionCache_ExpiryAndEviction(t *testing.T) {
	t.Parallel()
	charts := charttest.Serve(t)
	now := time.Date(2031, 5, 4, 12, 0, 0, 0, time.UTC)
	l, err := NewVersionCache(registry.FetcherOptions{AllowLoopback: []string{charts.Host}}, func() time.Time { return now })
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(l.Close)
	from, cached := origin{Chart: "oci://" + charts.Host + "/charts/example"}, func(*registry.Catalog) bool { return true }
	push := func(version string) { charts.PushArchive("example", version, []byte("no chart is read")) }
	wants := func(want ...string) {
		t.Helper()
		if got, err := l.get(t.Context(), from, cached); err != nil || !slices.Equal(got.Versions, want) {
			t.Errorf("got %v, %v, want %v", got, err, want)
		}
	}

	// Errors expire sooner than results.
	if _, err := l.get(t.Context(), from, cached); fault.CodeOf(err) != fault.ChartMissing {
		t.Fatalf("got %v", err)
	}
	push("1.2.0")
	now = now.Add(versionsErrorTTL - 1)
	if _, err := l.get(t.Context(), from, cached); fault.CodeOf(err) != fault.ChartMissing {
		t.Errorf("the cached error was not used: %v", err)
	}
	now = now.Add(1)
	wants("1.2.0")
	push("1.3.0")
	now = now.Add(versionsTTL - 1)
	wants("1.2.0")
	now = now.Add(1)
	wants("1.3.0", "1.2.0")

	// The least recently used chart is evicted.
	push("1.4.0")
	for i := range maxCachedCharts {
		now = now.Add(1)
		l.entry(origin{Chart: fmt.Sprint("oci://registry.example.org/charts/", i)})
	}
	if n := l.entries.Len(); n != maxCachedCharts {
		t.Errorf("%d entries are cached", n)
	}
	wants("1.4.0", "1.3.0", "1.2.0")
}
