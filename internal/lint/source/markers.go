package source

import (
	"regexp"
	"slices"
	"strings"
	"text/template/parse"

	"go.yaml.in/yaml/v3"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/render"
)

// Origin is a position in a template.
type Origin struct {
	File string
	At   Position
	// Field is set if the position is that of the requested field or a parent, not just of the object.
	Field bool
}

// markers map rendered lines back to templates. A unique character is inserted in each template line; it follows the
// line through conditions, loops and includes, and is stripped from the output.
type markers struct{ origins []Origin }

// Markers come from the two Unicode private use planes, which charts do not use.
const (
	firstMark, lastMark   = 0xF0000, 0xFFFFD
	secondMark, finalMark = 0x100000, 0x10FFFD
	maxMarks              = lastMark - firstMark + 1 + finalMark - secondMark + 1
)

func markRune(n int) rune {
	if n > lastMark-firstMark {
		return rune(secondMark + n - (lastMark - firstMark + 1))
	}
	return rune(firstMark + n)
}

// lookup returns the origin of a marker.
func (m *markers) lookup(r rune) (Origin, bool) {
	n := -1
	switch {
	case r >= firstMark && r <= lastMark:
		n = int(r - firstMark)
	case r >= secondMark && r <= finalMark:
		n = int(r-secondMark) + lastMark - firstMark + 1
	}
	if n < 0 || n >= len(m.origins) {
		return Origin{}, false
	}
	return m.origins[n], true
}

// MarkFiles returns the files with markers in their templates, or nil if there is nothing to mark. Marking named
// templates is optional because it breaks callers that parse their output.
func MarkFiles(files []chart.File, named bool) ([]chart.File, *markers) {
	m := &markers{}
	out := slices.Clone(files)
	for i, f := range out {
		if !IsTemplate(f.Name) {
			continue
		}
		text := string(f.Data)
		if strings.ContainsFunc(text, func(r rune) bool { return r >= firstMark }) {
			continue
		}
		out[i].Data = []byte(m.mark(f.Name, text, named))
	}
	if len(m.origins) == 0 {
		return nil, nil
	}
	return out, m
}

// lineStart matches a key, list item or flow mapping; lineMid matches the end of a computed key.
var (
	lineStart = lazy.Regexp(`^(?:-(?:[ \t]|\r?$)|["']?[A-Za-z0-9_./$-]+["']?[ \t]*:(?:[ \t]|\r?$)|\{)`)
	lineMid   = lazy.Regexp(`^[A-Za-z0-9_./-]*["']?[ \t]*:(?:[ \t]|\r?$)`)
)

// mark inserts markers into one template.
func (m *markers) mark(file, text string, named bool) string {
	var at []int
	for name, tree := range ParseTemplate(text) {
		if name != MainTree && !named {
			continue
		}
		render.WalkTemplate(tree.Root, func(n parse.Node) {
			if n, ok := n.(*parse.TextNode); ok {
				at = append(at, markable(text, int(n.Pos), len(n.Text), name == MainTree)...)
			}
		})
	}
	slices.Sort(at)
	at = slices.Compact(at)
	var b strings.Builder
	last := 0
	for _, i := range at {
		if len(m.origins) == maxMarks {
			break
		}
		b.WriteString(text[last:i])
		b.WriteRune(markRune(len(m.origins)))
		m.origins = append(m.origins, Origin{File: file, At: PositionAt(text, i)})
		last = i
	}
	b.WriteString(text[last:])
	return b.String()
}

// markable returns the offsets to mark in a text node: every line if all is set, otherwise those that look like YAML.
func markable(text string, start, length int, all bool) []int {
	end := min(start+length, len(text))
	var out []int
	for at := start; at < end; {
		next := end
		if i := strings.IndexByte(text[at:end], '\n'); i >= 0 {
			next = at + i + 1
		}
		line := strings.TrimSuffix(text[at:next], "\n")
		begins := at == 0 || text[at-1] == '\n' || strings.HasSuffix(strings.TrimRight(text[:at], " \t\r\n"), "-}}")
		word := at + len(line) - len(strings.TrimLeft(line, " \t"))
		switch {
		case begins && word < next-1 && all, begins && lineStart().MatchString(strings.TrimLeft(line, " \t")):
			out = append(out, word)
		case !begins && lineMid().MatchString(line):
			out = append(out, at)
		}
		at = next
	}
	return out
}

// Output is a template's rendered text with the origin of each line.
type Output struct {
	Text  string
	lines [][]placedMark // indexed by 0-based line
	docs  []*yaml.Node   // parsed on first use
}

// placedMark is a marker in a rendered line, with the 1-based column of the character that follows it.
type placedMark struct {
	column int
	Origin
}

// Strip removes the markers from rendered text and records where they were.
func (m *markers) Strip(text string) *Output {
	out := &Output{}
	var b strings.Builder
	for line := range strings.Lines(text) {
		var found []placedMark
		column := 1
		for _, r := range line {
			if o, marked := m.lookup(r); marked {
				found = append(found, placedMark{column, o})
				continue
			}
			b.WriteRune(r)
			column++
		}
		out.lines = append(out.lines, found)
	}
	out.Text = b.String()
	return out
}

// at returns the origin of a rendered position, if its line has a marker.
func (t *Output) at(line, column int) (Origin, bool) {
	if line < 1 || line > len(t.lines) || len(t.lines[line-1]) == 0 {
		return Origin{}, false
	}
	found := t.lines[line-1][0]
	for _, m := range t.lines[line-1] {
		if m.column <= column {
			found = m
		}
	}
	return found.Origin, true
}

// Above returns the origin of the nearest marked line at or above line.
func (t *Output) Above(line int) (Origin, bool) {
	for ; line > 0; line-- {
		if o, ok := t.at(line, 0); ok {
			return o, true
		}
	}
	return Origin{}, false
}

// FieldOrigin returns the origin of a field, or of its nearest parent, in the object whose Kind/name matches.
func (c *Files) FieldOrigin(t *Output, path string, matches func(id string) bool) (Origin, bool) {
	if t.docs == nil {
		t.docs = documents(t.Text)
	}
	for _, doc := range t.docs {
		kind, name := child(doc, "kind"), child(child(doc, "metadata"), "name")
		if kind == nil || !matches(kind.Value+"/"+valueOf(name)) {
			continue
		}
		trail, key := descend(doc, path)
		trail = append([]*yaml.Node{keyOf(doc, "kind")}, trail...)
		for i, n := range slices.Backward(trail) {
			if o, ok := t.at(n.Line, n.Column); ok {
				if i == len(trail)-1 {
					o.At = c.columnOf(o, key)
				}
				o.Field = i > 0 || path == ""
				return o, true
			}
		}
	}
	return Origin{}, false
}

// columnOf refines an origin to the key's column, if the key occurs once in that line.
func (c *Files) columnOf(o Origin, key string) Position {
	lines := strings.Split(c.Text[o.File], "\n")
	if key == "" || o.At.Line > len(lines) {
		return o.At
	}
	written := regexp.MustCompile(`(?:^|[\s{,-])(["']?` + regexp.QuoteMeta(key) + `["']?)[ \t]*:`)
	if found := written.FindAllStringSubmatchIndex(lines[o.At.Line-1], 2); len(found) == 1 {
		return Position{o.At.Line, 1 + len([]rune(lines[o.At.Line-1][:found[0][2]]))}
	}
	return o.At
}
