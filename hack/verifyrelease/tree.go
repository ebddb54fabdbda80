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

// tree maps paths to the files of an archive or package.
type tree map[string]entry

// fromTar reads an archive. Files must be owned by root, since the builder's IDs are meaningless elsewhere.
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
		if h.Uid != 0 || h.Gid != 0 || (h.Uname != "" && h.Uname != "root") || (h.Gname != "" && h.Gname != "root") {
			return nil, fmt.Errorf("%s is owned by %d:%d %s:%s, not root", h.Name, h.Uid, h.Gid, h.Uname, h.Gname)
		}

		name := path.Clean(strings.TrimPrefix(h.Name, "/"))
		switch {
		case !fs.ValidPath(name):
			return nil, fmt.Errorf("%q escapes the archive", h.Name)
		case h.Typeflag == tar.TypeDir:
			continue
		case h.Typeflag != tar.TypeReg:
			return nil, fmt.Errorf("%s is not a regular file", name)
		}

		body, err := io.ReadAll(in)
		if err != nil {
			return nil, err
		}
		if _, twice := all[name]; twice {
			return nil, fmt.Errorf("%s is duplicated", name)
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
			return nil, fmt.Errorf("%q is not a regular file, or escapes the archive", f.Name)
		}
		if _, twice := all[f.Name]; twice {
			return nil, fmt.Errorf("%s is duplicated", f.Name)
		}
		r, err := f.Open()
		if err != nil {
			return nil, err
		}
		body, err := io.ReadAll(r) // the checksum is verified at EOF
		if err := errors.Join(err, r.Close()); err != nil {
			return nil, fmt.Errorf("%s: %w", f.Name, err)
		}
		all[f.Name] = entry{mode: f.Mode(), time: f.Modified, body: body}
	}
	return all, nil
}

// want describes an expected file.
type want struct {
	sum  digest
	mode fs.FileMode
}

// expectFiles adds files that are not executable, under a path prefix.
func expectFiles(all map[string]want, prefix string, files map[string]digest) {
	for name, d := range files {
		all[prefix+name] = want{d, 0o644}
	}
}

// checkTree reports missing, unexpected and mismatched files.
func (r *release) checkTree(where string, have tree, wanted map[string]want) {
	for name, w := range wanted {
		f, ok := have[name]
		if !ok {
			r.errorf("%s: %s is missing", where, name)
			continue
		}
		if is := sum(f.body); is != w.sum {
			r.errorf("%s: %s is not what was built: %s, not %s", where, name, is, w.sum)
		}
		if f.mode != w.mode {
			r.errorf("%s: %s has mode %v", where, name, f.mode)
		}
		if !f.time.Equal(r.time) {
			r.errorf("%s: %s has mtime %s, not the commit time", where, name, f.time.UTC())
		}
	}
	for name := range have {
		if _, ok := wanted[name]; !ok {
			r.errorf("%s: %s is unexpected", where, name)
		}
	}
}
