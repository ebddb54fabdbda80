package services

import (
	"context"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/service/pruned"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// listPruned describes the pruned services whose name none of the existing ones has.
func (h *Handlers) listPruned(ctx context.Context, existing []*servicesv1.Service) ([]apitype.PrunedService, error) {
	records, err := pruned.List(ctx, h.Cluster.API, h.Cluster.Namespace)
	if apierrors.IsForbidden(err) { // a Role that was applied by hand may lack the rule, which must not hide the services
		return nil, nil
	}
	if err != nil {
		return nil, cluster.Fault(err, "list pruned services")
	}
	records = slices.DeleteFunc(records, func(record *pruned.Record) bool {
		return slices.ContainsFunc(existing, func(s *servicesv1.Service) bool { return s.Ref() == record.Ref() })
	})
	if len(records) == 0 {
		return nil, nil
	}

	addons, err := h.Cluster.List(ctx)
	if err != nil {
		return nil, err
	}
	running := slices.Clone(existing)
	for _, record := range records {
		running = append(running, record.Earlier())
	}
	var docs []apitype.PrunedService
	for _, record := range records {
		docs = append(docs, apitype.PrunedService{
			Service:        record.Service,
			Datastores:     record.Datastores(),
			UsedBy:         usersOf(record, addons, running),
			Spec:           record.Settings(),
			Advice:         record.Advice(),
			DeleteCommands: record.DeleteCommands(),
		})
	}
	return docs, nil
}

// ReadPruned describes what a service that does not exist has left. It returns nil unless the service was pruned.
func (h *Handlers) ReadPruned(ctx context.Context, ref servicesv1.Ref) (*apitype.PrunedService, error) {
	existing, err := h.readAll(ctx)
	if err != nil {
		return nil, err
	}
	docs, err := h.listPruned(ctx, existing)
	if err != nil {
		return nil, err
	}
	for _, doc := range docs {
		if doc.Service == ref.String() {
			return &doc, nil
		}
	}
	return nil, nil
}

// explainPruned replaces the error of Read for a pruned service, because "not found" would suggest that its data is gone.
func (h *Handlers) explainPruned(ctx context.Context, ref servicesv1.Ref, notRead error) error {
	if fault.CodeOf(notRead) != fault.NotFound {
		return notRead
	}
	kept, err := h.ReadPruned(ctx, ref)
	if err != nil || kept == nil {
		return notRead
	}
	return fault.New(fault.NotFound, "service %s was pruned, and zae keeps its data", ref).
		WithHint("to bring it back or to delete that data, see: zae service list")
}

// usersOf returns the current consumers of a pruned service. The record has those at the time of the prune.
func usersOf(record *pruned.Record, addons []*v1alpha1.ZaentrumAddon, services []*servicesv1.Service) (users []string) {
	earlier := record.Earlier()
	for _, addon := range addons {
		if serviceplan.IsBound(addon, earlier) {
			users = append(users, serviceplan.AddonPrefix+addon.Name)
		}
	}
	for _, s := range services {
		adopts := s.Mode() == servicesv1.ModeAdopt && slices.Contains(record.Datastores(), serviceplan.Primary(s).String())
		if s.Ref() != earlier.Ref() && (adopts || slices.Contains(s.References(), earlier.Ref())) {
			users = append(users, s.Ref().String())
		}
	}
	if slices.Contains(record.Status.UsedBy, serviceplan.APIServer) {
		users = append(users, serviceplan.APIServer)
	}
	slices.Sort(users)
	return users
}

// predecessorOf returns the pruned service that a new one continues, or nil. It refuses a spec that would not use the kept data.
func predecessorOf(desired *servicesv1.Service, record *pruned.Record) (*servicesv1.Service, error) {
	if record == nil {
		return nil, nil
	}
	if desired.Spec.Restore != nil {
		if record.HasDatastore() {
			return nil, restoreOverKeptData(strings.Join(record.Datastores(), ", "), desired)
		}
		return nil, nil
	}

	earlier := record.Earlier()
	published := serviceplan.Applied(earlier).Ref
	if record.HasDatastore() && slices.Contains(record.Datastores(), published) && published != serviceplan.Target(desired).Ref {
		return nil, fault.New(fault.NameTaken, "%s was kept from an earlier %s, but these settings select %s", published, desired.Ref(), serviceplan.Primary(desired)).
			WithHint("select the kept datastore, for example with --datastore-name or --type, or delete it as zae service list shows")
	}
	earlier.Spec.PasswordRevision = desired.Spec.PasswordRevision // a new service never rotates
	return earlier, nil
}

// restoreOverKeptData refuses a restore that would report the kept data as restored.
func restoreOverKeptData(datastore string, desired *servicesv1.Service) error {
	return fault.New(fault.NameTaken, "%s was kept from an earlier %s, with its data", datastore, desired.Ref()).
		WithHint("to use it, omit --restore; to restore, choose another name")
}
