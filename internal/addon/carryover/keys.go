package carryover

import (
	"cmp"
	"slices"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
)

// KeyDatastores returns the datastores for which a deletion keeps an addon's generated values, if they still exist. The
// operator decides by the addon's record, which can also name datastores that the status no longer shows.
func KeyDatastores(a *v1alpha1.ZaentrumAddon) (datastores []servicesv1.Ref) {
	hasKeys := slices.ContainsFunc(a.Status.ValuesSecrets, func(s v1alpha1.ValuesSecret) bool {
		return s.Generated && !s.Kept && len(s.Keys) > 0
	})
	// Without the finalizer, the keys were only planned, and are garbage collected with the addon.
	if !hasKeys || !slices.Contains(a.Finalizers, v1alpha1.FinalizerData) {
		return nil
	}

	var sources []v1alpha1.ValuesSource
	for _, revision := range a.Status.History {
		sources = append(sources, revision.ValuesFrom...)
	}
	if p := a.Status.Plan; p != nil && p.Kept != nil {
		sources = append(sources, p.Kept.ValuesFrom...)
	}

	for _, source := range sources {
		binding, bound := servicesv1.BindingOf(a.Name, source)
		if bound && binding.Service.Kind.IsDatastore() {
			datastores = append(datastores, binding.Service)
		}
	}
	slices.SortFunc(datastores, func(a, b servicesv1.Ref) int { return cmp.Compare(a.String(), b.String()) })
	return slices.Compact(datastores)
}
