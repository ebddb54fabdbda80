package store

import (
	"database/sql"
	"fmt"
	"net/url"
	"os"

	"github.com/pressly/goose/v3"
	_ "modernc.org/sqlite" // registers the driver

	"zaentrum.io/zae/internal/fault"
)

// InMemory is the path of a temporary database that is discarded on Close.
const InMemory = ":memory:"

// maxReaders is the connection pool size. SQLite allows only one writer regardless.
const maxReaders = 4

const busyTimeout = "busy_timeout(5000)"

func openSQLite(path string) (*sqlStore, error) {
	// Immediate transactions make writers queue up instead of failing halfway. Writes are rare, so full sync is cheap.
	query := url.Values{
		"_txlock": {"immediate"},
		"_pragma": {
			busyTimeout, "journal_mode(WAL)", "foreign_keys(1)", "synchronous(FULL)",
		},
	}

	if path != InMemory {
		// Create the file as private. SQLite copies its mode to the WAL and shared memory files.
		f, err := os.OpenFile(path, os.O_CREATE|os.O_RDWR, 0o600)
		if err == nil {
			err = f.Close()
		}
		if err != nil {
			return nil, fault.New(fault.Database, "database: %s", err).WithCause(err)
		}
	}
	return connectSQLite(path, query)
}

func connectSQLite(path string, query url.Values) (*sqlStore, error) {
	connections := maxReaders
	if path == InMemory {
		connections = 1 // each connection would get a separate database
	}

	dsn := "file:" + (&url.URL{Path: path}).EscapedPath() + "?" + query.Encode()
	db, err := sql.Open("sqlite", dsn)
	if err != nil {
		return nil, fmt.Errorf("database %s: %w", path, err)
	}
	db.SetMaxOpenConns(connections)
	db.SetMaxIdleConns(connections)
	return &sqlStore{db: db, name: path, dialect: dialect{goose: goose.DialectSQLite3}}, nil
}
