package store

import (
	"context"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/pressly/goose/v3"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/test/postgrestest"
)

// each runs a test with an empty database of each kind.
func each(t *testing.T, test func(t *testing.T, where string)) {
	t.Helper()
	t.Run("sqlite", func(t *testing.T) { test(t, filepath.Join(t.TempDir(), "registry.db")) })
	t.Run("postgres", func(t *testing.T) { test(t, postgrestest.URL(t)) })
}

func TestMigrate_RejectsNewerSchema(t *testing.T) {
	each(t, func(t *testing.T, where string) {
		s, err := Open(t.Context(), where)
		if err != nil {
			t.Fatal(err)
		}
		db := s.(*sqlStore).db
		if _, err := db.ExecContext(t.Context(), "INSERT INTO zae_schema_version (version_id, is_applied) VALUES (9000, $1)", true); err != nil {
			t.Fatal(err)
		}
		if _, err := db.ExecContext(t.Context(), "DROP TABLE registration_errors"); err != nil {
			t.Fatal(err)
		}
		if err := s.Close(); err != nil {
			t.Fatal(err)
		}
		if s, err = Open(t.Context(), where); err == nil {
			_ = s.Close()
			t.Fatal("opened")
		}
		if fault.CodeOf(err) != fault.Invalid || !strings.Contains(err.Error(), "schema version 9000 is newer than this release supports ") ||
			!strings.Contains(fault.From(err).Hint, "use the release that last migrated") || strings.Contains(err.Error(), postgrestest.Password) {
			t.Errorf("got %v", err)
		}
		// The dropped table was not recreated.
		raw, err := open(where, readWrite)
		if err != nil {
			t.Fatal(err)
		}
		defer func() { _ = raw.Close() }()
		if _, err := raw.db.ExecContext(t.Context(), "SELECT 1 FROM registration_errors"); err == nil {
			t.Error("the tables were changed")
		}
	})
}

func TestMigrate_DownAndUp(t *testing.T) {
	each(t, func(t *testing.T, where string) {
		s, err := open(where, readWrite)
		if err != nil {
			t.Fatal(err)
		}
		defer func() { _ = s.Close() }()
		for range 2 {
			if err := s.migrate(t.Context()); err != nil {
				t.Fatal(err)
			}
			p, err := provider(s.db, s.dialect)
			if err != nil {
				t.Fatal(err)
			}
			if _, err := p.DownTo(t.Context(), 0); err != nil {
				t.Fatal(err)
			}
			for _, table := range []string{"addons", "apps", "tiles", "slots", "components", "registration_errors"} {
				if _, err := s.db.ExecContext(t.Context(), "SELECT 1 FROM "+table); err == nil {
					t.Errorf("%s is left", table)
				}
			}
		}
	})
}

func TestMigrate_Concurrently(t *testing.T) {
	each(t, func(t *testing.T, where string) {
		var group sync.WaitGroup
		for range 8 {
			group.Go(func() {
				s, err := Open(t.Context(), where)
				if err != nil {
					t.Error(err)
					return
				}
				defer func() { _ = s.Close() }()
				if _, err := s.Addons(t.Context()); err != nil {
					t.Error(err)
				}
			})
		}
		group.Wait()
		s, err := open(where, readWrite)
		if err != nil {
			t.Fatal(err)
		}
		defer func() { _ = s.Close() }()
		p, err := provider(s.db, s.dialect)
		if err != nil {
			t.Fatal(err)
		}
		var applied int
		row := s.db.QueryRowContext(t.Context(), "SELECT COUNT(*) FROM zae_schema_version WHERE version_id > 0")
		if err := row.Scan(&applied); err != nil || applied != len(p.ListSources()) {
			t.Errorf("%d migrations of %d were applied, %v", applied, len(p.ListSources()), err)
		}
	})
}

func TestMigrate_RetriesWhileLocked(t *testing.T) {
	path := filepath.Join(t.TempDir(), "registry.db")
	var stores [2]*sqlStore
	for i := range stores {
		var err error
		if stores[i], err = open(path, readWrite); err != nil {
			t.Fatal(err)
		}
		defer func() { _ = stores[i].Close() }()
	}
	s := stores[0]
	s.db.SetMaxOpenConns(1)
	if _, err := s.db.ExecContext(t.Context(), "PRAGMA busy_timeout = 0"); err != nil { // otherwise SQLite waits for seconds
		t.Fatal(err)
	}
	other, err := stores[1].db.BeginTx(t.Context(), nil)
	if err != nil {
		t.Fatal(err)
	}
	met := 0
	err = s.migrationStep(t.Context(), func(ctx context.Context, p *goose.Provider) error {
		err := s.rejectNewerSchema(ctx, p)
		if err != nil {
			met++
			_ = other.Rollback() // release the lock after the first conflict
		}
		return err
	}, isTxConflict)
	if err != nil || met == 0 {
		t.Errorf("got %v after %d conflicts", err, met)
	}
}

func TestOpen_ConnectionSettings(t *testing.T) {
	s, err := open(filepath.Join(t.TempDir(), "registry.db"), readWrite)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = s.Close() }()
	for pragma, want := range map[string]string{"journal_mode": "wal", "foreign_keys": "1", "busy_timeout": "5000", "synchronous": "2"} {
		var got string
		if err := s.db.QueryRowContext(t.Context(), "PRAGMA "+pragma).Scan(&got); err != nil || got != want {
			t.Errorf("%s is %q, %v", pragma, got, err)
		}
	}
	pg, err := open(postgrestest.URL(t), readWrite)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = pg.Close() }()
	for setting, want := range map[string]string{"application_name": "zae-api", "idle_in_transaction_session_timeout": "30s"} {
		var got string
		if err := pg.db.QueryRowContext(t.Context(), "SHOW "+setting).Scan(&got); err != nil || got != want {
			t.Errorf("%s is %q, %v", setting, got, err)
		}
	}
}
