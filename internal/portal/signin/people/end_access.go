package people

import (
	"context"
	"time"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/base/async"
	"zaentrum.io/zae/internal/portal/audit"
	"zaentrum.io/zae/internal/portal/store"
)

// These are all kinds of credential, with what revokes each before it expires. "Any reason" means the six below. zae
// stores only hashes of its own secrets.
//
//   - The sign-in password, in Dex's Password object: a change, a reset, a removal or a taken name. A block refuses its
//     tokens.
//   - A link to choose a password, in the same object: its use, a reset, a removal or a taken name. A block suspends it.
//   - The provider's access or ID token, which the client holds: any reason, through SignedOutAt or the password's stamp.
//   - The provider's refresh token: any reason. It is deleted at the bundled Dex, and otherwise refused by its auth_time,
//     or by the sign-in time that zae's own clients send. Without either, only a block refuses it.
//   - The CLI's sign-in (zaesi_), and the portal's cookie with the page's token (zaeck_), in the table credentials: any
//     reason, signing out, or a change of password on another device.
//   - An API token (zaetk_), in the table credentials: its revocation, or any reason except a sign-out.
//   - A password for another client (zaepw_), in the table passwords: the same, or the addon's removal.
//   - A session on an addon and its one-time code, in the table sessions: the end of its sign-in, a new name, or the next
//     user's sign-in in that browser.
//   - An application's OpenID Connect code and access token: the end of their session.
//   - An application's ID token, and the token in the identity headers: nothing. The former lasts an hour, and the
//     latter five minutes.
//   - An application's own cookies are withheld after any reason or a lost role. zae cannot revoke the keys that the
//     application issues.

// reason is why an account's access ends. Each one ends all sign-ins and sessions.
type reason int

const (
	signedOut reason = iota
	accountBlocked
	// accountUnblocked ends the tokens that the provider has issued during the block, of which it knows nothing.
	accountUnblocked
	nameTaken
	passwordReset
	accountRemoved
)

// revokesSecrets reports whether API tokens and passwords for other clients end too.
func (r reason) revokesSecrets() bool { return r != signedOut }

// isLasting reports whether the person cannot sign in again.
func (r reason) isLasting() bool { return r == accountBlocked || r == nameTaken || r == accountRemoved }

// replacesPassword reports whether the provider's tokens end because each names the password that it was issued for.
func (r reason) replacesPassword() bool { return r == passwordReset || r == accountRemoved }

// endAccess ends an account's access, and reports what has ended and what remains. also optionally makes a change in the
// same transaction.
func (s *Service) endAccess(ctx context.Context, user *store.User, why reason, also func(context.Context, *transaction) error) (*apitype.AccessEnded, error) {
	report, err := s.accessReport(ctx, *user, why)
	if err != nil {
		return nil, err
	}

	// This is first, because a refreshed token would be later than the cutoff. Its time limit leaves time for the rest.
	limited, cancel := context.WithTimeout(ctx, s.Timing.Timeouts.People)
	defer cancel()

	revokeErr := s.revokeAtDex(limited, user, "")
	if revokeErr != nil && why == accountUnblocked { // only the block still refuses those tokens
		return nil, revokeErr
	}

	err = s.updateUser(ctx, user.Identity, func(ctx context.Context, tx *transaction, user *store.User) error {
		if err := tx.endAccess(ctx, user, why); err != nil {
			return err
		}
		if also == nil {
			return nil
		}
		return also(ctx, tx)
	})
	if err != nil {
		return nil, err
	}

	audit.From(ctx).AddEnded(report)
	if why.isLasting() { // the block refuses any refresh token that is left, and an unblock deletes it
		return report, nil
	}

	// Tokens state whole seconds, so a new sign-in in this second would be refused too.
	async.Sleep(ctx, time.Second-time.Duration(s.Now().Nanosecond()))
	return report, revokeErr
}

// endAccess is the part of Service.endAccess that changes the database. A reset or a removal begins in Dex's storage,
// even without this server, and arrives here through recordDexAccount.
func (tx *transaction) endAccess(ctx context.Context, user *store.User, why reason) error {
	switch why {
	case accountBlocked, accountUnblocked:
		tx.setBlocked(user, why == accountBlocked)
	case nameTaken:
		if !user.Blocked {
			tx.setBlocked(user, true)
			user.Replaced = true
		}
	}
	if why.replacesPassword() { // a cutoff could refuse a sign-in with the new password
		user.CookiesEndedAt = max(user.CookiesEndedAt, user.Claims.PasswordSetAt)
	} else {
		user.SignedOutAt = max(user.SignedOutAt, tx.cutoff(user))
		user.CookiesEndedAt = max(user.CookiesEndedAt+1, tx.now)
	}
	if err := tx.EndSignIns(ctx, user.ID(), ""); err != nil {
		return err
	}
	if why.revokesSecrets() {
		if err := tx.DeleteSecrets(ctx, user.ID()); err != nil {
			return err
		}
	}
	return tx.putAccounts(ctx, user)
}

// setBlocked records the decision as later than the previous one, even if the replicas' clocks differ.
func (tx *transaction) setBlocked(user *store.User, blocked bool) {
	user.Blocked = blocked
	user.Replaced = false
	user.BlockChangedAt = max(tx.now, user.BlockChangedAt+1)
}

// cutoff returns a time after every token of a user so far, even if the provider's clock is ahead.
func (tx *transaction) cutoff(user *store.User) store.Millis {
	return max(tx.now, store.MillisOf(user.Claims.IssuedAt)+1)
}

// revokeAtDex deletes a user's refresh tokens at the bundled provider, for one client or all.
func (s *Service) revokeAtDex(ctx context.Context, user *store.User, client string) error {
	identity, current := s.provider.identityOf(&user.Account)
	if s.dex == nil || !current {
		return nil
	}
	return s.dex.Revoke(ctx, identity.Subject, client)
}

// SignOut ends all of a user's sign-ins and sessions, and refuses the tokens that the provider has issued for them.
func (s *Service) SignOut(ctx context.Context, user *store.User) (none apitype.SessionsEnded, _ error) {
	report, err := s.endAccess(ctx, user, signedOut, nil)
	if err != nil {
		return none, err
	}
	return apitype.SessionsEnded{Ended: report.Sessions, SignIns: report.SignIns, Remaining: report.Remaining, AccessEnded: report}, nil
}
