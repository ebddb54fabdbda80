package people

import (
	"context"
	"fmt"
	"strings"
	"time"

	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/auth"
	"zaentrum.io/zae/internal/portal/memo"
	"zaentrum.io/zae/internal/portal/store"
)

const (
	// useInterval is how often the use of a credential is stored.
	useInterval = time.Hour
	// credentialBytes estimates the memory of a cached credential.
	credentialBytes = 400

	hintNewToken = "an admin can create another with zae token create"
)

func (s *Service) credential(ctx context.Context, key string, find func(context.Context, string) (*store.Credential, error)) (*store.Credential, error) {
	return Cached(ctx, s.Cache, "credential:"+key, func(ctx context.Context) (none memo.Loaded[store.Credential], _ error) {
		found, err := find(ctx, key)
		if err != nil {
			return none, err
		}
		if found == nil {
			return none, nil
		}
		return memo.Loaded[store.Credential]{Value: found, Owner: found.UserID, Bytes: credentialBytes}, nil
	})
}

// issuedCredential finds an API token or a sign-in. Without a secret, it returns nil.
func (s *Service) issuedCredential(ctx context.Context, secret string) (*store.Credential, error) {
	if secret == "" {
		return nil, nil
	}
	found, err := s.credential(ctx, route.SecretHash(secret), s.Store.CredentialByHash)
	if err != nil {
		return nil, err
	}
	switch {
	case found != nil:
		return found, nil
	case strings.HasPrefix(secret, auth.PrefixAPIToken):
		return nil, auth.Unauthenticated("the API token is wrong or was revoked", hintNewToken)
	}
	return nil, auth.ErrSignedOut
}

// admitIssued checks an API token or a sign-in against its account, and adds it to user.
func (s *Service) admitIssued(ctx context.Context, user *auth.Person, c *store.Credential) error {
	user.Expires = c.Expires
	if c.Kind == store.KindAPIToken {
		user.Client = "token:" + c.ID
		user.APIToken = c
		if err := s.CheckAPIToken(user, c); err != nil {
			return err
		}
	} else {
		user.Client = c.Client
		user.SignIn = c.ID
		user.AuthenticatedAt = store.SecondsOf(c.Created)
		expired := !s.Now().Before(c.Expires)
		ended := store.MillisOf(c.Created) < user.Record.SignedOutAt
		if !user.HasPassword || expired || ended {
			return auth.ErrSignedOut
		}
	}
	s.markUsed(ctx, c)
	return nil
}

// CheckAPIToken returns why a token of this owner is not valid now, or nil.
func (s *Service) CheckAPIToken(owner *auth.Person, c *store.Credential) error {
	switch now := s.Now(); {
	case !now.Before(c.Expires):
		return auth.Unauthenticated("the API token expired on "+c.Expires.Format(time.DateOnly), hintNewToken)
	case !owner.HasPassword && now.Sub(owner.IssuedAt) > s.VouchLifetime: // the provider may have removed them
		return fault.New(fault.Forbidden, "the API token is suspended, because its owner's last sign-in was too long ago").
			WithHint("it works again once %s signs in", Label(owner.Record))
	}
	return nil
}

// admitToken refuses a provider's token whose sign-in has ended, and otherwise adds the token to user.
func (s *Service) admitToken(ctx context.Context, user *auth.Person, c auth.Credential) error {
	token := c.Token
	session := c.ProviderSession
	user.Client = token.Client
	user.Expires = token.Expires
	user.AuthenticatedAt = token.AuthenticatedAt

	// Without auth_time, only the client knows that a refreshed token belongs to a sign-in that has ended.
	if c.SignedInAt != 0 && store.MillisOf(c.SignedInAt.Time()) < user.Record.SignedOutAt {
		return auth.ErrSignedOut
	}

	// The bundled Dex has no auth_time. It asks for the password before every code, and a refreshed token has no c_hash.
	if user.HasPassword && c.CodeHash != "" {
		user.AuthenticatedAt = store.SecondsOf(token.IssuedAt)
		session = c.CodeHash
	}

	if user.AuthenticatedAt == 0 || c.Machine { // nothing connects this token to a device
		if store.MillisOf(token.IssuedAt) < max(user.Record.SignedOutAt, user.Record.ClientSignedOutAt[token.Client]) {
			return auth.ErrSignedOut
		}
		return nil
	}

	authenticated := user.AuthenticatedAt.Time()
	if store.MillisOf(authenticated) < user.Record.SignedOutAt {
		return auth.ErrSignedOut
	}
	if c.Untrusted || !s.ServesAddons {
		return nil
	}

	user.SignIn = route.SecretHash(fmt.Sprintln(token.ID, token.Client, session, user.AuthenticatedAt))[:16]
	return s.recordSignIn(ctx, store.Credential{
		ID:      user.SignIn,
		Kind:    store.KindSignIn,
		UserID:  user.ID,
		Name:    c.Device,
		Client:  token.Client,
		Created: authenticated,
		Used:    s.Now(),
		Expires: s.Now().Add(s.SignInLifetime),
	})
}

// recordSignIn stores a sign-in at its first token. It fails if the sign-in has ended.
func (s *Service) recordSignIn(ctx context.Context, signIn store.Credential) error {
	found, err := s.credential(ctx, signIn.ID, s.Store.Credential)
	switch {
	case err != nil:
		return err
	case found == nil:
		return s.Store.UpdateUsers(ctx, func(ctx context.Context, tx store.UserTx) error {
			concurrent, err := tx.Credential(ctx, signIn.ID)
			if err != nil {
				return err
			}
			if concurrent != nil {
				return nil
			}
			return tx.PutCredential(ctx, signIn)
		})
	case found.Kind == store.KindEnded:
		return auth.ErrSignedOut
	}
	s.markUsed(ctx, found)
	return nil
}

func (s *Service) markUsed(ctx context.Context, c *store.Credential) {
	s.RecordUse(ctx, c.ID, c.Used, func(ctx context.Context, now time.Time) error {
		if c.Hash == "" { // the provider decides how long it lasts, so it is listed while it is in use
			return s.Store.SetCredentialUsed(ctx, c.ID, now, now.Add(s.SignInLifetime))
		}
		return s.Store.SetCredentialUsed(ctx, c.ID, now, c.Expires)
	})
}

// RecordUse calls write if a credential's last use is out of date. It repeats a failed write a minute later.
func (s *Service) RecordUse(ctx context.Context, id string, last time.Time, write func(context.Context, time.Time) error) {
	now := s.Now()
	if now.Sub(last) < useInterval {
		return
	}
	_, _ = s.uses.Get(id, func() (*error, error) { // never fails
		ctx, cancel := context.WithTimeout(ctx, s.Timing.Timeouts.Account)
		defer cancel()
		return new(write(ctx, now)), nil
	})
}
