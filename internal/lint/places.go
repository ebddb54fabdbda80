package lint

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/lazy"
)

// Files finds positions in the files of a chart.
type Files struct {
	text   map[string]string // by file name
	schema *schemaDoc

	subcharts []subchart
	yaml      map[string]*yamlDoc
	matches   map[[2]string]position
}

// NewFiles indexes the files of a chart.
func NewFiles(files []chart.File) *Files {
	c := &Files{text: map[string]string{}, yaml: map[string]*yamlDoc{}, matches: map[[2]string]position{}}
	for _, f := range files {
		c.text[f.Name] = string(f.Data)
	}
	c.schema, c.subcharts = parseSchema([]byte(strings.TrimPrefix(c.text[schemaFile], "\uFEFF"))), findSubcharts(c.text, "", "")
	return c
}

// document returns a parsed YAML file.
func (c *Files) document(file string) *yamlDoc {
	if c.yaml[file] == nil {
		c.yaml[file] = parseYAML([]byte(c.text[file]))
	}
	return c.yaml[file]
}

// locateKey returns the position of a key in a YAML file, or of its nearest existing parent.
func (c *Files) locateKey(file string, keys ...string) position {
	return c.document(file).position(keys)
}

// findUnique returns the position of the pattern's first group, if the pattern matches exactly once in the file.
func (c *Files) findUnique(file, pattern string) position {
	key := [2]string{file, pattern}
	at, ok := c.matches[key]
	if !ok {
		if found := regexp.MustCompile(pattern).FindAllStringSubmatchIndex(c.text[file], 2); len(found) == 1 {
			at = positionAt(c.text[file], found[0][2])
		}
		c.matches[key] = at
	}
	return at
}

// isLiteral reports whether name is a file name or appears verbatim in a template, and so is safe to print.
func (c *Files) isLiteral(name string) bool {
	for file, text := range c.text {
		if path.Base(file) == name || isTemplate(file) && strings.Contains(text, name) {
			return true
		}
	}
	return false
}

// chartRules maps chart-level guardrails to the Chart.yaml key that they check.
var chartRules = map[string][]string{
	"chart-api-version": {"apiVersion"},
	"chart-type":        {"type"},
	"chart-addon":       {"annotations", v1alpha1.ChartAnnotationAddon},
	"chart-primary":     {"annotations", v1alpha1.ChartAnnotationPrimary},
	"primary-service":   {"annotations", v1alpha1.ChartAnnotationPrimary},
}

// helmKeys maps the prefix of a helm lint message to the key that it is about.
var helmKeys = []struct{ begins, key string }{
	{"the chart", "name"},
	{"apiVersion", "apiVersion"},
	{"version", "version"},
	{"appVersion", "appVersion"},
	{"an entry of maintainers", "maintainers"},
	{"a maintainer", "maintainers"},
	{"an entry of sources", "sources"},
	{"icon", "icon"},
	{"type", "type"},
	{"dependencies", "dependencies"},
	{"two dependencies", "dependencies"},
	{"charts/", "dependencies"},
	{"an object's name", "name"},
	{"an object is of an API version", "apiVersion"},
	{"a workload has no selector", "spec"},
}

// helmWords start a helm lint message and also appear in the offending template.
var helmWords = []string{".Release.Time", "crd-install", "helm.sh/resource-policy"}

// locateHelmFinding guesses the position of a helm lint finding, which names only a file.
func (l *linter) locateHelmFinding(file, what string) position {
	text := l.text[file]
	for _, w := range helmWords {
		if i := strings.Index(text, w); strings.HasPrefix(what, w) && i >= 0 {
			return positionAt(text, i)
		}
	}
	for _, k := range helmKeys {
		switch {
		case !strings.HasPrefix(what, k.begins):
		case file == chartFile:
			return l.locateKey(file, k.key)
		default:
			return l.locateField(file, k.key)
		}
	}
	if strings.Contains(what, "starts with an indent") {
		if indent := firstIndent().FindStringIndex(text); indent != nil {
			return positionAt(text, indent[0])
		}
	}
	return position{}
}

var firstIndent = lazy.Regexp(`(?m)^[ \t]+\S`)

// templateError matches the renderer's template errors, whose columns are 0-based byte offsets.
var templateError = lazy.Regexp(`^template error (?:at|in) (.+?)(?::([0-9]+)(?::([0-9]+))?)?$`)

