package addonbackup

import (
	"crypto/sha256"
	"fmt"
	"slices"

	services "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
)

// An addon can be healthy on the empty database that replaces a lost one, so its health does not identify such a backup.

const noLosses = "none"

// acceptedLosses returns a digest that changes whenever an admin accepts the loss of one of a record's databases.
func acceptedLosses(rec *record) string {
	var ids []string
	for i := range rec.Services {
		if id := rec.Services[i].Spec.AcceptDataLoss; id != "" && id != services.AcceptUnverified {
			ids = append(ids, id)
		}
	}
	if len(ids) == 0 {
		return noLosses
	}
	return fmt.Sprintf("%.4x", sha256.Sum256(fmt.Append(nil, ids)))
}

// lastBeforeLoss returns the ID of the last backup before a loss that precedes the chosen one, or "". A restore in between,
// which leaves a safety backup, counts as the repair. backups is sorted newest first.
func lastBeforeLoss(backups []stored, chosen stored) string {
	if chosen.losses == "" || chosen.losses == noLosses {
		return ""
	}
	at := slices.IndexFunc(backups, func(b stored) bool { return b.ID == chosen.ID })
	for _, b := range backups[at+1:] {
		if b.AddonUID != chosen.AddonUID || b.losses == "" {
			continue
		}
		isSafety := b.Cause == v1alpha1.CauseRestore
		precedesLoss := b.losses != chosen.losses
		if isSafety && !precedesLoss {
			return ""
		}
		if !isSafety && precedesLoss {
			return b.ID
		}
	}
	return ""
}

func (t *taskState) warnOfDataLoss(backups []stored, b stored) {
	if id := lastBeforeLoss(backups, b); id != "" {
		t.warn("backup %s was taken after a database lost its data; to restore that data: zae addon restore %s --backup %s", b.ID, b.Addon, id)
	}
}
