package services

import (
	"context"

	"k8s.io/apimachinery/pkg/runtime"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/service/pruned"
	"zaentrum.io/zae/internal/values"
)

const overridesNotRecorded = "the pruned service had managed.overrides, which are not recorded; to keep them, restore its manifest instead"

// prunedRecord returns the record of the pruned service whose name m creates, or nil.
func (h *Handlers) prunedRecord(ctx context.Context, m mutation) (*pruned.Record, error) {
	if m.verb != verbCreate {
		return nil, nil
	}
	record, err := pruned.Get(ctx, h.Cluster.API, h.Cluster.Namespace, m.ref)
	if err != nil {
		return nil, cluster.Fault(err, "read the record of the pruned service "+m.ref.String())
	}
	return record, nil
}

// withRecordedSettings applies a requested spec to the settings of a pruned service, so that an omitted setting does not
// weaken the kept datastore. A restore, or another mode, is for a datastore that those settings do not describe.
func withRecordedSettings(requested map[string]any, record *pruned.Record) (map[string]any, error) {
	if record == nil || requested["restore"] != nil {
		return requested, nil
	}

	recorded := &servicesv1.Service{Kind: record.Ref().Kind, Spec: record.Settings()}
	if mode := requested["mode"]; mode != nil && mode != string(recorded.Mode()) {
		return requested, nil
	}

	settings, err := runtime.DefaultUnstructuredConverter.ToUnstructured(&recorded.Spec)
	if err != nil {
		return nil, err
	}
	return values.Merge(settings, requested), nil
}
