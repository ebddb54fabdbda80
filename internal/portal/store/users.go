package store

import (
	"context"
	"crypto/sha256"
	"database/sql"
	"encoding/hex"
	"encoding/json"
	"strings"
	"time"

	"golang.org/x/text/unicode/norm"
)

// Account is the part of a user's record that the provider cannot supply again. Backups hold it as JSON. Its times are
// Unix milliseconds, or 0.
type Account struct {
	Issuer  string `json:"iss"`
	Subject string `json:"sub"`
	// Name is what applications see, or "". Named is when it last changed, and Assigned is set once an admin has changed it.
	Name     string `json:"name,omitempty"`
	Named    int64  `json:"named,omitempty"`
	Assigned bool   `json:"assigned,omitempty"`

	Blocked      bool  `json:"blocked,omitempty"`
	BlockChanged int64 `json:"blockChanged,omitempty"`
}

// ID returns the key of the user's record. It is the same in every database.
func (a Account) ID() string {
	sum := sha256.Sum256([]byte(a.Issuer + "\n" + a.Subject))
	return hex.EncodeToString(sum[:10])
}

// Claims is what a token of the provider states about a user.
type Claims struct {
	Username string `json:"username"`
	// Email is empty if the provider marks it as unverified. EmailVerified is set only if it marks it as verified.
	Email         string   `json:"email,omitempty"`
	EmailVerified bool     `json:"emailVerified,omitempty"`
	Name          string   `json:"name,omitempty"`
	Roles         []string `json:"roles,omitempty"`
	// RolesKnown is false if the token's client is not given the role claim.
	RolesKnown bool `json:"rolesKnown,omitempty"`
	// Groups holds the roles and the claim groups.
	Groups []string `json:"groups,omitempty"`
	// Issued is when the provider vouched for these claims.
	Issued time.Time `json:"issued,omitzero"`
	// Stamp identifies the password at the bundled provider with which the user's sessions were started.
	Stamp int64 `json:"stamp,omitempty"`
}

// User is the record of one subject of one issuer. A record without an issuer only reserves a name.
type User struct {
	Account
	Claims Claims
	// Successor describes the user of a new provider who inherits the account, or is "".
	Successor string
	// Revision increases with each write. It is 0 for a record that is not stored.
	Revision int64
}

// Users is the part of the Store that holds the users' records.
type Users interface {
	// User and UserByName return nil if there is no such user.
	User(ctx context.Context, id string) (*User, error)
	UserByName(ctx context.Context, name string) (*User, error)
	// SearchUsers returns the users whose names, email address or subject contain text, sorted by name.
	SearchUsers(ctx context.Context, text string, offset, limit int) ([]User, error)
	// Accounts returns the accounts that have ever had a name or a block, in a stable order.
	Accounts(ctx context.Context) ([]Account, error)
	// UpdateUsers runs change in a serializable transaction, again after a conflict.
	UpdateUsers(ctx context.Context, change func(context.Context, UserTx) error) error
	// RoleClients returns the clients that AddRoleClient has recorded as receiving the role claim.
	RoleClients(ctx context.Context) ([]string, error)
	AddRoleClient(ctx context.Context, client string) error
}

// FoldName returns the same string for names that differ only in case or in Unicode normalization.
func FoldName(name string) string { return strings.ToLower(strings.ToUpper(norm.NFKC.String(name))) }

const (
	accountColumns = "issuer, subject, name, named, assigned, blocked, block_changed"
	selectUsers    = "SELECT " + accountColumns + ", successor, revision, claims FROM users WHERE "
)

func (a *Account) fields() []any {
	return []any{&a.Issuer, &a.Subject, &a.Name, &a.Named, &a.Assigned, &a.Blocked, &a.BlockChanged}
}

func scanUser(r *sql.Rows) (u User, _ error) {
	var claims []byte
	if err := r.Scan(append(u.fields(), &u.Successor, &u.Revision, &claims)...); err != nil {
		return u, err
	}
	err := json.Unmarshal(claims, &u.Claims)
	return u, err
}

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
	return only(rowsOf(ctx, s, selectUsers+"id = $1", scanUser, id))
}

