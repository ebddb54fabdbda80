package serviceplan

import (
	"cmp"
	"fmt"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/resource"

	services "zaentrum.io/zae/api/services/v1alpha1"
)

// DefaultStorage is the volume size if managed.storage is not set.
const DefaultStorage = "1Gi"

// addWarnings warns about effects that the plan's steps do not show. current is nil if the service is being created.
func (p *planner) addWarnings(current, desired *services.Service) {
	warn := func(format string, args ...any) { p.Warnings = append(p.Warnings, fmt.Sprintf(format, args...)) }
	managed := desired.Mode() == services.ModeManaged
	if !managed && desired.Spec.Managed != nil && (current == nil || !equality.Semantic.DeepEqual(current.Spec.Managed, desired.Spec.Managed)) {
		warn("instances and storage settings have no effect in mode %s", desired.Mode())
	}
	if current == nil {
		return
	}
	switch from, to := Primary(current), Primary(desired); {
	case from != to && current.Status.Applied != nil && current.Status.Applied.Target == Target(desired):
		// This reverts a migration that has not switched the consumers.
	case from != to && current.Kind.IsDatastore():
		warn("consumers switch from %s to %s; data is not copied", from, to)
		if !p.DeletesData && desired.Mode() == services.ModeExternal {
			warn("the external URI is not tested before consumers switch, because no data is deleted")
		}
	case !equality.Semantic.DeepEqual(current.Spec.PostgresRef, desired.Spec.PostgresRef):
		warn("the gateway switches to another database; its keys and settings are not copied")
	case managed && storageBytes(desired) < storageBytes(current):
		warn("existing volumes cannot shrink, so the smaller size may be rejected")
	}
	if p.DeletesData && desired.Spec.SkipVerify && desired.DeletionTimestamp == nil {
		warn("the new datastore is not tested before the existing data is deleted; to keep the data, set the deletion policy to Retain")
	}
}

func storageBytes(s *services.Service) int64 {
	size, _ := resource.ParseQuantity(cmp.Or(cmp.Or(s.Spec.Managed, &services.Managed{}).Storage, DefaultStorage)) // validated by the CRD
	return size.Value()
}
