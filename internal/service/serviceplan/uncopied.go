package serviceplan

import (
	"slices"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
)

// maxLossID is the CRD's limit for spec.acceptDataLoss.
const maxLossID = 253

// MigrationLossID returns the value of spec.acceptDataLoss with which s continues without the data in a datastore, which
// is KIND/NAME. It names the target too, so that it does not cover a later migration.
func MigrationLossID(from string, s *servicesv1.Service) string {
	id := from + ":" + Target(s).Ref
	if s.DeletionTimestamp != nil {
		id = from + ":none"
	}
	return id[:min(len(id), maxLossID)]
}

// UncopiedSource returns the managed datastore that the consumers use, if the spec leaves it without copying its data.
func UncopiedSource(s *servicesv1.Service) (source servicesv1.ObjectReference, found bool) {
	from := Applied(s).Target
	if from.Ref == Target(s).Ref || Copies(s, from) {
		return source, false
	}
	for _, o := range Owned(s) {
		if o.String() == from.Ref && IsData(o) {
			return o, true
		}
	}
	return source, false
}

// lossID returns the value of acceptDataLoss for the data that an update deletes without a copy, or "". A datastore that
// no consumer has used does not count, and neither does a deletion that was accepted or is already under way.
func (p *planner) lossID(current, desired *servicesv1.Service) string {
	from := Applied(current).Target
	if !p.DeletesData || from.Ref == "" {
		return ""
	}

	wasKept := p.takesBack || current.Spec.DeletionProtection || current.Spec.DeletionPolicy == servicesv1.DeletionRetain
	leavesSource := slices.Contains(p.Data, from.Ref) && desired.DeletionTimestamp == nil && !Copies(desired, from)
	var id string
	switch {
	case leavesSource:
		id = MigrationLossID(from.Ref, desired)
	case wasKept && (Target(current) == from || desired.DeletionTimestamp != nil):
		id = MigrationLossID(p.Data[0], desired)
	}

	if id == current.Spec.AcceptDataLoss && Target(current) == Target(desired) && !wasKept {
		return ""
	}
	return id
}

// acceptsMigrationLoss reports whether acceptDataLoss names one of the service's datastores and its new target.
func acceptsMigrationLoss(current, desired *servicesv1.Service) bool {
	return slices.ContainsFunc(slices.Concat(Owned(current), Desired(current)), func(o servicesv1.ObjectReference) bool {
		return desired.Spec.AcceptDataLoss == MigrationLossID(o.String(), desired)
	})
}
