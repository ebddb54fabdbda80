package store

import (
	"context"
	"database/sql"
	"errors"

	"github.com/pressly/goose/v3"

	"zaentrum.io/zae/internal/fault"
)

// markTable holds a database's mark. It is not created by a migration, because a move must not migrate its source: after a
// failure, the previous release continues with it.
const markTable = "zae_move"

// retiredVersion is recorded as a schema version of a retired file, so that releases without marks refuse it too.
const retiredVersion = 1_000_000

// mark is a database's part in a move. It is stored with the data, so it applies however the server is deployed.
type mark struct {
	state markState
	// serviceUID identifies the service that the data belongs to.
	serviceUID string
}

type markState string

const (
	unmarked markState = ""
	// staged is a complete copy whose source may have changed since.
	staged markState = "staged"
	// retired is a source that has been replaced.
	retired markState = "retired"
	// active is a copy that has replaced its source.
	active markState = "active"
)

// markLock is the key of the advisory lock that serializes the transactions that write a PostgreSQL database's mark.
const markLock int64 = 0x7a61656d6f7665

func (s *sqlStore) readMark(ctx context.Context, q querier) (m mark, _ error) {
	query := "SELECT COUNT(*) FROM sqlite_master WHERE name = $1"
	if s.dialect.goose == goose.DialectPostgres {
		query = "SELECT COUNT(*) FROM pg_tables WHERE tablename = $1 AND schemaname = current_schema()"
	}
	var found int
	if err := q.QueryRowContext(ctx, query, markTable).Scan(&found); err != nil {
		return m, err
	}
	if found == 0 {
		return m, nil
	}
	err := q.QueryRowContext(ctx, "SELECT state, service_uid FROM "+markTable).Scan(&m.state, &m.serviceUID)
	if errors.Is(err, sql.ErrNoRows) {
		return m, nil
	}
	return m, err
}

// lockMark is readMark for a PostgreSQL transaction that may write the mark.
func (s *sqlStore) lockMark(ctx context.Context, tx querier) (mark, error) {
	if _, err := tx.ExecContext(ctx, "SELECT pg_advisory_xact_lock($1)", markLock); err != nil {
		return mark{}, err
	}
	return s.readMark(ctx, tx)
}

func writeMark(ctx context.Context, tx querier, m mark) error {
	return execAll(ctx, tx,
		stmt("CREATE TABLE IF NOT EXISTS "+markTable+" (state TEXT NOT NULL, service_uid TEXT NOT NULL)"),
		stmt("DELETE FROM "+markTable),
		stmt("INSERT INTO "+markTable+" (state, service_uid) VALUES ($1, $2)", string(m.state), m.serviceUID))
}

// checkServable refuses a database that may have credentials that were revoked in another one.
func (s *sqlStore) checkServable(ctx context.Context, q querier) error {
	m, err := s.readMark(ctx, q)
	if err != nil {
		return err
	}
	switch m.state {
	case retired:
		return fault.New(fault.Refused, "it was moved to PostgreSQL, and would revive revoked credentials").
			WithHint("run zae install --set postgresql.service=NAME")
	case staged:
		return fault.New(fault.Refused, "the move from SQLite has not finished").
			WithHint("run zae install --set postgresql.service=NAME")
	}
	return nil
}
