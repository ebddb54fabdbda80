package stack

import "context"

// UpgradeManifests replaces the RBAC rules of Options.Manifests with those of this checkout, as zae install does.
// Controllers that are started afterwards get the current rules too.
func (s *Stack) UpgradeManifests(ctx context.Context) error {
	s.options.Manifests = ""
	return s.install(ctx, s.Namespace, "operator.yaml", "api.yaml")
}
