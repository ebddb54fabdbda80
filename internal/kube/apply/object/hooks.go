package object

import (
	"strings"

	"zaentrum.io/zae/internal/kube/manifest"
)

// IsPreUpgradeJob reports whether o is a Job with Helm's hook pre-upgrade.
func IsPreUpgradeJob(o manifest.Object) bool {
	if !IsJob(o) {
		return false
	}
	hooks, _ := Map(Map(o.Tree["metadata"])["annotations"])[helmHook].(string)
	for hook := range strings.SplitSeq(hooks, ",") {
		if strings.EqualFold(strings.TrimSpace(hook), "pre-upgrade") {
			return true
		}
	}
	return false
}
