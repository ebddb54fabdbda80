package main

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path"
	"strings"
	"time"
)

// entry is a file of an archive or a package.
type entry struct {
	mode fs.FileMode
	time time.Time
	body []byte
}

// tree is what an archive or a package holds, by path.
type tree map[string]entry

// fromTar reads an archive whose files must be root's: names and numbers of who built it are of no use elsewhere.
func fromTar(r io.Reader) (tree, error) {
	all := tree{}
	for in := tar.NewReader(r); ; {
		h, err := in.Next()
		if errors.Is(err, io.EOF) {
			return all, nil
		}
		if err != nil {
			return nil, err
		}
		if h.Uid != 0 || h.Gid != 0 || h.Uname != "" && h.Uname != "root" || h.Gname != "" && h.Gname != "root" {
			return nil, fmt.Errorf("%s is of %d:%d %s:%s, not of root", h.Name, h.Uid, h.Gid, h.Uname, h.Gname)
		}
		name := path.Clean(strings.TrimPrefix(h.Name, "/"))
		switch {
		case !fs.ValidPath(name):
			return nil, fmt.Errorf("%q leads out of the archive", h.Name)
		case h.Typeflag == tar.TypeDir:
			continue
		case h.Typeflag != tar.TypeReg:
			return nil, fmt.Errorf("%s is no plain file", name)
		}
		body, err := io.ReadAll(in)
		if err != nil {
			return nil, err
		}
		if _, twice := all[name]; twice {
			return nil, fmt.Errorf("%s is there twice", name)
		}
		all[name] = entry{mode: h.FileInfo().Mode(), time: h.ModTime, body: body}
	}
}

func fromZip(b []byte) (tree, error) {
	in, err := zip.NewReader(bytes.NewReader(b), int64(len(b)))
	if err != nil {
		return nil, err
	}
	all := tree{}
	for _, f := range in.File {
		if !fs.ValidPath(f.Name) || !f.Mode().IsRegular() {
			return nil, fmt.Errorf("%q is no plain file, or leads out of the archive", f.Name)
		}
		if _, twice := all[f.Name]; twice {
			return nil, fmt.Errorf("%s is there twice", f.Name)
		}
		r, err := f.Open()
		if err != nil {
			return nil, err
		}
		body, err := io.ReadAll(r) // to the end: only there the checksum is compared
		if err := errors.Join(err, r.Close()); err != nil {
			return nil, fmt.Errorf("%s: %w", f.Name, err)
		}
		all[f.Name] = entry{mode: f.Mode(), time: f.Modified, body: body}
	}
	return all, nil
}

// want is what a file has to be.
type want struct {
	sum  digest
	mode fs.FileMode
}

// holds finds what a tree lacks, what it has besides, and what is other than it should be.
func (r *release) holds(where string, have tree, wanted map[string]want) {
	for name, w := range wanted {
		f, ok := have[name]
		if !ok {
			r.finding("%s: %s is missing", where, name)
			continue
		}
		if is := sum(f.body); is != w.sum {
			r.finding("%s: %s is not what was built: %s, not %s", where, name, is, w.sum)
		}
		if f.mode != w.mode {
			r.finding("%s: %s has mode %v", where, name, f.mode)
		}
		if !f.time.Equal(r.time) {
			r.finding("%s: %s is of %s, not of the commit's time", where, name, f.time.UTC())
		}
	}
	for name := range have {
		if _, ok := wanted[name]; !ok {
			r.finding("%s: %s does not belong there", where, name)
		}
	}
}
