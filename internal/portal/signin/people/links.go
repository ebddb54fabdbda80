package people

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/dex"
	"zaentrum.io/zae/internal/portal/store"
)

// provider is the configured identity provider.
type provider struct {
	issuer  string
	bundled bool
}

// identityOf returns an account's identity at the provider or, with false, its latest one elsewhere.
func (p provider) identityOf(a *store.Account) (_ store.Identity, current bool) {
	all := a.Identities()
	if i := slices.IndexFunc(all, func(i store.Identity) bool { return i.Issuer == p.issuer }); i >= 0 && a.Issuer != "" {
		return all[i], true
	}
	if subject := bundledSubject(a); p.bundled && subject != "" {
		return store.Identity{Issuer: p.issuer, Subject: subject}, true
	}
	return all[len(all)-1], false
}

func (p provider) isFormer(a *store.Account) bool {
	_, current := p.identityOf(a)
	return !current && a.Issuer != ""
}

// awaits reports whether an account has a pending link to a user of the provider. Earlier releases stored no issuer.
func (p provider) awaits(a *store.Account) bool {
	return a.Successor != "" && p.isFormer(a) && cmp.Or(a.SuccessorIssuer, p.issuer) == p.issuer
}

// bundledSubject returns an account's subject at the bundled provider, under any address, or "".
func bundledSubject(a *store.Account) string {
	for _, identity := range slices.Backward(a.Identities()) {
		if a.Bundled || (identity.Issuer != "" && dex.IsOwn(identity.Subject)) { // earlier releases did not set Bundled
			return identity.Subject
		}
	}
	return ""
}

// matches lists the ways to recognize a user at a new provider.
var matches = []string{apitype.MatchSubject, apitype.MatchName}

// successorKeys describes a user for each of matches.
func (p provider) successorKeys(u *store.User) []string {
	identity, _ := p.identityOf(&u.Account)
	return []string{"subject:" + identity.Subject, "name:" + store.FoldName(cmp.Or(loginOf(u), identity.Subject))}
}

// loginOf returns a user's name at their provider.
func loginOf(u *store.User) string { return cmp.Or(u.Claims.Username, u.Login, u.Name) }

// resembles reports whether a user of the provider may be the person of a former provider's account.
func (p provider) resembles(u, former *store.User) bool {
	own := p.successorKeys(u)
	other := p.successorKeys(former)
	if former.Replaced { // its name and address now belong to an account that is not blocked
		return own[0] == other[0]
	}
	sameEmail := u.Claims.Email != "" && strings.EqualFold(u.Claims.Email, former.Claims.Email)
	return own[0] == other[0] || own[1] == other[1] || sameEmail
}

// isBlocked also covers a user who resembles a blocked user of a former provider, until a migration links them to an account
// or an admin unblocks them.
func (s *Service) isBlocked(ctx context.Context, u *store.User) (bool, error) {
	formers, err := s.formerBlocks.Get(ctx, "", s.loadBlocks) // for every user, to prepare for an outage
	if u.Blocked || len(u.Links) > 0 {                        // their result does not depend on that call
		return u.Blocked, nil
	}
	if err != nil {
		return false, err
	}
	return slices.ContainsFunc(*formers, func(former store.User) bool {
		return former.BlockChangedAt > u.BlockChangedAt && s.provider.resembles(u, &former)
	}), nil
}

// loadBlocks returns the blocked users of former providers, and remembers the others for an outage.
func (s *Service) loadBlocks(ctx context.Context) (*[]store.User, error) {
	blocked, err := s.Store.BlockedUsers(ctx)
	if err != nil {
		return nil, err
	}
	formers := []store.User{}
	subjects := sets.New[string]()
	for _, u := range blocked {
		if identity, current := s.provider.identityOf(&u.Account); current {
			subjects.Insert(identity.Subject)
		} else {
			formers = append(formers, u)
		}
	}
	s.lastBlocked.Store(&subjects)
	return &formers, nil
}

