package addons

import (
	"context"

	"zaentrum.io/zae/internal/apitype"
)

// TargetOf returns the name of the addon that a request would create or replace.
func (s *Service) TargetOf(ctx context.Context, in apitype.CreateRequest) (string, error) {
	if in.Name != "" {
		return in.Name, nil
	}
	m, err := s.createMutation(ctx, in)
	if err != nil {
		return "", err
	}
	return m.name, nil
}
