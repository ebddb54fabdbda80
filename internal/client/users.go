package client

import (
	"context"
	"net/http"
	"net/url"

	"zaentrum.io/zae/internal/apitype"
)

func userPath(user string) string { return apitype.PathUsers + "/" + url.PathEscape(user) }

// Users returns a page of the users who match search.
func (c *Client) Users(ctx context.Context, search string, offset int64) (*Response[apitype.Users], error) {
	query := setParameters(map[string]any{"search": search, "offset": offset, "limit": 200})
	return c.call[apitype.Users](ctx, request{method: http.MethodGet, path: apitype.PathUsers, query: query})
}

// User returns a user by ID, name, email address or subject.
func (c *Client) User(ctx context.Context, user string) (*Response[apitype.User], error) {
	return c.call[apitype.User](ctx, request{method: http.MethodGet, path: userPath(user)})
}

// PatchUser blocks, unblocks or names a user.
func (c *Client) PatchUser(ctx context.Context, user string, body apitype.PatchUserRequest) (*Response[apitype.User], error) {
	return c.call[apitype.User](ctx, request{method: http.MethodPatch, path: userPath(user), body: body})
}

// ChangeAccount changes a user of the bundled provider.
func (c *Client) ChangeAccount(ctx context.Context, body apitype.AccountChange) (*Response[apitype.Account], error) {
	return c.call[apitype.Account](ctx, request{method: http.MethodPost, path: apitype.PathAccountChanges, body: body})
}

// EndUserSessions ends one session of a user, or all if session is nil.
func (c *Client) EndUserSessions(ctx context.Context, user string, session *string) (*Response[apitype.SessionsEnded], error) {
	query := setParameters(map[string]any{"session": session})
	return c.call[apitype.SessionsEnded](ctx, request{method: http.MethodDelete, path: userPath(user) + "/sessions", query: query})
}

// RevokeUserPasswords revokes one password of a user, or all if id is nil.
func (c *Client) RevokeUserPasswords(ctx context.Context, user string, id *string) (*Response[apitype.PasswordsRevoked], error) {
	query := setParameters(map[string]any{"id": id})
	return c.call[apitype.PasswordsRevoked](ctx, request{method: http.MethodDelete, path: userPath(user) + "/passwords", query: query})
}

// MigrateUsers lets the current provider's users inherit the names and blocks of former providers' users.
func (c *Client) MigrateUsers(ctx context.Context, body apitype.UserMigrationRequest) (*Response[apitype.UserMigration], error) {
	return c.call[apitype.UserMigration](ctx, request{method: http.MethodPost, path: apitype.PathUserMigrations, body: body})
}
