package addons

import (
	"time"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
)

// backupChecks reports the health of the backup repository, if there is one. Every addon's status has a copy of it.
func backupChecks(addons []*v1alpha1.ZaentrumAddon) (checks []apitype.PartCheck) {
	const command = "run zae addon backups --check"
	result := func(state apitype.CheckState, note string) []apitype.PartCheck {
		return []apitype.PartCheck{{Name: "backups", State: state, Note: note}}
	}
	for _, a := range addons {
		if a.Status.Backups == nil {
			continue
		}
		switch health := a.Status.Backups.Repository; {
		case health.DamagedAt != nil:
			return result(apitype.CheckFailed, "damage was found: "+health.Error+"; after a repair, "+command)
		case health.Error != "":
			return result(apitype.CheckFailed, "the repository cannot be checked: "+health.Error+"; to retry, "+command)
		case health.CheckedAt != nil:
			checks = result(apitype.CheckOK, "the repository passed its check at "+health.CheckedAt.UTC().Format(time.RFC3339))
		case checks == nil:
			checks = result(apitype.CheckUnknown, "the repository has not been checked yet; "+command)
		}
	}
	return checks
}
