package people

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/dex"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/audit"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/portal/store"
)

const defaultPageSize, maxPageSize = 50, 500

// List serves GET /api/portal/users.
func (s *Service) List(c *httpx.Call, _ httpx.Empty) (apitype.Users, error) {
	out := apitype.Users{Users: []apitype.User{}, Warning: ptr.Deref(s.mirror.warning.Load(), ""), Bundled: s.Bundled()}
	out.AdminRole = s.Auth.AdminRole
	out.ViewerRole = s.Auth.ViewerRole
	if err := httpx.CheckQuery(c.Request, "search", "offset", "limit"); err != nil {
		return out, err
	}

	query := c.Request.URL.Query()
	offset, err := httpx.PositiveParam(query, "offset", 0, math.MaxInt32)
	if err != nil {
		return out, err
	}

	limit, err := httpx.PositiveParam(query, "limit", defaultPageSize, maxPageSize)
	if err != nil {
		return out, err
	}

	s.recordAccounts(c.Ctx)
	users, err := s.Store.SearchUsers(c.Ctx, httpx.Sanitize(query.Get("search")), int(offset), int(limit)+1)
	if err != nil {
		return out, err
	}
	if len(users) > int(limit) {
		users = users[:limit]
		out.Next = offset + limit
	}

	for _, user := range slices.DeleteFunc(users, s.isWithdrawnInvitation) {
		described, err := s.describe(c.Ctx, &user)
		if err != nil {
			return out, err
		}
		out.Users = append(out.Users, described)
	}
	return out, nil
}

// Get serves GET /api/portal/users/{user}.
func (s *Service) Get(c *httpx.Call, _ httpx.Empty) (apitype.User, error) {
	user, err := s.find(c.Ctx, httpx.Sanitize(c.Request.PathValue("user")))
	if err != nil {
		return apitype.User{}, err
	}
	return s.describe(c.Ctx, user)
}

// Target returns the user whom a request changes, and records them in its audit entry. It refuses an account that nobody can
// sign in to, because the person may have access through another.
func (s *Service) Target(c *httpx.Call) (*store.User, error) {
	user, err := s.find(c.Ctx, httpx.Sanitize(c.Request.PathValue("user")))
	if err != nil {
		return nil, err
	}
	audit.From(c.WriteCtx).SetUser(user.ID(), Label(user))
	if s.provider.isFormer(&user.Account) && !s.provider.awaits(&user.Account) {
		return nil, httpx.Invalid("the account of %s belongs to a former identity provider, and is not in use", Label(user)).
			WithHint("run zae user migrate first, or use the ID of their new account from zae user list")
	}
	return user, nil
}

// Label names a user in a message.
func Label(u *store.User) string { return httpx.Sanitize(cmp.Or(u.Name, loginOf(u), u.Subject)) }

// find returns the user with this ID or name, or else the only one with this subject, email address or name at the provider.
func (s *Service) find(ctx context.Context, ref string) (*store.User, error) {
	s.recordAccounts(ctx)
	for _, lookup := range []func(context.Context, string) (*store.User, error){s.Store.User, s.Store.UserByName} {
		user, err := lookup(ctx, ref)
		if err != nil {
			return nil, err
		}
		if user != nil && user.Issuer != "" {
			return user, nil
		}
	}

	users, err := s.Store.SearchUsers(ctx, ref, 0, maxPageSize)
	if err != nil {
		return nil, err
	}

	truncated := len(users) == maxPageSize
	users = slices.DeleteFunc(users, func(u store.User) bool {
		identity, _ := s.provider.identityOf(&u.Account)
		return identity.Subject != ref && !strings.EqualFold(loginOf(&u), ref) && !strings.EqualFold(u.Claims.Email, ref)
	})

	unused := func(u store.User) bool {
		return s.provider.isFormer(&u.Account) || u.Replaced || s.isWithdrawnInvitation(u)
	}
	if current := slices.DeleteFunc(slices.Clone(users), unused); len(current) > 0 {
		users = current
	}

	switch {
	case truncated || len(users) > 1:
		return nil, httpx.Invalid("%s matches several users", ref).WithHint("use the ID from zae user list")
	case len(users) == 0:
		return nil, fault.New(fault.NotFound, "user %s not found", ref).
			WithHint("run zae user list to see who has signed in")
	}
	return &users[0], nil
}

