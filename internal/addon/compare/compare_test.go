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
		{`initContainers: [{name: a}, {name: b}]`, `initContainers: [{name: b}, {name: a}]`, compare.FieldChanged},
		{`volumes: [{name: a}]`, `volumes: [{name: a, emptyDir: {}}]`, compare.FieldChanged},
		{`containers: [{name: a}]`, `containers: [{name: a, resources: {}, env: [], args: null}], nodeSelector: {}`, ""},
	} {
		workload := func(pod string) any {
			return decode(t, "{kind: Deployment, metadata: {name: a}, spec: {template: {spec: {"+pod+"}}}}")
		}
		var ids []string
		for _, f := range compare.Versions(version("1.0.0", workload(tc.before)), version("1.0.1", workload(tc.after))) {
			ids = append(ids, f.ID)
		}
		if got := strings.Join(ids, " "); got != tc.want {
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
