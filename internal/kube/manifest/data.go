package manifest

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// annotationData is "true" on an object that holds data, whatever its kind.
const annotationData = "templates.zaentrum.io/data"

// dataKinds lists the kinds whose deletion destroys stored data.
var dataKinds = map[schema.GroupKind]bool{
	{Kind: "PersistentVolumeClaim"}: true,
	{Kind: "PersistentVolume"}:      true,
	{Kind: "Namespace"}:             true,

	{Group: "apiextensions.k8s.io", Kind: "CustomResourceDefinition"}: true,

	{Group: "postgresql.cnpg.io", Kind: "Cluster"}:                  true,
	{Group: "clickhouse.com", Kind: "ClickHouseCluster"}:            true,
	{Group: "clickhouse.com", Kind: "KeeperCluster"}:                true,
	{Group: "redis.redis.opstreelabs.in", Kind: "Redis"}:            true,
	{Group: "redis.redis.opstreelabs.in", Kind: "RedisReplication"}: true,
	{Group: "redis.redis.opstreelabs.in", Kind: "RedisCluster"}:     true,

	{Group: "services.zaentrum.io", Kind: "PostgresCluster"}:     true,
	{Group: "services.zaentrum.io", Kind: "ClickHouseInstance"}:  true,
	{Group: "services.zaentrum.io", Kind: "RedisInstance"}:       true,
	{Group: "services.zaentrum.io", Kind: "MeilisearchInstance"}: true,
	{Group: "services.zaentrum.io", Kind: "ChatUI"}:              true,

	// The Helm release of a service, which is not an API object and so has no group. Uninstalling it deletes its PVCs.
	{Kind: "HelmRelease"}: true,

	{Group: "capsule.clastix.io", Kind: "Tenant"}:          true, // owns its namespaces
	{Group: "helm.toolkit.fluxcd.io", Kind: "HelmRelease"}: true,

	{Group: "redhatcop.redhat.io", Kind: "Namespace"}:         true,
	{Group: "redhatcop.redhat.io", Kind: "SecretEngineMount"}: true,
}

// keySuffixes end the names of the Secrets in which zae keeps a datastore's password or encryption keys.
var keySuffixes = []string{
	"-clickhouse-auth", "-redis-auth", "-redis-repl-auth", "-meilisearch-auth", "-librechat-auth", "-postgres-gateway-key",
	"-clickhouse-keeper-identity",
}

// IsData reports whether deleting the object destroys stored data, or a key that is needed to read it, directly or by
// cascading. Every plan, prompt and controller decides this here.
func (o Object) IsData() bool {
	field := func(path ...string) any {
		value, _, _ := unstructured.NestedFieldNoCopy(o.Tree, path...)
		return value
	}
	id := o.ID()
	if id.IsData() || o.OwnsVolume || field("metadata", "annotations", annotationData) == "true" {
		return true
	}
	switch id.GVK().GroupKind() {
	case schema.GroupKind{Group: "apps", Kind: "StatefulSet"}:
		return field("spec", "persistentVolumeClaimRetentionPolicy", "whenDeleted") == "Delete"
	case schema.GroupKind{Group: "zaentrum.io", Kind: "ZaentrumAddon"}:
		return field("metadata", "annotations", "zaentrum.io/keep-data") != "true"
	case schema.GroupKind{Group: "kustomize.toolkit.fluxcd.io", Kind: "Kustomization"}:
		return field("spec", "prune") == true
	case schema.GroupKind{Group: "argoproj.io", Kind: "Application"}:
		return slices.ContainsFunc(o.Unstructured().GetFinalizers(), func(name string) bool { return strings.HasPrefix(name, "resources-finalizer.") })
	default:
		return false
	}
}

// IsData is the part of Object.IsData that depends only on the kind and the name.
func (id ID) IsData() bool {
	kind := id.GVK().GroupKind()
	if kind == (schema.GroupKind{Kind: "Secret"}) {
		return slices.ContainsFunc(keySuffixes, func(suffix string) bool { return strings.HasSuffix(id.Name, suffix) })
	}
	return dataKinds[kind]
}
