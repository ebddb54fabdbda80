package people

import (
	"context"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/store"
)

// matches lists the ways to recognize a user at a new provider.
var matches = []string{apitype.MatchSubject, apitype.MatchName}

// successorKeys describes a user for each of matches.
func successorKeys(subject, name string) []string {
	return []string{"subject:" + subject, "name:" + store.FoldName(name)}
}

// claimName gives a user the account that they inherit from a former provider, or else the wanted name if it is free.
func (tx *transaction) claimName(ctx context.Context, user *store.User, wanted string) error {
	keys := successorKeys(user.Subject, wanted)
	former, err := tx.Predecessor(ctx, keys[0], keys[1])
	if err != nil {
		return err
	}
	if former != nil {
		if former.Blocked {
			tx.setBlocked(user, true)
		}
		tx.setName(user, former.Name)
		tx.setName(former, "")
		return tx.putAccounts(ctx, former, user)
	}
	if holder, err := tx.Holder(ctx, wanted); err != nil || holder != nil || wanted == "" {
		return err
	}
	user.Name, user.Named = wanted, max(tx.now, user.Named+1)
	return tx.putAccounts(ctx, user)
}

// setName and setBlocked record an admin's decision as later than the previous one, even if the replicas' clocks differ.
func (tx *transaction) setName(user *store.User, name string) {
	user.Name, user.Named = name, max(tx.now, user.Named+1)
	user.Assigned = true
	user.Successor = ""
}

func (tx *transaction) setBlocked(user *store.User, blocked bool) {
	user.Blocked, user.BlockChanged = blocked, max(tx.now, user.BlockChanged+1)
}

// assignName changes a user's name. The previous one stays reserved, because applications still have its accounts.
func (tx *transaction) assignName(ctx context.Context, user *store.User, name string, take bool) error {
	holder, err := tx.Holder(ctx, name)
	if err != nil {
		return err
	}
	changed := []*store.User{user}
	if holder != nil && holder.ID() != user.ID() {
		if !take {
			return fault.New(fault.NameTaken, "the name %s is or was in use", name).
				WithHint("choose another name, or take this one over together with its accounts in all applications")
		}
		tx.setName(holder, "")
		changed = []*store.User{holder, user}
	}
	if previous := store.FoldName(user.Name); previous != "" && previous != store.FoldName(name) {
		reservation, err := tx.Get(ctx, "", previous)
		if err != nil {
			return err
		}
		tx.setName(reservation, user.Name)
		changed = append(changed, reservation)
	}
	tx.setName(user, name)
	return tx.putAccounts(ctx, changed...)
}

// outranks reports whether a's name takes precedence over b's: an admin's latest decision wins, and otherwise the first
// use. Merging by this order is idempotent.
func outranks(a, b store.Account) bool {
	switch {
	case a.Named == 0 || b.Named == 0:
		return a.Named != 0
	case a.Assigned != b.Assigned:
		return a.Assigned
	case a.Assigned:
		return a.Named > b.Named
	}
	return a.Named < b.Named
}

// mergeAccount merges a saved account into its user's record.
func mergeAccount(ctx context.Context, tx *transaction, user *store.User, saved store.Account) error {
	if saved.BlockChanged > user.BlockChanged {
		user.Blocked, user.BlockChanged = saved.Blocked, saved.BlockChanged
	}
	if !outranks(saved, user.Account) {
		return tx.putAccounts(ctx, user)
	}
	holder, err := tx.Holder(ctx, saved.Name)
	if err != nil {
		return err
	}
	changed := []*store.User{user}
	if holder != nil && holder.ID() != user.ID() {
		if !outranks(saved, holder.Account) {
			return tx.putAccounts(ctx, user)
		}
		holder.Name, holder.Named, holder.Assigned = "", 0, false
		changed = []*store.User{holder, user}
	}
	user.Name, user.Named, user.Assigned = saved.Name, saved.Named, saved.Assigned
	return tx.putAccounts(ctx, changed...)
}
