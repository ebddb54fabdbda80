package install

import (
	"slices"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"zaentrum.io/zae/internal/cli/shared/embeddedchart"
	"zaentrum.io/zae/internal/kube/helmrelease"
	"zaentrum.io/zae/internal/kube/manifest"
)

func TestUninstall_ListsWhatAnAddonLeaves(t *testing.T) {
	t.Parallel()
	const (
		flux   = "labels: {kustomize.toolkit.fluxcd.io/name: apps}, "
		claim  = "PersistentVolumeClaim/zaentrum/data"
		record = "ConfigMap/zaentrum/zaentrum-addon-record.notes"
		keys   = "Secret/zaentrum/zaentrum-addon-notes-generated"
	)
	for name, tc := range map[string]struct {
		metadata, status string
		kept             []string
	}{
		"unmarked":        {},
		"label":           {metadata: flux, kept: []string{claim, keys, record}},
		"field manager":   {metadata: "managedFields: [{manager: argocd-controller}], ", kept: []string{claim, keys, record}},
		"opted out":       {metadata: flux + "annotations: {zaentrum.io/keep-data: 'false'}, "},
		"a recovered PVC": {status: ", valuesSecrets: [{name: zaentrum-addon-notes-generated, kept: true}]", kept: []string{keys, record}},
	} {
		addon := parse(t, "apiVersion: zaentrum.io/v1alpha1, kind: ZaentrumAddon, metadata: {"+tc.metadata+
			"name: notes, finalizers: [zaentrum.io/addon-data]}, status: {volumeClaims: [data]"+tc.status+"}")
		cluster := fake.NewClientBuilder()
		for kind, name := range map[string]string{kindPVC: "data", "Secret": "zaentrum-addon-notes-generated", "ConfigMap": "zaentrum-addon-record.notes"} {
			o := parse(t, "apiVersion: v1, kind: "+kind+", metadata: {namespace: zaentrum, labels: {zaentrum.io/addon: notes}, name: "+name+"}")
			cluster.WithObjects(o.Unstructured())
		}
		release := &embeddedchart.Release{Cluster: &embeddedchart.Cluster{Kube: cluster.Build()}, Stored: &helmrelease.Rendered{}}
		r := &removal{Release: release, addons: manifest.Set{addon}}
		r.Namespace = "zaentrum"

		if err := r.findAddonData(t.Context()); err != nil {
			t.Fatal(err)
		}
		if err := r.findLeftovers(t.Context()); err != nil {
			t.Fatal(err)
		}

		var kept []string
		for _, e := range r.effects {
			kept = append(kept, e.Subject)
		}
		want := slices.Concat(tc.kept, []string{"Namespace/zaentrum"})
		if deleted := len(r.indirectData) > 0; !slices.Equal(kept, want) || deleted == slices.Contains(want, claim) {
			t.Errorf("%s: the plan keeps %q, want %q; it deletes the PVC: %t", name, kept, want, deleted)
		}
	}
}

// Without its finalizer, a pruned addon's keys would expire after a reinstall.
func TestUninstall_KeepsTheFinalizerOfAMarkedAddon(t *testing.T) {
	t.Parallel()
	for metadata, want := range map[string]bool{"": false, "managedFields: [{manager: argocd-controller}], ": true} {
		addon := parse(t, "apiVersion: zaentrum.io/v1alpha1, kind: ZaentrumAddon, metadata: {"+metadata+"name: notes, finalizers: [zaentrum.io/addon-data]}")
		if got := blocksDeletion(addon); got != want {
			t.Errorf("{%s}: the finalizer stays: %t, want %t", metadata, got, want)
		}
	}
}
