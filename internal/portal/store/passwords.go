package store

import (
	"context"
	"database/sql"
	"time"
)

// MaxPasswords limits the passwords of one user for one addon.
const MaxPasswords = 20

// Password is a user's password for one isolated addon.
type Password struct {
	Hash, ID, UserID, Addon, AddonUID, Name string
	Created, Used                           time.Time
}

// Passwords is the part of the Store that holds passwords for clients that are not browsers.
type Passwords interface {
	// AddPassword stores a password, unless the user has MaxPasswords. It deletes theirs for former addons of the same name.
	AddPassword(ctx context.Context, p Password) (added bool, _ error)
	// Password returns nil if no password has this hash.
	Password(ctx context.Context, hash string) (*Password, error)
	PasswordsOf(ctx context.Context, userID string) ([]Password, error)
	PasswordHashes(ctx context.Context) ([]string, error)
	SetPasswordUsed(ctx context.Context, hash string, now time.Time) error
	// DeletePasswords deletes and returns one password of a user, or all if id is "".
	DeletePasswords(ctx context.Context, userID, id string) ([]Password, error)
}

const passwordColumns = "hash, id, user_id, addon, addon_uid, name, created, used"

func scanPassword(r *sql.Rows) (p Password, err error) {
	err = r.Scan(&p.Hash, &p.ID, &p.UserID, &p.Addon, &p.AddonUID, &p.Name, (*millis)(&p.Created), (*millis)(&p.Used))
	return p, err
}

func (s *sqlStore) AddPassword(ctx context.Context, p Password) (added bool, err error) {
	err = s.update(ctx, func(ctx context.Context, tx querier) error {
		rows, err := tx.QueryContext(ctx, "SELECT id FROM passwords WHERE user_id = $1 AND addon_uid = $2", p.UserID, p.AddonUID)
		existing, err := collect(rows, err, scanString)
		if added = len(existing) < MaxPasswords; err != nil || !added {
			return err
		}
		return execAll(ctx, tx,
			stmt("DELETE FROM passwords WHERE user_id = $1 AND addon = $2 AND addon_uid <> $3", p.UserID, p.Addon, p.AddonUID),
			stmt("INSERT INTO passwords ("+passwordColumns+") VALUES ($1, $2, $3, $4, $5, $6, $7, 0)",
				p.Hash, p.ID, p.UserID, p.Addon, p.AddonUID, p.Name, p.Created.UnixMilli()))
	})
	return added, err
}

func (s *sqlStore) Password(ctx context.Context, hash string) (*Password, error) {
	return only(s.rowsOf(ctx, "SELECT "+passwordColumns+" FROM passwords WHERE hash = $1", scanPassword, hash))
}

func (s *sqlStore) PasswordsOf(ctx context.Context, userID string) ([]Password, error) {
	return s.rowsOf(ctx, "SELECT "+passwordColumns+" FROM passwords WHERE user_id = $1 ORDER BY addon, created, id", scanPassword, userID)
}

func (s *sqlStore) PasswordHashes(ctx context.Context) ([]string, error) {
	return s.rowsOf(ctx, "SELECT hash FROM passwords", scanString)
}

func (s *sqlStore) SetPasswordUsed(ctx context.Context, hash string, now time.Time) error {
	return s.exec(ctx, "UPDATE passwords SET used = $1 WHERE hash = $2", now.UnixMilli(), hash)
}

func (s *sqlStore) DeletePasswords(ctx context.Context, userID, id string) (deleted []Password, err error) {
	err = s.update(ctx, func(ctx context.Context, tx querier) error {
		rows, err := tx.QueryContext(ctx, "DELETE FROM passwords WHERE user_id = $1 AND $2 IN (id, '') RETURNING "+passwordColumns, userID, id)
		deleted, err = collect(rows, err, scanPassword)
		return err
	})
	return deleted, err
}