func (s *sqlStore) UserByName(ctx context.Context, name string) (*User, error) {
	return only(rowsOf(ctx, s, selectUsers+"name_key = $1", scanUser, FoldName(name)))
}

func (s *sqlStore) SearchUsers(ctx context.Context, text string, offset, limit int) ([]User, error) {
	pattern := "%" + strings.NewReplacer("!", "!!", "%", "!%", "_", "!_").Replace(FoldName(text)) + "%"
	const where = "issuer <> '' AND search LIKE $1 ESCAPE '!' ORDER BY search, id LIMIT $2 OFFSET $3"
	return rowsOf(ctx, s, selectUsers+where, scanUser, pattern, limit, offset)
}

func (s *sqlStore) Accounts(ctx context.Context) ([]Account, error) {
	const query = "SELECT " + accountColumns + " FROM users WHERE named > 0 OR block_changed > 0 ORDER BY named, id"
	return rowsOf(ctx, s, query, func(r *sql.Rows) (a Account, err error) {
		err = r.Scan(a.fields()...)
		return a, err
	})
}

func (s *sqlStore) RoleClients(ctx context.Context) ([]string, error) {
	return rowsOf(ctx, s, "SELECT client FROM role_clients", scanString)
}

func (s *sqlStore) AddRoleClient(ctx context.Context, client string) error {
	return s.exec(ctx, "INSERT INTO role_clients (client) VALUES ($1) ON CONFLICT DO NOTHING", client)
}

func (s *sqlStore) UpdateUsers(ctx context.Context, change func(context.Context, UserTx) error) error {
	return s.update(ctx, func(ctx context.Context, tx querier) error { return change(ctx, UserTx{tx}) })
}

// UserTx is a transaction on the users' records.
type UserTx struct{ tx querier }

func (t UserTx) find(ctx context.Context, where string, args ...any) ([]User, error) {
	rows, err := t.tx.QueryContext(ctx, selectUsers+where, args...)
	return collect(rows, err, scanUser)
}

// Get returns a user's record, or a new one that is not stored yet.
func (t UserTx) Get(ctx context.Context, issuer, subject string) (*User, error) {
	account := Account{Issuer: issuer, Subject: subject}
	user, err := only(t.find(ctx, "id = $1", account.ID()))
	if user == nil {
		user = &User{Account: account}
	}
	return user, err
}

// Holder returns the user who has a name, or nil.
func (t UserTx) Holder(ctx context.Context, name string) (*User, error) {
	return only(t.find(ctx, "name_key = $1", FoldName(name)))
}

// Predecessor returns the user whose Successor is a or b, or nil unless there is exactly one.
func (t UserTx) Predecessor(ctx context.Context, a, b string) (*User, error) {
	return only(t.find(ctx, "successor IN ($1, $2)", a, b))
}

// Put stores a record. It also ends the sessions of a user who is blocked or whose name changes. A block revokes their passwords.
func (t UserTx) Put(ctx context.Context, u *User) error {
	claims, err := json.Marshal(u.Claims)
	if err != nil {
		return err
	}
	u.Revision++
	key := sql.NullString{String: FoldName(u.Name), Valid: u.Name != ""}
	search := FoldName(strings.TrimSpace(strings.Join([]string{u.Name, u.Claims.Username, u.Claims.Email, u.Claims.Name, u.Subject}, " ")))
	number := map[bool]int{true: 1} // Copy needs the same column types in both databases
	return execAll(ctx, t.tx,
		stmt("DELETE FROM sessions WHERE user_id = $1 AND ($2 OR $3 <> (SELECT name FROM users WHERE id = $1))", u.ID(), u.Blocked, u.Name),
		stmt("DELETE FROM passwords WHERE user_id = $1 AND $2", u.ID(), u.Blocked),
		stmt(`INSERT INTO users (id, `+accountColumns+`, successor, revision, claims, name_key, search)
			VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13) ON CONFLICT (id) DO UPDATE SET name = $4, named = $5,
			assigned = $6, blocked = $7, block_changed = $8, successor = $9, revision = $10, claims = $11, name_key = $12, search = $13`,
			u.ID(), u.Issuer, u.Subject, u.Name, u.Named, number[u.Assigned], number[u.Blocked], u.BlockChanged,
			u.Successor, u.Revision, string(claims), key, search))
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
