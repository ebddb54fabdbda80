package store

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"zaentrum.io/zae/internal/base/async"
	"zaentrum.io/zae/internal/redact"
)

// sqlStore implements Store with SQL that works on both SQLite and PostgreSQL.
type sqlStore struct {
	db *sql.DB
	// name identifies the database in errors.
	name string
	// secrets are removed from errors.
	secrets redact.Redactor
	dialect dialect
	// awaitsSwitchover makes a call reconnect until its deadline, because a service replaces a drained primary within seconds.
	awaitsSwitchover bool
	// claim is the PVC that holds the database, if that is known.
	claim string
	// temporaryDir holds a temporary copy of an SQLite file. Close deletes it.
	temporaryDir string
	// diskFull is set by a write that finds the disk full, and cleared by CheckDisk.
	diskFull atomic.Bool

	mu        sync.Mutex
	lastAudit int64 // the last audit id that this process assigned
}

const (
	callTimeout = 15 * time.Second
	// maxAttempts limits retries after transaction conflicts.
	maxAttempts = 30
	// maxConnects limits retries after lost connections.
	maxConnects = 3
)

// Isolation levels are explicit, so that they do not depend on server defaults. SQLite is always serializable.
var (
	txSerializable = &sql.TxOptions{Isolation: sql.LevelSerializable}
	txDefault      = &sql.TxOptions{}
	txSnapshot     = &sql.TxOptions{Isolation: sql.LevelRepeatableRead, ReadOnly: true}
)

// querier is a database or a transaction on it.
type querier interface {
	QueryContext(ctx context.Context, query string, args ...any) (*sql.Rows, error)
	QueryRowContext(ctx context.Context, query string, args ...any) *sql.Row
	ExecContext(ctx context.Context, query string, args ...any) (sql.Result, error)
}

func (s *sqlStore) Ping(ctx context.Context) error {
	return s.query(ctx, func(ctx context.Context, q querier) error {
		var one int
		return q.QueryRowContext(ctx, "SELECT COUNT(*) FROM apps WHERE key = $1", "").Scan(&one)
	})
}

func (s *sqlStore) Close() error {
	err := s.db.Close()
	if s.temporaryDir != "" {
		err = errors.Join(err, os.RemoveAll(s.temporaryDir))
	}
	return err
}

// query runs do without a transaction.
func (s *sqlStore) query(ctx context.Context, do func(context.Context, querier) error) error {
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	return s.retry(ctx, func() (bool, error) { return true, do(ctx, s.db) })
}

// view runs do on a read-only snapshot.
func (s *sqlStore) view(ctx context.Context, do func(context.Context, querier) error) error {
	return s.transact(ctx, txSnapshot, do)
}

// update runs do in a serializable transaction. do may run again after a conflict or a lost connection.
func (s *sqlStore) update(ctx context.Context, do func(context.Context, querier) error) error {
	return s.transact(ctx, txSerializable, do)
}

// updateUnserialized is like update, but avoids serialization conflicts for rows that nothing else depends on.
func (s *sqlStore) updateUnserialized(ctx context.Context, do func(context.Context, querier) error) error {
	return s.transact(ctx, txDefault, do)
}

func (s *sqlStore) transact(ctx context.Context, options *sql.TxOptions, do func(context.Context, querier) error) error {
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	return s.retry(ctx, func() (bool, error) {
		tx, err := s.db.BeginTx(ctx, options)
		if err != nil {
			return true, err
		}
		if err := do(ctx, tx); err != nil {
			_ = tx.Rollback()
			return true, err
		}
		// If the connection is lost during Commit, a write's outcome is unknown.
		return options.ReadOnly, tx.Commit()
	})
}

// retry runs do until it succeeds or fails permanently. do reports whether it is safe to repeat after a lost
// connection.
func (s *sqlStore) retry(ctx context.Context, do func() (bool, error)) error {
	connects := 1
	for attempt := 1; ; attempt++ {
		safeToRetry, err := do()
		if err == nil {
			return nil
		}
		if ctx.Err() != nil {
			return s.classifyInterrupted(ctx, err)
		}
		again := isTxConflict(err) && attempt < maxAttempts
		needsNewConnection := isConnectionError(err) || IsReadOnly(err)
		if needsNewConnection && safeToRetry {
			again = s.awaitsSwitchover || connects < maxConnects
			connects++
		}
		if !again || !backoff(ctx, attempt) {
			return s.classify(err)
		}
	}
}

// backoff sleeps for a random, exponentially growing time, so that conflicting transactions retry at different times.
// It returns false if ctx is done.
func backoff(ctx context.Context, attempt int) bool {
	return async.Sleep(ctx, time.Duration(1+rand.IntN(10<<min(attempt, 6)))*time.Millisecond)
}

// exec runs one statement in a serializable transaction.
func (s *sqlStore) exec(ctx context.Context, query string, args ...any) error {
	return s.update(ctx, func(ctx context.Context, tx querier) error { return execAll(ctx, tx, stmt(query, args...)) })
}

// statement is SQL that returns no rows, with its arguments.
type statement struct {
	query string
	args  []any
}

func stmt(query string, args ...any) statement { return statement{query, args} }

// execAll runs statements in order, and stops at the first error.
func execAll(ctx context.Context, tx querier, statements ...statement) error {
	for _, s := range statements {
		if _, err := tx.ExecContext(ctx, s.query, s.args...); err != nil {
			return fmt.Errorf("database: %w", err)
		}
	}
	return nil
}
