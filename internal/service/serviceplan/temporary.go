package serviceplan

import (
	"slices"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
)

// DeletedWithAddon reports whether s belongs to a temporary addon, has no other consumer, and is not protected.
func DeletedWithAddon(s *servicesv1.Service) bool {
	addon := s.TemporaryAddon()
	if addon == "" {
		return false
	}
	protected := s.Spec.DeletionProtection || s.Spec.DeletionPolicy == servicesv1.DeletionRetain || v1alpha1.AsksToKeepData(s)
	shared := slices.ContainsFunc(s.Status.UsedBy, func(consumer string) bool { return consumer != AddonPrefix+addon })
	return !protected && !shared
}
