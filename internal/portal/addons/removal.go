package addons

import (
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/store"
)

// Removal serves GET /api/portal/addon-charts/{name}/removal. The API cannot read the objects, so it uses the status.
func (s *Service) Removal(c *httpx.Call, _ httpx.Empty) (apitype.Removal, error) {
	out := apitype.Removal{Name: c.Name, Objects: []v1alpha1.ObjectRef{}, PVCs: []string{}, ValuesSecrets: []string{}}
	r, err := s.Cluster.Get(c.Ctx, c.Name)
	if err != nil {
		return out, err
	}
	a := &r.Addon
	objects, complete := deployedObjects(a)
	out.Generation, out.Incomplete = a.Generation, !complete
	for _, object := range objects {
		if object.Kind == "PersistentVolumeClaim" {
			out.PVCs = append(out.PVCs, object.Name)
		} else {
			out.Objects = append(out.Objects, object)
		}
	}
	out.PVCs = append(out.PVCs, a.Status.VolumeClaims...) // set even without a plan; an older CRD drops the field
	slices.Sort(out.PVCs)
	out.PVCs = slices.Compact(out.PVCs)
	for _, secret := range a.Status.ValuesSecrets {
		if !secret.Kept {
			out.ValuesSecrets = append(out.ValuesSecrets, secret.Name)
		}
	}
	out.Rows, err = s.Store.Rows(c.Ctx, c.Name, store.SourceChart)
	return out, err
}

// deployedObjects derives the addon's objects from its plan. Without a usable plan it returns only the workloads.
func deployedObjects(a *v1alpha1.ZaentrumAddon) (objects []v1alpha1.ObjectRef, complete bool) {
	switch plan := a.Status.Plan; {
	case a.Spec.Suspend && a.Status.LastAppliedChart == nil:
		return nil, true
	case plan == nil || plan.Blocked():
		for _, component := range a.Status.Components {
			objects = append(objects, v1alpha1.ObjectRef{Kind: component.Kind, Name: component.Name})
		}
		for _, job := range a.Status.Jobs {
			if !job.Deleted {
				objects = append(objects, v1alpha1.ObjectRef{Kind: "Job", Name: job.Name})
			}
		}
		return objects, false
	case a.Status.Phase == v1alpha1.PhasePlanned: // not applied: added objects do not exist yet, and removed ones still do
		objects = slices.DeleteFunc(slices.Clone(plan.Objects), func(o v1alpha1.ObjectRef) bool {
			return slices.Contains(plan.Changes.Added, o) || slices.Contains(plan.Changes.Adopted, o)
		})
		return append(objects, plan.Changes.Removed...), true
	default:
		return plan.Objects, true
	}
}
