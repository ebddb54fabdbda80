package people

import (
	"context"
	"slices"

	"zaentrum.io/zae/internal/portal/store"
)

// batchSize is the number of items in one transaction of a bulk change.
const batchSize = 200

type transaction struct {
	store.UserTx
	provider provider
	now      store.Millis
	// accountsChanged is set once something has changed that backups hold.
	accountsChanged bool
}

// putAccounts stores users whose accounts have changed, in order.
func (tx *transaction) putAccounts(ctx context.Context, users ...*store.User) error {
	tx.accountsChanged = true
	for _, user := range users {
		updateLogin(user)
		if err := tx.Put(ctx, user); err != nil {
			return err
		}
	}
	return nil
}

func updateLogin(u *store.User) {
	u.Login = loginOf(u)
	if u.Login == u.Name {
		u.Login = ""
	}
}

func (s *Service) update(ctx context.Context, change func(context.Context, *transaction) error) error {
	var tx transaction
	err := s.Store.UpdateUsers(ctx, func(ctx context.Context, users store.UserTx) error {
		tx = transaction{UserTx: users, provider: s.provider, now: store.MillisOf(s.Now())}
		return change(ctx, &tx)
	})
	if tx.accountsChanged {
		s.mirror.current.Store(false)
	}
	if err != nil {
		return err
	}
	s.Cache.Sync(ctx)
	return nil
}

// updateEach calls change with each item, in transactions of limited size.
func updateEach[T any](ctx context.Context, s *Service, items []T, change func(context.Context, *transaction, T) error) error {
	for batch := range slices.Chunk(items, batchSize) {
		err := s.update(ctx, func(ctx context.Context, tx *transaction) error {
			for _, item := range batch {
				if err := change(ctx, tx, item); err != nil {
					return err
				}
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}

type userChange func(context.Context, *transaction, *store.User) error

// updateUsers calls change with the present state of each user.
func (s *Service) updateUsers(ctx context.Context, users []store.User, change userChange) error {
	return updateEach(ctx, s, users, func(ctx context.Context, tx *transaction, u store.User) error {
		user, err := tx.Get(ctx, u.Identity)
		if err != nil {
			return err
		}
		return change(ctx, tx, user)
	})
}

func (s *Service) updateUser(ctx context.Context, identity store.Identity, change userChange) error {
	return s.updateUsers(ctx, []store.User{{Identity: identity}}, change)
}
