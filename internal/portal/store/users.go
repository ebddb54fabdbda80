package store

import (
	"context"
	"database/sql"
	"encoding/json"
	"strings"
)

// Users is the part of the Store that holds the accounts.
type Users interface {
	// User finds an account by the ID of any of its identities. It and UserByName return nil if there is none.
	User(ctx context.Context, id string) (*User, error)
	UserByName(ctx context.Context, name string) (*User, error)
	// SearchUsers returns the users whose names, email address or subject contain text, sorted by name.
	SearchUsers(ctx context.Context, text string, offset, limit int) ([]User, error)
	// AllUsers includes reserved names. It is sorted by the time of naming.
	AllUsers(ctx context.Context) ([]User, error)
	BlockedUsers(ctx context.Context) ([]User, error)
	// UsersWhoLostTheirName returns those whose name an admin has passed on, and who have not got another.
	UsersWhoLostTheirName(ctx context.Context) ([]User, error)
	// Address returns nil if an email address has no owner.
	Address(ctx context.Context, email string) (*Address, error)
	Addresses(ctx context.Context) ([]Address, error)
	// Changes returns those after the one with this number.
	Changes(ctx context.Context, after int64) (Changes, error)
	// UpdateUsers runs change in a serializable transaction, again after a conflict.
	UpdateUsers(ctx context.Context, change func(context.Context, UserTx) error) error
	// RoleClients returns the clients that AddRoleClient has recorded as receiving the role claim.
	RoleClients(ctx context.Context) ([]string, error)
	AddRoleClient(ctx context.Context, client string) error
}

const (
	accountColumns = "issuer, subject, name, named, assigned, blocked, block_changed"
	selectUsers    = "SELECT " + accountColumns + ", successor, revision, claims, state FROM users WHERE "
	byIdentity     = "id = COALESCE((SELECT user_id FROM identities WHERE id = $1), $1)"
)

func scanUser(r *sql.Rows) (u User, _ error) {
	var row User
	var claims, state []byte
	err := r.Scan(&row.Issuer, &row.Subject, &row.Name, &row.NamedAt, &row.Assigned, &row.Blocked, &row.BlockChangedAt,
		&row.Successor, &u.Revision, &claims, &state)
	if err != nil {
		return u, err
	}
	if err := json.Unmarshal(state, &u); err != nil {
		return u, err
	}
	if FoldName(u.Name) != FoldName(row.Name) { // an earlier release changed the name, and the subjects with it
		u.Profile = Profile{}
	}
	u.Identity, u.Successor = row.Identity, row.Successor
	u.Name, u.NamedAt, u.Assigned = row.Name, row.NamedAt, row.Assigned
	u.Blocked, u.BlockChangedAt = row.Blocked, row.BlockChangedAt
	err = json.Unmarshal(claims, &u.Claims)
	return u, err
}

// number stores a boolean. Copy needs the same column types in both databases.
func number(b bool) int {
	if b {
		return 1
	}
	return 0
}

func nullIfEmpty(s string) sql.NullString { return sql.NullString{String: s, Valid: s != ""} }

func scanString(r *sql.Rows) (value string, err error) {
	err = r.Scan(&value)
	return value, err
}

// only returns the row if there is exactly one, and nil otherwise.
func only[T any](rows []T, err error) (*T, error) {
	if err != nil || len(rows) != 1 {
		return nil, err
	}
	return &rows[0], nil
}

func (s *sqlStore) User(ctx context.Context, id string) (*User, error) {
	return only(s.rowsOf(ctx, selectUsers+byIdentity, scanUser, id))
}

func (s *sqlStore) UserByName(ctx context.Context, name string) (*User, error) {
	return only(s.rowsOf(ctx, selectUsers+"name_key = $1", scanUser, FoldName(name)))
}

func (s *sqlStore) SearchUsers(ctx context.Context, text string, offset, limit int) ([]User, error) {
	pattern := "%" + escapeLike(FoldName(text)) + "%"
	const where = "issuer <> '' AND search LIKE $1 ESCAPE '!' ORDER BY search, id LIMIT $2 OFFSET $3"
	return s.rowsOf(ctx, selectUsers+where, scanUser, pattern, limit, offset)
}

// escapeLike quotes text for a LIKE pattern whose escape character is '!'.
func escapeLike(text string) string {
	return strings.NewReplacer("!", "!!", "%", "!%", "_", "!_").Replace(text)
}

func (s *sqlStore) AllUsers(ctx context.Context) ([]User, error) {
	return s.rowsOf(ctx, selectUsers+"TRUE ORDER BY named, id", scanUser)
}

func (s *sqlStore) BlockedUsers(ctx context.Context) ([]User, error) {
	return s.rowsOf(ctx, selectUsers+"blocked = 1", scanUser)
}

func (s *sqlStore) UsersWhoLostTheirName(ctx context.Context) ([]User, error) {
	return s.rowsOf(ctx, selectUsers+"name_key IS NULL AND assigned = 1 AND issuer <> ''", scanUser)
}

func (s *sqlStore) RoleClients(ctx context.Context) ([]string, error) {
	return s.rowsOf(ctx, "SELECT client FROM role_clients", scanString)
}

func (s *sqlStore) AddRoleClient(ctx context.Context, client string) error {
	return s.exec(ctx, "INSERT INTO role_clients (client) VALUES ($1) ON CONFLICT DO NOTHING", client)
}

