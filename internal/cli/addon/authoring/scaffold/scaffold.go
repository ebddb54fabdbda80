// Package scaffold embeds the starter charts for zae addon init. They pass the guardrails and helm lint; their only
// plan warning is that the image has no digest.
package scaffold

import (
	"embed"
	"io/fs"
	"strings"
	"text/template"
)

//go:embed all:chart all:application
var charts embed.FS

// namePlaceholder is replaced by the addon's name. It is always quoted in YAML, since a name can look like a boolean.
const namePlaceholder = "@NAME@"

// File is one file of the chart.
type File struct {
	Name string // slash-separated, relative to the chart
	Text string
}

// Files returns the sample chart's files, sorted by name. name must be a valid addon name.
func Files(name string) ([]File, error) {
	return expand("chart", func(text string) (string, error) { return strings.ReplaceAll(text, namePlaceholder, name), nil })
}

// Application describes an existing container image. The caller validates the fields.
type Application struct {
	Name, Image string
	Port, User  int
	Data        string // the directory to persist, if any
	Postgres    bool
	Callback    string // for OpenID Connect, if any
}

// Repository returns the image without its tag and digest.
func (a Application) Repository() string {
	name, _, _ := strings.Cut(a.Image, "@")
	if colon := strings.LastIndex(name, ":"); colon > strings.LastIndex(name, "/") {
		return name[:colon]
	}
	return name
}

// Tag returns the image's tag, followed by its digest if it has one.
func (a Application) Tag() string {
	rest, tagged := strings.CutPrefix(strings.TrimPrefix(a.Image, a.Repository()), ":")
	if tagged {
		return rest
	}
	return "latest" + rest
}

// Files returns the files of a chart that runs the application, sorted by name.
func (a Application) Files() ([]File, error) {
	return expand("application", func(text string) (string, error) {
		parsed, err := template.New("").Delims("[[", "]]").Parse(text)
		if err != nil {
			return "", err
		}
		var out strings.Builder
		err = parsed.Execute(&out, a)
		return out.String(), err
	})
}

// expand fills in each file of an embedded chart.
func expand(dir string, fill func(string) (string, error)) ([]File, error) {
	root, err := fs.Sub(charts, dir)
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
		filled, err := fill(string(text))
		out = append(out, File{file, filled})
		return err
	})
	return out, err
}