// renderFailure converts a render error to a finding.
func (l *linter) renderFailure(text string) Finding {
	f := Finding{Rule: "render-fails", Message: text}
	m := templateError().FindStringSubmatch(text)
	if m == nil {
		file, _, _ := strings.Cut(text, ": ")
		if resolved, _ := l.resolve(file); l.text[resolved] != "" {
			f.File = file
			return f.at(l.locateSwallowedError(resolved, text))
		}
		return f
	}
	f.File = strings.TrimPrefix(m[1], l.chart.Facts.Name+"/")
	f.Message = "template error in " + f.File
	if f.Line, _ = strconv.Atoi(m[2]); f.Line == 0 {
		return f
	}
	f.Message = fmt.Sprintf("template error at %s:%d", f.File, f.Line)
	if at, err := strconv.Atoi(m[3]); err == nil {
		f.Column = l.runeColumn(f.File, f.Line, at)
		f.Message += fmt.Sprintf(":%d", f.Column)
	}
	return f
}

// swallowedBy matches the renderer's error for functions that return their error as output.
var swallowedBy = lazy.Regexp(`: an error of ([A-Za-z0-9]+)(?:(?:, | or )([A-Za-z0-9]+))?(?: or ([A-Za-z0-9]+))? was rendered`)

// locateSwallowedError finds the call that rendered an error, if there is only one candidate.
func (l *linter) locateSwallowedError(file, text string) position {
	m := swallowedBy().FindStringSubmatch(text)
	if m == nil {
		return position{}
	}
	return l.findUnique(file, `\b(`+strings.Join(slices.DeleteFunc(m[1:], func(s string) bool { return s == "" }), "|")+`)\b`)
}

// runeColumn converts a byte offset in a line to a 1-based character column.
func (l *linter) runeColumn(file string, line, at int) int {
	file, _ = l.resolve(file)
	lines := strings.Split(l.text[file], "\n")
	if line > len(lines) || at > len(lines[line-1]) {
		return at + 1
	}
	return 1 + utf8.RuneCountInString(lines[line-1][:at])
}

// locateInput returns the position of an input in the chart's schema.
func (c *Files) locateInput(path string) position {
	return c.schema.position(c.schema.named(c.schema.root, path))
}

// declaration finds an input in the chart's schema or in a subchart's. The node is nil if neither declares it.
func (c *Files) declaration(path string) (file string, doc *schemaDoc, n *jsonNode) {
	if n := c.schema.named(c.schema.root, path); n != nil {
		return schemaFile, c.schema, n
	}
	key, rest, _ := strings.Cut(path, ".")
	file, _ = c.resolve("charts/" + key + "/" + schemaFile)
	doc = parseSchema([]byte(c.text[file]))
	return file, doc, doc.named(doc.root, rest)
}

// locateDefault finds a default in the values.yaml of the chart or a subchart, whichever has more of its path.
func (c *Files) locateDefault(path []string) (file string, at position) {
	file = valuesFile
	at, best := c.document(file).find(path)
	for n := len(path) - 1; n > 0; n-- {
		sub, packed := c.resolve("charts/" + strings.Join(path[:n], "/charts/") + "/" + valuesFile)
		if packed || c.text[sub] == "" {
			continue
		}
		if pos, depth := c.document(sub).find(path[n:]); n+depth > best {
			file, at, best = sub, pos, n+depth
		}
	}
	return file, at
}

// named finds a property by dotted path, even if property names contain dots.
func (s *schemaDoc) named(n *jsonNode, path string) *jsonNode {
	for _, at := range s.expand(n) {
		properties := at.fields["properties"]
		if properties == nil {
			continue
		}
		for _, name := range properties.keys {
			rest, begins := strings.CutPrefix(path, name)
			if !begins {
				continue
			}
			if rest == "" {
				return properties.fields[name]
			}
			if below, ok := strings.CutPrefix(rest, "."); ok {
				if found := s.named(properties.fields[name], below); found != nil {
					return found
				}
			}
		}
	}
	return nil
}

// Patterns for the subchart directory, file, and line or key in a load error.
var (
	loadFile = lazy.Regexp(`^chart: (?:([^: ]+): )?([A-Za-z0-9_.-]+\.(?:yaml|json|tgz)): (?:line ([0-9]+): )?`)
	loadKey  = lazy.Regexp(`chart\.metadata\.([A-Za-z]+)|: ([A-Za-z]+): `)
)

// locateLoadError sets a finding's position from the load error in its message.
func (l *linter) locateLoadError(one Finding) Finding {
	m := loadFile().FindStringSubmatch(one.Message)
	if m == nil {
		return one
	}
	one.File = path.Join(m[1], m[2])
	one.Line, _ = strconv.Atoi(m[3])
	files, err := chart.Files(l.src.Archive)
	i := slices.IndexFunc(files, func(f chart.File) bool { return f.Name == one.File })
	if err != nil || i < 0 || one.Line > 0 {
		return one
	}
	for _, key := range loadKey().FindAllStringSubmatch(one.Message, -1) {
		at := parseYAML(files[i].Data).position([]string{key[1] + key[2]})
		if at.line > 0 {
			one.Line, one.Column = at.line, at.column
		}
	}
	return one
}
