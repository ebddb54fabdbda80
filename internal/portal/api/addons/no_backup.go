package addons

import (
	"context"
	"slices"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/portal/cluster"
)

// AnnotationNeedsNoBackup with the value "true" on a ZaentrumAddon ends the warnings that it has no backup. Scheduled backups
// still include it.
const AnnotationNeedsNoBackup = "zaentrum.io/needs-no-backup"

// LacksBackup reports whether an addon has no backup, is not temporary, and no admin has recorded that it needs none.
func LacksBackup(addon *v1alpha1.ZaentrumAddon) bool {
	backedUp := addon.Status.Backups != nil && addon.Status.Backups.Last != nil
	return !backedUp && !addon.Spec.Temporary && addon.Annotations[AnnotationNeedsNoBackup] != "true"
}

// Databases returns the bound services that an addon's backup includes.
func Databases(addon *v1alpha1.ZaentrumAddon) (databases []servicesv1.Ref) {
	for _, binding := range servicesv1.Bindings(addon) {
		if binding.Service.Kind == servicesv1.KindPostgres {
			databases = append(databases, binding.Service)
		}
	}
	return databases
}

// backupWarning is empty unless the addon has or plans data, and the operator has no repository.
func backupWarning(addon *v1alpha1.ZaentrumAddon) string {
	status := &addon.Status
	if status.Phase == "" || status.Backups != nil || !LacksBackup(addon) {
		return ""
	}
	isVolume := func(object v1alpha1.ObjectRef) bool { return object.Kind == "PersistentVolumeClaim" }
	plansVolume := status.Plan != nil && slices.ContainsFunc(status.Plan.Objects, isVolume)
	if !plansVolume && len(status.VolumeClaims) == 0 && len(Databases(addon)) == 0 {
		return ""
	}
	return "backups are off, so this addon cannot be restored with its data; to turn them on, install zae with the value addonBackups.repository"
}

// SetNeedsNoBackup sets or removes AnnotationNeedsNoBackup.
func (s *Service) SetNeedsNoBackup(ctx context.Context, name string, needsNone bool) error {
	value := ""
	if needsNone {
		value = "true"
	}
	_, err := s.write(ctx, mutation{name: name, annotate: func(r *cluster.Resource) { r.SetAnnotation(AnnotationNeedsNoBackup, value) }})
	return err
}

// backupsOf returns status.backups without those of a lost repository. The status keeps them until a listing shows that they are
// gone, since the repository may return.
func backupsOf(addon *v1alpha1.ZaentrumAddon) *v1alpha1.AddonBackups {
	backups := addon.Status.Backups
	if backups == nil || backups.Last == nil || len(backups.Missing) > 0 {
		return backups
	}
	predatesLoss := backups.Last.Time.Before(backups.Repository.LostAt)
	if !predatesLoss {
		return backups
	}
	backups = backups.DeepCopy()
	backups.Last = nil
	backups.BeforeUpgrade = nil
	return backups
}
