package manifest

import (
	"encoding/json"
	"testing"
)

func TestID_IsData(t *testing.T) {
	for id, want := range map[ID]bool{
		{APIVersion: "v1", Kind: "PersistentVolumeClaim"}:                 true,
		{APIVersion: "postgresql.cnpg.io/v1", Kind: "Cluster"}:            true,
		{APIVersion: "cluster.x-k8s.io/v1", Kind: "Cluster"}:              false,
		{Kind: "HelmRelease", Name: "find-meilisearch"}:                   true,
		{APIVersion: "v1", Kind: "Secret", Name: "chat-librechat-auth"}:   true,
		{APIVersion: "v1", Kind: "Secret", Name: "main-redis-connection"}: false,
		{APIVersion: "v1", Kind: "ConfigMap", Name: "cache-redis-auth"}:   false,
	} {
		if got := id.IsData(); got != want {
			t.Errorf("%s (%s): got %t, want %t", id, id.APIVersion, got, want)
		}
	}
}

func TestObject_IsData(t *testing.T) {
	for text, want := range map[string]bool{
		`"v1", "kind": "PersistentVolumeClaim"`: true,
		`"example.org/v1", "kind": "Bucket"`:    false,
		`"example.org/v1", "kind": "Bucket", "metadata": {"annotations": {"templates.zaentrum.io/data": "true"}}`:               true,
		`"apps/v1", "kind": "StatefulSet", "spec": {"persistentVolumeClaimRetentionPolicy": {"whenDeleted": "Retain"}}`:         false,
		`"apps/v1", "kind": "StatefulSet", "spec": {"persistentVolumeClaimRetentionPolicy": {"whenDeleted": "Delete"}}`:         true,
		`"zaentrum.io/v1alpha1", "kind": "ZaentrumAddon"`:                                                                       true,
		`"zaentrum.io/v1alpha1", "kind": "ZaentrumAddon", "metadata": {"annotations": {"zaentrum.io/keep-data": "true"}}`:       false,
		`"kustomize.toolkit.fluxcd.io/v1", "kind": "Kustomization", "spec": {"prune": true}`:                                    true,
		`"argoproj.io/v1alpha1", "kind": "Application"`:                                                                         false,
		`"argoproj.io/v1alpha1", "kind": "Application", "metadata": {"finalizers": ["resources-finalizer.argocd.argoproj.io"]}`: true,
	} {
		var o Object
		if err := json.Unmarshal([]byte(`{"apiVersion": `+text+`}`), &o.Tree); err != nil || o.IsData() != want {
			t.Errorf("%s: got %t and the error %v, want %t", text, o.IsData(), err, want)
		}
	}
}
