package manifest

import "testing"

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
