// Package source parses a chart's files and maps values, inputs and rendered fields to positions in them.
package source

import (
	"path"
	"regexp"
	"strings"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/chart"
)

// Well-known chart files.
const (
	ChartFile  = "Chart.yaml"
	ValuesFile = "values.yaml"
	SchemaFile = "values.schema.json"
)

// Position is a 1-based line and column. The zero value means unknown.
type Position struct{ Line, Column int }

// PositionAt converts a byte offset to a position.
func PositionAt(text string, at int) Position {
	at = min(max(at, 0), len(text))
	start := strings.LastIndexByte(text[:at], '\n') + 1
	return Position{1 + strings.Count(text[:at], "\n"), 1 + len([]rune(text[start:at]))}
}

// Files finds positions in the files of a chart.
type Files struct {
	Text   map[string]string // by file name
	Schema *SchemaDoc

	subcharts []subchart
	yaml      map[string]*YAMLDoc
	matches   map[[2]string]Position
}

// NewFiles indexes the files of a chart.
func NewFiles(files []chart.File) *Files {
	c := &Files{Text: map[string]string{}, yaml: map[string]*YAMLDoc{}, matches: map[[2]string]Position{}}
	for _, f := range files {
		c.Text[f.Name] = string(f.Data)
	}
	c.Schema, c.subcharts = ParseSchema([]byte(strings.TrimPrefix(c.Text[SchemaFile], "\uFEFF"))), findSubcharts(c.Text, "", "")
	return c
}

// Document returns a parsed YAML file.
func (c *Files) Document(file string) *YAMLDoc {
	if c.yaml[file] == nil {
		c.yaml[file] = ParseYAML([]byte(c.Text[file]))
	}
	return c.yaml[file]
}

// LocateKey returns the position of a key in a YAML file, or of its nearest existing parent.
func (c *Files) LocateKey(file string, keys ...string) Position {
	return c.Document(file).Position(keys)
}

// FindUnique returns the position of the pattern's first group, if the pattern matches exactly once in the file.
func (c *Files) FindUnique(file, pattern string) Position {
	key := [2]string{file, pattern}
	at, ok := c.matches[key]
	if !ok {
		if found := regexp.MustCompile(pattern).FindAllStringSubmatchIndex(c.Text[file], 2); len(found) == 1 {
			at = PositionAt(c.Text[file], found[0][2])
		}
		c.matches[key] = at
	}
	return at
}

var lastKey = lazy.Regexp(`(?:([A-Za-z][A-Za-z0-9]*)(?:\[[0-9]+\])*|\[([^\]]+/[^\]]+)\])$`)

// LocateField guesses where a template writes a field: at the path's last key, if that occurs exactly once.
func (c *Files) LocateField(file, path string) Position {
	m := lastKey().FindStringSubmatch(path)
	if m == nil {
		return Position{}
	}
	return c.FindUnique(file, `(?m)^[ \t]*(?:- +)?(["']?`+regexp.QuoteMeta(m[1]+m[2])+`)["']?[ \t]*:`)
}

// IsLiteral reports whether name is a file name or appears verbatim in a template, and so is safe to print.
func (c *Files) IsLiteral(name string) bool {
	for file, text := range c.Text {
		if path.Base(file) == name || (IsTemplate(file) && strings.Contains(text, name)) {
			return true
		}
	}
	return false
}

// LocateInput returns the position of an input in the chart's schema.
func (c *Files) LocateInput(path string) Position {
	return c.Schema.Position(c.Schema.named(c.Schema.Root, path))
}

// Declaration finds an input in the chart's schema or in a subchart's. The node is nil if neither declares it.
func (c *Files) Declaration(path string) (file string, doc *SchemaDoc, n *JSONNode) {
	if n := c.Schema.named(c.Schema.Root, path); n != nil {
		return SchemaFile, c.Schema, n
	}
	key, rest, _ := strings.Cut(path, ".")
	file, _ = c.Resolve("charts/" + key + "/" + SchemaFile)
	doc = ParseSchema([]byte(c.Text[file]))
	return file, doc, doc.named(doc.Root, rest)
}

// LocateDefault finds a default in the values.yaml of the chart or a subchart, whichever defines the longer prefix of
// path.
func (c *Files) LocateDefault(path []string) (file string, at Position) {
	file = ValuesFile
	at, best := c.Document(file).find(path)
	for n := len(path) - 1; n > 0; n-- {
		sub, packed := c.Resolve("charts/" + strings.Join(path[:n], "/charts/") + "/" + ValuesFile)
		if packed || c.Text[sub] == "" {
			continue
		}
		if pos, depth := c.Document(sub).find(path[n:]); n+depth > best {
			file, at, best = sub, pos, n+depth
		}
	}
	return file, at
}
