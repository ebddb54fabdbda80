package store

import (
	"context"
	"database/sql"
	"errors"
	"time"
)

// maxSessions limits the sessions of one user, and separately their incomplete sign-ins. The oldest are deleted.
const maxSessions = 200

// Session is a user's session on one isolated addon.
type Session struct {
	// ID is a hash of the secret that the browser holds.
	ID       string
	AddonUID string
	Subject  string
	Claims   string // JSON
	// Challenge is set until the browser completes the sign-in. ReturnTo is the path that it asked for.
	Challenge string
	ReturnTo  string
	Expires   time.Time
}

// Sessions is the part of the Store that signs users in to isolated addons.
type Sessions interface {
	// BeginSession stores a session with a challenge, and deletes expired ones.
	BeginSession(ctx context.Context, s Session, now time.Time) error
	// CompleteSession gives a new ID and expiry to the unexpired session that has the ID, addon and challenge of begun,
	// and clears its challenge. It returns the session's ReturnTo, or "" if there is no such session.
	CompleteSession(ctx context.Context, begun Session, id string, now, expires time.Time) (string, error)
	// Session returns a completed session, which may have expired, or nil.
	Session(ctx context.Context, id string) (*Session, error)
	// EndSessions deletes a user's sessions and returns their number.
	EndSessions(ctx context.Context, subject string) (int, error)
	// PublishKey stores a public key until it expires, and deletes expired ones.
	PublishKey(ctx context.Context, id, jwk string, now, expires time.Time) error
	// PublicKeys returns the unexpired keys.
	PublicKeys(ctx context.Context, now time.Time) ([]string, error)
}

func (s *sqlStore) BeginSession(ctx context.Context, n Session, now time.Time) error {
	const trim = `DELETE FROM sessions WHERE subject = $1 AND (challenge = '') = $2 AND id NOT IN
		(SELECT id FROM sessions WHERE subject = $1 AND (challenge = '') = $2 ORDER BY expires DESC LIMIT $3)`
	return s.updateUnserialized(ctx, func(ctx context.Context, tx querier) error {
		return execAll(ctx, tx,
			stmt("DELETE FROM sessions WHERE expires <= $1", now.UnixMilli()),
			stmt(trim, n.Subject, true, maxSessions-1),
			stmt(trim, n.Subject, false, maxSessions-1),
			stmt("INSERT INTO sessions (id, addon_uid, subject, claims, challenge, return_to, expires) VALUES ($1, $2, $3, $4, $5, $6, $7)",
				n.ID, n.AddonUID, n.Subject, n.Claims, n.Challenge, n.ReturnTo, n.Expires.UnixMilli()))
	})
}

func (s *sqlStore) CompleteSession(ctx context.Context, begun Session, id string, now, expires time.Time) (returnTo string, err error) {
	err = s.updateUnserialized(ctx, func(ctx context.Context, tx querier) error {
		returnTo = ""
		err := tx.QueryRowContext(ctx, `UPDATE sessions SET id = $1, challenge = '', expires = $2
			WHERE id = $3 AND addon_uid = $4 AND challenge = $5 AND challenge <> '' AND expires > $6 RETURNING return_to`,
			id, expires.UnixMilli(), begun.ID, begun.AddonUID, begun.Challenge, now.UnixMilli()).Scan(&returnTo)
		if errors.Is(err, sql.ErrNoRows) {
			return nil
		}
		return err
	})
	return returnTo, err
}

func (s *sqlStore) Session(ctx context.Context, id string) (*Session, error) {
	found, err := rowsOf(ctx, s, "SELECT id, addon_uid, subject, claims, expires FROM sessions WHERE id = $1 AND challenge = ''",
		func(r *sql.Rows) (n Session, err error) {
			err = r.Scan(&n.ID, &n.AddonUID, &n.Subject, &n.Claims, (*millis)(&n.Expires))
			return n, err
		}, id)
	if err != nil || len(found) == 0 {
		return nil, err
	}
	return &found[0], nil
}

func (s *sqlStore) EndSessions(ctx context.Context, subject string) (int, error) {
	var ended int64
	err := s.update(ctx, func(ctx context.Context, tx querier) error {
		result, err := tx.ExecContext(ctx, "DELETE FROM sessions WHERE subject = $1", subject)
		if err == nil {
			ended, err = result.RowsAffected()
		}
		return err
	})
	return int(ended), err
}

func (s *sqlStore) PublishKey(ctx context.Context, id, jwk string, now, expires time.Time) error {
	return s.updateUnserialized(ctx, func(ctx context.Context, tx querier) error {
		return execAll(ctx, tx,
			stmt("DELETE FROM public_keys WHERE expires <= $1", now.UnixMilli()),
			stmt("INSERT INTO public_keys (id, jwk, expires) VALUES ($1, $2, $3)", id, jwk, expires.UnixMilli()))
	})
}

func (s *sqlStore) PublicKeys(ctx context.Context, now time.Time) ([]string, error) {
	return rowsOf(ctx, s, "SELECT jwk FROM public_keys WHERE expires > $1 ORDER BY expires DESC", func(r *sql.Rows) (jwk string, err error) {
		err = r.Scan(&jwk)
		return jwk, err
	}, now.UnixMilli())
}
