package serviceplan

import (
	"cmp"
	"slices"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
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

var capabilities = map[servicesv1.Kind]string{
	servicesv1.KindPostgres:   "cloudnative-pg",
	servicesv1.KindClickHouse: "clickhouse-operator",
	servicesv1.KindRedis:      "redis-operator",
	servicesv1.KindGateway:    "litellm-operator",
}

// Capability returns the operator that a service of this kind needs in managed mode, or "".
func Capability(kind servicesv1.Kind) string { return capabilities[kind] }

// NeedsCapability reports whether s is a consumer of its kind's operator: its spec needs the operator, or it still owns
// objects that the operator must finalize.
func NeedsCapability(s *servicesv1.Service) bool {
	return Capability(s.Kind) != "" && (len(Desired(s)) > 0 || len(Owned(s)) > 0)
}

// managedForm returns the kind and name suffix of the primary object that zae creates in managed mode. The suffix
// prevents collisions between operators that give their Services and StatefulSets the same name as their custom
// resource.
func managedForm(s *servicesv1.Service) (kind, suffix string) {
	switch s.Kind {
	case servicesv1.KindPostgres:
		return KindCluster, ""
	case servicesv1.KindClickHouse:
		return KindClickHouse, ""
	case servicesv1.KindRedis:
		if s.Spec.Type == servicesv1.RedisReplication {
			return KindRedisReplication, replicationSuffix
		}
		return KindRedis, "-redis"
	case servicesv1.KindGateway:
		return KindLiteLLM, "-gateway"
	case servicesv1.KindMeilisearch:
		return KindRelease, "-meilisearch"
	case servicesv1.KindChatUI:
		return KindRelease, "-librechat"
	}
	return "", ""
}

// Primary returns the object that the connection is derived from.
func Primary(s *servicesv1.Service) servicesv1.ObjectReference {
	kind, suffix := managedForm(s)
	switch spec := s.Spec; {
	case spec.Mode == servicesv1.ModeExternal && spec.External != nil:
		return servicesv1.ObjectReference{Kind: KindSecret, Name: spec.External.SecretName}
	case spec.Mode == servicesv1.ModeAdopt && spec.Adopt != nil:
		return servicesv1.ObjectReference{Kind: kind, Name: spec.Adopt.Name}
	}
	return servicesv1.ObjectReference{Kind: kind, Name: cmp.Or(managed(s).Name, s.Name) + suffix}
}

// Target returns the datastore that the spec selects.
func Target(s *servicesv1.Service) servicesv1.Target {
	return servicesv1.Target{Mode: s.Mode(), Type: s.Spec.Type, Ref: Primary(s).String()}
}

// AuthSecretName returns the name of the Secret with the credentials that zae generates for a primary object.
func AuthSecretName(primary servicesv1.ObjectReference) string {
	if primary.Kind == KindClickHouse {
		return primary.Name + "-clickhouse-auth"
	}
	return primary.Name + "-auth"
}

// withDependencies returns the objects that zae creates for a primary object, in creation order.
func withDependencies(primary servicesv1.ObjectReference) []servicesv1.ObjectReference {
	auth := servicesv1.ObjectReference{Kind: KindSecret, Name: AuthSecretName(primary)}
	switch primary.Kind {
	case KindClickHouse:
		return []servicesv1.ObjectReference{auth, {Kind: KindKeeper, Name: primary.Name}, primary}
	case KindRedis, KindRedisReplication, KindRelease:
		return []servicesv1.ObjectReference{auth, primary}
	}
	return []servicesv1.ObjectReference{primary}
}

// Desired returns the objects that s should own, in creation order.
func Desired(s *servicesv1.Service) []servicesv1.ObjectReference {
	if s.Mode() != servicesv1.ModeManaged || s.DeletionTimestamp != nil {
		return nil
	}
	return withDependencies(Primary(s))
}

// Applied returns a copy of status.applied, which is empty if the service has not been admitted.
func Applied(s *servicesv1.Service) servicesv1.Applied {
	return *cmp.Or(s.Status.Applied, &servicesv1.Applied{})
}

// Publish records that the connection Secret points to a datastore.
func Publish(applied *servicesv1.Applied, target servicesv1.Target) {
	if applied.Ref != target.Ref {
		applied.Previous = applied.Ref
	}
	applied.Target = target
}

// Owned returns the objects that the status records, oldest first.
func Owned(s *servicesv1.Service) []servicesv1.ObjectReference {
	return slices.Concat(Applied(s).Orphans, Applied(s).Objects)
}

// Orphans returns the owned objects that are no longer desired.
func Orphans(s *servicesv1.Service) []servicesv1.ObjectReference {
	desired := Desired(s)
	return slices.DeleteFunc(Owned(s), func(o servicesv1.ObjectReference) bool { return slices.ContainsFunc(desired, o.Is) })
}

// HandsOver reports whether an orphan is left to the user instead of deleted: the deletion policy is Retain, the user
// has taken over its datastore, or the spec now adopts it.
func HandsOver(s *servicesv1.Service, orphan servicesv1.ObjectReference) bool {
	primary := PrimaryOf(s, orphan)
	adopted := s.Mode() == servicesv1.ModeAdopt && Primary(s).Is(primary)
	supplied := s.Mode() == servicesv1.ModeExternal && Primary(s).Is(orphan)
	return s.Spec.DeletionPolicy == servicesv1.DeletionRetain || takenOver(s, primary) || adopted || supplied
}
