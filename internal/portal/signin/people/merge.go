package people

import (
	"context"
	"maps"
	"reflect"

	"zaentrum.io/zae/internal/portal/store"
)

// outranks reports whether a's name takes precedence over b's: an admin's latest decision wins, and otherwise the first
// use. Merging by this order is idempotent.
func outranks(a, b store.Account) bool {
	switch {
	case a.NamedAt == 0 || b.NamedAt == 0:
		return a.NamedAt != 0
	case a.Assigned != b.Assigned:
		return a.Assigned
	case a.Assigned:
		return a.NamedAt > b.NamedAt
	}
	return a.NamedAt < b.NamedAt
}

// mergeDecisions keeps the later of each decision about access.
func mergeDecisions(a *store.Account, other store.Account) {
	if other.BlockChangedAt > a.BlockChangedAt {
		a.Blocked = other.Blocked
		a.Replaced = other.Replaced
		a.BlockChangedAt = other.BlockChangedAt
	}
	a.SignedOutAt = max(a.SignedOutAt, other.SignedOutAt)
	a.CookiesEndedAt = max(a.CookiesEndedAt, other.CookiesEndedAt)
	for group, at := range other.RoleRevokedAt {
		a.RoleRevokedAt = withLater(a.RoleRevokedAt, group, at)
	}
}

// withLater returns times with a key's time raised to at. It does not modify times.
func withLater(times map[string]store.Millis, key string, at store.Millis) map[string]store.Millis {
	if at <= times[key] {
		return times
	}
	out := make(map[string]store.Millis, len(times)+1)
	maps.Copy(out, times)
	out[key] = at
	return out
}

// mergeAccount merges a saved account into the database.
func mergeAccount(ctx context.Context, tx *transaction, saved store.Account) error {
	user, err := tx.Get(ctx, saved.Identity)
	if err != nil {
		return err
	}
	before := user.Account
	mergeDecisions(&user.Account, saved)
	if user.Claims.PasswordSetAt == 0 { // the roles of a user with a password do not come from tokens
		setClaims(user, user.Claims) // drops those that were lost since
	}
	if user.SignedOutAt > before.SignedOutAt {
		if err := tx.EndSessions(ctx, user.ID()); err != nil {
			return err
		}
	}
	if err := tx.mergeProfile(ctx, user, saved); err != nil {
		return err
	}
	if err := tx.mergeLinks(ctx, user, saved); err != nil {
		return err
	}
	if reflect.DeepEqual(before, user.Account) {
		return nil
	}
	return tx.putAccounts(ctx, user)
}

func (tx *transaction) mergeProfile(ctx context.Context, user *store.User, saved store.Account) error {
	if absorbed := saved.Identity != user.Identity; absorbed {
		if saved.Name == "" {
			return nil
		}
		saved.Profile = explicitProfile(&saved)
	}

	if !outranks(saved, user.Account) {
		return nil
	}

	rivals, err := tx.WithOpenIDSubject(ctx, saved.OpenIDSubject())
	if err != nil {
		return err
	}

	holder, err := tx.Holder(ctx, saved.Name)
	if err != nil {
		return err
	}

	if holder != nil && holder.ID() != user.ID() {
		if !outranks(saved, holder.Account) {
			return nil
		}
		rivals = append(rivals, *holder)
	}

	for _, rival := range rivals {
		if rival.ID() == user.ID() {
			continue
		}
		rival.Profile = store.Profile{}
		rival.NamedAt = 0
		rival.Assigned = false
		if err := tx.putAccounts(ctx, &rival); err != nil {
			return err
		}
	}

	user.Profile = saved.Profile
	user.NamedAt = saved.NamedAt
	user.Assigned = saved.Assigned
	return nil
}

func (tx *transaction) mergeLinks(ctx context.Context, user *store.User, saved store.Account) error {
	for _, link := range saved.Links {
		other, err := tx.Get(ctx, link)
		if err != nil {
			return err
		}
		if other.ID() == user.ID() {
			continue
		}
		if err := tx.absorb(ctx, user, other); err != nil {
			return err
		}
	}
	if len(saved.Links) < len(user.Links) { // the rest describes an earlier provider
		return nil
	}
	user.Bundled = user.Bundled || saved.Bundled
	if user.Claims.Username == "" && saved.Login != "" {
		user.Login = saved.Login
	}
	if tx.provider.awaits(&saved) && !tx.provider.awaits(&user.Account) && saved.NamedAt >= user.NamedAt {
		user.Successor = saved.Successor
		user.SuccessorIssuer = saved.SuccessorIssuer
	}
	return nil
}
