package compare_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"zaentrum.io/zae/internal/addon/compare"
)

func TestVersions_Pods(t *testing.T) {
	t.Parallel()
	image := func(name string) string { return `containers: [{name: a, image: "` + name + `"}]` }
	for _, tc := range []struct{ before, after, want string }{
		{image("nginx:1"), image("docker.io/library/nginx:2"), compare.ImageTag},
		{image("host:5000/a:1"), image("host:5000/a@sha256:0"), compare.ImageTag},
		{image("host:5000/a:1"), image("host:5001/a:1"), compare.ImageRepository},
		{image("example.org/a:1"), image("docker.io/example.org/a:1"), compare.ImageRepository},
		{image("acme/a:1"), image("library/acme/a:1"), compare.ImageRepository},
		{image("app:1"), image("app:latest"), compare.FieldChanged},
		{image("app:1"), image("app"), compare.FieldChanged},
		{image("app:1"), image("app:latest@sha256:0"), compare.ImageTag},
		{image("app:1"), image("app:1") + `, initContainers: [{name: b, image: "app:1"}]`, compare.FieldChanged},
		{image("app:1"), image("app:1") + `, initContainers: [{name: b, image: "other:1"}]`, compare.ImageRepository + " " + compare.FieldChanged},
		{`initContainers: [{name: a}, {name: b}]`, `initContainers: [{name: b}, {name: a}]`, compare.FieldChanged},
		{`volumes: [{name: a}]`, `volumes: [{name: a, emptyDir: {}}]`, compare.FieldChanged},
		{`containers: [{name: a}]`, `containers: [{name: a, resources: {}, env: [], args: null}], nodeSelector: {}`, ""},
	} {
		before := rendered(t, "1.0.0", workload("Deployment", "a", tc.before))
		after := rendered(t, "1.0.1", workload("Deployment", "a", tc.after))
		if got := findingIDs(before, after); got != tc.want {
			t.Errorf("from %s to %s: got %q, want %q", tc.before, tc.after, got, tc.want)
		}
	}
}

func TestPlan_ListsHeldChangesFirst(t *testing.T) {
	t.Parallel()
	var before, after []any
	for i := range 150 {
		const object = "{kind: ConfigMap, metadata: {name: c%d, labels: {version: %s}}}"
		before, after = append(before, decode(t, fmt.Sprintf(object, i, "a"))), append(after, decode(t, fmt.Sprintf(object, i, "b")))
	}
	got := compare.Plan(version("1.0.0", before...), version("1.0.1", after[:149]...))
	if got.Harmless || got.Differences[0].ID != compare.ObjectRemoved || len(got.Differences)+int(got.Omitted) != 150 || got.Omitted == 0 {
		t.Errorf("got %+v", got)
	}
}

func TestPlan_NeedsBothRenders(t *testing.T) {
	t.Parallel()
	unrendered := version("1.0.1")
	unrendered.Objects = nil
	if compare.Plan(nil, version("1.0.1")).Harmless || compare.Plan(version("1.0.0"), unrendered).Harmless {
		t.Error("a version is harmless although its objects were not compared")
	}
	if got := compare.Plan(unrendered, version("1.0.2")); got.Harmless || got.Differences[0].ID != compare.NotCompared {
		t.Errorf("with a deployed revision that does not render: got %+v, want %s", got, compare.NotCompared)
	}
	if got := findingIDs(rendered(t, "1.0.0", workload("Deployment", "a", "")), unrendered); got != "" {
		t.Errorf("the objects of a version that does not render count as removed: %s", got)
	}
}

// The manual omits these details of the comparison:
//
//   - The labels app.kubernetes.io/version, helm.sh/chart, version and chart are version labels. So is any label, annotation,
//     argument --version= or variable *VERSION that follows the chart's version or appVersion.
//   - A new generated value is not harmless if it reuses the name of an existing key.
//   - Comments, NOTES.txt, and the chart's title, description and icon are not compared.
//   - A chart that renders differently each time, as with randAlphaNum in an annotation, needs review at every release.
func TestKinds_Documented(t *testing.T) {
	t.Parallel()
	for name, ids := range map[string][]string{"updates.md": compare.Harmless, "plan-ids.md": compare.Held} {
		page, err := os.ReadFile("../../../docs/reference/" + name)
		if err != nil {
			t.Fatal(err)
		}
		for _, id := range ids {
			if !strings.Contains(string(page), "`"+id+"`") {
				t.Errorf("docs/reference/%s does not describe %s", name, id)
			}
		}
	}
}
