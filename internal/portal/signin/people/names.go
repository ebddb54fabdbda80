package people

import (
	"cmp"
	"context"
	"crypto/rand"
	"slices"

	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/auth"
	"zaentrum.io/zae/internal/portal/store"
)

// A name has at most 256 bytes. Names that differ only in case or Unicode normalization are the same. Former names stay
// reserved. A person's subjects change only if they --take another account's present name.

func randomSubject() string { return route.SecretHash(rand.Text())[:32] }

// explicitProfile returns a profile whose subjects no longer depend on its name or its account.
func explicitProfile(a *store.Account) store.Profile {
	p := a.Profile
	p.AppSubject = p.OpenIDSubject()
	if a.Issuer != "" {
		p.RequestSubject = cmp.Or(p.RequestSubject, a.Subject)
	}
	return p
}

// name gives a user their name at the provider, if it is free. token may be nil.
func (s *Service) name(ctx context.Context, user *store.User, token *auth.Token) error {
	wanted := user.Claims.Username
	if token != nil {
		wanted = token.Username
	}
	return s.updateUser(ctx, user.Identity, func(ctx context.Context, tx *transaction, user *store.User) error {
		user, err := tx.link(ctx, user)
		if err != nil {
			return err
		}
		return tx.claimName(ctx, user, wanted)
	})
}

func (tx *transaction) claimName(ctx context.Context, user *store.User, wanted string) error {
	if user.Name != "" || wanted == "" {
		return nil
	}
	holder, err := tx.Holder(ctx, wanted)
	if err != nil {
		return err
	}
	if holder != nil {
		return nil
	}
	if user.Profile, err = tx.firstProfile(ctx, user, wanted); err != nil {
		return err
	}
	user.NamedAt = max(tx.now, user.NamedAt+1)
	return tx.putAccounts(ctx, user)
}

// firstProfile uses the default subjects, on which earlier releases agree, unless applications know another person by them.
func (tx *transaction) firstProfile(ctx context.Context, user *store.User, name string) (store.Profile, error) {
	p := store.Profile{Name: name, RequestSubject: user.RequestSubject}
	owners, err := tx.WithOpenIDSubject(ctx, p.OpenIDSubject())
	if err != nil {
		return p, err
	}
	if len(owners) > 0 {
		p.AppSubject = randomSubject()
	}
	owners, err = tx.WithSubject(ctx, user.Subject) // two providers can use the same subject
	if err != nil {
		return p, err
	}
	if slices.ContainsFunc(owners, func(u store.User) bool { return u.ID() != user.ID() && u.NamedAt > 0 }) {
		p.RequestSubject = randomSubject()
	}
	return p, nil
}

// setProfile records an admin's decision as later than the previous one, even if the replicas' clocks differ.
func (tx *transaction) setProfile(user *store.User, p store.Profile) {
	user.Login = loginOf(user)
	user.Profile = p
	user.NamedAt = max(tx.now, user.NamedAt+1)
	user.Assigned = true
}

// reserve keeps a profile that is no longer in use, because applications still have its accounts.
func (tx *transaction) reserve(ctx context.Context, p store.Profile) error {
	if p.Name == "" {
		return nil
	}
	reservation, err := tx.Get(ctx, store.Identity{Subject: store.FoldName(p.Name)})
	if err != nil {
		return err
	}
	tx.setProfile(reservation, p)
	return tx.putAccounts(ctx, reservation)
}

// assignName changes a user's name. Their subjects change only if they take over another account's present name.
func (tx *transaction) assignName(ctx context.Context, user *store.User, name string, take bool) error {
	taken, err := tx.releaseName(ctx, user, name, take)
	if err != nil {
		return err
	}

	previous := explicitProfile(&user.Account)
	next := previous
	reserved := store.Profile{Name: previous.Name, FormerNameOf: previous.AppSubject}
	switch {
	case taken.AppSubject != "":
		next = taken
		reserved = previous
		if next.RequestSubject == "" { // an earlier release reserved the name without it
			next.RequestSubject = previous.RequestSubject
			reserved.RequestSubject = ""
		}
	case previous.Name == "":
		if next, err = tx.firstProfile(ctx, user, name); err != nil {
			return err
		}
	}

	next.Name = name
	tx.setProfile(user, next)
	if err := tx.putAccounts(ctx, user); err != nil {
		return err
	}
	if store.FoldName(previous.Name) == store.FoldName(name) {
		return nil
	}

	return tx.reserve(ctx, reserved)
}

// releaseName frees a name for user, and returns the profile that another account had under it, if any.
func (tx *transaction) releaseName(ctx context.Context, user *store.User, name string, take bool) (none store.Profile, _ error) {
	holder, err := tx.Holder(ctx, name)
	if err != nil {
		return none, err
	}
	if holder == nil || holder.ID() == user.ID() {
		return none, nil
	}
	ownFormerName := holder.FormerNameOf != "" && holder.FormerNameOf == user.OpenIDSubject()
	if !take && !ownFormerName {
		return none, fault.New(fault.NameTaken, "the name %s is or was in use", name).
			WithHint("choose another name, or take this one over together with its accounts in all applications")
	}
	taken := explicitProfile(&holder.Account)
	tx.setProfile(holder, store.Profile{RequestSubject: randomSubject()})
	holder.Successor = ""
	return taken, tx.putAccounts(ctx, holder)
}
