package render

import (
	"slices"
	"testing"

	helmchart "helm.sh/helm/v3/pkg/chart"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
)

func TestFindWrapped(t *testing.T) {
	newChart := func(name, template string, dependencies ...*helmchart.Chart) *helmchart.Chart {
		c := &helmchart.Chart{
			Metadata:  &helmchart.Metadata{Name: name},
			Templates: []*helmchart.File{{Name: "templates/job.yaml", Data: []byte(template)}},
		}
		c.SetDependencies(dependencies...)
		return c
	}
	const chooses = `{kind: Job, helm.sh/hook: {{ .Release.IsInstall | ternary "post-install" "pre-upgrade" }}}`
	addon := newChart("addon", "", newChart("inner", "{{ if .Release.IsInstall }}"))
	addon.Metadata.Annotations = map[string]string{v1alpha1.ChartAnnotationAddon: "true"}
	root := newChart("root", chooses, addon, newChart("aliased", "{kind: Job, helm.sh/hook: pre-upgrade}"), newChart("parent", "", newChart("sub", chooses)))
	root.Metadata.Dependencies = []*helmchart.Dependency{{Name: "aliased", Alias: "a"}, {Name: "aliased", Alias: "b"}}

	want := WrappedCharts{{"charts/addon/charts/inner/", false}, {"charts/a/", false}, {"charts/b/", false}, {"charts/parent/", true}}
	if got := findWrapped(root, ""); !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestScheduleOf(t *testing.T) {
	wrapped := WrappedCharts{{Prefix: "charts/app/"}, {Prefix: "charts/chooser/", HooksMayDiffer: true}}
	for _, tc := range []struct {
		dir, kind, hooks string
		want             Schedule
	}{
		{"charts/app/", "Job", "post-install", AtInstall},
		{"charts/app/", "Job", "Pre-Install, pre-rollback", AtInstall},
		{"charts/app/charts/sub/", "Job", "pre-install", AtInstall},
		{"charts/app/", "Job", "pre-delete,post-rollback", Never},
		{"charts/app/", "Job", "post-install,pre-upgrade", Always},
		{"charts/app/", "Job", "pre-delete,post-upgrade", Always},
		{"charts/app/", "Job", "", Always},
		{"charts/app/", "Secret", "pre-install", Always},
		{"charts/app/", "ConfigMap", "pre-delete", Always},
		{"charts/chooser/", "Job", "post-install", AtInstall},
		{"charts/chooser/", "Job", "pre-delete", Never},
		{"charts/app-addon/", "Job", "post-install", Always},
		{"", "Job", "post-install", Always},
		{"", "Job", "pre-delete", Always},
	} {
		tree := map[string]any{"kind": tc.kind, "metadata": map[string]any{"annotations": map[string]any{manifest.AnnotationHook: tc.hooks}}}
		if got := wrapped.ScheduleOf(manifest.Object{Source: tc.dir + "templates/a.yaml", Tree: tree}); got != tc.want {
			t.Errorf("%s with the hooks %q in %q: got schedule %d, want %d", tc.kind, tc.hooks, tc.dir, got, tc.want)
		}
	}
}
