package people

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/auth"
	"zaentrum.io/zae/internal/portal/httpx"
)

var (
	errBlocked = fault.New(fault.Forbidden, "your access has been blocked").
			WithHint("ask an admin if you think that this is a mistake")
	// ErrNoAccount rejects a credential whose user has no account at the current identity provider. If the account came from
	// a previous provider, zae would no longer learn that one of its roles was revoked.
	ErrNoAccount = auth.Unauthenticated("the user has no account at the current identity provider", "sign in again: zae login")
)

// resolve returns the user that a credential of any kind belongs to, with the account's current roles. It fails if the user is
// blocked, or if the credential has expired or was signed out. addon is used only in the audit entry of a refusal.
func (s *Service) resolve(ctx context.Context, c auth.Credential, addon string) (*auth.Person, error) {
	id := c.Account
	issued, err := s.issuedCredential(ctx, c.Secret)
	if err != nil {
		return nil, err
	}

	switch {
	case issued != nil:
		id = issued.UserID
	case c.Token != nil:
		id = c.Token.ID
	}

	found, err := s.record(ctx, id)
	if err != nil {
		return nil, err
	}
	if found == nil || !found.current {
		return nil, ErrNoAccount
	}

	user := found.user
	blocked, err := s.isBlocked(ctx, user.Record)
	if err != nil {
		return nil, err
	}
	if blocked {
		return nil, s.refuse(ctx, user, addon, errBlocked)
	}

	switch {
	case issued != nil:
		err = s.admitIssued(ctx, &user, issued)
	case c.Token != nil:
		err = s.admitToken(ctx, &user, c)
	}

	if errors.Is(err, auth.ErrSignedOut) && !s.Bundled() {
		return nil, auth.ErrProviderSignedOut
	}
	if err != nil {
		return nil, err
	}
	return &user, nil
}

func (s *Service) refuse(ctx context.Context, user auth.Person, addon string, reason error) error {
	user.Username = Label(user.Record)
	s.Audit.Refusal(ctx, &user, addon, reason)
	return reason
}

// ForAddon returns the identity that an addon receives for a credential. A user who opens an application for the first time
// is assigned a user name. ForAddon does not check the addon's access rule, so the caller must.
func (s *Service) ForAddon(ctx context.Context, addon *v1alpha1.ZaentrumAddon, c auth.Credential) (*auth.Person, error) {
	if err := s.awaitImport(ctx, addon); err != nil {
		return nil, err
	}
	if c.Token != nil {
		if err := s.RecordToken(ctx, c.Token); err != nil {
			return nil, err
		}
	}

	user, err := s.resolve(ctx, c, addon.Name)
	if err != nil {
		return nil, err
	}

	if user.Username == "" {
		if err := s.name(ctx, user.Record, c.Token); err != nil {
			return nil, err
		}
		user, err = s.resolve(ctx, c, addon.Name)
		if err != nil {
			return nil, err
		}
	}

	switch {
	case user.Username == "":
		return nil, s.refuse(ctx, *user, addon.Name, namelessError(user.Record.Claims.Username))
	case c.Token != nil && !c.Token.RolesKnown: // a token without the role claim must not get the account's roles
		user.Roles = nil
		user.Groups = c.Token.Groups
		user.RolesKnown = false
	}

	return user, nil
}

func namelessError(wanted string) error {
	const hint = "ask an admin to assign you a name on the People page"
	if wanted == "" {
		return fault.New(fault.Forbidden, "your sign-in provider did not send a user name").WithHint(hint)
	}
	return fault.New(fault.Forbidden, "the user name %s belongs to another person", httpx.Sanitize(wanted)).
		WithHint(hint)
}

