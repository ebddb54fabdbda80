package store

import (
	"context"
	"crypto/rand"
	"encoding/base64"
	"errors"

	"github.com/jackc/pgx/v5/pgconn"
	"modernc.org/sqlite"
	sqlite3 "modernc.org/sqlite/lib"

	"zaentrum.io/zae/internal/fault"
)

// SQLiteClaim is the PVC on which zae's chart puts the API server's SQLite file.
const SQLiteClaim = "zae-api-registry"

const (
	// probeID is not a hash, so it is not the ID of any request.
	probeID = "disk-probe"
	// probeBytes exceeds an ordinary write. A smaller one could fit in the space that a failed write has left in the
	// write-ahead log.
	probeBytes = 128 << 10
)

func isDiskFull(err error) bool {
	if dbErr, ok := errors.AsType[*pgconn.PgError](err); ok {
		return dbErr.Code == "53100"
	}
	dbErr, ok := errors.AsType[*sqlite.Error](err)
	isFull := ok && dbErr.Code()&0xff == sqlite3.SQLITE_FULL
	return isFull || isSharedMemoryFull(err)
}

// isSharedMemoryFull reports whether SQLite could not enlarge its -shm file, which is its first write after a start. It calls
// that an I/O error.
func isSharedMemoryFull(err error) bool {
	dbErr, ok := errors.AsType[*sqlite.Error](err)
	return ok && dbErr.Code() == sqlite3.SQLITE_IOERR_SHMSIZE
}

func (s *sqlStore) diskFullError() *fault.Fault {
	f := fault.New(fault.Database, "the disk of zae's database is full")
	if s.claim == "" {
		return f.WithHint("free space on the database's disk, or enlarge it")
	}
	return f.WithHint("free space on the disk of PVC %s, or enlarge that PVC", s.claim)
}

func (s *sqlStore) CheckDisk(ctx context.Context) error {
	if !s.diskFull.Load() {
		return nil
	}
	if err := s.probeDisk(ctx); err != nil {
		return s.diskFullError().WithCause(err)
	}
	s.diskFull.Store(false)
	return nil
}

// probeDisk stores and deletes an expired request, which needs no table of its own. If the row remains, the next request
// deletes it.
func (s *sqlStore) probeDisk(ctx context.Context) error {
	filler := make([]byte, probeBytes)
	_, _ = rand.Read(filler) // it never fails; PostgreSQL would compress anything else

	remove := stmt("DELETE FROM requests WHERE id = $1", probeID)
	insert := stmt(`INSERT INTO requests (id, fingerprint, attempt, suffix, busy_until, expires, answer)
		VALUES ($1, '', '', '', 0, 0, $2)`, probeID, base64.StdEncoding.EncodeToString(filler))
	err := s.update(ctx, func(ctx context.Context, tx querier) error { return execAll(ctx, tx, remove, insert) })
	if err != nil {
		return err
	}
	return s.exec(ctx, remove.query, remove.args...)
}
