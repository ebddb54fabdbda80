package store

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/pressly/goose/v3"

	"zaentrum.io/zae/internal/fault"
)

// tables lists the tables to copy, in foreign key order. Credentials and the keys of sessions are left out, so that restoring
// a backup cannot undo a sign-out or a revocation.
var tables = []string{
	"addons", "apps", "tiles", "slots", "components", "registration_errors", "registration_attempts", "requests", "audit", "users", "role_clients",
	"oidc_keys", "identities", "addresses",
}

var (
	// credentialTables are copied only by a move.
	credentialTables = []string{"sessions", "public_keys", "oidc_grants", "passwords", "credentials"}
	movedTables      = slices.Concat(tables, credentialTables)
	// changeTables are never copied, because they only invalidate the caches of running servers.
	changeTables = []string{"changes", "change_counter"}
)

// oldestCopySchema is the oldest schema that Copy reads, so that backups from earlier releases can be restored.
const oldestCopySchema = 11

// tableSince is the schema version that added each table after oldestCopySchema.
var tableSince = map[string]int64{
	"registration_attempts": 12,
	"users":                 14,
	"role_clients":          14,
	"oidc_keys":             15,
	"identities":            17,
	"addresses":             17,
	"sessions":              13,
	"public_keys":           13,
	"oidc_grants":           15,
	"passwords":             16,
	"credentials":           17,
}

// Copy copies a snapshot of one database into another and returns the number of rows. The source may be in use or
// read-only, and is not migrated. The target is created if needed and must be empty. It receives all rows or none.
func Copy(ctx context.Context, from, to string) (int, error) {
	source, err := openExisting(ctx, from, readOnly)
	if err != nil {
		return 0, err
	}
	defer func() { _ = source.Close() }()
	target, err := openMigrated(ctx, to, "")
	if err != nil {
		return 0, err
	}
	rows, err := copyRows(ctx, source, target, tables, func(querier) error { return nil })
	if err == nil {
		err = target.checkpoint(ctx)
	}
	return rows, errors.Join(err, target.Close())
}

// checkpoint moves an SQLite database's rows from its -wal file into the main file, which users save as the whole backup.
// Closing does that too, but does not report a failure.
func (s *sqlStore) checkpoint(ctx context.Context) error {
	if s.dialect.goose != goose.DialectSQLite3 {
		return nil
	}
	_, err := s.db.ExecContext(ctx, "PRAGMA wal_checkpoint")
	return s.startupError(err)
}

// UncopiedTokens returns the API tokens that Copy leaves behind in a database.
func UncopiedTokens(ctx context.Context, from string) ([]Credential, error) {
	source, err := openExisting(ctx, from, readOnly)
	if err != nil {
		return nil, err
	}
	defer func() { _ = source.Close() }()
	version, err := source.schemaVersion(ctx)
	if err != nil {
		return nil, err
	}
	if version < tableSince["credentials"] {
		return nil, nil
	}
	return source.APITokens(ctx)
}

// openExisting opens a database without creating or migrating it.
func openExisting(ctx context.Context, dsn string, mode accessMode) (*sqlStore, error) {
	s, err := openWithoutCreating(ctx, dsn, mode)
	if err != nil {
		return nil, err
	}
	if err := s.checkCopyable(ctx); err != nil {
		_ = s.Close()
		return nil, err
	}
	return s, nil
}

func openWithoutCreating(ctx context.Context, dsn string, mode accessMode) (*sqlStore, error) {
	if strings.Contains(dsn, "://") {
		return open(dsn, mode)
	}
	if _, err := os.Stat(dsn); err != nil {
		return nil, fault.New(fault.Usage, "database %s not found", dsn).WithCause(err)
	}
	if mode == readOnly {
		return openSQLiteSource(ctx, dsn)
	}
	return open(dsn, mode)
}

// checkCopyable fails unless Copy can read the database's schema.
func (s *sqlStore) checkCopyable(ctx context.Context) error {
	p, err := provider(s.db, s.dialect)
	if err != nil {
		return s.startupError(err)
	}
	current, err := s.schemaVersion(ctx)
	if err != nil {
		return s.startupError(err)
	}
	sources := p.ListSources()
	target := sources[len(sources)-1].Version
	if current < oldestCopySchema || current > target {
		return fault.New(fault.Invalid, "database %s has schema version %d, but this release uses %d", s.name, current, target).
			WithHint("run the copy with the zae release that uses this database")
	}
	return nil
}

// copyRows fills empty tables in one transaction, which starts with begin.
func copyRows(ctx context.Context, source, target *sqlStore, names []string, begin func(querier) error) (total int, _ error) {
	version, err := source.schemaVersion(ctx)
	if err != nil {
		return 0, source.startupError(err)
	}

	in, err := source.db.BeginTx(ctx, txSnapshot)
	if err != nil {
		return 0, source.startupError(err)
	}
	defer func() { _ = in.Rollback() }()

	out, err := target.db.BeginTx(ctx, txSerializable)
	if err != nil {
		return 0, target.startupError(err)
	}
	defer func() { _ = out.Rollback() }() // a no-op after Commit

	if err := begin(out); err != nil {
		return 0, target.startupError(err)
	}

	for _, table := range names {
		existing, err := countRows(ctx, out, table)
		if err != nil {
			return 0, target.startupError(err)
		}
		if existing > 0 {
			return 0, target.notEmpty(fmt.Sprintf("%d rows in %s", existing, table))
		}
		if version < tableSince[table] {
			continue
		}

		rows, err := copyTable(ctx, in, out, table)
		if err != nil {
			return 0, target.startupError(err)
		}
		total += rows
	}

	if err := out.Commit(); err != nil {
		return 0, target.startupError(err)
	}
	return total, nil
}

func countRows(ctx context.Context, q querier, table string) (rows int, err error) {
	err = q.QueryRowContext(ctx, "SELECT COUNT(*) FROM "+table).Scan(&rows)
	return rows, err
}

func (s *sqlStore) notEmpty(content string) error {
	return fault.New(fault.Usage, "database %s is not empty: it has %s", s.name, content).
		WithHint("copy into a new database")
}

func copyTable(ctx context.Context, in, out *sql.Tx, table string) (copied int, _ error) {
	rows, err := in.QueryContext(ctx, "SELECT * FROM "+table)
	if err != nil {
		return 0, err
	}
	defer func() { _ = rows.Close() }()
	columns, err := rows.Columns()
	if err != nil {
		return 0, err
	}
	values, into, placeholders := make([]any, len(columns)), make([]any, len(columns)), make([]string, len(columns))
	for i := range columns {
		into[i], placeholders[i] = &values[i], fmt.Sprintf("$%d", i+1)
	}
	insert := "INSERT INTO " + table + " (" + strings.Join(columns, ", ") + ") VALUES (" + strings.Join(placeholders, ", ") + ")"
	for ; rows.Next(); copied++ {
		if err := rows.Scan(into...); err != nil {
			return 0, err
		}
		if _, err := out.ExecContext(ctx, insert, values...); err != nil {
			return 0, fmt.Errorf("%s: %w", table, err)
		}
	}
	return copied, rows.Err()
}
