package store

import (
	"context"
	"database/sql"
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"strings"
	"time"

	"github.com/pressly/goose/v3"
	"github.com/pressly/goose/v3/lock"

	"zaentrum.io/zae/internal/fault"
)

//go:embed migrations/*.sql
var migrations embed.FS

// migrationTimeout includes waiting for another replica's migration.
const migrationTimeout = 5 * time.Minute

// Open opens and migrates the database. dsn is an SQLite path or postgres://USER@HOST:PORT/NAME; several processes may
// share a PostgreSQL database. Open returns fault.Invalid for a schema from a newer release, which it leaves unchanged,
// fault.Refused for a database that Move has retired or not finished, fault.Usage for a bad dsn, and fault.Database if the
// database is unreachable or read-only. Errors never contain the password.
func Open(ctx context.Context, dsn string) (Store, error) {
	s, err := openMigrated(ctx, dsn, SQLiteClaim)
	if err != nil {
		return nil, err
	}
	return s, nil
}

// openMigrated implements Open. claim is the PVC that holds an SQLite file, or "" if it is not known.
func openMigrated(ctx context.Context, dsn, claim string) (*sqlStore, error) {
	s, err := open(dsn, readWrite)
	if err != nil {
		return nil, err
	}
	if s.dialect.goose == goose.DialectSQLite3 {
		s.claim = claim
	}
	if err := s.prepare(ctx); err != nil {
		_ = s.db.Close()
		return nil, s.startupError(err)
	}
	return s, nil
}

func (s *sqlStore) prepare(ctx context.Context) error {
	if err := s.query(ctx, s.checkServable); err != nil {
		return err
	}
	return s.migrate(ctx)
}

// startupError includes the driver's message, because at startup the user sees the error instead of a log.
func (s *sqlStore) startupError(err error) error {
	if err == nil {
		return nil
	}
	err = s.classify(err)
	if f, ok := errors.AsType[*fault.Fault](err); ok && f.Code == fault.Database {
		cause := Cause(err)
		if isSharedMemoryFull(err) {
			cause += ", which usually means that the disk is full"
		}
		return fault.New(fault.Database, "database %s: %s", s.name, cause).WithHint("%s", f.Hint).WithCause(err)
	}
	return fmt.Errorf("database %s: %w", s.name, err)
}

// accessMode is the access that a store needs to its database.
type accessMode int

const (
	readWrite accessMode = iota
	// readOnly also accepts a PostgreSQL standby. With openExisting, it accepts an SQLite file that cannot be written.
	readOnly
)

func open(dsn string, mode accessMode) (*sqlStore, error) {
	scheme, _, remote := strings.Cut(dsn, "://")
	switch {
	case scheme == "postgres" && remote, scheme == "postgresql" && remote:
		return openPostgres(dsn, mode)
	case remote:
		return nil, fault.New(fault.Usage, "unsupported database type").WithHint("%s", databaseHint)
	case strings.Contains(dsn, "host=") || strings.Contains(dsn, "password="):
		return nil, fault.New(fault.Usage, "keyword/value connection strings are not supported").
			WithHint("%s", databaseHint)
	case dsn == "":
		return nil, fault.New(fault.Usage, "no database specified").WithHint("%s", databaseHint)
	}
	return openSQLite(dsn)
}

const databaseHint = "pass the path of an SQLite file, or postgres://USER@HOST:5432/NAME"

type dialect struct {
	goose goose.Dialect
	// lock serializes migrations across processes. It is nil for SQLite.
	lock lock.SessionLocker
}

func (s *sqlStore) migrate(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, migrationTimeout)
	defer cancel()
	if err := s.migrationStep(ctx, s.rejectNewerSchema, isTxConflict); err != nil {
		return err
	}
	// Retrying is safe, because migrations that another process has applied are skipped.
	up := func(ctx context.Context, p *goose.Provider) error {
		err := s.recordLegacyVersions(ctx)
		if err == nil {
			_, err = p.Up(ctx)
		}
		return err
	}
	if err := s.migrationStep(ctx, up, func(error) bool { return true }); err != nil {
		return s.classify(fmt.Errorf("migrations: %w", err))
	}
	return s.migrationStep(ctx, s.rejectNewerSchema, isTxConflict) // a newer release may have migrated concurrently
}

// migrationStep runs step. Without a migration lock other processes can interfere, so it retries retryable errors.
func (s *sqlStore) migrationStep(ctx context.Context, step func(context.Context, *goose.Provider) error, retryable func(error) bool) error {
	for attempt := 1; ; attempt++ {
		p, err := provider(s.db, s.dialect) // recreate it: goose tries to create its version table only once
		if err != nil {
			return err
		}
		err = step(ctx, p)
		if err == nil || s.dialect.lock != nil || !retryable(err) || attempt == maxAttempts || !backoff(ctx, attempt) {
			return err
		}
	}
}

func provider(db *sql.DB, d dialect) (*goose.Provider, error) {
	files, err := fs.Sub(migrations, "migrations")
	if err != nil {
		return nil, err
	}
	options := []goose.ProviderOption{
		goose.WithDisableGlobalRegistry(true), goose.WithLogger(goose.NopLogger()), goose.WithTableName(versionTable),
		// An earlier release may have skipped the first migration if another application used goose in this database.
		goose.WithAllowOutofOrder(true),
		goose.WithGoMigrations(changeTriggers(d.goose)),
	}
	if d.lock != nil {
		options = append(options, goose.WithSessionLocker(d.lock))
	}
	p, err := goose.NewProvider(d.goose, db, files, options...)
	if err != nil {
		return nil, fmt.Errorf("migrations: %w", err)
	}
	return p, nil
}

func (s *sqlStore) rejectNewerSchema(ctx context.Context, p *goose.Provider) error {
	current, target, err := p.GetVersions(ctx)
	if err != nil {
		return s.classify(fmt.Errorf("migrations: %w", err))
	}
	if current > target {
		return fault.New(fault.Invalid, "schema version %d is newer than this release supports (%d)", current, target).
			WithHint("use the release that last migrated the database, or a newer one")
	}
	return nil
}
