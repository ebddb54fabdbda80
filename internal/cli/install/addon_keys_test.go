package install

import (
	"slices"
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"zaentrum.io/zae/internal/cli/shared/embeddedchart"
	"zaentrum.io/zae/internal/kube/manifest"
)

func TestUninstall_ListsTheKeysOfARemainingDatabase(t *testing.T) {
	t.Parallel()
	const addon = `apiVersion: zaentrum.io/v1alpha1, kind: ZaentrumAddon, metadata: {name: notes, finalizers: [zaentrum.io/addon-data]}, status: {
  valuesSecrets: [{name: zaentrum-addon-notes-generated, generated: true, keys: [key]}],
  history: [{valuesFrom: [{kind: Secret, name: zaentrum-addon-notes-bind.postgres.main, valuesKey: uri, targetPath: db}]}]}`
	for name, tc := range map[string]struct {
		service, policy string
		deleted, kept   bool
	}{
		"the service stays":        {service: "main", policy: "Delete", kept: true},
		"the service is deleted":   {service: "main", policy: "Delete", deleted: true},
		"the database is retained": {service: "main", policy: "Retain", deleted: true, kept: true},
		"the service is missing":   {service: "other", policy: "Delete"},
	} {
		service := parse(t, "apiVersion: services.zaentrum.io/v1alpha1, kind: PostgresCluster, metadata: {namespace: zaentrum, name: "+tc.service+
			"}, spec: {deletionPolicy: "+tc.policy+"}, status: {applied: {mode: managed, objects: [{kind: Cluster, name: main}]}}")
		cluster := fake.NewClientBuilder().WithObjects(service.Unstructured()).Build()
		r := &removal{Release: &embeddedchart.Release{Cluster: &embeddedchart.Cluster{Kube: cluster}}, addons: manifest.Set{parse(t, addon)}}
		r.Namespace = "zaentrum"
		if tc.deleted {
			r.services = manifest.Set{service}
		}

		if err := r.findKeptKeys(t.Context()); err != nil {
			t.Fatal(err)
		}
		var got, want []string
		for _, e := range r.effects {
			got = append(got, e.Subject)
		}
		if tc.kept {
			want = []string{"Secret/zaentrum/zaentrum-addon-notes-generated", "ConfigMap/zaentrum/zaentrum-addon-record.notes"}
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s: the plan keeps %q, want %q", name, got, want)
		}
	}
}
