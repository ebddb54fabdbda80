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

// migrationTimeout bounds bringing the tables up to date, the wait for another replica that does so included.
const migrationTimeout = 5 * time.Minute

// Open opens the registry, makes its tables where there are none, and brings them up to date. where is the path of an
// SQLite file, or the address of a PostgreSQL database as postgres://USER@HOST:PORT/NAME, which several processes may
// have open. Tables of a newer release are refused and left alone, with fault.Invalid; an address that cannot be read is
// fault.Usage, and a database that cannot be reached fault.Database. No error has a password in it.
func Open(ctx context.Context, where string) (Store, error) {
	s, err := open(where)
	if err != nil {
		return nil, err
	}
	if err := s.migrate(ctx); err != nil {
		_ = s.db.Close() // the first error is the one that counts
		return nil, s.told(err)
	}
	return s, nil
}

// told is an error for whoever starts a program, and reads no log: with what the database said.
func (s *store) told(err error) error {
	err = s.failed(err)
	switch f, ok := errors.AsType[*fault.Fault](err); {
	case ok && f.Code == fault.Database:
		return fault.New(fault.Database, "database %s: %s", s.name, Cause(err)).Because(err)
	case ok && strings.Contains(f.Message, s.name):
		return err
	}
	return fmt.Errorf("database %s: %w", s.name, err)
}

func open(where string) (*store, error) {
	scheme, _, remote := strings.Cut(where, "://")
	switch {
	case scheme == "postgres" && remote, scheme == "postgresql" && remote:
		return openPostgres(where)
	case remote:
		return nil, fault.New(fault.Usage, "unsupported database type").WithHint("%s", databases)
	case strings.Contains(where, "host=") || strings.Contains(where, "password="):
		return nil, fault.New(fault.Usage, "keyword/value connection strings are not supported").WithHint("%s", databases)
	case where == "":
		return nil, fault.New(fault.Usage, "no database specified").WithHint("%s", databases)
	}
	return openSQLite(where)
}

// databases says what a database may be.
const databases = "pass the path of an SQLite file, or postgres://USER@HOST:5432/NAME"

// dialect is what is different about the two databases.
type dialect struct {
	goose goose.Dialect
	// lock keeps other processes from migrating at the same time; nil where the database itself does.
	lock func() (lock.SessionLocker, error)
}

// migrate brings the tables up to date.
func (s *store) migrate(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, migrationTimeout)
	defer cancel()
	if err := s.among(ctx, s.refuseNewer, again); err != nil {
		return err
	}
	// What others did is found done.
	up := func(ctx context.Context, p *goose.Provider) error { _, err := p.Up(ctx); return err }
	if err := s.among(ctx, up, func(error) bool { return true }); err != nil {
		return s.failed(fmt.Errorf("migrations: %w", err))
	}
	return s.among(ctx, s.refuseNewer, again) // one of a newer release may have been faster
}

// among runs a step of the migration. Where nothing keeps others from migrating at the same time, they may be in between:
// it is done over while it fails as it may then.
func (s *store) among(ctx context.Context, step func(context.Context, *goose.Provider) error, may func(error) bool) error {
	for attempt := 1; ; attempt++ {
		p, err := provider(s.db, s.dialect) // each makes its table of versions once, or fails to
		if err != nil {
			return err
		}
		err = step(ctx, p)
		if err == nil || s.dialect.lock != nil || !may(err) || attempt == maxAttempts || !pause(ctx, attempt) {
			return err
		}
	}
}

func provider(db *sql.DB, d dialect) (*goose.Provider, error) {
	files, err := fs.Sub(migrations, "migrations")
	if err != nil {
		return nil, err
	}
	options := []goose.ProviderOption{goose.WithDisableGlobalRegistry(true), goose.WithLogger(goose.NopLogger())}
	if d.lock != nil {
		locker, err := d.lock()
		if err != nil {
			return nil, fmt.Errorf("migrations: %w", err)
		}
		options = append(options, goose.WithSessionLocker(locker))
	}
	p, err := goose.NewProvider(d.goose, db, files, options...)
	if err != nil {
		return nil, fmt.Errorf("migrations: %w", err)
	}
	return p, nil
}

// refuseNewer refuses tables that this release does not know.
func (s *store) refuseNewer(ctx context.Context, p *goose.Provider) error {
	current, target, err := p.GetVersions(ctx)
	if err != nil {
		return s.failed(fmt.Errorf("migrations: %w", err))
	}
	if current > target {
		return fault.New(fault.Invalid, "schema version %d is newer than this release supports (%d)", current, target).
			WithHint("use the release that last migrated the database, or a newer one")
	}
	return nil
}
