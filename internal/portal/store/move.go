package store

import (
	"context"
	"database/sql"
	"slices"

	"github.com/pressly/goose/v3"

	"zaentrum.io/zae/internal/fault"
)

// Move copies all of an SQLite database, including its credentials, to the PostgreSQL database of a service, and returns the
// number of rows. The source must not be in use. Each step is one transaction, and at most one database can be served:
//
//	step      source    target    served
//	          unmarked  empty     source
//	stage     unmarked  staged    source
//	retire    retired   staged    neither
//	activate  retired   active    target
//
// After an interruption, Move starts over unless the source is retired.
func Move(ctx context.Context, from, to, serviceUID string) (int, error) {
	m, err := openMove(ctx, from, to, serviceUID)
	if err != nil {
		return 0, err
	}
	defer m.close()
	steps, err := m.remainingSteps(ctx)
	if err != nil {
		return 0, err
	}
	for _, step := range steps {
		if err := step(ctx); err != nil {
			return 0, err
		}
	}
	return m.rows, nil
}

type move struct {
	source, target *sqlStore
	serviceUID     string
	rows           int
}

func openMove(ctx context.Context, from, to, serviceUID string) (*move, error) {
	source, err := openExisting(ctx, from, readWrite)
	if err != nil {
		return nil, err
	}
	target, err := connectService(ctx, to)
	if err != nil {
		_ = source.Close()
		return nil, err
	}
	return &move{source: source, target: target, serviceUID: serviceUID}, nil
}

func (m *move) close() {
	_ = m.source.Close() // every step has been committed or rolled back
	_ = m.target.Close()
}

type moveStep func(context.Context) error

func (m *move) remainingSteps(ctx context.Context) ([]moveStep, error) {
	if err := m.lockSource(ctx); err != nil {
		return nil, err
	}
	found, err := m.source.readMark(ctx, m.source.db)
	if err != nil {
		return nil, m.source.startupError(err)
	}
	if found.state != retired {
		return []moveStep{m.prepareTarget, m.stage, m.retire, m.activate}, nil
	}
	if found.serviceUID != m.serviceUID {
		return nil, fault.New(fault.Refused, "database %s was already moved to another service", m.source.name)
	}
	return []moveStep{m.activate}, nil
}

// lockSource excludes every other process until the source is closed, so that no write can follow the copy.
func (m *move) lockSource(ctx context.Context) error {
	if m.source.dialect.goose != goose.DialectSQLite3 {
		return fault.New(fault.Usage, "only an SQLite database can be moved")
	}
	m.source.db.SetMaxOpenConns(1)
	_, err := m.source.db.ExecContext(ctx, "PRAGMA locking_mode = EXCLUSIVE; BEGIN EXCLUSIVE; COMMIT")
	if isTxConflict(err) {
		return fault.New(fault.Refused, "database %s is in use by an API server or a backup", m.source.name)
	}
	return m.source.startupError(err)
}

// prepareTarget creates zae's tables, unless the database belongs to another application.
func (m *move) prepareTarget(ctx context.Context) error {
	const query = "SELECT tablename FROM pg_tables WHERE schemaname NOT IN ('pg_catalog', 'information_schema') ORDER BY tablename"
	names, err := m.target.rowsOf(ctx, query, func(r *sql.Rows) (name string, err error) {
		err = r.Scan(&name)
		return name, err
	})
	if err != nil {
		return m.target.startupError(err)
	}
	var own []string
	if slices.Contains(names, versionTable) {
		own = slices.Concat(movedTables, changeTables, []string{versionTable, markTable})
	}
	for _, name := range names {
		if !slices.Contains(own, name) {
			return m.target.notEmpty("the table " + name)
		}
	}
	return m.target.startupError(m.target.migrate(ctx))
}

func (m *move) stage(ctx context.Context) (err error) {
	m.rows, err = copyRows(ctx, m.source, m.target, movedTables, func(tx querier) error {
		found, err := m.target.lockMark(ctx, tx)
		if err != nil {
			return err
		}
		if found.state == staged { // it has never been served
			if err := clearTables(ctx, tx, movedTables); err != nil {
				return err
			}
		}
		return writeMark(ctx, tx, mark{staged, m.serviceUID})
	})
	return err
}

func (m *move) retire(ctx context.Context) error {
	err := m.source.update(ctx, func(ctx context.Context, tx querier) error {
		if err := writeMark(ctx, tx, mark{retired, m.serviceUID}); err != nil {
			return err
		}
		return execAll(ctx, tx, stmt("INSERT INTO "+versionTable+" (version_id, is_applied) VALUES ($1, TRUE)", retiredVersion))
	})
	return m.source.startupError(err)
}

func (m *move) activate(ctx context.Context) error {
	err := m.target.updateUnserialized(ctx, func(ctx context.Context, tx querier) error {
		found, err := m.target.lockMark(ctx, tx)
		if err != nil {
			return err
		}
		if found.serviceUID != m.serviceUID {
			return fault.New(fault.Refused, "it no longer has the data that was moved to it")
		}
		return writeMark(ctx, tx, mark{active, m.serviceUID})
	})
	return m.target.startupError(err)
}

func clearTables(ctx context.Context, tx querier, names []string) error {
	for _, table := range slices.Backward(names) {
		if _, err := tx.ExecContext(ctx, "DELETE FROM "+table); err != nil {
			return err
		}
	}
	return nil
}
