package stack

import (
	"context"
	"errors"
	"strings"
)

// UpgradeManifests replaces the RBAC rules of Options.Manifests with those of this checkout, as zae install does.
// Controllers that are started afterwards get the current rules too.
func (s *Stack) UpgradeManifests(ctx context.Context) error {
	s.options.Manifests = ""
	return s.install(ctx, s.Namespace, "operator.yaml", "api.yaml")
}

// EnableApps restarts the operator and the API with [Options.Apps].
func (s *Stack) EnableApps(ctx context.Context) error {
	s.options.Apps = true
	if err := errors.Join(s.Operator.Stop(), s.API.Stop(), s.Primary.Stop()); err != nil {
		return err
	}
	if err := s.startOperator(ctx); err != nil {
		return err
	}
	return s.startAPI(ctx, strings.TrimPrefix(s.URL, "http://"))
}
