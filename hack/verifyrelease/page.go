package main

import (
	"bytes"
	"maps"
	"os"
	"path/filepath"
	"slices"
)

// page returns the files of the built settings page by path.
func page(source string) (map[string][]byte, error) {
	return readTree(filepath.Join(source, "web", "dist"), os.ReadFile, ".keep")
}

// checkEmbeddedPage verifies that the binary contains every file of the page verbatim.
func (r *release) checkEmbeddedPage(where string, binary []byte) {
	if len(r.page["index.html"]) == 0 {
		r.errorf("%s: the settings page was not built (make page)", where)
	}
	for _, name := range slices.Sorted(maps.Keys(r.page)) {
		if !bytes.Contains(binary, r.page[name]) {
			r.errorf("%s: the binary does not embed the settings page file %s", where, name)
		}
	}
}
