package render

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	helmchart "helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chart/loader"
	"helm.sh/helm/v3/pkg/chartutil"
	"helm.sh/helm/v3/pkg/engine"
	"helm.sh/helm/v3/pkg/releaseutil"
	utilyaml "k8s.io/apimachinery/pkg/util/yaml"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
)

// helmObjects returns the objects that Helm would install, as sorted JSON without test hooks.
func helmObjects(h *helmchart.Chart, overrides map[string]any) ([]string, error) {
	trees, err := helmTrees(h, overrides, false)
	if err != nil {
		return nil, err
	}
	var out []string
	for _, tree := range trees {
		list, err := listed(tree)
		if err != nil {
			return nil, err
		}
		out = append(out, list...)
	}
	slices.Sort(out)
	return out, nil
}

// helmTrees returns the documents that Helm renders, in file order.
func helmTrees(h *helmchart.Chart, overrides map[string]any, skipSchema bool) ([]map[string]any, error) {
	if err := chartutil.ProcessDependenciesWithMerge(h, overrides); err != nil {
		return nil, err
	}
	vals, err := chartutil.ToRenderValuesWithSchemaValidation(h, overrides, chartutil.ReleaseOptions{
		Name: "example", Namespace: "zaentrum", Revision: 1, IsInstall: true,
	}, capabilities(), skipSchema)
	if err != nil {
		return nil, err
	}
	files, err := engine.Render(h, vals)
	if err != nil {
		return nil, err
	}
	var out []map[string]any
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if strings.HasSuffix(name, "NOTES.txt") {
			continue
		}
		trees, err := helmDocuments(files[name])
		if err != nil {
			return nil, err
		}
		out = append(out, trees...)
	}
	return out, nil
}

// helmDocuments splits a file as Helm does, and parses the resulting manifest as its Kubernetes client does.
func helmDocuments(text string) ([]map[string]any, error) {
	parts := releaseutil.SplitManifests(text)
	var release strings.Builder
	for i := range len(parts) {
		fmt.Fprintf(&release, "---\n# Source: file\n%s\n", parts[fmt.Sprint("manifest-", i)])
	}
	var out []map[string]any
	for dec := utilyaml.NewYAMLToJSONDecoder(strings.NewReader(release.String())); ; {
		var tree map[string]any
		switch err := dec.Decode(&tree); {
		case errors.Is(err, io.EOF):
			return out, nil
		case err != nil:
			return nil, err
		case tree != nil:
			out = append(out, tree)
		}
	}
}

// listed returns an object, or the items of a List, as normalized JSON.
func listed(tree map[string]any) ([]string, error) {
	if tree == nil || (tree["kind"] != "List" && isTestHook(tree)) {
		return nil, nil
	}
	if tree["kind"] != "List" {
		normalize(manifest.Object{Tree: tree})
		text, err := json.Marshal(tree)
		return []string{randomPasswords.ReplaceAllString(string(text), `"$1":"drawn"`)}, err
	}
	var out []string
	items, _ := tree["items"].([]any)
	for _, item := range items {
		object, _ := item.(map[string]any)
		list, err := listed(object)
		if err != nil {
			return nil, err
		}
		out = append(out, list...)
	}
	return out, nil
}

// ourObjects is the counterpart of helmObjects for Validate and Render.
func ourObjects(t *testing.T, c *chart.Chart, overrides, platform map[string]any) ([]string, error) {
	t.Helper()
	schema, err := inputs.Parse(c.Schema)
	if err != nil {
		return nil, err
	}
	in := inputOf(c, overrides)
	in.Values["zaentrum"] = platform
	if found := Validate(in, schema).Strings(); len(found) > 0 {
		return nil, errors.New(strings.Join(found, "\n"))
	}
	set, errs := renderStrings(t.Context(), in)
	if len(errs) > 0 {
		return nil, errors.New(strings.Join(errs, "\n"))
	}
	var out []string
	for _, o := range set {
		text, err := json.Marshal(o.Tree)
		if err != nil {
			t.Fatal(err)
		}
		out = append(out, randomPasswords.ReplaceAllString(string(text), `"$1":"drawn"`))
	}
	slices.Sort(out)
	return out, nil
}

