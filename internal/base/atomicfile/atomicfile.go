// Package atomicfile replaces files by renaming a temporary file, so that readers never see a partial write, even after
// a crash.
package atomicfile

import (
	"bytes"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"
)

// Pending is a temporary file that replaces its target on Commit. Always defer Drop.
type Pending struct {
	path string
	f    *os.File // nil once committed or dropped
}

const tempInfix = ".tmp-"

// staleAfter is the age at which a temporary file is assumed to be left over from a killed process.
const staleAfter = time.Minute

// Begin creates a temporary file next to path with mode 0600, and removes stale ones.
func Begin(path string) (*Pending, error) {
	removeStale(path)
	f, err := os.CreateTemp(filepath.Dir(path), filepath.Base(path)+tempInfix+"*")
	if err != nil {
		return nil, err
	}
	return &Pending{path, f}, nil
}

func removeStale(path string) {
	list, err := os.ReadDir(filepath.Dir(path))
	if err != nil {
		return
	}
	for _, entry := range list {
		number, ours := strings.CutPrefix(entry.Name(), filepath.Base(path)+tempInfix)
		if !ours || number == "" || strings.Trim(number, "0123456789") != "" || !entry.Type().IsRegular() {
			continue
		}
		if info, err := entry.Info(); err == nil && time.Since(info.ModTime()) > staleAfter {
			_ = os.Remove(filepath.Join(filepath.Dir(path), entry.Name()))
		}
	}
}

// Reserve reserves size bytes of disk space for Commit.
func (p *Pending) Reserve(size int64) error {
	_, err := p.f.Write(bytes.Repeat([]byte{' '}, int(size)))
	return errors.Join(err, p.f.Sync())
}

// Commit writes data and renames the file to its target.
func (p *Pending) Commit(data []byte, mode fs.FileMode) error {
	err := p.commit(data, mode)
	if errors.Is(err, fs.ErrNotExist) { // another process removed the file as stale
		again, berr := Begin(p.path)
		if berr != nil {
			return berr
		}
		defer again.Drop()
		return again.commit(data, mode)
	}
	return err
}

func (p *Pending) commit(data []byte, mode fs.FileMode) error {
	_, err := p.f.WriteAt(data, 0)
	if err := errors.Join(err, p.f.Truncate(int64(len(data))), p.f.Chmod(mode), p.f.Sync(), p.f.Close()); err != nil {
		return err
	}
	if err := os.Rename(p.f.Name(), p.path); err != nil {
		return err
	}
	p.f = nil
	return nil
}

// Drop removes the temporary file unless it was committed. p may be nil.
func (p *Pending) Drop() {
	if p == nil || p.f == nil {
		return
	}
	_ = p.f.Close() // Commit may have closed it already
	_ = os.Remove(p.f.Name())
	p.f = nil
}

// Write replaces a file atomically.
func Write(path string, data []byte, mode fs.FileMode) error {
	p, err := Begin(path)
	if err != nil {
		return err
	}
	defer p.Drop()
	return p.Commit(data, mode)
}

const maxLinks = 40

var errLinks = errors.New("too many levels of symbolic links")

// Resolve follows symlinks to their target, which need not exist, so that a write replaces the file and not the link.
func Resolve(path string) (string, error) {
	for range maxLinks {
		info, err := os.Lstat(path)
		if errors.Is(err, fs.ErrNotExist) {
			return path, nil
		}
		if err != nil {
			return "", err
		}
		if info.Mode()&fs.ModeSymlink == 0 {
			return path, nil
		}
		to, err := os.Readlink(path)
		if err != nil {
			return "", err
		}
		if !filepath.IsAbs(to) {
			dir, err := filepath.EvalSymlinks(filepath.Dir(path)) // ".." is relative to the link's real directory
			if err != nil {
				return "", err
			}
			to = filepath.Join(dir, to)
		}
		path = to
	}
	return "", &fs.PathError{Op: "readlink", Path: path, Err: errLinks}
}

// SameFile reports whether two paths lead to the same existing file.
func SameFile(a, b string) bool {
	first, err := os.Stat(a)
	if err != nil {
		return false
	}
	second, err := os.Stat(b)
	return err == nil && os.SameFile(first, second)
}
