package serviceplan

import (
	"cmp"
	"slices"

	services "zaentrum.io/zae/api/services/v1alpha1"
)

// The kinds of object that make up a service.
const (
	KindSecret           = "Secret"
	KindRelease          = "HelmRelease"
	KindCluster          = "Cluster"
	KindDatabase         = "Database"
	KindNetworkPolicy    = "NetworkPolicy"
	KindKeeper           = "KeeperCluster"
	KindClickHouse       = "ClickHouseCluster"
	KindRedis            = "Redis"
	KindRedisReplication = "RedisReplication"
	KindLiteLLM          = "LiteLLMInstance"
)

const replicationSuffix = "-redis-repl"

var capabilities = map[services.Kind]string{
	services.KindPostgres:   "cloudnative-pg",
	services.KindClickHouse: "clickhouse-operator",
	services.KindRedis:      "redis-operator",
	services.KindGateway:    "litellm-operator",
}

// Capability returns the operator that a service of this kind needs in managed mode, or "".
func Capability(kind services.Kind) string { return capabilities[kind] }

// NeedsCapability reports whether s is a consumer of its kind's operator: its spec needs the operator, or it still owns
// objects that the operator must finalize.
func NeedsCapability(s *services.Service) bool {
	return Capability(s.Kind) != "" && (len(Desired(s)) > 0 || len(Owned(s)) > 0)
}

// managedForm returns the kind and name suffix of the primary object that zae creates in managed mode. The suffix
// prevents collisions between operators that give their Services and StatefulSets the same name as their custom
// resource.
func managedForm(s *services.Service) (kind, suffix string) {
	switch s.Kind {
	case services.KindPostgres:
		return KindCluster, ""
	case services.KindClickHouse:
		return KindClickHouse, ""
	case services.KindRedis:
		if s.Spec.Type == services.RedisReplication {
			return KindRedisReplication, replicationSuffix
		}
		return KindRedis, "-redis"
	case services.KindGateway:
		return KindLiteLLM, "-gateway"
	case services.KindMeilisearch:
		return KindRelease, "-meilisearch"
	case services.KindChatUI:
		return KindRelease, "-librechat"
	}
	return "", ""
}

// Primary returns the object that the connection is derived from.
func Primary(s *services.Service) services.ObjectReference {
	kind, suffix := managedForm(s)
	switch spec := s.Spec; {
	case spec.Mode == services.ModeExternal && spec.External != nil:
		return services.ObjectReference{Kind: KindSecret, Name: spec.External.SecretName}
	case spec.Mode == services.ModeAdopt && spec.Adopt != nil:
		return services.ObjectReference{Kind: kind, Name: spec.Adopt.Name}
	}
	return services.ObjectReference{Kind: kind, Name: cmp.Or(managed(s).Name, s.Name) + suffix}
}

// Target returns the datastore that the spec selects.
func Target(s *services.Service) services.Target {
	return services.Target{Mode: s.Mode(), Type: s.Spec.Type, Ref: Primary(s).String()}
}

// AuthSecretName returns the name of the Secret with the credentials that zae generates for a primary object.
func AuthSecretName(primary services.ObjectReference) string {
	if primary.Kind == KindClickHouse {
		return primary.Name + "-clickhouse-auth"
	}
	return primary.Name + "-auth"
}

// withDependencies returns the objects that zae creates for a primary object, in creation order.
func withDependencies(primary services.ObjectReference) []services.ObjectReference {
	auth := services.ObjectReference{Kind: KindSecret, Name: AuthSecretName(primary)}
	switch primary.Kind {
	case KindClickHouse:
		return []services.ObjectReference{auth, {Kind: KindKeeper, Name: primary.Name}, primary}
	case KindRedis, KindRedisReplication, KindRelease:
		return []services.ObjectReference{auth, primary}
	}
	return []services.ObjectReference{primary}
}

// Desired returns the objects that s should own, in creation order.
func Desired(s *services.Service) []services.ObjectReference {
	if s.Mode() != services.ModeManaged || s.DeletionTimestamp != nil {
		return nil
	}
	return withDependencies(Primary(s))
}

// Applied returns a copy of status.applied, which is empty if the service has not been admitted.
func Applied(s *services.Service) services.Applied {
	return *cmp.Or(s.Status.Applied, &services.Applied{})
}

// Owned returns the objects that the status records, oldest first.
func Owned(s *services.Service) []services.ObjectReference {
	return slices.Concat(Applied(s).Orphans, Applied(s).Objects)
}

// Orphans returns the owned objects that are no longer desired.
func Orphans(s *services.Service) []services.ObjectReference {
	desired := Desired(s)
	return slices.DeleteFunc(Owned(s), func(o services.ObjectReference) bool { return slices.ContainsFunc(desired, o.Is) })
}

// HandsOver reports whether an orphan is left to the user instead of deleted: the deletion policy is Retain, the user
// has taken over its datastore, or the spec now adopts it.
func HandsOver(s *services.Service, orphan services.ObjectReference) bool {
	primary := PrimaryOf(s, orphan)
	adopted := s.Mode() == services.ModeAdopt && Primary(s).Is(primary)
	supplied := s.Mode() == services.ModeExternal && Primary(s).Is(orphan)
	return s.Spec.DeletionPolicy == services.DeletionRetain || takenOver(s, primary) || adopted || supplied
}
