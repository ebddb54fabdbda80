package addons

import (
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/operation"
	"zaentrum.io/zae/internal/portal/httpx"
)

// checkNoPreUpgrade refuses a restart while the Deployments wait for a pre-upgrade Job, because it would wait too.
func checkNoPreUpgrade(a *v1alpha1.ZaentrumAddon) error {
	for _, current := range operation.Current(a) {
		if current.Kind == operation.PreUpgrade {
			return httpx.Invalid("addon %s %s", a.Name, current.State).WithHint("%s", current.Exit)
		}
	}
	return nil
}
