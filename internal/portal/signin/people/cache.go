package people

import (
	"context"
	"sync/atomic"
	"time"

	"zaentrum.io/zae/internal/portal/memo"
	"zaentrum.io/zae/internal/portal/store"
)

// During a database outage, requests are answered as follows:
//
//   - To a public addon or path: Served.
//   - With a session or token that the replica has checked: Served for 5 minutes after the last successful check. A block
//     since that check is not seen.
//   - Already open: Continues until its session expires.
//   - A sign-in, or another session or token: 503. No session ends.
//   - To zae's API: The provider's tokens work, unless the replica knows of a block. Other credentials are treated like
//     sessions.
//
// A replica cannot start without the database.

// maxCacheBytes is enough for 100,000 sessions of 20,000 users.
const maxCacheBytes = 80 << 20

// Cache holds accounts and their credentials until the database's log of changes names the account. While requests
// arrive, it reads that log every two seconds. If the database is unavailable, it serves them for OutageGrace.
type Cache struct {
	store store.Users
	// onRewind is called when the database turns out to be an older copy.
	onRewind func()

	values memo.Owned
	polls  memo.Fallback[store.Changes]
	last   atomic.Int64
}

func newCache(db store.Users, reloadTimeout time.Duration, now func() time.Time, onRewind func()) *Cache {
	return &Cache{
		store:    db,
		onRewind: onRewind,
		values:   memo.Owned{MaxBytes: maxCacheBytes},
		polls:    memo.Fallback[store.Changes]{Grace: OutageGrace, ReloadTimeout: reloadTimeout, Now: now},
	}
}

// Cached returns a row that belongs to an account, or nil. Keys must be unique among all kinds of rows.
func Cached[V any](ctx context.Context, c *Cache, key string, load func(context.Context) (memo.Loaded[V], error)) (*V, error) {
	if err := c.refresh(ctx); err != nil {
		return nil, err
	}
	return memo.GetOwned(ctx, &c.values, key, load)
}

func (c *Cache) refresh(ctx context.Context) error {
	_, err := c.polls.Get(ctx, "", c.poll)
	return err
}

// Sync applies all changes so far, so that a replica sees its own writes. If it fails, the next poll does that.
func (c *Cache) Sync(ctx context.Context) { _, _ = c.poll(ctx) }

func (c *Cache) poll(ctx context.Context) (*store.Changes, error) {
	after := c.last.Load()
	changes, err := c.store.Changes(ctx, after)
	if err != nil {
		return nil, err
	}
	if changes.Last < after {
		c.onRewind()
	}
	if changes.Complete {
		c.values.Invalidate(changes.UserIDs...)
	} else {
		c.values.Clear()
	}
	c.last.CompareAndSwap(after, changes.Last) // after a concurrent poll, some changes are applied twice
	return &changes, nil
}
