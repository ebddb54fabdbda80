package manifest

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"
)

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

	{Group: "redhatcop.redhat.io", Kind: "Namespace"}:         true,
	{Group: "redhatcop.redhat.io", Kind: "SecretEngineMount"}: true,
}

// keySuffixes end the names of the Secrets in which zae keeps a datastore's password or encryption keys.
var keySuffixes = []string{
	"-clickhouse-auth", "-redis-auth", "-redis-repl-auth", "-meilisearch-auth", "-librechat-auth", "-postgres-gateway-key",
	"-clickhouse-keeper-identity",
}

// IsData reports whether deleting the object destroys stored data, or a key that is needed to read it. Every plan, prompt
// and controller decides this here.
func (id ID) IsData() bool {
	kind := id.GVK().GroupKind()
	if kind == (schema.GroupKind{Kind: "Secret"}) {
		return slices.ContainsFunc(keySuffixes, func(suffix string) bool { return strings.HasSuffix(id.Name, suffix) })
	}
	return dataKinds[kind]
}
