package serviceplan

import (
	"cmp"
	"slices"
	"strings"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
)

// SizeText spells out a quantity such as 10Gi. It returns other notations unchanged.
func SizeText(quantity string) string {
	for _, unit := range []string{"Mi", "Gi", "Ti"} {
		if number, found := strings.CutSuffix(quantity, unit); found {
			return number + " " + unit + "B"
		}
	}
	return quantity
}

// RequestedSize returns the size that the spec requests for each volume, or "" if something else may decide it.
func RequestedSize(s *servicesv1.Service) string {
	m := managed(s)
	hasVolumes := s.Mode() == servicesv1.ModeManaged && s.Kind.IsDatastore()
	fromArchive := s.Spec.Restore != nil && m.Storage == ""
	if !hasVolumes || fromArchive || m.Overrides != nil {
		return ""
	}
	return SizeText(cmp.Or(m.Storage, DefaultStorage))
}

// describeResize returns the old and the new size of a datastore's volumes, or "" unless both are known and differ.
func describeResize(current, desired *servicesv1.Service) string {
	if !keepsDatastore(current, desired) || managed(current).Storage == managed(desired).Storage {
		return ""
	}
	from := RequestedSize(current)
	if observed := observedDatastore(current).Storage; observed != nil {
		from = SizeText(observed.Size)
	}
	to := RequestedSize(desired)
	if from == "" || to == "" || from == to {
		return ""
	}
	return from + " → " + to
}

// describeTarget names one side of a copy.
func describeTarget(t servicesv1.Target) string {
	if t.Mode == servicesv1.ModeExternal {
		return "the server named in " + t.Ref
	}
	return t.Ref
}

// DescribeServer names the datastore that the spec selects, and who manages it.
func DescribeServer(s *servicesv1.Service) string {
	primary := Primary(s)
	switch {
	case s.Mode() == servicesv1.ModeExternal:
		return "external, at the address in " + primary.String()
	case s.Mode() == servicesv1.ModeAdopt:
		return primary.String() + ", adopted; zae never changes it"
	case takenOver(s, primary):
		return primary.String() + ", changed outside zae and no longer managed by it"
	case !slices.ContainsFunc(Owned(s), primary.Is):
		return primary.String() + ", which zae has not created yet"
	}
	return primary.String() + ", owned by zae"
}

// DescribeDeletion summarizes the plan for deleting s.
func DescribeDeletion(s *servicesv1.Service) string {
	plan := Compute(s, nil, nil)
	server := "the server"
	data := "its data"
	if s.Mode() != servicesv1.ModeManaged { // only a datastore that an unfinished migration leaves can be deleted
		server = "the previous " + strings.Join(plan.Data, " and ")
		data = "the data in " + server
	}

	switch {
	case plan.Protected:
		return "deletion protection keeps " + data
	case plan.DeletesData && DeletedWithAddon(s):
		return "removing the temporary addon " + s.TemporaryAddon() + " deletes the service"
	case plan.DeletesData && s.Kind == servicesv1.KindClickHouse:
		return "deleting the service deletes " + server + ", but keeps its volumes"
	case plan.DeletesData:
		return "deleting the service deletes " + data
	}
	return "deleting the service keeps its data"
}

// HandOverHint is the next step for a capability whose uninstall is blocked.
func HandOverHint(id string) string {
	return "to keep it and stop managing it: zae capability hand-over " + id
}
