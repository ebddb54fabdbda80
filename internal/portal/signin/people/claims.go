package people

import (
	"context"
	"reflect"
	"slices"
	"time"

	"zaentrum.io/zae/internal/dex"
	"zaentrum.io/zae/internal/portal/auth"
	"zaentrum.io/zae/internal/portal/store"
)

// RecordToken creates or updates the account of a token's user. It writes only if the token adds something.
func (s *Service) RecordToken(ctx context.Context, token *auth.Token) error {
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
	if found != nil && !supersedes(claims, found.user.Claims) {
		return nil
	}
	identity := store.Identity{Issuer: s.Auth.Issuer, Subject: token.Subject}
	return s.updateUser(ctx, identity, func(ctx context.Context, tx *transaction, user *store.User) error {
		return tx.recordClaims(ctx, user, claims, s.dex != nil && dex.IsLocal(token.Subject))
	})
}

// recordClaims stores a token's claims. The roles of a user with a password come from their account at Dex instead.
func (tx *transaction) recordClaims(ctx context.Context, user *store.User, claims store.Claims, hasPassword bool) (err error) {
	before := user.Account
	switch {
	case !supersedes(claims, user.Claims):
		return nil
	case hasPassword:
		claims.Roles = user.Claims.Roles
		claims.Groups = user.Claims.Groups
		claims.PasswordSetAt = user.Claims.PasswordSetAt
		user.Claims = claims
	default:
		setClaims(user, claims)
	}
	if user, err = tx.link(ctx, user); err != nil {
		return err
	}
	if !hasPassword && supersedes(claims, user.Claims) { // the account of a connector's user at another address
		setClaims(user, claims)
	}
	updateLogin(user)
	if reflect.DeepEqual(before, user.Account) {
		return tx.Put(ctx, user)
	}
	return tx.putAccounts(ctx, user)
}

// setClaims replaces a user's claims. A token cannot bring back a role that was withdrawn after it was issued.
func setClaims(user *store.User, claims store.Claims) {
	claims.Roles = withoutLost(claims.Roles, claims.IssuedAt, user.RoleRevokedAt)
	claims.Groups = withoutLost(claims.Groups, claims.IssuedAt, user.RoleRevokedAt)
	recordLosses(user, claims, store.MillisOf(claims.IssuedAt))
	claims.PasswordSetAt = user.Claims.PasswordSetAt
	user.Claims = claims
}

// recordLosses notes the user's roles and groups that next lacks.
func recordLosses(user *store.User, next store.Claims, at store.Millis) {
	for _, group := range user.Claims.Groups {
		lostRole := slices.Contains(user.Claims.Roles, group) && !slices.Contains(next.Roles, group)
		if lostRole || !slices.Contains(next.Groups, group) {
			user.RoleRevokedAt = withLater(user.RoleRevokedAt, group, at)
		}
	}
}

func withoutLost(groups []string, issued time.Time, lost map[string]store.Millis) []string {
	return slices.DeleteFunc(slices.Clone(groups), func(group string) bool {
		at, wasLost := lost[group]
		return wasLost && at >= store.MillisOf(issued)
	})
}

// MarkReported records that an addon has learned, through OpenID Connect, of the roles that a user had lost by this time.
func (s *Service) MarkReported(ctx context.Context, user *auth.Person, addon string, loss store.Millis) error {
	if loss <= user.Record.RevocationReportedAt[addon] {
		return nil
	}
	return s.updateUser(ctx, user.Record.Identity, func(ctx context.Context, tx *transaction, user *store.User) error {
		user.RevocationReportedAt = withLater(user.RevocationReportedAt, addon, loss)
		return tx.Put(ctx, user)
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
	case token.IssuedAt.Equal(stored.IssuedAt):
		return len(token.Roles) < len(stored.Roles)
	}
	return token.IssuedAt.After(stored.IssuedAt)
}
