package people

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal/store"
)

// SignIns lists a user's sign-ins, newest first.
func (s *Service) SignIns(ctx context.Context, userID string) ([]apitype.SignIn, error) {
	stored, err := s.Store.CredentialsOf(ctx, userID, store.KindSignIn)
	if err != nil {
		return nil, err
	}
	out := []apitype.SignIn{}
	for _, c := range stored {
		signIn := apitype.SignIn{ID: c.ID, Device: c.Name, StartedAt: metav1.NewTime(c.Created), UsedAt: metav1.NewTime(c.Used)}
		if c.Hash != "" {
			signIn.ExpiresAt = OptionalTime(c.Expires)
		}
		if s.Now().Before(c.Expires) {
			out = append(out, signIn)
		}
	}
	return out, nil
}

// EndSignIn ends one sign-in of a user with its sessions, and reports whether they had it.
func (s *Service) EndSignIn(ctx context.Context, userID, id string) (bool, error) {
	signIn, err := s.Store.Credential(ctx, id)
	if err != nil {
		return false, err
	}
	if signIn == nil || signIn.UserID != userID || signIn.Kind != store.KindSignIn {
		return false, nil
	}

	user, err := s.Store.User(ctx, userID)
	if err != nil {
		return false, err
	}
	if user == nil {
		return false, nil
	}
	if err := s.revokeAtDex(ctx, user, signIn.Client); err != nil {
		return false, err
	}

	return true, s.updateUser(ctx, user.Identity, func(ctx context.Context, tx *transaction, user *store.User) error {
		if err := tx.EndSignIn(ctx, *signIn, ""); err != nil {
			return err
		}
		if s.dex == nil {
			return nil
		}
		// Dex's refreshed tokens do not identify their device, so all of them end. Other devices have their own secret.
		user.ClientSignedOutAt = withLater(user.ClientSignedOutAt, signIn.Client, tx.cutoff(user))
		return tx.Put(ctx, user)
	})
}
