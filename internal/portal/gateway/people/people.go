// Package people keeps one record per issuer and subject: the name that applications see, the provider's newest claims,
// and whether the person is blocked. Credentials refer to a record by its ID, and hold no copy of it.
package people

import (
	"context"
	"log/slog"
	"slices"
	"time"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/audit"
	"zaentrum.io/zae/internal/portal/auth"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/portal/memo"
	"zaentrum.io/zae/internal/portal/store"
)

const (
	// OutageGrace is how long after its last check a record or a session is trusted while the database is unavailable.
	OutageGrace = 5 * time.Minute
	// observeTimeout keeps a hung database from delaying the API for long.
	observeTimeout = 2 * time.Second
	// batchSize is the number of users in one transaction of a bulk change.
	batchSize = 200
)

var errBlocked = fault.New(fault.Forbidden, "your access has been blocked").WithHint("ask an admin if you think that this is a mistake")

// Options configures a Service.
type Options struct {
	Store   store.Store
	Auth    auth.Config
	Cluster *cluster.Client
	Audit   *audit.Logger
	// SessionLifetime dates the sessions of earlier releases.
	SessionLifetime time.Duration
	Log             *slog.Logger
	Now             func() time.Time
}

// Service reads and changes the records.
type Service struct {
	Options
	records     memo.Fallback[record]
	roleClients memo.Fallback[[]string]
	imports     importState
	mirror      mirrorState
	dex         *bundledDex // nil with another provider
}

// record is a stored user, together with what applications learn about them.
type record struct {
	*store.User
	identity auth.User
}

// New returns a Service.
func New(o Options) *Service {
	return &Service{
		Options:     o,
		records:     memo.Fallback[record]{Grace: OutageGrace, Now: o.Now},
		roleClients: memo.Fallback[[]string]{Grace: OutageGrace, Now: o.Now},
	}
}

func (s *Service) record(ctx context.Context, id string) (*record, error) {
	return s.records.Get(ctx, id, func(ctx context.Context) (*record, error) {
		user, err := s.Store.User(ctx, id)
		if user == nil {
			return nil, err
		}
		if _, err := s.overlayAccount(user); err != nil {
			return nil, err
		}
		found := &record{User: user, identity: auth.User{ID: id, Subject: user.Subject, Claims: user.Claims, Revision: user.Revision}}
		found.identity.Username = user.Name
		return found, nil
	})
}

// User returns what an addon may learn about the user with this ID. It fails with fault.Forbidden if they are blocked or
// have no name. The caller sets Expires and applies the access rule.
func (s *Service) User(ctx context.Context, addon *v1alpha1.ZaentrumAddon, id string) (*auth.User, error) {
	if err := s.awaitImport(ctx, addon); err != nil {
		return nil, err
	}
	found, err := s.record(ctx, id)
	if found != nil && found.Name == "" && !found.Blocked { // another replica may just have named the user
		s.records.Forget(id)
		found, err = s.record(ctx, id)
	}
	switch {
	case err != nil:
		return nil, err
	case found == nil:
		return nil, fault.New(fault.Forbidden, "the user is not known")
	case found.Blocked:
		err = errBlocked
	case found.Name == "":
		err = namelessError(found.Claims.Username)
	default:
		user := found.identity
		return &user, nil
	}
	s.Audit.Refusal(ctx, &auth.User{ID: id, Subject: found.Subject, Claims: found.Claims}, addon.Name, err)
	return nil, err
}

func namelessError(wanted string) error {
	const hint = "ask an admin to assign you a name on the People page"
	if wanted == "" {
		return fault.New(fault.Forbidden, "your sign-in provider did not send a user name").WithHint(hint)
	}
	return fault.New(fault.Forbidden, "the user name %s belongs to another person", httpx.Sanitize(wanted)).WithHint(hint)
}

// Resolve is like User, for the result of Authenticator.Identify. It first records the token's claims, and names a user
// who opens their first application.
func (s *Service) Resolve(ctx context.Context, addon *v1alpha1.ZaentrumAddon, token *auth.User) (*auth.User, error) {
	if err := s.awaitImport(ctx, addon); err != nil {
		return nil, err
	}
	if err := s.recordToken(ctx, token, true); err != nil {
		return nil, err
	}
	user, err := s.User(ctx, addon, token.ID)
	if err != nil {
		return nil, err
	}
	user.Client, user.Expires = token.Client, token.Expires
	if !token.RolesKnown { // a client that is not given the roles cannot use them either
		user.Roles, user.Groups = nil, token.Groups
	}
	return user, nil
}

