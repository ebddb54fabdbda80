package service_test

import (
	"testing"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
)

func TestRestoredService_ManifestTakesItsFields(t *testing.T) {
	const ref = "postgres/shop"
	f := startCluster(t)
	restored := f.object(ref, "metadata: {labels: {team: sales}}, spec: {managed: {storage: 10Gi, version: '16.1', locale: C}}")
	f.must(server.admin.Create(t.Context(), restored, client.FieldOwner(v1alpha1.RestoreFieldManager)))
	f.wait(ref, "Ready")

	apply := func(team, storage string, options ...client.ApplyOption) {
		t.Helper()
		manifest := f.object(ref, "metadata: {labels: {team: "+team+"}}, spec: {managed: {storage: "+storage+"}}")
		f.must(server.admin.Apply(t.Context(), client.ApplyConfigurationFromUnstructured(manifest), append(options, client.FieldOwner("kubectl"))...))
	}
	apply("sales", "10Gi", client.ForceOwnership)
	apply("support", "20Gi")

	managed := f.service(ref).Spec.Managed
	f.equal("the storage, the version and the locale", "20Gi 16.1 C", managed.Storage+" "+managed.Version+" "+managed.Locale)
}
