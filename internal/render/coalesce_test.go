package render

import (
	"crypto/sha256"
	"fmt"
	"io"
	"log"
	"math/rand/v2"
	"testing"

	"github.com/google/go-cmp/cmp"
	helmchart "helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chartutil"

	"zaentrum.io/zae/internal/values"
)

// chartGen generates charts and values from a few keys, so that they often collide.
type chartGen struct{ *rand.Rand }

func (d chartGen) one(in int) bool { return d.IntN(in) == 0 }

var genKeys = []string{"a", "b", "c", "s", "t", "u", "global", "tags", "exports", "enabled"}

func (d chartGen) key() string { return genKeys[d.IntN(len(genKeys))] }

func (d chartGen) value(depth int) any {
	switch n := d.IntN(10); {
	case n < 5 && depth > 0:
		return d.tree(depth - 1)
	case n == 5:
		return nil
	case n == 6:
		return d.one(2)
	case n == 7:
		return []any{"x", d.tree(0)}
	default:
		return fmt.Sprint("v", d.IntN(1000))
	}
}

func (d chartGen) tree(depth int) map[string]any {
	out := map[string]any{}
	for range d.IntN(5) {
		key := d.key()
		v := d.value(depth)
		if _, isTable := v.(map[string]any); !isTable && depth == 3 && (key == "s" || key == "t" || key == "u") {
			continue // usually an error, which would mask other differences
		}
		out[key] = v
	}
	return out
}

func (d chartGen) path() string {
	p := d.key()
	for d.one(2) {
		p += "." + d.key()
	}
	return p
}

func (d chartGen) chart(name string, depth int) *helmchart.Chart {
	h := &helmchart.Chart{
		Metadata: &helmchart.Metadata{APIVersion: "v2", Name: name, Version: "1.2.0"},
		Values:   d.tree(3),
	}
	if depth == 0 {
		return h
	}
	for _, sub := range []string{"s", "t", "u"} {
		if d.one(2) {
			continue
		}
		h.AddDependency(d.chart(sub, depth-1))
		for n := range d.IntN(3) {
			dep := &helmchart.Dependency{Name: sub, Version: []string{"1.x", "", "2.x", ">0"}[d.IntN(4)]}
			if n > 0 || d.one(3) {
				dep.Alias = fmt.Sprint(sub, n)
			}
			if d.one(2) {
				dep.Condition = sub + ".enabled," + d.path()
			}
			if d.one(2) {
				dep.Tags = []string{d.key(), d.key()}
			}
			for d.one(2) {
				if d.one(2) {
					dep.ImportValues = append(dep.ImportValues, d.key())
				} else {
					dep.ImportValues = append(dep.ImportValues, map[string]any{"child": d.path(), "parent": []string{".", d.path()}[d.IntN(2)]})
				}
			}
			h.Metadata.Dependencies = append(h.Metadata.Dependencies, dep)
		}
	}
	return h
}

// shape lists the resolved charts. It avoids ChartFullPath, which Helm does not update below an alias.
func shape(h *helmchart.Chart) []string {
	out := []string{h.Name()}
	for _, sub := range h.Dependencies() {
		for _, s := range shape(sub) {
			out = append(out, h.Name()+"/"+s)
		}
	}
	return out
}

// Compares conditions, tags, aliases, import-values, globals and nulls on random charts.
func TestCoalesce_MatchesHelm(t *testing.T) {
	silenceHelm(t)
	var failed, compared int
	for seed := range uint64(1000) {
		d := chartGen{rand.New(rand.NewPCG(seed, 1))}
		h := d.chart("root", 2)
		overrides := d.tree(3)
		if aliasesShareChildren(h) {
			continue
		}

		want, wantErr := helmValues(cloneChart(h), values.CloneTree(overrides))

		// Merge the layers first, as the operator does.
		merged := values.Layers{Defaults: h.Values, Spec: overrides, Subcharts: subchartKeys(h)}.Merged()
		ours := cloneChart(h)
		markDeleted(merged, ours.Values, true)
		err := resolveDependencies(ours, merged)
		if err == nil {
			merged, err = coalesce(ours, merged, false)
		}
		if (err != nil) != (wantErr != nil) {
			t.Fatalf("seed %d: error %v, Helm's %v", seed, err, wantErr)
		}
		if err != nil {
			failed++
			continue
		}
		compared++
		if _, ok := overrides["zaentrum"]; ok {
			t.Fatal("generated the reserved key")
		}
		if d := cmp.Diff(map[string]any(want.values), merged); d != "" {
			t.Fatalf("seed %d: values (- Helm, + ours):\n%s", seed, d)
		}
		if d := cmp.Diff(want.shape, shape(ours)); d != "" {
			t.Fatalf("seed %d: charts (- Helm, + ours):\n%s", seed, d)
		}
	}
	t.Logf("%d compared, %d refused by both", compared, failed)
	if compared < 300 || failed < 3 {
		t.Errorf("unbalanced corpus: %d compared, %d refused by both", compared, failed)
	}
}

type helmResult struct {
	values chartutil.Values
	shape  []string
}

func helmValues(h *helmchart.Chart, overrides map[string]any) (helmResult, error) {
	if err := chartutil.ProcessDependenciesWithMerge(h, overrides); err != nil {
		return helmResult{}, err
	}
	v, err := chartutil.CoalesceValues(h, overrides)
	return helmResult{v, shape(h)}, err
}

func subchartKeys(h *helmchart.Chart) []string {
	var keys []string
	for _, sub := range h.Dependencies() {
		keys = append(keys, sub.Name())
	}
	for _, d := range h.Metadata.Dependencies {
		if d.Alias != "" {
			keys = append(keys, d.Alias)
		}
	}
	return keys
}

// aliasesShareChildren detects a known difference: in Helm, two aliases of a chart share its subcharts and their
// conditions. Here they are independent.
func aliasesShareChildren(h *helmchart.Chart) bool {
	count := map[string]int{}
	for _, d := range h.Metadata.Dependencies {
		count[d.Name]++
	}
	for _, sub := range h.Dependencies() {
		if len(sub.Dependencies()) > 0 && (count[sub.Name()] > 1 || aliasesShareChildren(sub)) {
			return true
		}
	}
	return false
}

// silenceHelm discards Helm's coalescing warnings.
func silenceHelm(t testing.TB) {
	out := log.Writer()
	log.SetOutput(io.Discard)
	t.Cleanup(func() { log.SetOutput(out) })
}

// An upgrade of Helm must not change the values of a deployed addon, which would roll its pods. The digest was computed
// with the coalescing code of release 4e9ff69.
func TestCoalesce_MatchesEarlierReleases(t *testing.T) {
	sum := sha256.New()
	for seed := range uint64(500) {
		d := chartGen{rand.New(rand.NewPCG(seed, 2))}
		h := d.chart("root", 2)
		merged := values.Layers{Defaults: h.Values, Spec: d.tree(3), Subcharts: subchartKeys(h)}.Merged()
		if err := prepareValues(h, merged); err != nil {
			fmt.Fprintln(sum, err)
		} else {
			fmt.Fprintln(sum, merged, shape(h))
		}
	}
	if got, want := fmt.Sprintf("%.8x", sum.Sum(nil)), "54e839b023a4c675"; got != want {
		t.Errorf("digest of the coalesced values: got %s, want %s", got, want)
	}
}