func (s *Service) describe(ctx context.Context, u *store.User) (apitype.User, error) {
	account, err := s.overlayAccount(u)
	if err != nil {
		return apitype.User{}, err
	}

	identity, _ := s.provider.identityOf(&u.Account)
	out := apitype.User{
		ID:           u.ID(),
		Issuer:       identity.Issuer,
		Subject:      identity.Subject,
		Name:         u.Name,
		ProviderName: u.Claims.Username,
		FullName:     u.Claims.Name,
		Email:        u.Claims.Email,
		Roles:        u.Claims.Roles,
		VerifiedAt:   OptionalTime(u.Claims.IssuedAt),
		Sessions:     []apitype.UserSession{},
		HasPassword:  account != nil,
	}

	sessions, err := s.Store.SessionsOf(ctx, out.ID, s.Now())
	if err != nil {
		return out, err
	}

	for _, session := range sessions {
		if addon := s.imports.known()[types.UID(session.AddonUID)]; addon != nil {
			out.Sessions = append(out.Sessions, apitype.UserSession{
				ID:        session.PublicID(),
				Addon:     addon.Name,
				StartedAt: OptionalTime(session.Started),
				ExpiresAt: metav1.NewTime(session.Expires),
			})
		}
	}

	if out.Passwords, err = s.Passwords(ctx, out.ID); err != nil {
		return out, err
	}
	if out.SignIns, err = s.SignIns(ctx, out.ID); err != nil {
		return out, err
	}
	if out.Tokens, err = s.tokensOf(ctx, u); err != nil {
		return out, err
	}
	if account != nil {
		out.LinkExpiresAt = OptionalTime(account.LinkExpiry())
	}

	if out.EmailWithheld, err = s.emailWithheld(ctx, u); err != nil {
		return out, err
	}

	out.Status, err = s.status(ctx, u, account)
	return out, err
}

// OptionalTime returns nil for a time that is not set.
func OptionalTime(t time.Time) *metav1.Time {
	if t.Unix() <= 0 {
		return nil
	}
	return &metav1.Time{Time: t}
}

// status describes a user, whose account at the bundled provider may be nil.
func (s *Service) status(ctx context.Context, u *store.User, account *dex.Account) (string, error) {
	blocked, err := s.isBlocked(ctx, u)
	if err != nil {
		return "", err
	}
	switch {
	case account != nil && account.Removed:
		return apitype.UserRemoved, nil
	case !u.Blocked && s.provider.isFormer(&u.Account):
		return apitype.UserFormerProvider, nil
	case blocked:
		return apitype.UserBlocked, nil
	case account != nil && account.NeedsPassword():
		return apitype.UserNeedsPassword, nil
	case u.Name != "":
		return apitype.UserActive, nil
	}
	holder, err := s.Store.UserByName(ctx, u.Claims.Username)
	if err != nil {
		return "", err
	}
	if holder != nil || u.Claims.Username == "" {
		return apitype.UserNeedsName, nil
	}
	return apitype.UserNew, nil
}

// Migrate serves POST /api/portal/user-migrations.
// A person is linked only if exactly one account matches, and if they have not opened an application through the new provider.
func (s *Service) Migrate(c *httpx.Call, in apitype.UserMigrationRequest) (apitype.UserMigration, error) {
	out := apitype.UserMigration{Issuers: []string{}}
	match := slices.Index(matches, in.Match)
	if match < 0 {
		return out, httpx.Invalid("match must be name or subject")
	}

	accounts, err := s.Store.AllUsers(c.Ctx)
	if err != nil {
		return out, err
	}

	accounts = slices.DeleteFunc(accounts, func(a store.User) bool {
		nothingToPass := a.Name == "" && (!a.Blocked || a.Assigned)
		return !s.provider.isFormer(&a.Account) || nothingToPass
	})
	for _, account := range accounts {
		if identity, _ := s.provider.identityOf(&account.Account); !slices.Contains(out.Issuers, identity.Issuer) {
			out.Issuers = append(out.Issuers, identity.Issuer)
		}
	}

	out.Users = len(accounts)
	entry := audit.From(c.WriteCtx)
	entry.SetNote(fmt.Sprintf("%d matched by %s", out.Users, in.Match))
	if in.DryRun {
		entry.SetDryRun()
		return out, nil
	}

	err = s.updateUsers(c.WriteCtx, accounts, func(ctx context.Context, tx *transaction, user *store.User) error {
		user.Successor = s.provider.successorKeys(user)[match]
		user.SuccessorIssuer = s.provider.issuer
		return tx.putAccounts(ctx, user)
	})
	if err != nil {
		return out, err
	}

	return out, s.linkAll(c.WriteCtx)
}
