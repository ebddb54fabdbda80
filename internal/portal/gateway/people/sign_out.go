package people

import (
	"context"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/base/async"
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

// revokeAtDex deletes a user's refresh tokens at the bundled provider, for one client or all.
func (s *Service) revokeAtDex(ctx context.Context, user *store.User, client string) error {
	identity, current := s.provider.identityOf(&user.Account)
	if s.dex == nil || !current {
		return nil
	}
	return s.dex.Revoke(ctx, identity.Subject, client)
}

// cutoff returns a time after every token of a user so far, even if the provider's clock is ahead.
func (tx *transaction) cutoff(user *store.User) store.Millis {
	return max(tx.now, store.MillisOf(user.Claims.IssuedAt)+1)
}

// SignOut ends all of a user's sign-ins and sessions, and refuses the tokens that the provider has issued for them. It does
// that even if it cannot reach Dex's storage, and then fails.
func (s *Service) SignOut(ctx context.Context, user *store.User) (none apitype.SessionsEnded, _ error) {
	before, err := s.describe(ctx, user)
	if err != nil {
		return none, err
	}
	tokens, err := s.Store.CredentialsOf(ctx, user.ID(), store.KindAPIToken)
	if err != nil {
		return none, err
	}
	revokeErr := s.revokeAtDex(ctx, user, "") // first, because a refreshed token would be later than the cutoff
	err = s.updateUser(ctx, user.Identity, func(ctx context.Context, tx *transaction, user *store.User) error {
		user.SignedOutAt = max(user.SignedOutAt, tx.cutoff(user))
		user.CookiesEndedAt = max(user.CookiesEndedAt+1, tx.now)
		if err := tx.EndSignIns(ctx, user.ID(), ""); err != nil {
			return err
		}
		return tx.putAccounts(ctx, user)
	})
	if err != nil {
		return none, err
	}
	// Tokens state whole seconds, so a new sign-in in this second would be refused too.
	async.Sleep(ctx, time.Second-time.Duration(s.Now().Nanosecond()))
	return apitype.SessionsEnded{Ended: len(before.Sessions), SignIns: len(before.SignIns), Remaining: remaining(before, len(tokens))}, revokeErr
}

// remaining describes the access that survives a sign-out.
func remaining(user apitype.User, tokens int) (all []string) {
	if len(user.Passwords) > 0 {
		all = append(all, fmt.Sprintf("passwords for other clients: %d (zae user revoke)", len(user.Passwords)))
	}
	if tokens > 0 {
		all = append(all, fmt.Sprintf("API tokens: %d (zae token revoke)", tokens))
	}
	if !user.HasPassword {
		all = append(all, "the session at the identity provider, which can sign in again unless its tokens have the claim auth_time")
	}
	return append(all, "keys and sessions that applications issued themselves, on their public paths")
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
