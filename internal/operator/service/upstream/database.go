package upstream

import (
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
)

// recoveryParameters are the settings with which PostgreSQL refuses to replay WAL if they are lower than on the source.
var recoveryParameters = []string{"max_connections", "max_locks_per_transaction", "max_prepared_transactions", "max_wal_senders", "max_worker_processes"}

// RecoveryParameters returns those of the parameters that recovery depends on.
func RecoveryParameters(parameters map[string]string) map[string]string {
	parameters = maps.Clone(parameters)
	maps.DeleteFunc(parameters, func(name, _ string) bool { return !slices.Contains(recoveryParameters, name) })
	if len(parameters) == 0 {
		return nil
	}
	return parameters
}

// DatabaseOf describes the application database of a CloudNativePG Cluster.
func DatabaseOf(cluster *unstructured.Unstructured) servicesv1.Database {
	field := func(name string) (value string) {
		for _, method := range []string{"initdb", "recovery", "pg_basebackup"} {
			value = cmp.Or(StringAt(cluster.Object, "spec.bootstrap."+method+"."+name), value)
		}
		return value
	}
	parameters, _, _ := unstructured.NestedStringMap(cluster.Object, "spec", "postgresql", "parameters")
	name := cmp.Or(field("database"), "app")
	return servicesv1.Database{
		Name:           name,
		Owner:          cmp.Or(field("owner"), name),
		SystemID:       StringAt(cluster.Object, "status.systemID"),
		Parameters:     RecoveryParameters(parameters),
		Encoding:       field("encoding"),
		Collate:        field("localeCollate"),
		CType:          field("localeCType"),
		Provider:       strings.TrimPrefix(field("localeProvider"), "libc"),
		ProviderLocale: cmp.Or(field("icuLocale"), field("builtinLocale")),
		ICURules:       field("icuRules"),
	}
}

// InitDB returns the bootstrap.initdb that describes a database. It omits what is not set.
func InitDB(d servicesv1.Database) Tree {
	initdb := Tree{
		"database":            d.Name,
		"owner":               d.Owner,
		"encoding":            d.Encoding,
		"localeCollate":       d.Collate,
		"localeCType":         d.CType,
		"localeProvider":      d.Provider,
		d.Provider + "Locale": d.ProviderLocale,
		"icuRules":            d.ICURules,
	}
	maps.DeleteFunc(initdb, func(_ string, value any) bool { return value == "" })
	return initdb
}

// OverridesImage reports whether managed.overrides selects the image of a Cluster.
func OverridesImage(s *servicesv1.Service) bool {
	var overrides struct{ ImageName string }
	m := s.Spec.Managed
	return m != nil && m.Overrides != nil && json.Unmarshal(m.Overrides.Raw, &overrides) == nil && overrides.ImageName != ""
}
