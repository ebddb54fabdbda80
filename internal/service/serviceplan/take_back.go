package serviceplan

import (
	"cmp"
	"maps"
	"slices"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
)

// ReturnsKeptData reports whether s has taken a kept datastore back, and has not been Ready since. A deletion that no user
// has confirmed then keeps the datastore again.
func ReturnsKeptData(s *servicesv1.Service) bool {
	// An earlier release did not set TakeBackPending, and an earlier CRD does not store it.
	neverPublished := s.Status.TakenBack && s.Status.Binding == nil && Applied(s).Mode == servicesv1.ModeManaged
	return s.Status.TakeBackPending || neverPublished
}

// Settings returns a copy of spec without the fields that only request or confirm a single operation.
func Settings(spec servicesv1.ServiceSpec) servicesv1.ServiceSpec {
	settings := *spec.DeepCopy()
	settings.AcceptDataLoss = ""
	settings.PasswordRevision = 0
	settings.SkipVerify = false
	settings.CopyAttempt = 0
	settings.Restore = nil
	settings.TemporaryAddon = ""
	return settings
}

// warnAboutDifferences names each setting in which a new service differs from the pruned one that it continues.
func (p *planner) warnAboutDifferences(pruned, desired *servicesv1.Service) {
	from := flatten(Settings(pruned.Spec))
	to := flatten(Settings(desired.Spec))
	all := maps.Clone(from)
	maps.Copy(all, to)

	for _, path := range slices.Sorted(maps.Keys(all)) {
		if from[path] != to[path] {
			p.warn("%s differs from the pruned service: %s → %s", path, cmp.Or(from[path], "not set"), cmp.Or(to[path], "not set"))
		}
	}
}
