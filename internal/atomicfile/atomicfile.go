// Package atomicfile replaces files as a whole, so that no reader meets half of one and no crash leaves half: what is new is written
// beside the file, and put in its place at the end.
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

// Pending is a file that is to take the place of another. Drop what is not committed.
type Pending struct {
	path string
	f    *os.File // nil: it is over
}

// tempInfix is in the names of files that are not in place yet, between the name and a number.
const tempInfix = ".tmp-"

// staleAfter is how old such a file is when whoever made it is gone: ended by a second signal, or with the machine.
const staleAfter = time.Minute

// Begin makes a file beside path, which only its owner can read, and removes what earlier ones that were ended left there.
func Begin(path string) (*Pending, error) {
	removeStale(path)
	f, err := os.CreateTemp(filepath.Dir(path), filepath.Base(path)+tempInfix+"*")
	if err != nil {
		return nil, err
	}
	return &Pending{path, f}, nil
}

// removeStale removes files of Begin's that nobody puts in place any more.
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

// Fill takes room on the disk that what is committed can have then.
func (p *Pending) Fill(size int64) error {
	_, err := p.f.Write(bytes.Repeat([]byte{' '}, int(size)))
	return errors.Join(err, p.f.Sync())
}

// Commit writes the file and puts it in place, with these permissions.
func (p *Pending) Commit(data []byte, mode fs.FileMode) error {
	err := p.commit(data, mode)
	if errors.Is(err, fs.ErrNotExist) { // it was slept over for so long that another one swept it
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

// Drop removes what was not put in place. Of nil there is nothing.
func (p *Pending) Drop() {
	if p == nil || p.f == nil {
		return
	}
	_ = p.f.Close() // Commit may have done so
	_ = os.Remove(p.f.Name())
	p.f = nil
}

// Write replaces a file.
func Write(path string, data []byte, mode fs.FileMode) error {
	p, err := Begin(path)
	if err != nil {
		return err
	}
	defer p.Drop()
	return p.Commit(data, mode)
}

// maxLinks is how many links one path may lead through.
const maxLinks = 40

var errLinks = errors.New("too many links lead there")

// End is where a path leads through links, also where nothing is there yet: what is replaced is the file, and not the link.
func End(path string) (string, error) {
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
			dir, err := filepath.EvalSymlinks(filepath.Dir(path)) // .. is of where the link really is
			if err != nil {
				return "", err
			}
			to = filepath.Join(dir, to)
		}
		path = to
	}
	return "", &fs.PathError{Op: "readlink", Path: path, Err: errLinks}
}
