package people

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/portal/store"
)

// emailWithheld reports whether a user's address belongs to another account. It claims a free one for a user with a name.
func (s *Service) emailWithheld(ctx context.Context, u *store.User) (bool, error) {
	if u.Claims.Email == "" {
		return false, nil
	}
	address, err := s.Store.Address(ctx, u.Claims.Email)
	if err != nil {
		return false, err
	}
	if address == nil && u.Name != "" {
		err = s.update(ctx, func(ctx context.Context, tx *transaction) (err error) {
			address, err = tx.claimAddress(ctx, u)
			return err
		})
		if err != nil {
			return false, err
		}
	}
	return address != nil && address.Owner != u.OpenIDSubject(), nil
}

// claimAddress returns the ownership of a user's address, which is theirs if it had none.
func (tx *transaction) claimAddress(ctx context.Context, u *store.User) (*store.Address, error) {
	owned, err := tx.Address(ctx, u.Claims.Email)
	if err != nil {
		return nil, err
	}
	if owned != nil {
		return owned, nil
	}
	address := store.Address{Email: u.Claims.Email, Owner: u.OpenIDSubject(), OwnedAt: tx.now}
	tx.accountsChanged = true
	return &address, tx.PutAddress(ctx, address)
}

// takeAddress passes a user's present address on to them.
func (tx *transaction) takeAddress(ctx context.Context, u *store.User, email string) error {
	switch {
	case store.FoldName(email) != store.FoldName(u.Claims.Email):
		return httpx.Invalid("%s does not have the address %s at the identity provider", Label(u), httpx.Sanitize(email))
	case u.Name == "":
		return httpx.Invalid("%s has no name in applications yet", Label(u)).WithHint("run zae user set-name first")
	}
	previous, err := tx.claimAddress(ctx, u)
	if err != nil {
		return err
	}
	if err := tx.putAccounts(ctx, u); err != nil {
		return err
	}
	return tx.PutAddress(ctx, store.Address{Email: email, Owner: u.OpenIDSubject(), OwnedAt: max(tx.now, previous.OwnedAt+1), Assigned: true})
}

// mergeAddress merges a saved address, in the same order as names.
func mergeAddress(ctx context.Context, tx *transaction, saved store.Address) error {
	rank := func(a *store.Address) store.Account { return store.Account{NamedAt: a.OwnedAt, Assigned: a.Assigned} }
	stored, err := tx.Address(ctx, saved.Email)
	if err != nil {
		return err
	}
	if stored != nil && !outranks(rank(&saved), rank(stored)) {
		return nil
	}
	tx.accountsChanged = true
	return tx.PutAddress(ctx, saved)
}

// adoptAddresses gives each address that an earlier release has passed to applications to the account that was named first.
func (s *Service) adoptAddresses(ctx context.Context) error {
	addresses, err := s.Store.Addresses(ctx)
	if err != nil {
		return err
	}
	done := sets.New("")
	for _, address := range addresses {
		done.Insert(address.Email)
	}
	users, err := s.Store.AllUsers(ctx)
	if err != nil {
		return err
	}
	users = slices.DeleteFunc(users, func(u store.User) bool { return u.Name == "" || done.Has(store.FoldName(u.Claims.Email)) })
	return s.updateUsers(ctx, users, func(ctx context.Context, tx *transaction, user *store.User) error {
		if _, err := tx.claimAddress(ctx, user); err != nil {
			return err
		}
		return tx.putAccounts(ctx, user)
	})
}
