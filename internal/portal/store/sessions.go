package store

import (
	"context"
	"database/sql"
	"encoding/hex"
	"slices"
	"time"
)

// maxSessions limits the sessions of one user, and separately their incomplete sign-ins. The oldest are deleted.
const maxSessions = 200

// Session is a user's session on one isolated addon.
type Session struct {
	// ID is a hash of the secret that the browser holds.
	ID       string
	AddonUID string
	// UserID is empty until a session of an earlier release is linked to its user.
	UserID  string
	Subject string
	// Browser is a hash of the ID by which the portal's page knows the browser, or "".
	Browser string
	// SignIn is the ID of the sign-in that the session ends with, or "".
	SignIn string
	// AuthenticatedAt is when the provider authenticated the user, or 0 if it did not state that.
	AuthenticatedAt Seconds
	// Challenge is set until the browser completes the sign-in. ReturnTo is the path that it asked for.
	Challenge string
	ReturnTo  string
	Started   time.Time
	Expires   time.Time
}

// PublicID identifies a session among those of its user.
func (s Session) PublicID() string { return hex.EncodeToString([]byte(s.ID[:min(len(s.ID), 6)])) }

// Completion redeems the code of a sign-in.
type Completion struct {
	// Code is the ID of the begun session, which must have this addon and one of the challenges.
	Code, AddonUID string
	Challenges     []string
	// Previous is the ID of the browser's session. It is extended if it is the same user's, and otherwise replaced by ID.
	Previous, ID string
	Now, Expires time.Time
}

// Sessions is the part of the Store that signs users in to isolated addons.
type Sessions interface {
	// BeginSession stores a session with a challenge, and deletes expired ones.
	BeginSession(ctx context.Context, s Session, now time.Time) error
	// CompleteSession returns the completed session, or nil if the code is not valid.
	CompleteSession(ctx context.Context, c Completion) (*Session, error)
	// Session returns a completed session, which may have expired, or nil.
	Session(ctx context.Context, id string) (*Session, error)
	// SessionsOf returns a user's completed, unexpired sessions, newest first.
	SessionsOf(ctx context.Context, userID string, now time.Time) ([]Session, error)
	// UnlinkedSessions returns the Subject and the latest Expires of each user of sessions without a UserID, oldest first.
	UnlinkedSessions(ctx context.Context) ([]Session, error)
	// These delete one session, those of a user, and those of a browser's other users. They return the deleted IDs.
	EndSession(ctx context.Context, id string) ([]string, error)
	EndSessions(ctx context.Context, userID, subject string) ([]string, error)
	EndOtherUsersSessions(ctx context.Context, browser, userID string) ([]string, error)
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
			stmt("DELETE FROM sessions WHERE id IN (SELECT id FROM sessions WHERE expires <= $1 LIMIT 100)", now.UnixMilli()),
			stmt(trim, n.Subject, true, maxSessions-1),
			stmt(trim, n.Subject, false, maxSessions-1),
			stmt("INSERT INTO sessions ("+sessionColumns+", claims) VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, '')",
				n.ID, n.AddonUID, n.UserID, n.Subject, n.Browser, n.Challenge, n.ReturnTo, now.UnixMilli(), n.Expires.UnixMilli(), n.SignIn, n.AuthenticatedAt))
	})
}

const (
	sessionColumns = "id, addon_uid, user_id, subject, browser, challenge, return_to, started, expires, sign_in, auth_time"
	selectSessions = "SELECT " + sessionColumns + " FROM sessions WHERE "
)

func scanSession(r *sql.Rows) (n Session, err error) {
	err = r.Scan(&n.ID, &n.AddonUID, &n.UserID, &n.Subject, &n.Browser, &n.Challenge, &n.ReturnTo, (*millis)(&n.Started), (*millis)(&n.Expires),
		&n.SignIn, &n.AuthenticatedAt)
	return n, err
}

