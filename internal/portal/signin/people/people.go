// Package people keeps one account per person: their identities at providers, the name, subjects and addresses that
// applications know, their roles, and the block. Credentials refer to an account, and hold no copy of it.
package people

import (
	"cmp"
	"context"
	"log/slog"
	"sync/atomic"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	"zaentrum.io/zae/internal/portal/audit"
	"zaentrum.io/zae/internal/portal/auth"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/portal/memo"
	"zaentrum.io/zae/internal/portal/store"
	"zaentrum.io/zae/internal/portal/timing"
)

const (
	// OutageGrace is how long cached accounts and credentials are trusted while the database is unavailable.
	OutageGrace = 5 * time.Minute
	// recordBytes and groupBytes estimate the memory of a cached account, and of each of its groups.
	recordBytes = 1400
	groupBytes  = 100
)

// Options configures a Service.
type Options struct {
	Store   store.Store
	Auth    auth.Config
	Cluster *cluster.Client
	Audit   *audit.Logger
	// ServesAddons is false without a domain for applications. Only the owners of API tokens then get an account.
	ServesAddons bool
	// SessionLifetime dates the sessions of earlier releases.
	SessionLifetime time.Duration
	SignInLifetime  time.Duration
	// VouchLifetime is how long API tokens work after an external provider last vouched for their owner.
	VouchLifetime time.Duration
	Log           *slog.Logger
	Now           func() time.Time
	// Timing defaults to timing.Default.
	Timing timing.Timing
}

// Service reads and changes the accounts.
type Service struct {
	Options
	Cache *Cache

	provider     provider
	loads        atomic.Int64
	roleClients  memo.Fallback[[]string]
	formerBlocks memo.Fallback[[]store.User]
	// lastBlocked holds the subjects that were blocked when the database was last read.
	lastBlocked atomic.Pointer[sets.Set[string]]
	uses        memo.Cache[string, error]
	imports     importState
	mirror      mirrorState
	dex         *bundledDex // nil with another provider
}

// New returns a Service.
func New(o Options) *Service {
	o.Timing = cmp.Or(o.Timing, timing.Default)
	reloadTimeout := o.Timing.Timeouts.CacheReload
	s := &Service{
		Options:      o,
		provider:     provider{issuer: o.Auth.Issuer},
		roleClients:  memo.Fallback[[]string]{Grace: OutageGrace, ReloadTimeout: reloadTimeout, Now: o.Now},
		formerBlocks: memo.Fallback[[]store.User]{Grace: OutageGrace, ReloadTimeout: reloadTimeout, Now: o.Now},
		uses:         memo.Cache[string, error]{MaxAge: time.Minute, Now: o.Now},
	}
	s.Cache = newCache(o.Store, reloadTimeout, o.Now, func() { s.imports.started.Store(false) })
	return s
}

// Bundled reports whether the provider is the bundled one.
func (s *Service) Bundled() bool { return s.provider.bundled }

// record is a cached account.
type record struct {
	// user is what applications learn about it.
	user auth.Person
	// current is false if it has no identity at the provider.
	current bool
}

// record finds an account by the ID of any of its identities, or returns nil.
func (s *Service) record(ctx context.Context, id string) (*record, error) {
	return Cached(ctx, s.Cache, id, func(ctx context.Context) (none memo.Loaded[record], _ error) {
		stored, err := s.Store.User(ctx, id)
		if err != nil {
			return none, err
		}
		if stored == nil {
			return none, nil
		}
		found, err := s.newRecord(ctx, stored)
		if err != nil {
			return none, err
		}
		size := recordBytes + groupBytes*(len(stored.Claims.Groups)+len(stored.RoleRevokedAt))
		return memo.Loaded[record]{Value: found, Owner: stored.ID(), Bytes: size}, nil
	})
}

func (s *Service) newRecord(ctx context.Context, stored *store.User) (*record, error) {
	account, err := s.overlayAccount(stored)
	if err != nil {
		return nil, err
	}
	identity, current := s.provider.identityOf(&stored.Account)
	user := auth.Person{
		ID:             stored.ID(),
		Revision:       s.loads.Add(1),
		Claims:         stored.Claims,
		Record:         stored,
		HasPassword:    account != nil,
		Subject:        identity.Subject,
		OpenIDSubject:  stored.OpenIDSubject(),
		RequestSubject: cmp.Or(stored.RequestSubject, stored.Subject),
	}
	user.Username = stored.Name
	withheld, err := s.emailWithheld(ctx, stored)
	if err != nil {
		return nil, err
	}
	if withheld {
		user.Email = ""
		user.EmailVerified = false
	}
	return &record{user: user, current: current}, nil
}
