package main

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// digest is a SHA-256 in hex.
type digest string

func sum(b []byte) digest {
	s := sha256.Sum256(b)
	return digest(hex.EncodeToString(s[:]))
}

func digestOf(path string) (digest, error) {
	b, err := os.ReadFile(path)
	return sum(b), err
}

// readTree returns a value for each file under dir, by its slash-separated path. It omits the files named in skip.
func readTree[T any](dir string, read func(path string) (T, error), skip ...string) (map[string]T, error) {
	all := map[string]T{}
	err := fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() && !slices.Contains(skip, name) {
			all[name], err = read(filepath.Join(dir, name))
		}
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("%s: %w", dir, err)
	}
	return all, nil
}

// notPublished lists goreleaser's internal files.
var notPublished = []string{"artifacts.json", "config.yaml", "metadata.json"}

// checkFileList reports missing and unexpected files.
func (r *release) checkFileList() {
	entries, err := os.ReadDir(r.dir)
	if err != nil {
		r.errorf("%v", err)
		return
	}
	want := append(r.files(), "checksums.txt")
	for _, e := range entries {
		at := slices.Index(want, e.Name())
		switch {
		case at >= 0 && e.Type().IsRegular():
			want = slices.Delete(want, at, at+1)
		case !e.IsDir() && !slices.Contains(notPublished, e.Name()):
			r.errorf("%s is not part of a release", e.Name())
		}
	}
	for _, name := range want {
		r.errorf("%s is missing", name)
	}
}

// checkChecksums verifies that checksums.txt lists each published file once, with the right digest.
func (r *release) checkChecksums() {
	text, err := os.ReadFile(filepath.Join(r.dir, "checksums.txt"))
	if err != nil {
		return // reported by checkFileList
	}
	listed := map[string]bool{}
	for line := range strings.Lines(string(text)) {
		reported, name, ok := strings.Cut(strings.TrimSuffix(line, "\n"), "  ")
		if !ok || !slices.Contains(r.files(), name) || listed[name] {
			r.errorf("checksums.txt: %q is an unknown file or is duplicated", line)
			continue
		}
		listed[name] = true
		if is, err := digestOf(filepath.Join(r.dir, name)); err == nil && is != digest(reported) {
			r.errorf("checksums.txt: %s is listed with the wrong digest; the actual digest is %s", name, is)
		}
	}
	for _, name := range r.files() {
		if !listed[name] {
			r.errorf("checksums.txt does not list %s", name)
		}
	}
}

// checkReproducible compares the release with a second build.
func (r *release) checkReproducible(other string) {
	first, err := readTree(r.dir, digestOf, notPublished...)
	if err != nil {
		r.errorf("%v", err)
		return
	}
	second, err := readTree(other, digestOf, notPublished...)
	if err != nil {
		r.errorf("%v", err)
		return
	}
	if one, two := abs(r.dir), abs(other); one == two {
		r.errorf("%s is compared with itself", one)
	}
	for _, name := range slices.Sorted(maps.Keys(first)) {
		switch again, ok := second[name]; {
		case !ok:
			r.errorf("not reproducible: %s is missing from the second build", name)
		case again != first[name]:
			r.errorf("not reproducible: %s differs between builds", name)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(second)) {
		if _, ok := first[name]; !ok {
			r.errorf("not reproducible: %s exists only in the second build", name)
		}
	}
}

func abs(path string) string {
	p, err := filepath.EvalSymlinks(path)
	if err != nil {
		return path
	}
	if p, err = filepath.Abs(p); err != nil {
		return path
	}
	return p
}
