package people

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"sync/atomic"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/tools/cache"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/dex"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/informer"
	"zaentrum.io/zae/internal/kube/lenient"
	"zaentrum.io/zae/internal/portal/auth"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/portal/store"
)

const bySubject = "subject"

var errDexNotRead = fault.New(fault.SignIn, "the bundled provider's users have not been read yet").
	WithHint("try again in a few seconds; if this persists, run zae install")

// bundledDex caches the accounts of the bundled provider. They override tokens and records, so that a change applies at once.
type bundledDex struct {
	dex.Storage
	cache *informer.Informer[*unstructured.Unstructured]
	// recorded is false while an account may be newer than its record.
	recorded  atomic.Bool
	recording sync.Mutex
}

// UseDex makes the bundled provider's accounts authoritative. It returns the function that watches them.
func (s *Service) UseDex() (watch func(context.Context)) {
	s.dex = &bundledDex{
		Client:    s.Cluster.API,
		Namespace: s.Cluster.Namespace,
		Issuer:    s.Auth.Issuer,
		Fault:     func(err error) error { return cluster.Fault(err, "access Dex's storage") },
	}
	s.provider.bundled = true
	source := lenient.ListWatch(s.Cluster.API, s.Cluster.Namespace, dex.NewList("Password"))
	s.dex.cache = informer.New(source, informer.Options[*unstructured.Unstructured]{
		Name: "passwords",
		Indexers: cache.Indexers{bySubject: func(object any) ([]string, error) {
			return []string{dex.Decode(object.(*unstructured.Unstructured)).Subject()}, nil
		}},
		OnChange: func(_, _ *unstructured.Unstructured) {
			s.Cache.values.Clear()
			s.dex.recorded.Store(false)
			s.mirror.current.Store(false)
		},
	})
	return s.dex.cache.Run
}

func (s *Service) keyOf(account dex.Account) store.Identity {
	return store.Identity{Issuer: s.Auth.Issuer, Subject: account.Subject()}
}

// dexAccount returns nil for the user of a connector or another provider. An account that was deleted counts as removed.
func (s *Service) dexAccount(subject string) (*dex.Account, error) {
	if s.dex == nil || !dex.IsLocal(subject) {
		return nil, nil
	}
	if !s.dex.cache.HasSynced() {
		return nil, errDexNotRead
	}
	if found := s.dex.cache.ByIndex(bySubject, subject); len(found) == 1 {
		return new(dex.Decode(found[0])), nil
	}
	return &dex.Account{Removed: true}, nil
}

func (s *Service) dexAccounts() (all []dex.Account, _ error) {
	if s.dex == nil {
		return nil, nil
	}
	if !s.dex.cache.HasSynced() {
		return nil, errDexNotRead
	}
	for _, object := range s.dex.cache.List() {
		if account := dex.Decode(object); !account.IsPlaceholder() {
			all = append(all, account)
		}
	}
	slices.SortFunc(all, func(a, b dex.Account) int { return cmp.Compare(a.Email, b.Email) })
	return all, nil
}

// invitedAs returns the user of the bundled provider who is to get a name with their first application, or nil.
func (s *Service) invitedAs(ctx context.Context, name string) (*store.User, error) {
	all, err := s.dexAccounts()
	if err != nil {
		return nil, err
	}
	for _, account := range all {
		if account.Removed || store.FoldName(account.Name) != store.FoldName(name) {
			continue
		}
		user, err := s.Store.User(ctx, s.keyOf(account).ID())
		if err != nil {
			return nil, err
		}
		if user != nil && user.Name == "" {
			return user, nil
		}
	}
	return nil, nil
}

func (s *Service) isWithdrawnInvitation(user store.User) bool {
	account, err := s.overlayAccount(&user)
	if err != nil || account == nil {
		return false
	}
	return account.IsWithdrawnInvitation() && user.Name == ""
}

// CurrentGroups implements Authenticator.CurrentGroups.
func (s *Service) CurrentGroups(subject string, groups []string) ([]string, error) {
	account, err := s.dexAccount(subject)
	if err != nil {
		return nil, err
	}
	switch {
	case account == nil:
		return groups, nil
	case account.Accepts(groups):
		return account.Roles(), nil
	}
	return nil, auth.ErrRevoked
}