func (s *sqlStore) UpdateUsers(ctx context.Context, change func(context.Context, UserTx) error) error {
	return s.update(ctx, func(ctx context.Context, tx querier) error { return change(ctx, UserTx{tx}) })
}

// UserTx is a transaction on the accounts.
type UserTx struct{ tx querier }

func (t UserTx) find(ctx context.Context, where string, args ...any) ([]User, error) {
	rows, err := t.tx.QueryContext(ctx, selectUsers+where, args...)
	return collect(rows, err, scanUser)
}

// Get returns the account that an identity points to, or a new one that is not stored yet.
func (t UserTx) Get(ctx context.Context, identity Identity) (*User, error) {
	user, err := only(t.find(ctx, byIdentity, identity.ID()))
	if user == nil {
		user = &User{Identity: identity}
	}
	return user, err
}

// WithSubject returns the accounts that have an identity with this subject, at any provider.
func (t UserTx) WithSubject(ctx context.Context, subject string) ([]User, error) {
	const ids = "SELECT id FROM users WHERE subject = $1 UNION SELECT user_id FROM identities WHERE subject = $1"
	return t.find(ctx, "issuer <> '' AND id IN ("+ids+") ORDER BY named, id", subject)
}

// WithSuccessor returns the accounts whose Successor is a or b.
func (t UserTx) WithSuccessor(ctx context.Context, a, b string) ([]User, error) {
	return t.find(ctx, "successor IN ($1, $2)", a, b)
}

// WithOpenIDSubject returns the accounts that have this subject.
func (t UserTx) WithOpenIDSubject(ctx context.Context, subject string) ([]User, error) {
	if subject == "" {
		return nil, nil
	}
	return t.find(ctx, "app_subject = $1", subject)
}

// Holder returns the user who has a name, or nil.
func (t UserTx) Holder(ctx context.Context, name string) (*User, error) {
	return only(t.find(ctx, "name_key = $1", FoldName(name)))
}

// Put stores an account. A change of name ends its sessions, and a block deletes all of its secrets.
func (t UserTx) Put(ctx context.Context, u *User) error {
	claims, err := json.Marshal(u.Claims)
	if err != nil {
		return err
	}

	state, err := json.Marshal(u)
	if err != nil {
		return err
	}

	u.Revision++
	terms := []string{u.Name, u.Claims.Username, u.Claims.Email, u.Claims.Name, u.Subject, u.Login}
	var writes []statement
	for _, link := range u.Links {
		terms = append(terms, link.Subject)
		const put = "INSERT INTO identities (id, subject, user_id) VALUES ($1, $2, $3) ON CONFLICT (id) DO UPDATE SET user_id = $3"
		writes = append(writes, stmt(put, link.ID(), link.Subject, u.ID()))
	}

	writes = append(writes,
		stmt("DELETE FROM sessions WHERE user_id = $1 AND $2 <> (SELECT name FROM users WHERE id = $1)", u.ID(), u.Name),
		stmt(`INSERT INTO users (id, `+accountColumns+`, successor, revision, claims, name_key, search, app_subject, state)
			VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15) ON CONFLICT (id) DO UPDATE SET name = $4, named = $5,
			assigned = $6, blocked = $7, block_changed = $8, successor = $9, revision = $10, claims = $11, name_key = $12, search = $13,
			app_subject = $14, state = $15`,
			u.ID(), u.Issuer, u.Subject, u.Name, u.NamedAt, number(u.Assigned), number(u.Blocked), u.BlockChangedAt, u.Successor, u.Revision,
			string(claims), nullIfEmpty(FoldName(u.Name)), FoldName(strings.TrimSpace(strings.Join(terms, " "))), u.OpenIDSubject(), string(state)))

	if err := execAll(ctx, t.tx, writes...); err != nil || !u.Blocked {
		return err
	}
	return t.DeleteSecrets(ctx, u.ID())
}

// Replace deletes an account and its sessions. Its other credentials pass to heir.
func (t UserTx) Replace(ctx context.Context, u, heir *User) error {
	return execAll(ctx, t.tx,
		stmt("UPDATE credentials SET user_id = $2 WHERE user_id = $1", u.ID(), heir.ID()),
		stmt("UPDATE passwords SET user_id = $2 WHERE user_id = $1", u.ID(), heir.ID()),
		stmt("DELETE FROM sessions WHERE user_id = $1", u.ID()),
		stmt("DELETE FROM users WHERE id = $1", u.ID()))
}

// unlinked selects a subject's sessions from an earlier release. The concatenation selects the index of subjects.
const unlinked = " WHERE subject = $1 AND user_id || '' = ''"

// UnlinkedClaims returns the claims of the newest session that an earlier release stored for a subject, or nil.
func (t UserTx) UnlinkedClaims(ctx context.Context, subject string) (*Claims, error) {
	rows, err := t.tx.QueryContext(ctx, "SELECT claims FROM sessions"+unlinked+" ORDER BY expires DESC LIMIT 1", subject)
	return only(collect(rows, err, func(r *sql.Rows) (claims Claims, _ error) {
		text, err := scanString(r)
		if err == nil {
			err = json.Unmarshal([]byte(text), &claims)
		}
		return claims, err
	}))
}

// LinkSessions makes those sessions refer to the user.
func (t UserTx) LinkSessions(ctx context.Context, u *User) error {
	return execAll(ctx, t.tx, stmt("UPDATE sessions SET user_id = $2"+unlinked, u.Subject, u.ID()))
}
