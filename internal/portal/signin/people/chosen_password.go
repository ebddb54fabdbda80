package people

import (
	"context"
	"slices"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/dex"
	"zaentrum.io/zae/internal/portal/auth"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/portal/store"
)

// RedeemLink serves POST /api/portal/link-password. A wrong link causes no request to the cluster or the database.
func (s *Service) RedeemLink(c *httpx.Call, in apitype.LinkPasswordRequest) (none apitype.Account, _ error) {
	all, err := s.dexAccounts()
	if err != nil {
		return none, err
	}
	i := slices.IndexFunc(all, func(a dex.Account) bool { return a.AcceptsLink(in.Secret, s.Now()) })
	if i < 0 {
		return none, dex.ErrInvalidLink
	}
	if err := s.recordAccount(c.Ctx, all[i].Subject()); err != nil {
		return none, err
	}
	user, err := s.ForAPI(c.Ctx, auth.Credential{Account: s.keyOf(all[i]).ID()})
	if err != nil {
		return none, err
	}
	if in.DryRun {
		return all[i].Public(), nil
	}
	return s.choosePassword(c.WriteCtx, user, all[i], in.Password)
}

// ChangePassword sets the password of a user who has one, and ends their other sign-ins.
func (s *Service) ChangePassword(ctx context.Context, user *auth.Person, password string) (apitype.Account, error) {
	account, err := s.dexAccount(user.Subject)
	if err != nil {
		return apitype.Account{}, err
	}
	if account == nil || store.Millis(account.Stamp) != user.PasswordSetAt { // a reset is about to end this sign-in
		return apitype.Account{}, auth.ErrRevoked
	}
	return s.choosePassword(ctx, user, *account, password)
}

func (s *Service) choosePassword(ctx context.Context, user *auth.Person, account dex.Account, password string) (apitype.Account, error) {
	if err := s.dex.Choose(ctx, account, password, user.SignIn, s.Now()); err != nil {
		return apitype.Account{}, err
	}
	s.Audit.UserEvent(ctx, store.VerbChoosePassword, user, "")
	return account.Public(), nil
}

// AccountByEmail returns the bundled provider's account with this address, or nil.
func (s *Service) AccountByEmail(email string) *dex.Account {
	wanted, err := dex.NewAccount(email, "")
	if err != nil {
		return nil
	}
	if account, _ := s.dexAccount(wanted.Subject()); account != nil && !account.Removed {
		return account
	}
	return nil
}
