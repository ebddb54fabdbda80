package service

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/shared/ui"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// blockingAddon returns the addon that a refusal names first, unless zae itself uses the service.
func blockingAddon(plan serviceplan.Plan) (name string, found bool) {
	if len(plan.BlockedBy) == 0 || slices.Contains(plan.BlockedBy, serviceplan.APIServer) {
		return "", false
	}
	return strings.CutPrefix(plan.BlockedBy[0], serviceplan.AddonPrefix)
}

// withRebindHint adds to a refusal how to move the blocking addon to another service, if that addon can be read.
func withRebindHint(ctx context.Context, c *client.Client, ref servicesv1.Ref, plan serviceplan.Plan, refusal error) error {
	name, found := blockingAddon(plan)
	if !found || fault.CodeOf(refusal) != fault.PlanBlocked {
		return refusal
	}
	if got, err := c.Get(client.WithoutRetries(ctx), name); err == nil {
		return fault.From(refusal).WithHint("%s", rebindHint(&got.Doc, ref))
	}
	return refusal
}

// rebindHint suggests another binding for each input, because the plan that unbinds a required one is refused.
func rebindHint(addon *apitype.AddonChart, ref servicesv1.Ref) string {
	var binds []string
	for _, path := range slices.Sorted(maps.Keys(addon.SecretRefs)) {
		binding, isBound := addon.SecretRefs[path].Binding(addon.Name, path)
		if isBound && binding.Service == ref {
			binding.Service.Name = "OTHER"
			binds = append(binds, "--bind", path+"="+strings.TrimSuffix(binding.Source(), ":"+servicesv1.KeyURI))
		}
	}
	if len(binds) == 0 {
		return fmt.Sprintf("%s is no longer bound to it; wait for its rollout: zae addon status %[1]s --watch", addon.Name)
	}
	upgrade := ui.CommandLine("zae addon upgrade", slices.Concat([]string{addon.Name}, binds, []string{"--wait"})...)
	return fmt.Sprintf("remove the addon: zae addon remove %s; or bind it to another service: %s", addon.Name, upgrade)
}
