package v1alpha1

import (
	"fmt"
	"strconv"
)

// AnnotationSkipBackup on a ZaentrumAddon lets one change proceed without a backup, as <generation>:<deployed revision>. It
// ends with the next generation or revision. Only the API server writes it.
const AnnotationSkipBackup = "zaentrum.io/skip-backup"

// SkipsBackup reports whether the change that is not deployed yet may proceed without a backup.
func (a *ZaentrumAddon) SkipsBackup() bool {
	history := a.Status.History
	return len(history) > 0 && a.generationAnnotation(AnnotationSkipBackup) == strconv.FormatInt(history[0].Revision, 10)
}

// FormatSkipBackup returns the value of AnnotationSkipBackup for a generation, or "" if no revision is deployed.
func (a *ZaentrumAddon) FormatSkipBackup(generation int64) string {
	if len(a.Status.History) == 0 {
		return ""
	}
	return fmt.Sprintf("%d:%d", generation, a.Status.History[0].Revision)
}
