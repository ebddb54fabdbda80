package people

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/audit"
	"zaentrum.io/zae/internal/portal/auth"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/portal/store"
)

// Patch serves PATCH /api/portal/users/{user}.
func (s *Service) Patch(c *httpx.Call, in apitype.PatchUserRequest) (none apitype.User, _ error) {
	target, err := s.Target(c)
	if err != nil {
		return none, err
	}
	report, err := s.applyPatch(c, target, in)
	if err != nil {
		return none, err
	}
	if s.provider.isFormer(&target.Account) { // a user of the provider may inherit the block
		s.formerBlocks.Forget("")
		if err := s.linkAll(c.WriteCtx); err != nil {
			return none, err
		}
	}
	changed, err := s.find(c.WriteCtx, target.ID())
	if err != nil {
		return none, err
	}
	out, err := s.describe(c.WriteCtx, changed)
	if err != nil {
		return none, err
	}
	out.AccessEnded = report
	return out, nil
}

func (s *Service) applyPatch(c *httpx.Call, target *store.User, in apitype.PatchUserRequest) (*apitype.AccessEnded, error) {
	fields := []bool{in.Blocked != nil, in.Name != nil, in.TakeEmail != ""}
	if len(slices.DeleteFunc(fields, func(set bool) bool { return !set })) != 1 {
		return nil, httpx.Invalid("set one of blocked, name and takeEmail")
	}
	switch {
	case in.TakeEmail != "":
		return nil, s.takeEmail(c.WriteCtx, target, in.TakeEmail)
	case in.Name != nil:
		return s.setName(c, target, *in.Name, in.Take)
	case *in.Blocked:
		return s.block(c, target)
	}
	return s.unblock(c.WriteCtx, target)
}

func callerSubject(c *httpx.Call) string {
	_, subject, _ := strings.Cut(c.Caller, "\n")
	return subject
}

func (s *Service) isCaller(c *httpx.Call, user *store.User) bool {
	identity, current := s.provider.identityOf(&user.Account)
	return current && identity.Subject == callerSubject(c)
}

func (s *Service) takeEmail(ctx context.Context, target *store.User, email string) error {
	audit.From(ctx).SetNote(fmt.Sprintf("address %s passed to %s", httpx.Sanitize(email), Label(target)))
	return s.updateUser(ctx, target.Identity, func(ctx context.Context, tx *transaction, user *store.User) error {
		return tx.takeAddress(ctx, user, email)
	})
}

func (s *Service) block(c *httpx.Call, target *store.User) (*apitype.AccessEnded, error) {
	if s.isCaller(c, target) {
		return nil, httpx.Invalid("you cannot block yourself").WithHint("ask another admin")
	}
	audit.From(c.WriteCtx).SetNote("block " + Label(target))
	return s.endAccess(c.WriteCtx, target, accountBlocked, nil)
}

func (s *Service) unblock(ctx context.Context, target *store.User) (*apitype.AccessEnded, error) {
	audit.From(ctx).SetNote("unblock " + Label(target))
	if target.Blocked {
		return s.endAccess(ctx, target, accountUnblocked, nil)
	}
	// This frees a person who only resembles a blocked user of a former provider.
	return nil, s.updateUser(ctx, target.Identity, func(ctx context.Context, tx *transaction, user *store.User) error {
		tx.setBlocked(user, false)
		return tx.putAccounts(ctx, user)
	})
}

// setName assigns a name. A person has one live account, so the one that loses the name loses all access with it.
func (s *Service) setName(c *httpx.Call, target *store.User, name string, take bool) (*apitype.AccessEnded, error) {
	ctx := c.WriteCtx
	if !auth.ValidName(name) {
		return nil, httpx.Invalid("a name must have 1 to %d bytes, without control characters or surrounding spaces", auth.MaxName)
	}
	audit.From(ctx).SetNote(fmt.Sprintf("name of %s set to %s", Label(target), httpx.Sanitize(name)))

	assign := func(ctx context.Context, tx *transaction) error {
		user, err := tx.Get(ctx, target.Identity)
		if err != nil {
			return err
		}
		return tx.assignName(ctx, user, name, take)
	}

	holder, err := s.holderOf(ctx, name)
	if err != nil {
		return nil, err
	}

	switch {
	case holder == nil || holder.ID() == target.ID():
		return nil, s.update(ctx, assign)
	case !take:
		return nil, fault.New(fault.NameTaken, "the name %s belongs to %s", httpx.Sanitize(name), accountLabel(holder)).
			WithHint("choose another name or, for the same person, take this one over")
	case s.isCaller(c, holder):
		return nil, httpx.Invalid("passing on your name would end your own access").
			WithHint("sign in as %s and try again, or ask another admin", accountLabel(target))
	}

	report, err := s.endAccess(ctx, holder, nameTaken, assign)
	if err != nil {
		return nil, err
	}
	if err := s.removeAtDex(ctx, holder); err != nil {
		s.Log.WarnContext(ctx, "cannot delete the password of a replaced account", "user", holder.ID(), "error", err)
		report.Remaining = append(report.Remaining, "its password, although zae refuses it: zae user remove "+holder.ID())
	}

	return report, nil
}

// holderOf returns the account at the current provider that has a name, or is to get it with its first application, or nil.
func (s *Service) holderOf(ctx context.Context, name string) (*store.User, error) {
	holder, err := s.Store.UserByName(ctx, name)
	if err != nil {
		return nil, err
	}
	if holder == nil {
		return s.invitedAs(ctx, name)
	}
	if _, current := s.provider.identityOf(&holder.Account); !current {
		return nil, nil
	}
	return holder, nil
}
