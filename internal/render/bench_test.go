package render

import (
	"bytes"
	"path/filepath"
	"strings"
	"testing"

	"helm.sh/helm/v3/pkg/chart/loader"
	"helm.sh/helm/v3/pkg/chartutil"
	"helm.sh/helm/v3/pkg/engine"
	"sigs.k8s.io/yaml"
)

func BenchmarkRender(b *testing.B) {
	in := input(b, "simple", nil)
	b.ReportAllocs()
	for b.Loop() {
		if _, errs := renderStrings(b.Context(), in); len(errs) > 0 {
			b.Fatal(errs)
		}
	}
}

// BenchmarkBareHelm is the baseline: Helm's engine without checks or strict decoding.
func BenchmarkBareHelm(b *testing.B) {
	h, err := loader.LoadDir(filepath.Join("testdata", "simple"))
	if err != nil {
		b.Fatal(err)
	}
	overrides := map[string]any{"zaentrum": platform}
	caps := capabilities()
	b.ReportAllocs()
	for b.Loop() {
		if err := chartutil.ProcessDependenciesWithMerge(h, overrides); err != nil {
			b.Fatal(err)
		}
		vals, err := chartutil.ToRenderValuesWithSchemaValidation(h, overrides, chartutil.ReleaseOptions{Name: "example", Namespace: "zaentrum", Revision: 1, IsInstall: true}, caps, true)
		if err != nil {
			b.Fatal(err)
		}
		files, err := engine.Render(h, vals)
		if err != nil {
			b.Fatal(err)
		}
		for name, text := range files {
			if strings.HasSuffix(name, "NOTES.txt") {
				continue
			}
			for doc := range bytes.SplitSeq([]byte(text), []byte("\n---\n")) {
				var tree map[string]any
				if err := yaml.Unmarshal(doc, &tree); err != nil {
					b.Fatal(err)
				}
			}
		}
	}
}
