package store

import (
	"context"
	"database/sql"
	"time"
)

// maxGrants limits the codes and access tokens of one session. The oldest are deleted.
const maxGrants = 50

// Grant is an authorization code of an addon's OpenID Connect issuer, and later its access token.
type Grant struct {
	// Code and Token are hashes.
	Code, Token         string
	AddonUID, SessionID string
	// Request is what the issuer keeps of the authorization request.
	Request string
	Expires time.Time
}

// OpenID is the part of the Store that serves the addons' OpenID Connect issuers.
type OpenID interface {
	// AddGrant stores a grant without its token, and deletes expired ones.
	AddGrant(ctx context.Context, g Grant, now time.Time) error
	// RedeemGrant sets Token and Expires of the grant with this Code and AddonUID, and returns it. If the grant has
	// expired or already has a token, it deletes it and returns nil.
	RedeemGrant(ctx context.Context, g Grant, now time.Time) (*Grant, error)
	// Grant returns the unexpired grant with this token, or nil.
	Grant(ctx context.Context, addonUID, token string, now time.Time) (*Grant, error)
	// SigningKey returns an encrypted key, or nil. AddSigningKey keeps one that exists.
	SigningKey(ctx context.Context, id string) (*string, error)
	AddSigningKey(ctx context.Context, id, encrypted string) error
}

func (s *sqlStore) AddGrant(ctx context.Context, g Grant, now time.Time) error {
	const trim = `DELETE FROM oidc_grants WHERE session_id = $1 AND code NOT IN
		(SELECT code FROM oidc_grants WHERE session_id = $1 ORDER BY created DESC LIMIT $2)`
	return s.updateUnserialized(ctx, func(ctx context.Context, tx querier) error {
		return execAll(ctx, tx,
			stmt("DELETE FROM oidc_grants WHERE expires <= $1", now.UnixMilli()),
			stmt(trim, g.SessionID, maxGrants-1),
			stmt("INSERT INTO oidc_grants (code, addon_uid, session_id, request, created, expires) VALUES ($1, $2, $3, $4, $5, $6)",
				g.Code, g.AddonUID, g.SessionID, g.Request, now.UnixMilli(), g.Expires.UnixMilli()))
	})
}

const grantColumns = "code, token, addon_uid, session_id, request, expires"

func scanGrant(r *sql.Rows) (g Grant, err error) {
	err = r.Scan(&g.Code, &g.Token, &g.AddonUID, &g.SessionID, &g.Request, (*millis)(&g.Expires))
	return g, err
}

func (s *sqlStore) RedeemGrant(ctx context.Context, g Grant, now time.Time) (redeemed *Grant, err error) {
	const redeem = `UPDATE oidc_grants SET token = $1, expires = $2
		WHERE code = $3 AND addon_uid = $4 AND token IS NULL AND expires > $5 RETURNING ` + grantColumns
	err = s.update(ctx, func(ctx context.Context, tx querier) error {
		rows, err := tx.QueryContext(ctx, redeem, g.Token, g.Expires.UnixMilli(), g.Code, g.AddonUID, now.UnixMilli())
		if redeemed, err = only(collect(rows, err, scanGrant)); redeemed != nil || err != nil {
			return err
		}
		return execAll(ctx, tx, stmt("DELETE FROM oidc_grants WHERE code = $1 AND addon_uid = $2", g.Code, g.AddonUID))
	})
	return redeemed, err
}

func (s *sqlStore) Grant(ctx context.Context, addonUID, token string, now time.Time) (*Grant, error) {
	const query = "SELECT " + grantColumns + " FROM oidc_grants WHERE token = $1 AND addon_uid = $2 AND expires > $3"
	return only(s.rowsOf(ctx, query, scanGrant, token, addonUID, now.UnixMilli()))
}

func (s *sqlStore) SigningKey(ctx context.Context, id string) (*string, error) {
	return only(s.rowsOf(ctx, "SELECT encrypted FROM oidc_keys WHERE id = $1", scanString, id))
}

func (s *sqlStore) AddSigningKey(ctx context.Context, id, encrypted string) error {
	return s.exec(ctx, "INSERT INTO oidc_keys (id, encrypted) VALUES ($1, $2) ON CONFLICT DO NOTHING", id, encrypted)
}