// link returns the account that a user of the provider continues: their own from another address of the bundled
// provider, the one that a migration has assigned to them, or else user itself. It stores what it changes.
func (tx *transaction) link(ctx context.Context, user *store.User) (_ *store.User, err error) {
	user.Bundled = tx.provider.bundled
	if user.Bundled {
		if user, err = tx.linkBundled(ctx, user); err != nil {
			return nil, err
		}
	}
	keys := tx.provider.successorKeys(user)
	formers, err := tx.WithSuccessor(ctx, keys[0], keys[1])
	if err != nil {
		return nil, err
	}
	formers = slices.DeleteFunc(formers, func(u store.User) bool { return !tx.provider.awaits(&u.Account) })
	if len(formers) != 1 {
		return user, nil
	}
	former := &formers[0]
	if user.Name == "" {
		return former, tx.absorb(ctx, former, user)
	}
	if former.Blocked && former.BlockChangedAt > user.BlockChangedAt { // the user keeps their new accounts in applications
		mergeDecisions(&user.Account, former.Account)
		return user, tx.putAccounts(ctx, user)
	}
	return user, nil
}

func (tx *transaction) linkBundled(ctx context.Context, user *store.User) (*store.User, error) {
	identity, _ := tx.provider.identityOf(&user.Account)
	others, err := tx.WithSubject(ctx, identity.Subject)
	if err != nil {
		return nil, err
	}
	others = slices.DeleteFunc(others, func(u store.User) bool { return u.ID() == user.ID() || bundledSubject(&u.Account) != identity.Subject })
	for i := range others {
		heir := &others[i]
		absorbed := user
		keepsName := user.Name != "" && (heir.Name == "" || outranks(user.Account, heir.Account))
		if keepsName {
			absorbed = heir
			heir = user
		}
		if err := tx.absorb(ctx, heir, absorbed); err != nil {
			return nil, err
		}
		user = heir
	}
	return user, nil
}

// absorb makes other's identities point to heir, and deletes other.
func (tx *transaction) absorb(ctx context.Context, heir, other *store.User) error {
	moved := bundledSubject(&heir.Account) == other.Subject
	if !moved || heir.Claims.PasswordSetAt < other.Claims.PasswordSetAt { // heir's secrets stem from another provider or password
		if err := tx.DeleteSecrets(ctx, heir.ID()); err != nil {
			return err
		}
		setClaims(heir, other.Claims)
		heir.Claims.PasswordSetAt = other.Claims.PasswordSetAt
		heir.DexChangedAt = other.DexChangedAt
	}
	if err := tx.Replace(ctx, other, heir); err != nil {
		return err
	}
	heir.Links = slices.Concat(heir.Links, other.Identities())
	heir.Bundled = moved || other.Bundled
	heir.Successor = ""
	heir.SuccessorIssuer = ""
	mergeDecisions(&heir.Account, other.Account)
	if heir.Name == "" && other.Name != "" {
		tx.setProfile(heir, explicitProfile(&other.Account))
	} else if err := tx.reserve(ctx, explicitProfile(&other.Account)); err != nil {
		return err
	}
	return tx.putAccounts(ctx, heir)
}

// linkAll calls link for the stored users whom it may affect.
func (s *Service) linkAll(ctx context.Context) error {
	users, err := s.Store.AllUsers(ctx)
	if err != nil {
		return err
	}
	awaited := sets.New[string]()
	accountsOf := map[string]int{}
	for _, u := range users {
		if s.provider.awaits(&u.Account) {
			awaited.Insert(u.Successor)
		}
		accountsOf[bundledSubject(&u.Account)]++
	}
	users = slices.DeleteFunc(users, func(u store.User) bool {
		identity, current := s.provider.identityOf(&u.Account)
		moved := s.provider.bundled && (!u.Bundled || accountsOf[identity.Subject] > 1)
		return !current || (!moved && !awaited.HasAny(s.provider.successorKeys(&u)...))
	})
	return s.updateUsers(ctx, users, func(ctx context.Context, tx *transaction, user *store.User) error {
		user, err := tx.link(ctx, user)
		if err != nil {
			return err
		}
		return tx.putAccounts(ctx, user)
	})
}