// overlayAccount applies a user's account at Dex, if any, to a copy of their record, which must not be stored afterwards.
func (s *Service) overlayAccount(user *store.User) (*dex.Account, error) {
	identity, current := s.provider.identityOf(&user.Account)
	if !current {
		return nil, nil
	}
	account, err := s.dexAccount(identity.Subject)
	if err != nil {
		return nil, err
	}
	if account == nil {
		return nil, nil
	}
	user.Blocked = user.Blocked || account.Removed
	applyRoles(user, account)
	return account, nil
}

func applyRoles(user *store.User, account *dex.Account) {
	roles := account.Roles()
	recordLosses(user, store.Claims{Roles: roles, Groups: roles}, store.Millis(account.Changed))
	user.Claims.Roles = roles
	user.Claims.Groups = roles
}

func isRecorded(user *store.User, account *dex.Account) bool {
	return user.Claims.PasswordSetAt >= store.Millis(account.Stamp) && user.DexChangedAt >= store.Millis(account.Changed)
}

// recordAccount stores each change of an account at Dex once.
func (s *Service) recordAccount(ctx context.Context, subject string) error {
	account, err := s.dexAccount(subject)
	if err != nil {
		return err
	}
	if account == nil || account.Email == "" {
		return nil
	}
	return s.recordDexAccount(ctx, account)
}

func (s *Service) recordDexAccount(ctx context.Context, account *dex.Account) error {
	key := s.keyOf(*account)
	found, err := s.record(ctx, key.ID())
	if err != nil {
		return err
	}
	if found != nil && isRecorded(found.user.Record, account) {
		return nil
	}

	var report *apitype.AccessEnded
	if found != nil {
		if report, err = s.accessReport(ctx, *found.user.Record, reasonOf(account)); err != nil {
			return err
		}
	}

	var ended bool // by this call, and not by another replica
	err = s.updateUser(ctx, key, func(ctx context.Context, tx *transaction, user *store.User) error {
		ended = false
		user.Claims.Username = account.Name
		user, err := tx.link(ctx, user)
		if err != nil {
			return err
		}
		if isRecorded(user, account) {
			return nil
		}
		if ended, err = tx.recordPassword(ctx, user, account); err != nil {
			return err
		}

		applyRoles(user, account)
		user.Claims.Username = account.Name
		user.Claims.Email = account.Email
		user.DexChangedAt = store.Millis(account.Changed)
		return tx.putAccounts(ctx, user)
	})
	if err != nil {
		return err
	}

	if ended && report != nil {
		s.Audit.AccessEnded(ctx, found.user.ID, Label(found.user.Record), report)
	}
	return nil
}

// reasonOf returns why an admin's change has replaced an account's password.
func reasonOf(account *dex.Account) reason {
	if account.Removed {
		return accountRemoved
	}
	return passwordReset
}

// recordPassword ends the other sign-ins of a user who has changed their password. After a reset or a removal, it ends
// all access.
func (tx *transaction) recordPassword(ctx context.Context, user *store.User, account *dex.Account) (endedAll bool, _ error) {
	previous := user.Claims.PasswordSetAt
	if previous >= store.Millis(account.Stamp) {
		return false, nil
	}
	user.Claims.PasswordSetAt = store.Millis(account.Stamp)
	switch {
	case account.ChosenBy != "":
		return false, tx.EndSignIns(ctx, user.ID(), account.ChosenBy)
	case previous == 0: // the first password that this database sees
		return false, tx.DeleteSecrets(ctx, user.ID())
	}
	return true, tx.endAccess(ctx, user, reasonOf(account))
}

// recordAccounts calls recordAccount for all accounts after one has changed, and again after a failure.
func (s *Service) recordAccounts(ctx context.Context) {
	if s.dex == nil {
		return
	}
	s.dex.recording.Lock()
	defer s.dex.recording.Unlock()
	if s.dex.recorded.Swap(true) {
		return
	}
	if err := s.recordEachAccount(ctx); err != nil {
		s.dex.recorded.Store(false)
	}
}

func (s *Service) recordEachAccount(ctx context.Context) error {
	all, err := s.dexAccounts()
	if err != nil {
		return err
	}
	for _, account := range all {
		if err := s.recordAccount(ctx, account.Subject()); err != nil {
			return err
		}
	}
	return nil
}
