package people

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/dex"
	"zaentrum.io/zae/internal/portal/audit"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/portal/store"
)

// ChangeAccount serves POST /api/portal/account-changes.
func (s *Service) ChangeAccount(c *httpx.Call, in apitype.AccountChange) (none apitype.Account, _ error) {
	if s.dex == nil {
		return none, httpx.Invalid("this installation does not use the bundled provider").
			WithHint("manage accounts at %s", s.Auth.Issuer)
	}

	ctx := c.WriteCtx
	entry := audit.From(ctx)
	note := httpx.Sanitize(strings.Join(append([]string{in.Action, in.User}, in.Roles...), " "))
	entry.SetNote(note)

	if in.Action != apitype.AccountAdd {
		subject, err := s.subjectOf(c.Ctx, in.User)
		if err != nil {
			return none, err
		}
		in.User = subject
		if err := s.checkStaysAdmin(c, in); err != nil {
			return none, err
		}
	}

	// An admin must be able to make these changes during a database outage, so only Dex's storage can fail the request.
	report, err := s.reportOfChange(ctx, in)
	if err != nil {
		s.Log.WarnContext(ctx, "cannot list the access that ends", "error", err)
	}

	result, err := s.dex.Change(ctx, in, s.Now())
	if err != nil {
		return none, err
	}

	out := result.Public()
	out.AccessEnded = report
	out.Warnings = s.roleWarnings(in.Roles)
	entry.SetUser(s.keyOf(result.Account).ID(), note)

	user, warnings, err := s.recordChange(ctx, result)
	if err != nil {
		s.Log.WarnContext(ctx, "cannot record the change of an account yet", "error", err)
		return out, nil
	}

	entry.SetUser(user.ID(), note)
	out.Warnings = append(out.Warnings, warnings...)
	return out, nil
}

func (s *Service) checkStaysAdmin(c *httpx.Call, in apitype.AccountChange) error {
	if in.User != callerSubject(c) {
		return nil
	}
	if in.Action == apitype.AccountRemove {
		return httpx.Invalid("you cannot remove yourself").WithHint("ask another admin")
	}
	if in.Action == apitype.AccountSetRoles && !slices.Contains(in.Roles, s.Auth.AdminRole) {
		roles := strings.Join(append([]string{s.Auth.AdminRole}, in.Roles...), ",")
		return httpx.Invalid("you cannot withdraw your own role %s", s.Auth.AdminRole).
			WithHint("the list replaces all roles, so include it: %s", httpx.Sanitize(roles))
	}
	return nil
}

// reportOfChange returns nil for a change that ends no access. It runs before the change, which any replica may be the
// first to record.
func (s *Service) reportOfChange(ctx context.Context, in apitype.AccountChange) (*apitype.AccessEnded, error) {
	why, ends := map[string]reason{apitype.AccountResetPassword: passwordReset, apitype.AccountRemove: accountRemoved}[in.Action]
	if !ends {
		return nil, nil
	}
	ctx, cancel := context.WithTimeout(ctx, s.Timing.Timeouts.People)
	defer cancel()
	user, err := s.Store.User(ctx, store.Identity{Issuer: s.Auth.Issuer, Subject: in.User}.ID())
	if err != nil {
		return nil, err
	}
	if user == nil {
		return nil, nil
	}
	return s.accessReport(ctx, *user, why)
}

// recordChange applies a change at Dex to the person's account, and returns that with what the admin should know about it.
func (s *Service) recordChange(ctx context.Context, result dex.Result) (_ *store.User, warnings []string, _ error) {
	if err := s.recordDexAccount(ctx, &result.Account); err != nil {
		return nil, nil, err
	}
	user, err := s.find(ctx, s.keyOf(result.Account).ID())
	if err != nil {
		return nil, nil, err
	}
	if user.Blocked && !result.Removed {
		warnings = append(warnings, fmt.Sprintf("%s is still blocked; run zae user unblock %s", Label(user), user.ID()))
	}
	if !slices.Contains(result.WithdrawnRoles, s.Auth.AdminRole) {
		return user, warnings, nil
	}
	tokens, err := s.tokensOf(ctx, user)
	if err != nil {
		return nil, nil, err
	}
	for _, token := range tokens {
		switch {
		case !slices.Contains(result.Roles(), s.Auth.ViewerRole):
			warnings = append(warnings, tokenLabel(token)+" stops working until they get the role again")
		case token.Role == apitype.TokenAdmin:
			warnings = append(warnings, tokenLabel(token)+" can now only read")
		}
	}
	return user, warnings, nil
}

// roleWarnings finds the roles that look like zae's own. They are allowed, because an application may use them.
func (s *Service) roleWarnings(roles []string) (warnings []string) {
	for _, own := range []struct{ word, role string }{{"admin", s.Auth.AdminRole}, {"viewer", s.Auth.ViewerRole}} {
		if own.role == "" || slices.Contains(roles, own.role) {
			continue
		}
		for _, role := range roles {
			if strings.EqualFold(role, own.word) || strings.EqualFold(role, own.role) {
				warnings = append(warnings, fmt.Sprintf("zae's %s role is %s, not %s", own.word, own.role, role))
			}
		}
	}
	return warnings
}

// removeAtDex deletes a user's password and roles at the bundled provider, if they have any.
func (s *Service) removeAtDex(ctx context.Context, user *store.User) error {
	identity, _ := s.provider.identityOf(&user.Account)
	account, err := s.dexAccount(identity.Subject)
	if err != nil {
		return err
	}
	if account == nil || account.Removed {
		return nil
	}
	_, err = s.dex.Change(ctx, apitype.AccountChange{Action: apitype.AccountRemove, User: account.Email}, s.Now())
	return err
}

// subjectOf is like find, but an email address always means the account, although a connector's user may have it too.
func (s *Service) subjectOf(ctx context.Context, ref string) (string, error) {
	if account, err := dex.NewAccount(ref, ""); err == nil {
		return account.Subject(), nil
	}
	user, err := s.find(ctx, httpx.Sanitize(ref))
	if err != nil {
		return "", err
	}
	identity, _ := s.provider.identityOf(&user.Account)
	return identity.Subject, nil
}
