package registry

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"reflect"
	"runtime"
	"strings"
	"testing"
	"testing/iotest"

	"go.yaml.in/yaml/v3"

	"zaentrum.io/zae/internal/chart"
)

// generatedIndex streams an index whose versions have about 600 bytes each.
func generatedIndex(t *testing.T, asJSON bool, charts, versions int) io.Reader {
	r, w := io.Pipe()
	t.Cleanup(func() { _ = r.Close() })
	start, chart, chartEnd, end, comma := "apiVersion: v1\nentries:\n", "  c%d:\n", "", "", ""
	version := "  - version: 1.%d.0\n    description: %s\n    urls: [a.tgz]\n    annotations: {zaentrum.io/addon: 'true'}\n"
	if asJSON {
		start, chart, chartEnd, end, comma = `{"apiVersion":"v1","entries":{`, `"c%d":[`, "]", "}}", ","
		version = `{"version":"1.%d.0","description":"%s","urls":["a.tgz"],"annotations":{"zaentrum.io/addon":"true"}}`
	}
	go func() {
		out, description := bufio.NewWriter(w), strings.Repeat("x", 500)
		fmt.Fprint(out, start)
		for c := range charts {
			fmt.Fprintf(out, strings.Repeat(comma, min(c, 1))+chart, c)
			for v := range versions {
				fmt.Fprintf(out, strings.Repeat(comma, min(v, 1))+version, v, description)
			}
			fmt.Fprint(out, chartEnd)
		}
		fmt.Fprint(out, end)
		_ = w.CloseWithError(out.Flush())
	}()
	return r
}

func liveHeap() int64 {
	var stats runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&stats)
	return int64(stats.HeapAlloc)
}

// This test is not parallel, because it measures the heap.
func TestWalkIndex_HoldsOnlyOnePart(t *testing.T) {
	const versions = 20_000
	for _, asJSON := range []bool{false, true} {
		before, seen, growth := liveHeap(), 0, int64(0)
		err := walkIndex(generatedIndex(t, asJSON, 1, versions), indexFilter{}, func(_ string, some []chart.Metadata, problem error) error {
			if seen += len(some); seen == versions {
				growth = liveHeap() - before
			}
			return problem
		})
		if err != nil || seen != versions || growth > 4<<20 {
			t.Errorf("JSON %t: read %d versions and held %d KiB, %v; want %d versions within 4 MiB", asJSON, seen, growth>>10, err, versions)
		}
	}
}

func TestParseIndex_Limits(t *testing.T) {
	t.Parallel()
	if got, err := parseIndex(generatedIndex(t, true, 300, 100), "c299"); err != nil || len(got) != 100 {
		t.Errorf("a JSON index of 17 MiB: got %d versions, %v", len(got), err)
	}
	large := strings.Repeat("x", maxIndexPart)
	for want, index := range map[string]io.Reader{
		"the chart's versions":  generatedIndex(t, true, 1, 50_000),
		"an entry of the index": strings.NewReader(`{"entries": {"c0": [{"description": "` + large + `"}]}}`),
		"neither JSON nor":      strings.NewReader(`{apiVersion: v1, entries: {c0: [{description: ` + large + `}]}}`),
	} {
		if _, err := parseIndex(index, "c0"); !errors.As(err, new(*refusal)) || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want a refusal with %q", err, want)
		}
	}
}

// An interrupted download must count as an outage, not as an invalid or shorter index.
func TestParseIndex_ReturnsReadErrors(t *testing.T) {
	t.Parallel()
	for _, asJSON := range []bool{false, true} {
		for _, size := range []int64{100, 100_000} {
			index := io.MultiReader(io.LimitReader(generatedIndex(t, asJSON, 1, 200), size), iotest.ErrReader(io.ErrUnexpectedEOF))
			if _, err := parseIndex(index, "c0"); !errors.Is(err, io.ErrUnexpectedEOF) {
				t.Errorf("JSON %t, after %d bytes: got %v", asJSON, size, err)
			}
		}
	}
}

func TestParseIndex_ResolvesAliasesLikeOneDocument(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(1, 2))
	for range 20 {
		index, defined := "apiVersion: v1\nentries:\n", []int{}
		for c := range 4 {
			index += fmt.Sprintf("  c%d:\n", c)
			for v := range 1 + random.IntN(4) {
				urls := fmt.Sprintf("[c%d-%d.tgz]", c, v)
				switch choice := random.IntN(3); {
				case choice == 0:
					defined = append(defined, random.IntN(3))
					urls = fmt.Sprintf("&id%d %s", defined[len(defined)-1], urls)
				case choice == 1 && len(defined) > 0:
					urls = fmt.Sprintf("*id%d", defined[random.IntN(len(defined))])
				}
				padding := strings.Repeat("x", indexPartTarget*(random.IntN(12)/11))
				index += fmt.Sprintf("  - version: 1.%d.0\n    urls: %s\n    description: %q\n", v, urls, padding)
			}
		}
		var whole struct{ Entries map[string][]indexEntry }
		if err := yaml.Unmarshal([]byte(index), &whole); err != nil {
			t.Fatal(err)
		}
		for name, want := range whole.Entries {
			if got, err := parseIndex(strings.NewReader(index), name); err != nil || !reflect.DeepEqual(got, want) {
				t.Fatalf("chart %s: got %v, %v, want %v", name, got, err, want)
			}
		}
	}
}
