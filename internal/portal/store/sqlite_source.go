package store

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"io"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"syscall"

	"modernc.org/sqlite"
	sqlite3 "modernc.org/sqlite/lib"

	"zaentrum.io/zae/internal/fault"
)

// SQLite keeps these files beside a database while any process has it open. They also remain after a crash.
const (
	walSuffix = "-wal"
	shmSuffix = "-shm"
)

// openSQLiteSource opens a file that is only read, with or without write access to it.
//
// SQLite cannot lock a database whose -wal and -shm files it can neither open nor create. Its "immutable" option would read
// that without locks, and ignore the -wal file. But even a file on a read-only mount can change, so it is copied instead.
func openSQLiteSource(ctx context.Context, path string) (*sqlStore, error) {
	s, err := openWritableSQLite(ctx, path)
	if !isWriteDenied(err) {
		return s, err
	}

	file, err := filepath.EvalSymlinks(path) // as SQLite does to find the other files
	if err != nil {
		return nil, unreadableError(path, err)
	}
	if mayBeOpen(file) {
		return connectSQLite(path, url.Values{"mode": {"ro"}, "_pragma": {busyTimeout}})
	}
	return openTemporaryCopy(path, file)
}

// openWritableSQLite also connects, because only then does SQLite create its other files.
func openWritableSQLite(ctx context.Context, path string) (*sqlStore, error) {
	s, err := openSQLite(path)
	if err != nil {
		return nil, err
	}
	if err := s.db.PingContext(ctx); err != nil {
		_ = s.Close()
		return nil, s.startupError(err)
	}
	return s, nil
}

func isWriteDenied(err error) bool {
	if dbErr, ok := errors.AsType[*sqlite.Error](err); ok {
		code := dbErr.Code() & 0xff
		return code == sqlite3.SQLITE_READONLY || code == sqlite3.SQLITE_CANTOPEN
	}
	return errors.Is(err, fs.ErrPermission) || errors.Is(err, syscall.EROFS)
}

// mayBeOpen reports whether a database has the files that a process needs to use it.
func mayBeOpen(file string) bool {
	_, walErr := os.Stat(file + walSuffix)
	_, shmErr := os.Stat(file + shmSuffix)
	return walErr == nil && shmErr == nil
}

// openTemporaryCopy opens a private copy of a closed database, which Close deletes. Errors call the database name.
func openTemporaryCopy(name, file string) (_ *sqlStore, err error) {
	dir, err := os.MkdirTemp("", "zae-database-")
	if err != nil {
		return nil, fault.New(fault.Database, "database %s is read-only, and needs a temporary copy: %s", name, err).
			WithHint("set TMPDIR to a writable directory").WithCause(err)
	}
	defer func() {
		if err != nil {
			_ = os.RemoveAll(dir)
		}
	}()

	copied := filepath.Join(dir, "source.db")
	digest, err := readDatabaseFiles(file, func(suffix string, content io.Reader) error {
		return writePrivateFile(copied+suffix, content)
	})
	if err != nil {
		return nil, unreadableError(name, err)
	}
	if err := checkUnchanged(name, file, digest); err != nil {
		return nil, err
	}

	s, err := openSQLite(copied)
	if err != nil {
		return nil, err
	}
	s.name = name
	s.temporaryDir = dir
	return s, nil
}

// checkUnchanged proves that an earlier read of a database was consistent: no process has the database open now, and its
// content is still the same.
func checkUnchanged(name, file string, digest []byte) error {
	opened := mayBeOpen(file)
	current, err := readDatabaseFiles(file, func(_ string, content io.Reader) error {
		_, err := io.Copy(io.Discard, content)
		return err
	})
	if err != nil {
		return unreadableError(name, err)
	}
	if opened || !bytes.Equal(current, digest) {
		return fault.New(fault.Conflict, "database %s was opened or changed while it was read", name).
			WithHint("run the copy again")
	}
	return nil
}

// readDatabaseFiles passes a database and its -wal file, if it has one, to consume. It returns a digest of both.
func readDatabaseFiles(file string, consume func(suffix string, content io.Reader) error) ([]byte, error) {
	digest := sha256.New()
	for _, suffix := range []string{"", walSuffix} {
		f, err := os.Open(file + suffix)
		if suffix == walSuffix && errors.Is(err, fs.ErrNotExist) {
			break
		}
		if err != nil {
			return nil, err
		}
		err = consume(suffix, io.TeeReader(f, digest))
		_ = f.Close() // it was only read
		if err != nil {
			return nil, err
		}
	}
	return digest.Sum(nil), nil
}

func writePrivateFile(path string, content io.Reader) error {
	f, err := os.OpenFile(path, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	_, err = io.Copy(f, content)
	return errors.Join(err, f.Close())
}

func unreadableError(name string, err error) error {
	return fault.New(fault.Database, "cannot copy database %s: %s", name, err).WithCause(err)
}
