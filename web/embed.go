// Package web embeds the built settings page.
//
// Vite builds the page into dist, which is not committed. A binary built without it serves a notice instead.
package web

import (
	"embed"
	"io/fs"
)

// dist contains only .keep if the page was not built.
//
//go:embed all:dist
var dist embed.FS

// Files returns the page's files, or false if the binary was built without them.
func Files() (fs.FS, bool) {
	files, err := fs.Sub(dist, "dist")
	if err != nil {
		return nil, false
	}
	if _, err := fs.Stat(files, "index.html"); err != nil {
		return nil, false
	}
	return files, true
}
