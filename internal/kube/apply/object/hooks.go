package object

import (
	"slices"

	"zaentrum.io/zae/internal/kube/manifest"
)

// IsPreUpgradeJob reports whether o is a Job with Helm's hook pre-upgrade.
func IsPreUpgradeJob(o manifest.Object) bool {
	return IsJob(o) && slices.Contains(o.Hooks(), "pre-upgrade")
}
