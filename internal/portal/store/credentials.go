package store

import (
	"context"
	"database/sql"
	"strings"
	"time"
)

// CredentialKind is the type of a Credential.
type CredentialKind string

// The kinds of credentials.
const (
	KindAPIToken CredentialKind = "token"
	KindSignIn   CredentialKind = "sign-in"
	// KindEnded is a sign-in that was ended. It is kept, so that the provider's tokens cannot start it again.
	KindEnded CredentialKind = "ended"
)

// maxSignIns limits the sign-ins of one user, and separately their ended ones. Those that expire first are deleted.
const maxSignIns = 200

// Credential is an API token, or the sign-in of one browser or CLI.
type Credential struct {
	ID string
	// Hash is that of the secret. It is "" for a sign-in that uses only the provider's tokens.
	Hash   string
	Kind   CredentialKind
	UserID string
	// Name is a token's name, or describes a sign-in's device.
	Name string
	// Client is the provider's client that started a sign-in.
	Client string
	// Role and Addons limit a token.
	Role   string
	Addons []string
	// For a sign-in, Created is when the provider authenticated the user.
	Created, Used, Expires time.Time
}

// Credentials is the part of the Store that reads sign-ins and API tokens, including expired ones. UserTx writes them.
type Credentials interface {
	// Credential and CredentialByHash return nil if there is none.
	Credential(ctx context.Context, id string) (*Credential, error)
	CredentialByHash(ctx context.Context, hash string) (*Credential, error)
	CredentialsOf(ctx context.Context, userID string, kind CredentialKind) ([]Credential, error)
	// APITokens returns the tokens of all users, sorted by name.
	APITokens(ctx context.Context) ([]Credential, error)
	SetCredentialUsed(ctx context.Context, id string, used, expires time.Time) error
}

const (
	credentialColumns = "id, hash, kind, user_id, name, client, role, addons, created, used, expires"
	selectCredentials = "SELECT " + credentialColumns + " FROM credentials WHERE "
	ofUserAndKind     = "user_id = $1 AND kind = $2"
)

func scanCredential(r *sql.Rows) (c Credential, err error) {
	var hash sql.NullString
	var addons string
	err = r.Scan(&c.ID, &hash, &c.Kind, &c.UserID, &c.Name, &c.Client, &c.Role, &addons, (*millis)(&c.Created), (*millis)(&c.Used), (*millis)(&c.Expires))
	c.Hash, c.Addons = hash.String, strings.Fields(addons)
	return c, err
}

func (s *sqlStore) Credential(ctx context.Context, id string) (*Credential, error) {
	return only(s.rowsOf(ctx, selectCredentials+"id = $1", scanCredential, id))
}

func (s *sqlStore) CredentialByHash(ctx context.Context, hash string) (*Credential, error) {
	return only(s.rowsOf(ctx, selectCredentials+"hash = $1", scanCredential, hash))
}

func (s *sqlStore) CredentialsOf(ctx context.Context, userID string, kind CredentialKind) ([]Credential, error) {
	return s.rowsOf(ctx, selectCredentials+ofUserAndKind+" ORDER BY created DESC, id", scanCredential, userID, kind)
}

func (s *sqlStore) APITokens(ctx context.Context) ([]Credential, error) {
	return s.rowsOf(ctx, selectCredentials+"kind = $1 ORDER BY name, created", scanCredential, KindAPIToken)
}

func (s *sqlStore) SetCredentialUsed(ctx context.Context, id string, used, expires time.Time) error {
	return s.exec(ctx, "UPDATE credentials SET used = $2, expires = $3 WHERE id = $1", id, used.UnixMilli(), expires.UnixMilli())
}

// Credential returns nil if there is none with this ID.
func (t UserTx) Credential(ctx context.Context, id string) (*Credential, error) {
	rows, err := t.tx.QueryContext(ctx, selectCredentials+"id = $1", id)
	return only(collect(rows, err, scanCredential))
}

// PutCredential adds a credential, or sets the hash and expiry of an existing one.
func (t UserTx) PutCredential(ctx context.Context, c Credential) error {
	const trim = "DELETE FROM credentials WHERE " + ofUserAndKind +
		" AND id NOT IN (SELECT id FROM credentials WHERE " + ofUserAndKind + " ORDER BY expires DESC LIMIT $3)"
	const put = "INSERT INTO credentials (" + credentialColumns + ") VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11) " +
		"ON CONFLICT (id) DO UPDATE SET hash = $2, expires = $11"
	return execAll(ctx, t.tx,
		stmt(trim, c.UserID, KindSignIn, maxSignIns-1),
		stmt(trim, c.UserID, KindEnded, maxSignIns),
		stmt(put, c.ID, nullIfEmpty(c.Hash), c.Kind, c.UserID, c.Name, c.Client, c.Role, strings.Join(c.Addons, " "),
			c.Created.UnixMilli(), c.Used.UnixMilli(), c.Expires.UnixMilli()))
}

// DeleteCredential deletes a credential, if it exists.
func (t UserTx) DeleteCredential(ctx context.Context, id string) error {
	return execAll(ctx, t.tx, stmt("DELETE FROM credentials WHERE id = $1", id))
}

// EndSignIn ends a sign-in. Its sessions pass to the sign-in heir or, if that is "", end too.
func (t UserTx) EndSignIn(ctx context.Context, c Credential, heir string) error {
	return execAll(ctx, t.tx,
		stmt("UPDATE credentials SET kind = $2, hash = NULL WHERE id = $1", c.ID, KindEnded),
		stmt("UPDATE sessions SET sign_in = $3 WHERE user_id = $1 AND sign_in = $2 AND $3 <> ''", c.UserID, c.ID, heir),
		stmt("DELETE FROM sessions WHERE user_id = $1 AND sign_in = $2", c.UserID, c.ID))
}

// EndSignIns ends a user's sign-ins and sessions, except for the sign-in keep, which may be "", and its sessions.
func (t UserTx) EndSignIns(ctx context.Context, userID, keep string) error {
	return execAll(ctx, t.tx,
		stmt("UPDATE credentials SET kind = $3, hash = NULL WHERE "+ofUserAndKind+" AND id <> $4", userID, KindSignIn, KindEnded, keep),
		stmt("DELETE FROM sessions WHERE user_id = $1 AND (sign_in = '' OR sign_in <> $2)", userID, keep))
}

// DeleteSecrets deletes everything that zae has issued to a user: sign-ins, sessions, passwords and API tokens.
func (t UserTx) DeleteSecrets(ctx context.Context, userID string) error {
	return execAll(ctx, t.tx,
		stmt("DELETE FROM credentials WHERE user_id = $1 AND kind <> $2", userID, KindEnded),
		stmt("DELETE FROM sessions WHERE user_id = $1", userID),
		stmt("DELETE FROM passwords WHERE user_id = $1", userID))
}

// EndSessions ends a user's sessions on addons.
func (t UserTx) EndSessions(ctx context.Context, userID string) error {
	return execAll(ctx, t.tx, stmt("DELETE FROM sessions WHERE user_id = $1", userID))
}
