package main

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/url"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"
)

const (
	queryTimeout = 3 * time.Second
	// migrateTimeout allows for a database that is still starting.
	migrateTimeout = time.Minute
	listLimit      = 100
)

var errNoDatabase = errors.New("DATABASE_URL is not a postgres:// address")

// Note is a row of the table notes.
type Note struct {
	ID        int64     `json:"id"`
	Text      string    `json:"text"`
	Author    string    `json:"author"`
	CreatedAt time.Time `json:"createdAt"`
	// Words is nil until the worker has counted them.
	Words *int `json:"words,omitempty"`
}

// Database stores notes in PostgreSQL. The methods of a nil Database return errNoDatabase.
type Database struct{ pool *pgxpool.Pool }

// openDatabase returns nil unless address is a PostgreSQL URL. It connects on first use, so that the addon serves its
// manifest while the database is down. Parse errors are dropped because they may quote the password.
func openDatabase(ctx context.Context, address string) *Database {
	u, err := url.Parse(address)
	if err != nil || (u.Scheme != "postgres" && u.Scheme != "postgresql") {
		return nil
	}
	pool, err := pgxpool.New(ctx, address)
	if err != nil {
		return nil
	}
	return &Database{pool: pool}
}

func (db *Database) close() {
	if db != nil {
		db.pool.Close()
	}
}

// migrate creates the table. It is safe to rerun.
func (db *Database) migrate(ctx context.Context, log *slog.Logger) error {
	if db == nil {
		return errNoDatabase
	}
	ctx, cancel := context.WithTimeout(ctx, migrateTimeout)
	defer cancel()
	for err := db.pool.Ping(ctx); err != nil; err = db.pool.Ping(ctx) {
		log.Warn("waiting for the database", "error", err)
		select {
		case <-time.After(time.Second):
		case <-ctx.Done():
			return fmt.Errorf("connect to the database: %w", err)
		}
	}
	_, err := db.pool.Exec(ctx, `CREATE TABLE IF NOT EXISTS notes (
		id         bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
		text       text NOT NULL,
		author     text NOT NULL,
		created_at timestamptz NOT NULL DEFAULT now(),
		words      integer
	)`)
	if err != nil {
		return fmt.Errorf("create the table notes: %w", err)
	}
	log.Info("the database is up to date")
	return nil
}

// query runs a statement that returns whole notes.
func (db *Database) query(ctx context.Context, statement string, args ...any) ([]Note, error) {
	if db == nil {
		return nil, errNoDatabase
	}
	ctx, cancel := context.WithTimeout(ctx, queryTimeout)
	defer cancel()
	rows, err := db.pool.Query(ctx, statement, args...)
	if err != nil {
		return nil, err
	}
	return pgx.CollectRows(rows, pgx.RowToStructByName[Note])
}

const noteColumns = "id, text, author, created_at, words"

// list returns the newest notes.
func (db *Database) list(ctx context.Context) ([]Note, error) {
	return db.query(ctx, "SELECT "+noteColumns+" FROM notes ORDER BY id DESC LIMIT $1", listLimit)
}

func (db *Database) add(ctx context.Context, text, author string) (Note, error) {
	added, err := db.query(ctx, "INSERT INTO notes (text, author) VALUES ($1, $2) RETURNING "+noteColumns, text, author)
	if err != nil {
		return Note{}, err
	}
	return added[0], nil
}

// countWords fills in the word count of new notes and returns them. Concurrent workers take different rows.
func (db *Database) countWords(ctx context.Context) ([]Note, error) {
	return db.query(ctx, `UPDATE notes SET words = (SELECT count(*) FROM regexp_matches(text, '\S+', 'g'))
		WHERE id IN (SELECT id FROM notes WHERE words IS NULL LIMIT $1 FOR UPDATE SKIP LOCKED) RETURNING `+noteColumns, listLimit)
}

// diagnose returns the setup state for a database error, and a summary that quotes nothing from the connection URL.
func diagnose(err error) (state, summary string) {
	const undefinedTable = "42P01"
	pgErr, fromServer := errors.AsType[*pgconn.PgError](err)
	switch {
	case err == nil:
		return stateReady, "connected"
	case errors.Is(err, errNoDatabase):
		return stateNeedsSetup, "no PostgreSQL database is connected"
	case fromServer && pgErr.Code == undefinedTable:
		return stateNeedsSetup, "the migration has not run yet"
	}
	return stateDegraded, "the database is unavailable"
}
