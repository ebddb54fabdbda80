package serviceplan

import (
	"slices"
	"strconv"
	"strings"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
)

// maxMigrationName leaves room for a number within the CRD's limit for spec.acceptDataLoss, which is 253.
const maxMigrationName = 245

// MigrationLossID returns the value of spec.acceptDataLoss with which s continues without the data in a datastore, which
// is KIND/NAME. The value is FROM:TO. If that has expired, it is FROM:TO:2 and so on, because FROM has other data by then.
func MigrationLossID(from string, s *servicesv1.Service, expired []string) string {
	base := migrationName(from, s)
	id := base
	for n := 2; slices.Contains(expired, id); n++ {
		id = base + ":" + strconv.Itoa(n)
	}
	return id
}

func migrationName(from string, s *servicesv1.Service) string {
	name := from + ":" + Target(s).Ref
	if s.DeletionTimestamp != nil {
		name = from + ":none"
	}
	return name[:min(len(name), maxMigrationName)]
}

// isMigrationLossID tells the result of MigrationLossID from the ID of a lost datastore or of an archive.
func isMigrationLossID(id string) bool { return strings.Contains(id, ":") }

// ExpireLossID keeps the value of spec.acceptDataLoss from releasing a later migration. s must have been admitted.
func ExpireLossID(s *servicesv1.Service) {
	applied := s.Status.Applied
	if id := s.Spec.AcceptDataLoss; isMigrationLossID(id) && !slices.Contains(applied.ExpiredLossIDs, id) {
		applied.ExpiredLossIDs = append(applied.ExpiredLossIDs, id)
	}
}

// AcceptedLoss returns spec.acceptDataLoss if the service continues without its earlier data, or "". That is not known of
// an existing server, to which the user may have copied the data.
func AcceptedLoss(s *servicesv1.Service) string {
	id := s.Spec.AcceptDataLoss
	if id == servicesv1.AcceptUnverified {
		return ""
	}
	if !isMigrationLossID(id) {
		return id
	}
	target := strings.Split(id, ":")[1]
	_, isPending := UncopiedSource(s)
	if s.Mode() == servicesv1.ModeManaged && target == Target(s).Ref && !s.Spec.CopyData && !isPending {
		return id
	}
	return ""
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
	expired := Applied(current).ExpiredLossIDs
	var id string
	switch {
	case leavesSource:
		id = MigrationLossID(from.Ref, desired, expired)
	case wasKept && (Target(current) == from || desired.DeletionTimestamp != nil):
		id = MigrationLossID(p.Data[0], desired, expired)
	}

	if id == current.Spec.AcceptDataLoss && Target(current) == Target(desired) && !wasKept {
		return ""
	}
	return id
}

// acceptsMigrationLoss reports whether acceptDataLoss names one of the service's datastores and its new target.
func acceptsMigrationLoss(current, desired *servicesv1.Service) bool {
	return slices.ContainsFunc(slices.Concat(Owned(current), Desired(current)), func(o servicesv1.ObjectReference) bool {
		return strings.HasPrefix(desired.Spec.AcceptDataLoss+":", migrationName(o.String(), desired)+":")
	})
}
