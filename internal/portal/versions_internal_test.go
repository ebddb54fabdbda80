package portal

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/testutil/charttest"
)

func TestARegistryIsAskedForVersionsOnceAMinute(t *testing.T) {
	t.Parallel()
	charts := charttest.Serve(t)
	now := time.Date(2031, 5, 4, 12, 0, 0, 0, time.UTC)
	l, err := newListings(&Options{LoopbackRegistries: []string{charts.Host}, Now: func() time.Time { return now }})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(l.close)
	ref := "oci://" + charts.Host + "/charts/example"
	push := func(version string) { charts.PushArchive("example", version, []byte("no chart is read")) }
	wants := func(want ...string) {
		t.Helper()
		if got, err := l.of(t.Context(), ref); err != nil || !slices.Equal(got, want) {
			t.Errorf("got %v, %v, wanted %v", got, err, want)
		}
	}

	// What is not there is looked for again sooner.
	if _, err := l.of(t.Context(), ref); fault.CodeOf(err) != fault.ChartMissing {
		t.Fatalf("got %v", err)
	}
	push("1.2.0")
	now = now.Add(noVersionsFor - 1)
	if _, err := l.of(t.Context(), ref); fault.CodeOf(err) != fault.ChartMissing {
		t.Errorf("it was asked again: %v", err)
	}
	now = now.Add(1)
	wants("1.2.0")
	push("1.3.0")
	now = now.Add(versionsFor - 1)
	wants("1.2.0")
	now = now.Add(1)
	wants("1.3.0", "1.2.0")

	// Many charts do not fill the memory: the one that was asked for longest ago is forgotten.
	push("1.4.0")
	for i := range maxListings {
		now = now.Add(1)
		l.at(fmt.Sprint("oci://registry.example.org/charts/", i))
	}
	if len(l.by) != maxListings {
		t.Errorf("%d are kept", len(l.by))
	}
	wants("1.4.0", "1.3.0", "1.2.0")
}
