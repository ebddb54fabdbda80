package kept

import (
	"context"
	"errors"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/operator/addon/resources"
	"zaentrum.io/zae/internal/service/pruned"
)

// ServiceGetter returns a service, or nil if it does not exist.
type ServiceGetter func(servicesv1.Ref) (*servicesv1.Service, error)

// Continues reports whether a new addon may start on its predecessor's data, and which install hooks have yet to complete
// there. It is false only if there is no predecessor, or the data is known to be new. r may be nil.
func (r *Record) Continues(ctx context.Context, live client.Reader, a *v1alpha1.ZaentrumAddon, getService ServiceGetter) (_ bool, pendingJobs []string, _ error) {
	before := r.predecessor(a.UID)
	if isLegacy := r != nil && r.AddonUID == ""; isLegacy && before == nil {
		return true, nil, nil
	}
	if before == nil {
		return false, nil, nil
	}
	if r.AddonUID == a.UID && r.Revision != nil { // an earlier attempt has decided, and may have created PVCs
		return true, r.Revision.PendingJobs, nil
	}

	claims, err := resources.ListLive(ctx, live, client.ObjectKeyFromObject(a), resources.DataKinds()...)
	if err != nil {
		return false, nil, err
	}
	if slices.ContainsFunc(claims, func(c *metav1.PartialObjectMetadata) bool { return c.DeletionTimestamp == nil }) {
		return true, before.PendingJobs, nil
	}

	bindings := slices.DeleteFunc(servicesv1.Bindings(a), func(b servicesv1.Binding) bool { return !b.Service.Kind.IsDatastore() })
	if len(bindings) == 0 {
		hadSecrets := len(before.ValuesFrom)+len(before.OtherSources) > 0 // one of them may name a database
		return hadSecrets, before.PendingJobs, nil
	}
	for _, b := range bindings {
		isNew, err := r.isNewDatastore(ctx, live, a.Namespace, b.Service, getService)
		if err != nil {
			return false, nil, err
		}
		if !isNew {
			return true, before.PendingJobs, nil
		}
	}
	return false, nil, nil
}

// isNewDatastore reports whether a service is known not to hold the predecessor's data.
func (r *Record) isNewDatastore(ctx context.Context, live client.Reader, namespace string, ref servicesv1.Ref, getService ServiceGetter) (bool, error) {
	// This is read first, because a service deletes it only after its own status shows that it took the datastore back.
	prunedService, err := pruned.Get(ctx, live, namespace, ref)
	if err != nil {
		return false, err
	}
	if prunedService != nil {
		return false, nil
	}

	service, err := getService(ref)
	if err != nil {
		return false, err
	}
	if service == nil { // clients preview an addon before they create its service
		return true, nil
	}

	spec := service.Spec
	managed := spec.Mode == "" || spec.Mode == servicesv1.ModeManaged
	startedEmpty := managed && spec.Restore == nil && !spec.CopyData && !service.Status.TakenBack
	if !slices.Contains(r.Services, ref.String()) {
		return startedEmpty, nil
	}
	recreated := r.AddonUID != "" && service.CreationTimestamp.After(r.UpdatedAt.Time)
	return startedEmpty && recreated, nil
}

// CompleteJobs removes Jobs from the pending install hooks. It ignores a record that cannot be read, which the plan reports.
func (s Store) CompleteJobs(ctx context.Context, names []string) error {
	err := s.Update(ctx, func(record *Record) {
		for _, revision := range []*Revision{record.Revision, record.Inherited} {
			if revision != nil {
				revision.PendingJobs = slices.DeleteFunc(revision.PendingJobs, func(name string) bool { return slices.Contains(names, name) })
			}
		}
	})
	if _, invalid := errors.AsType[*InvalidError](err); invalid {
		return nil
	}
	return err
}

// passOnPendingJobs adds the pending install hooks of a failed install to the inherited ones, because its new datastore stays.
func (r *Record) passOnPendingJobs() {
	if r.Inherited == nil || r.Revision == nil {
		return
	}
	all := slices.Concat(r.Inherited.PendingJobs, r.Revision.PendingJobs)
	slices.Sort(all)
	r.Inherited.PendingJobs = slices.Compact(all)
}