// Observe implements Authenticator.Observe. A database outage does not lock admins out of the API.
func (s *Service) Observe(ctx context.Context, token *auth.User, trusted bool) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), observeTimeout)
	defer cancel()
	if trusted {
		if err := s.recordToken(ctx, token, false); err != nil {
			s.Log.WarnContext(ctx, "cannot update the user's record", "user", token.ID, "error", err)
		}
	} else if s.isApplicationClient(token.Client) {
		return fault.New(fault.Forbidden, "the client %s belongs to an application, so its tokens work only there", httpx.Sanitize(token.Client))
	}
	if found, _ := s.record(ctx, token.ID); found != nil && found.Blocked {
		s.Audit.Refusal(ctx, token, "", errBlocked)
		return errBlocked
	}
	return nil
}

// recordToken creates or updates the record of a token's user. It writes only if the token adds something.
func (s *Service) recordToken(ctx context.Context, token *auth.User, needsName bool) error {
	if err := s.recordAccount(ctx, token.Subject); err != nil { // before the token starts a session
		return err
	}
	found, err := s.record(ctx, token.ID)
	if err != nil {
		return err
	}
	claims := token.Claims
	if claims.RolesKnown, err = s.receivesRoles(ctx, token.Client, claims.RolesKnown); err != nil {
		return err
	}
	lacksName := func(u *store.User) bool { return needsName && u.Name == "" && !u.Blocked }
	if found != nil && !lacksName(found.User) && !supersedes(claims, found.Claims) {
		return nil
	}
	return s.update(ctx, func(ctx context.Context, tx *transaction) error {
		user, err := tx.Get(ctx, s.Auth.Issuer, token.Subject)
		if err != nil {
			return err
		}
		tx.stale = append(tx.stale, token.ID) // another replica may have made the change
		if supersedes(claims, user.Claims) {
			claims.Stamp = user.Claims.Stamp
			user.Claims = claims
			if err := tx.Put(ctx, user); err != nil {
				return err
			}
		}
		if lacksName(user) {
			return tx.claimName(ctx, user, claims.Username)
		}
		return nil
	})
}

// receivesRoles reports whether a client's tokens have ever had the role claim. Many providers omit the claim for a user
// without roles, so its absence from one token proves nothing about the client.
func (s *Service) receivesRoles(ctx context.Context, client string, hasClaim bool) (bool, error) {
	clients, err := s.roleClients.Get(ctx, "", func(ctx context.Context) (*[]string, error) {
		clients, err := s.Store.RoleClients(ctx)
		return &clients, err
	})
	if err != nil {
		return false, err
	}
	if known := slices.Contains(*clients, client); known || !hasClaim {
		return known, nil
	}
	defer s.roleClients.Forget("")
	return true, s.Store.AddRoleClient(ctx, client)
}

// supersedes reports whether a token's claims replace the stored ones. Of two from the same second, fewer roles win.
func supersedes(token, stored store.Claims) bool {
	switch {
	case token.RolesKnown != stored.RolesKnown:
		return token.RolesKnown
	case token.Issued.Equal(stored.Issued):
		return len(token.Roles) < len(stored.Roles)
	}
	return token.Issued.After(stored.Issued)
}

// transaction collects the consequences of its writes.
type transaction struct {
	store.UserTx
	now int64
	// stale lists the users to drop from the cache.
	stale           []string
	accountsChanged bool
}

// putAccounts stores users whose names or blocks have changed, in order.
func (tx *transaction) putAccounts(ctx context.Context, users ...*store.User) error {
	tx.accountsChanged = true
	for _, user := range users {
		tx.stale = append(tx.stale, user.ID())
		if err := tx.Put(ctx, user); err != nil {
			return err
		}
	}
	return nil
}

func (s *Service) update(ctx context.Context, change func(context.Context, *transaction) error) error {
	var tx transaction
	err := s.Store.UpdateUsers(ctx, func(ctx context.Context, users store.UserTx) error {
		tx = transaction{UserTx: users, now: s.Now().UnixMilli()}
		return change(ctx, &tx)
	})
	s.records.Forget(tx.stale...)
	if tx.accountsChanged {
		s.mirror.current.Store(false)
	}
	return err
}

// updateEach calls change with the record of each account, in transactions of limited size.
func (s *Service) updateEach(
	ctx context.Context, accounts []store.Account, change func(context.Context, *transaction, *store.User, store.Account) error,
) error {
	for batch := range slices.Chunk(accounts, batchSize) {
		err := s.update(ctx, func(ctx context.Context, tx *transaction) error {
			for _, account := range batch {
				user, err := tx.Get(ctx, account.Issuer, account.Subject)
				if err != nil {
					return err
				}
				if err := change(ctx, tx, user, account); err != nil {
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
