package manifest

import "k8s.io/apimachinery/pkg/runtime/schema"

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
	{Group: "services.zaentrum.io", Kind: "Gateway"}:             true,

	{Group: "redhatcop.redhat.io", Kind: "Namespace"}:         true,
	{Group: "redhatcop.redhat.io", Kind: "SecretEngineMount"}: true,
}

// IsData reports whether deleting the object destroys stored data. Every plan, prompt and controller decides this here.
func (id ID) IsData() bool { return dataKinds[id.GVK().GroupKind()] }