// chartsIn returns the chart directories and archives under dir.
func chartsIn(t *testing.T, dir string) []string {
	t.Helper()
	var out []string
	err := filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir():
			if info, err := os.Stat(filepath.Join(path, "Chart.yaml")); err == nil && !info.IsDir() {
				out = append(out, path)
			}
		case strings.HasSuffix(path, ".tgz"):
			out = append(out, path)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return out
}

func ourChart(path string) (*chart.Chart, error) {
	archive, err := chart.ReadLocal(path)
	if err != nil {
		return nil, err
	}
	return chart.Load(archive)
}

// Covers every chart in Helm's test data and in examples/.
func TestRender_MatchesHelmOnItsTestCharts(t *testing.T) {
	silenceHelm(t)
	platform, err := values.Platform(&v1alpha1.Zaentrum{Namespace: "zaentrum"})
	if err != nil {
		t.Fatal(err)
	}
	var compared, objects, refusedByBoth, notLoaded int
	seen := map[string]bool{}
	for prefix, dir := range map[string]string{"": moduleDir(t, "helm.sh/helm/v3"), "examples": "../../examples"} {
		for _, path := range chartsIn(t, dir) {
			if strings.HasPrefix(path, filepath.Join("../../examples", "hostile")) {
				continue // safe to render only in a worker
			}
			if path == filepath.Join("../../examples", "lint", "unkept-random") {
				continue // nondeterministic
			}
			name := filepath.ToSlash(filepath.Join(prefix, strings.TrimPrefix(path, dir)))
			name = strings.TrimPrefix(name, "/")
			h, err := loader.Load(path)
			if err != nil {
				notLoaded++
				continue
			}
			overrides := map[string]any{}
			if strings.HasPrefix(name, "examples/") {
				overrides = exampleValues()
			}
			reason := knownDifferences[name]
			seen[name] = reason != ""
			want, wantErr := helmObjects(h, with(overrides, "zaentrum", platform))
			c, err := ourChart(path)
			var got []string
			if err == nil {
				got, err = ourObjects(t, c, overrides, platform)
			}
			alike := (err == nil) == (wantErr == nil) && cmp.Equal(want, got)
			switch {
			case alike && reason != "":
				t.Errorf("%s now matches Helm: remove its exception", name)
			case !alike && reason == "":
				t.Errorf("%s: Helm's error %v, ours %v\n%s", name, wantErr, err, cmp.Diff(want, got))
			case reason != "":
			case err != nil:
				refusedByBoth++
			default:
				compared++
				objects += len(got)
			}
		}
	}
	for name := range knownDifferences {
		if !seen[name] {
			t.Errorf("exception for missing chart %s", name)
		}
	}
	t.Logf("%d charts with %d objects compared, %d refused by both, %d that Helm does not load, %d known differences", compared, objects, refusedByBoth, notLoaded, len(knownDifferences))
	if compared < 100 || objects < 100 {
		t.Error("too little was compared")
	}
}

func with(tree map[string]any, key string, v any) map[string]any {
	out := values.CloneTree(tree)
	out[key] = values.Clone(v)
	return out
}

// exampleValues returns the inputs that the example charts require.
func exampleValues() map[string]any {
	return map[string]any{"database": map[string]any{"url": "postgres://x"}, "config": map[string]any{"key": "k"}}
}

// knownDifferences maps each chart that renders differently from Helm to the reason.
var knownDifferences = map[string]string{
	"cmd/helm/testdata/testcharts/chart-missing-deps": missingSubchart,
	"cmd/helm/testdata/testcharts/issue-7233":         missingSubchart,
	"pkg/action/testdata/charts/chart-missing-deps":   missingSubchart,
	"examples/lint/odd-names":                         "YAML 1.1 reads a key in values.yaml as a boolean; zae keeps it as written",
	"examples/lint/helm-says":                         "an indented document; Helm rejects it, but installed addons may rely on it",
	"pkg/lint/rules/testdata/withsubchart":            "a subchart's version differs from its declaration; zae refuses it and Helm ignores the declaration",
}

const missingSubchart = "a declared subchart is missing; zae and helm install refuse it, but Helm's engine skips it"

// randomPasswords matches the random passwords in Helm's test charts.
var randomPasswords = regexp.MustCompile(`"(mariadb(?:-replication|-root)?-password)":"[^"]+"`)
