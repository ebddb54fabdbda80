// Package scaffold embeds the starter chart for zae addon init. The chart passes the guardrails and helm lint; its only
// plan warning is that the image has no digest.
package scaffold

import (
	"embed"
	"io/fs"
	"strings"
)

//go:embed all:chart
var chart embed.FS

// namePlaceholder is replaced by the addon's name. It is always quoted in YAML, since a name can look like a boolean.
const namePlaceholder = "@NAME@"

// File is one file of the chart.
type File struct {
	Name string // slash-separated, relative to the chart
	Text string
}

// Files returns the chart's files, sorted by name. name must be a valid addon name.
func Files(name string) ([]File, error) {
	root, err := fs.Sub(chart, "chart")
	if err != nil {
		return nil, err
	}
	var out []File
	err = fs.WalkDir(root, ".", func(file string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		text, err := fs.ReadFile(root, file)
		if err != nil {
			return err
		}
		out = append(out, File{file, strings.ReplaceAll(string(text), namePlaceholder, name)})
		return nil
	})
	return out, err
}