func (s *sqlStore) CompleteSession(ctx context.Context, c Completion) (done *Session, err error) {
	err = s.update(ctx, func(ctx context.Context, tx querier) error {
		done = nil
		find := func(id string) (*Session, error) {
			rows, err := tx.QueryContext(ctx, selectSessions+"id = $1 AND addon_uid = $2 AND expires > $3", id, c.AddonUID, c.Now.UnixMilli())
			return only(collect(rows, err, scanSession))
		}
		begun, err := find(c.Code)
		if begun == nil || begun.Challenge == "" || !slices.Contains(c.Challenges, begun.Challenge) {
			return err
		}
		previous, err := find(c.Previous)
		if err != nil {
			return err
		}
		done = begun
		done.ID = c.ID
		const complete = "UPDATE sessions SET id = $1, challenge = '', return_to = '', browser = $2, expires = $3, sign_in = $5, auth_time = $6 WHERE id = $4"
		kept, deleted := c.Code, c.Previous
		if previous != nil && previous.Challenge == "" && previous.UserID == begun.UserID && previous.Subject == begun.Subject {
			done.ID = c.Previous
			kept, deleted = c.Previous, c.Code
		}
		return execAll(ctx, tx,
			stmt(complete, done.ID, done.Browser, c.Expires.UnixMilli(), kept, done.SignIn, done.AuthenticatedAt),
			stmt("DELETE FROM sessions WHERE id = $1", deleted))
	})
	return done, err
}

func (s *sqlStore) Session(ctx context.Context, id string) (*Session, error) {
	return only(s.rowsOf(ctx, selectSessions+"id = $1 AND challenge = ''", scanSession, id))
}

func (s *sqlStore) SessionsOf(ctx context.Context, userID string, now time.Time) ([]Session, error) {
	const where = "user_id = $1 AND challenge = '' AND expires > $2 ORDER BY started DESC, id"
	return s.rowsOf(ctx, selectSessions+where, scanSession, userID, now.UnixMilli())
}

func (s *sqlStore) UnlinkedSessions(ctx context.Context) ([]Session, error) {
	const query = "SELECT subject, MAX(expires) FROM sessions WHERE user_id = '' AND challenge = '' GROUP BY subject ORDER BY MIN(expires)"
	return s.rowsOf(ctx, query, func(r *sql.Rows) (n Session, err error) {
		err = r.Scan(&n.Subject, (*millis)(&n.Expires))
		return n, err
	})
}

func (s *sqlStore) EndSession(ctx context.Context, id string) ([]string, error) {
	return s.endSessions(ctx, "id = $1", id)
}

func (s *sqlStore) EndSessions(ctx context.Context, userID, subject string) ([]string, error) {
	return s.endSessions(ctx, "subject = $1 AND user_id IN ($2, '')", subject, userID)
}

func (s *sqlStore) EndOtherUsersSessions(ctx context.Context, browser, userID string) ([]string, error) {
	return s.endSessions(ctx, "browser = $1 AND user_id <> $2", browser, userID)
}

func (s *sqlStore) endSessions(ctx context.Context, where string, args ...any) (ids []string, err error) {
	err = s.update(ctx, func(ctx context.Context, tx querier) error {
		rows, err := tx.QueryContext(ctx, "DELETE FROM sessions WHERE "+where+" RETURNING id", args...)
		ids, err = collect(rows, err, scanString)
		return err
	})
	return ids, err
}

func (s *sqlStore) PublishKey(ctx context.Context, id, jwk string, now, expires time.Time) error {
	return s.updateUnserialized(ctx, func(ctx context.Context, tx querier) error {
		return execAll(ctx, tx,
			stmt("DELETE FROM public_keys WHERE expires <= $1", now.UnixMilli()),
			stmt("INSERT INTO public_keys (id, jwk, expires) VALUES ($1, $2, $3)", id, jwk, expires.UnixMilli()))
	})
}

func (s *sqlStore) PublicKeys(ctx context.Context, now time.Time) ([]string, error) {
	return s.rowsOf(ctx, "SELECT jwk FROM public_keys WHERE expires > $1 ORDER BY expires DESC", scanString, now.UnixMilli())
}
