package capability

import (
	"fmt"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/types"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/test/upstreamtest"
)

func (f *fixture) workload(dir, name string) Workload {
	ref, version := f.registry.Push(dir)
	f.opts.Catalog.Workloads = []WorkloadChart{{ID: name, Chart: Chart{Ref: ref, Name: name, Version: version}}}
	f.start()
	return Workload{Chart: name, Release: types.NamespacedName{Namespace: f.d.ID, Name: "app"}}
}

func (f *fixture) ensureWorkload(w Workload, reason string) (s Status) {
	f.Helper()
	f.until(func() (bool, any) {
		var err error
		s, err = f.m.EnsureWorkload(f.Context(), w)
		f.check(err)
		return s.Reason == reason, s
	})
	return s
}

func (f *fixture) removeWorkload(w Workload) {
	f.Helper()
	f.until(func() (bool, any) { return f.m.RemoveWorkload(f.Context(), w.Release) })
}

func TestWorkload_Lifecycle(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	w := f.workload(upstreamtest.ChartDir(t, Meilisearch), Meilisearch)
	set := &appsv1.StatefulSet{Namespace: f.d.ID, Name: "app-meilisearch"}
	for i, values := range []map[string]any{{"replicaCount": 3}, {"replicaCount": 2}, nil} {
		w.Values = values
		f.ensureWorkload(w, ReasonReady)
		if !f.exists(set) || int(*set.Spec.Replicas) != 3-i {
			t.Fatalf("ready before the values %v were applied", values)
		}
	}
	if f.removeWorkload(w); f.exists(set) {
		t.Fatal("the workload was not uninstalled")
	}

	f.ensureWorkload(w, ReasonReady)
	f.check(f.m.HandOverWorkload(t.Context(), w.Release))
	before := len(f.writes())
	f.ensureWorkload(w, ReasonNameOccupied)
	f.removeWorkload(w)
	if s, err := f.m.WorkloadStatus(t.Context(), w.Chart, w.Release); s.Provenance != Adopted || !s.Ready || s.Controller.Name != set.Name {
		t.Errorf("got %+v, %v", s, err)
	}
	if writes := f.writes()[before:]; len(writes) > 0 {
		t.Errorf("wrote %v after the handover", writes)
	}

	w.Release = f.d.Release
	if _, err := f.m.EnsureWorkload(t.Context(), w); fault.CodeOf(err) != fault.NameTaken {
		t.Errorf("using a capability's release name returned %v", err)
	}
}

func TestWorkload_ThatMustExistIsNeverInstalled(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	w := f.workload(upstreamtest.ChartDir(t, Meilisearch), Meilisearch)
	w.MustExist = true
	if s, err := f.m.EnsureWorkload(t.Context(), w); err != nil || s.Reason != ReasonNotInstalled {
		t.Fatalf("got %+v, %v, want the reason %s", s, err, ReasonNotInstalled)
	}

	w.MustExist = false
	f.ensureWorkload(w, ReasonReady)
	w.MustExist = true
	w.Values = map[string]any{"replicaCount": 2}
	f.ensureWorkload(w, ReasonReady)
	set := &appsv1.StatefulSet{Namespace: f.d.ID, Name: "app-meilisearch"}
	if !f.exists(set) || *set.Spec.Replicas != 2 {
		t.Error("the existing release did not get its new values")
	}
}

func TestWorkload_IsConfinedToItsNamespace(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	w := f.workload(f.chartDir("extra", "1.0.0", map[string]string{"templates/operator.yaml": "{{ tpl .Values.extra . }}"}), "extra")
	other := f.namespace()
	for _, extra := range []string{
		"apiVersion: v1\nkind: Namespace\nmetadata: {name: %s-new}",
		"apiVersion: rbac.authorization.k8s.io/v1\nkind: Role\nmetadata: {name: %s}",
		"apiVersion: v1\nkind: ConfigMap\nmetadata: {name: x, namespace: %s}",
		"apiVersion: v1\nkind: ResourceQuota\nmetadata: {name: %s}",
		`{{ lookup "v1" "ConfigMap" %q "x" }}`,
	} {
		w.Values = map[string]any{"extra": fmt.Sprintf(extra, other)}
		f.expectContains(f.ensureWorkload(w, ReasonInstallFailed).Message, "may not access")
		f.removeWorkload(w)
	}
	w.Values = map[string]any{"extra": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: x, annotations: {helm.sh/hook: 'pre-install,pre-delete'}}"}
	f.ensureWorkload(w, ReasonNoWorkloads)
	f.removeWorkload(w)
	for _, write := range f.writes() {
		f.expectContains(write, f.d.ID+"/secrets")
	}
}

func TestWorkload_KeepsItsChartVersion(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	publish := func(version string) Workload {
		f.stop()
		files := map[string]string{"templates/operator.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: engine-{{ .Chart.Version }}-{{ .Values.size }}}"}
		return f.workload(f.chartDir("engine", version, files), "engine")
	}
	for size, version := range []string{"1.0.0", "2.0.0"} {
		w := publish(version)
		w.Values = map[string]any{"size": size}
		if f.ensureWorkload(w, ReasonNoWorkloads); !f.exists(f.configMap(fmt.Sprint("engine-1.0.0-", size))) {
			t.Errorf("with the pin at %s, the release does not have the first version and the new values", version)
		}
	}
	w := publish("2.0.1")
	w.Release.Name, w.Values = "new", map[string]any{"size": 1}
	if s := f.ensureWorkload(w, ReasonNoWorkloads); s.InstalledChartVersion != "2.0.1" {
		t.Errorf("a new release has version %s", s.InstalledChartVersion)
	}
}
