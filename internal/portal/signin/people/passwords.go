package people

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/internal/apitype"
)

// Passwords lists a user's passwords, except those of removed addons.
func (s *Service) Passwords(ctx context.Context, userID string) ([]apitype.Password, error) {
	stored, err := s.Store.PasswordsOf(ctx, userID)
	if err != nil {
		return nil, err
	}
	out := []apitype.Password{}
	for _, p := range stored {
		addon, known := s.Cluster.Cached(p.Addon)
		installed := addon != nil && string(addon.UID) == p.AddonUID
		if installed || !known {
			out = append(out, apitype.Password{
				ID:        p.ID,
				Addon:     p.Addon,
				Name:      p.Name,
				CreatedAt: metav1.NewTime(p.Created),
				UsedAt:    OptionalTime(p.Used),
			})
		}
	}
	return out, nil
}
