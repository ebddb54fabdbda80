package main

import (
	"bytes"
	"maps"
	"os"
	"path/filepath"
	"slices"
)

// page reads the settings page that was built for the binaries: its files, by path.
func page(source string) (map[string][]byte, error) {
	dir := filepath.Join(source, "web", "dist")
	all := map[string][]byte{}
	err := filepath.WalkDir(dir, func(path string, e os.DirEntry, err error) error {
		if err != nil || e.IsDir() || e.Name() == ".keep" {
			return err
		}
		name, err := filepath.Rel(dir, path)
		if err != nil {
			return err
		}
		all[filepath.ToSlash(name)], err = os.ReadFile(path)
		return err
	})
	return all, err
}

// shows finds files of the page that are not in a binary, in which they are as they are.
func (r *release) shows(where string, binary []byte) {
	if len(r.page["index.html"]) == 0 {
		r.finding("%s: the settings page was not built (make page)", where)
	}
	for _, name := range slices.Sorted(maps.Keys(r.page)) {
		if !bytes.Contains(binary, r.page[name]) {
			r.finding("%s: the binary has no %s of the settings page", where, name)
		}
	}
}
