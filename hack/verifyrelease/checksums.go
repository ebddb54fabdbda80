package main

import (
	"crypto/sha256"
	"encoding/hex"
	"io"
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
	f, err := os.Open(path)
	if err != nil {
		return "", err
	}
	defer f.Close()
	h := sha256.New()
	if _, err := io.Copy(h, f); err != nil {
		return "", err
	}
	return digest(hex.EncodeToString(h.Sum(nil))), nil
}

// digests are those of the files in a directory, by name.
func digests(dir string) (map[string]digest, error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	all := map[string]digest{}
	for _, e := range entries {
		if all[e.Name()], err = digestOf(filepath.Join(dir, e.Name())); err != nil {
			return nil, err
		}
	}
	return all, nil
}

// notPublished is what goreleaser keeps for itself, by name.
var notPublished = []string{"artifacts.json", "config.yaml", "metadata.json"}

// names finds files that should be there and are not, and the reverse.
func (r *release) names() {
	entries, err := os.ReadDir(r.dir)
	if err != nil {
		r.finding("%v", err)
		return
	}
	want := append(r.files(), "checksums.txt")
	for _, e := range entries {
		at := slices.Index(want, e.Name())
		switch {
		case at >= 0 && e.Type().IsRegular():
			want = slices.Delete(want, at, at+1)
		case !e.IsDir() && !slices.Contains(notPublished, e.Name()):
			r.finding("%s is no part of a release", e.Name())
		}
	}
	for _, name := range want {
		r.finding("%s is missing", name)
	}
}

// checksums holds checksums.txt against the files: each that is published is listed once, and as it is.
func (r *release) checksums() {
	text, err := os.ReadFile(filepath.Join(r.dir, "checksums.txt"))
	if err != nil {
		return // names has said so
	}
	listed := map[string]bool{}
	for line := range strings.Lines(string(text)) {
		told, name, ok := strings.Cut(strings.TrimSuffix(line, "\n"), "  ")
		if !ok || !slices.Contains(r.files(), name) || listed[name] {
			r.finding("checksums.txt: %q is not of a file that is published, or is there twice", line)
			continue
		}
		listed[name] = true
		if is, err := digestOf(filepath.Join(r.dir, name)); err == nil && is != digest(told) {
			r.finding("checksums.txt: %s is %s", name, is) // names has said so when there is none
		}
	}
	for _, name := range r.files() {
		if !listed[name] {
			r.finding("checksums.txt does not list %s", name)
		}
	}
}

// same compares with another making of the same: what is published, and the binaries.
func (r *release) same(other string) {
	first, err := everyFile(r.dir)
	if err != nil {
		r.finding("%v", err)
		return
	}
	second, err := everyFile(other)
	if err != nil {
		r.finding("%v", err)
		return
	}
	if one, two := abs(r.dir), abs(other); one == two {
		r.finding("%s is compared with itself", one)
	}
	for _, name := range slices.Sorted(maps.Keys(first)) {
		switch again, ok := second[name]; {
		case !ok:
			r.finding("not reproducible: %s was not made the second time", name)
		case again != first[name]:
			r.finding("not reproducible: %s has other bytes the second time", name)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(second)) {
		if _, ok := first[name]; !ok {
			r.finding("not reproducible: %s was made only the second time", name)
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

// everyFile has the digests of the files below a directory, but of what goreleaser keeps for itself.
func everyFile(dir string) (map[string]digest, error) {
	all := map[string]digest{}
	err := filepath.WalkDir(dir, func(path string, e os.DirEntry, err error) error {
		if err != nil || e.IsDir() {
			return err
		}
		name, err := filepath.Rel(dir, path)
		if err != nil || slices.Contains(notPublished, name) {
			return err
		}
		all[name], err = digestOf(path)
		return err
	})
	return all, err
}
