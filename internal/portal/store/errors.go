package store

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"io"
	"net"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5/pgconn"
	"modernc.org/sqlite"
	sqlite3 "modernc.org/sqlite/lib"

	"zaentrum.io/zae/internal/fault"
)

// driverError is a database error with passwords removed, for logging.
type driverError struct {
	text string
	err  error
}

func (f *driverError) Error() string { return f.text }
func (f *driverError) Unwrap() error { return f.err }

// Cause returns the driver's message behind a fault.Database, without passwords or row values, or "" for other errors.
func Cause(err error) string {
	if f, ok := errors.AsType[*driverError](err); ok {
		return f.text
	}
	return ""
}

// classify turns outages into fault.Database and scrubs other errors. Faults pass through unchanged. It remembers a full
// disk for CheckDisk.
func (s *sqlStore) classify(err error) error {
	if _, ok := errors.AsType[*fault.Fault](err); ok || err == nil {
		return err
	}
	dbErr := &driverError{text: s.secrets.Redact(describeError(err)), err: err}
	switch {
	case errors.Is(err, context.DeadlineExceeded), pgconn.Timeout(err):
		return fault.New(fault.Database, "zae's database timed out").WithCause(dbErr)
	case errors.Is(err, context.Canceled):
		return fault.New(fault.Database, "the request was cancelled before the database responded").WithCause(dbErr)
	case isDiskFull(err):
		s.diskFull.Store(true)
		return s.diskFullError().WithCause(dbErr)
	case IsReadOnly(err):
		return fault.New(fault.Database, "zae's database is read-only").
			WithHint("after a switchover, try again shortly; otherwise make its address lead to a primary that accepts writes").WithCause(dbErr)
	case isConnectionError(err):
		return fault.New(fault.Database, "zae's database is unreachable").WithCause(dbErr)
	case isPoolerError(err):
		return fault.New(fault.Database, "the database connection does not keep prepared statements").
			WithHint("PgBouncer's transaction mode is not supported; use pool_mode = session, or connect to PostgreSQL directly").WithCause(dbErr)
	case isUnavailable(err):
		return fault.New(fault.Database, "zae's database rejected the request").WithCause(dbErr)
	}
	return dbErr
}

// classifyInterrupted is classify for a call whose context is done. The call's own error may not say so: database/sql
// rolls the transaction back, and then returns only sql.ErrTxDone.
func (s *sqlStore) classifyInterrupted(ctx context.Context, err error) error {
	classified := s.classify(err)
	if fault.CodeOf(classified) != fault.Internal {
		return classified
	}
	return s.classify(errors.Join(ctx.Err(), err))
}

// describeError returns a one-line message. PostgreSQL's data and constraint errors quote values, so only their code is
// used.
func describeError(err error) string {
	if dbErr, ok := errors.AsType[*pgconn.PgError](err); ok {
		text := "PostgreSQL error " + dbErr.Code
		if class := sqlStateClass(dbErr); class != "22" && class != "23" {
			text += ": " + dbErr.Message
		}
		return text
	}
	return strings.Join(strings.Fields(err.Error()), " ")
}

func sqlStateClass(e *pgconn.PgError) string {
	if len(e.Code) != 5 {
		return ""
	}
	return e.Code[:2]
}

// IsReadOnly reports whether a call failed because the PostgreSQL server is a standby, or otherwise refuses all writes.
func IsReadOnly(err error) bool {
	if dbErr, ok := errors.AsType[*pgconn.PgError](err); ok && dbErr.Code == "25006" {
		return true
	}
	return errors.Is(err, pgconn.ErrReadOnlyConnection)
}

func isConnectionError(err error) bool {
	if _, ok := errors.AsType[*pgconn.ConnectError](err); ok {
		return true
	}
	if _, ok := errors.AsType[net.Error](err); ok {
		return true
	}
	if dbErr, ok := errors.AsType[*pgconn.PgError](err); ok {
		// Connection exception; server shutting down, crashed or starting; idle transaction timeout.
		return sqlStateClass(dbErr) == "08" || strings.HasPrefix(dbErr.Code, "57P") || dbErr.Code == "25P03"
	}
	lost := []error{driver.ErrBadConn, pgconn.ErrConnClosed, sql.ErrConnDone, io.EOF, io.ErrUnexpectedEOF, net.ErrClosed}
	return slices.ContainsFunc(lost, func(target error) bool { return errors.Is(err, target) })
}

// isPoolerError reports a duplicate or missing prepared statement, which means that a pooler switched to another server
// connection.
func isPoolerError(err error) bool {
	dbErr, ok := errors.AsType[*pgconn.PgError](err)
	return ok && (dbErr.Code == "42P05" || dbErr.Code == "26000")
}

// isUnavailable reports whether the database is reachable but cannot do the work, for example because it is busy.
func isUnavailable(err error) bool {
	if dbErr, ok := errors.AsType[*pgconn.PgError](err); ok {
		switch sqlStateClass(dbErr) {
		case "25", "28", "3D", "53", "54", "55", "57", "58", "XX": // read-only, refused, missing, full, busy, broken
			return true
		}
		return isTxConflict(err) || dbErr.Code == "42501"
	}
	if dbErr, ok := errors.AsType[*sqlite.Error](err); ok {
		switch dbErr.Code() & 0xff {
		case sqlite3.SQLITE_BUSY, sqlite3.SQLITE_LOCKED, sqlite3.SQLITE_IOERR, sqlite3.SQLITE_READONLY,
			sqlite3.SQLITE_CANTOPEN, sqlite3.SQLITE_CORRUPT, sqlite3.SQLITE_NOTADB, sqlite3.SQLITE_PERM, sqlite3.SQLITE_NOMEM:
			return true
		}
	}
	return false
}

// isTxConflict reports whether a concurrent transaction caused err: a serialization failure, deadlock, busy timeout or
// duplicate key. These can be retried.
func isTxConflict(err error) bool {
	if dbErr, ok := errors.AsType[*sqlite.Error](err); ok {
		return dbErr.Code()&0xff == sqlite3.SQLITE_BUSY ||
			dbErr.Code() == sqlite3.SQLITE_CONSTRAINT_PRIMARYKEY || dbErr.Code() == sqlite3.SQLITE_CONSTRAINT_UNIQUE
	}
	dbErr, ok := errors.AsType[*pgconn.PgError](err)
	return ok && (dbErr.Code == "40001" || dbErr.Code == "40P01" || dbErr.Code == "23505")
}