// ForAPI implements Authenticator.Resolve.
func (s *Service) ForAPI(ctx context.Context, c auth.Credential) (user *auth.Person, err error) {
	s.awaitStart(ctx)
	if c.Token == nil {
		user, err = s.resolve(ctx, c, "")
	} else {
		user, err = s.tokenForAPI(context.WithoutCancel(ctx), c)
	}
	if outage, ok := errors.AsType[*fault.Fault](err); ok && outage.Code == fault.Database {
		return nil, fault.New(fault.Database, "cannot verify your sign-in or token: %s", outage.Message).
			WithHint("%s", outage.Hint).WithCause(err)
	}
	if err != nil {
		return nil, err
	}
	if user.Record != nil {
		user.Username = cmp.Or(user.Username, user.Record.Claims.Username)
	}
	return user, nil
}

// tokenForAPI resolves a token of the identity provider. If the account cannot be read, it uses only the token's claims, so
// that a database outage does not lock admins out.
func (s *Service) tokenForAPI(ctx context.Context, c auth.Credential) (*auth.Person, error) {
	if c.Untrusted && s.isApplicationClient(c.Token.Client) {
		return nil, fault.New(fault.Forbidden, "the client %s belongs to an application, so its tokens work only there", httpx.Sanitize(c.Token.Client))
	}
	found := s.observe(ctx, c)
	if found == nil {
		return s.unlessKnownBlocked(c.Token)
	}
	ctx, cancel := context.WithTimeout(ctx, s.Timing.Timeouts.Account)
	defer cancel()
	user, err := s.resolve(ctx, c, "")
	switch {
	case err == nil:
		user.Roles = rolesInAPI(c, user)
		return user, nil
	case IsRefusal(err):
		return nil, err
	}
	token := *c.Token
	token.Roles = rolesInAPI(c, &found.user)
	return s.unlessKnownBlocked(&token)
}

func (s *Service) unlessKnownBlocked(token *auth.Token) (*auth.Person, error) {
	if blocked := s.lastBlocked.Load(); blocked != nil && blocked.Has(token.Subject) {
		return nil, errBlocked
	}
	return token.WithoutAccount(), nil
}

// observe updates the user's account from a token that the API has received, unless the token's client is untrusted. It returns
// the account, or nil if that does not exist or cannot be read.
func (s *Service) observe(ctx context.Context, c auth.Credential) *record {
	limited, cancel := context.WithTimeout(ctx, s.Timing.Timeouts.Account)
	defer cancel()
	found, err := s.record(limited, c.Token.ID)
	if err != nil {
		return nil
	}
	if c.Untrusted {
		return found
	}
	switch {
	case found != nil:
		err = s.RecordToken(limited, c.Token)
	case s.ServesAddons:
		found, err = s.firstRecord(ctx, c.Token) // no timeout, because skipping this could admit a blocked user
	}
	if err != nil {
		s.Log.WarnContext(ctx, "cannot update the user's record", "user", c.Token.ID, "error", err)
	}
	return found
}

func (s *Service) firstRecord(ctx context.Context, token *auth.Token) (*record, error) {
	if err := s.RecordToken(ctx, token); err != nil {
		return nil, err
	}
	return s.record(ctx, token.ID)
}

// IsRefusal reports whether err means that a credential was rejected, and not that it could not be checked.
func IsRefusal(err error) bool {
	code := fault.CodeOf(err)
	return code == fault.Forbidden || code == fault.Unauthenticated
}

// rolesInAPI returns a token's roles, without those that its account has lost since the token was issued.
func rolesInAPI(c auth.Credential, user *auth.Person) []string {
	if c.Machine || user.HasPassword { // the bundled provider's tokens already have the current roles
		return c.Token.Roles
	}
	roles := withoutLost(c.Token.Roles, c.Token.IssuedAt, user.Record.RoleRevokedAt)
	if user.RolesKnown && c.Token.IssuedAt.Before(user.IssuedAt) {
		return slices.DeleteFunc(roles, func(role string) bool { return !slices.Contains(user.Roles, role) })
	}
	return roles
}
