package people

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/tools/cache"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/dex"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/informer"
	"zaentrum.io/zae/internal/kube/lenient"
	"zaentrum.io/zae/internal/portal/audit"
	"zaentrum.io/zae/internal/portal/auth"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/portal/httpx"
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
	s.dex = &bundledDex{Storage: dex.Storage{
		Client: s.Cluster.API, Namespace: s.Cluster.Namespace, Fault: func(err error) error { return cluster.Fault(err, "access Dex's storage") },
	}}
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

// awaitsName reports whether a user of the bundled provider, other than except, is to get a name with their first application.
func (s *Service) awaitsName(ctx context.Context, name, except string) bool {
	all, _ := s.dexAccounts() // the caller could not have signed in before they were read
	return slices.ContainsFunc(all, func(account dex.Account) bool {
		if account.Removed || account.Subject() == except || store.FoldName(account.Name) != store.FoldName(name) {
			return false
		}
		found, _ := s.record(ctx, s.keyOf(account).ID())
		return found == nil || found.user.Username == ""
	})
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
	key := s.keyOf(*account)
	found, err := s.record(ctx, key.ID())
	if err != nil {
		return err
	}
	if found != nil && isRecorded(found.user.Record, account) {
		return nil
	}
	return s.updateUser(ctx, key, func(ctx context.Context, tx *transaction, user *store.User) error {
		user.Claims.Username = account.Name
		user, err := tx.link(ctx, user)
		if err != nil {
			return err
		}
		if isRecorded(user, account) {
			return nil
		}
		if err := tx.recordPassword(ctx, user, account); err != nil {
			return err
		}
		applyRoles(user, account)
		user.Claims.Username = account.Name
		user.Claims.Email = account.Email
		user.DexChangedAt = store.Millis(account.Changed)
		return tx.putAccounts(ctx, user)
	})
}

// recordPassword ends the other sign-ins of a user who has changed their password, and everything after a reset.
func (tx *transaction) recordPassword(ctx context.Context, user *store.User, account *dex.Account) error {
	previous := user.Claims.PasswordSetAt
	if previous >= store.Millis(account.Stamp) {
		return nil
	}
	user.Claims.PasswordSetAt = store.Millis(account.Stamp)
	if account.ChosenBy != "" {
		return tx.EndSignIns(ctx, user.ID(), account.ChosenBy)
	}
	if previous != 0 {
		user.CookiesEndedAt = max(user.CookiesEndedAt, store.Millis(account.Stamp))
	}
	return tx.DeleteSecrets(ctx, user.ID())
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

// ChangeAccount serves POST /api/portal/account-changes.
func (s *Service) ChangeAccount(c *httpx.Call, in apitype.AccountChange) (none apitype.Account, _ error) {
	if s.dex == nil {
		return none, httpx.Invalid("this installation does not use the bundled provider").WithHint("manage accounts at %s", s.Auth.Issuer)
	}
	entry := audit.From(c.WriteCtx)
	note := httpx.Sanitize(strings.Join(append([]string{in.Action, in.User}, in.Roles...), " "))
	entry.SetNote(note)
	if in.Action != apitype.AccountAdd {
		subject, err := s.subjectOf(c.Ctx, in.User)
		if err != nil {
			return none, err
		}
		in.User = subject
		staysAdmin := in.Action == apitype.AccountResetPassword || slices.Contains(in.Roles, s.Auth.AdminRole)
		if _, caller, _ := strings.Cut(c.Caller, "\n"); caller == subject && !staysAdmin {
			return none, httpx.Invalid("you cannot remove yourself or your own role %s", s.Auth.AdminRole).WithHint("ask another admin")
		}
	}
	account, err := s.dex.Change(c.WriteCtx, in, s.Now())
	if err != nil {
		return none, err
	}
	id := s.keyOf(account).ID()
	if found, _ := s.record(c.WriteCtx, id); found != nil {
		id = found.user.ID
	}
	entry.SetUser(id, note)
	return account.Public(), nil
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
