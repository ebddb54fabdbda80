package lint

import (
	"slices"
	"strings"
	"text/template/parse"

	"go.yaml.in/yaml/v3"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/lazy"
)

// origin is a position in a template.
type origin struct {
	file string
	at   position
	// Field is set if the position is that of the requested field or a parent, not just of the object.
	field bool
}

// markers map rendered lines back to templates. A unique character is inserted in each template line; it follows the
// line through conditions, loops and includes, and is stripped from the output.
type markers struct{ origins []origin }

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
func (m *markers) lookup(r rune) (origin, bool) {
	n := -1
	switch {
	case r >= firstMark && r <= lastMark:
		n = int(r - firstMark)
	case r >= secondMark && r <= finalMark:
		n = int(r-secondMark) + lastMark - firstMark + 1
	}
	if n < 0 || n >= len(m.origins) {
		return origin{}, false
	}
	return m.origins[n], true
}

// markFiles returns the files with markers in their templates, or nil if there is nothing to mark. Marking named
// templates is optional because it breaks callers that parse their output.
func markFiles(files []chart.File, named bool) ([]chart.File, *markers) {
	m := &markers{}
	out := slices.Clone(files)
	for i, f := range out {
		if !isTemplate(f.Name) {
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

// isTemplate reports whether a file is a template of the chart or a subchart.
func isTemplate(file string) bool { return strings.Contains("/"+file, "/templates/") }

// lineStart matches a key, list item or flow mapping; lineMid matches the end of a computed key.
var (
	lineStart = lazy.Regexp(`^(?:-(?:[ \t]|\r?$)|["']?[A-Za-z0-9_./$-]+["']?[ \t]*:(?:[ \t]|\r?$)|\{)`)
	lineMid   = lazy.Regexp(`^[A-Za-z0-9_./-]*["']?[ \t]*:(?:[ \t]|\r?$)`)
)

// mark inserts markers into one template.
func (m *markers) mark(file, text string, named bool) string {
	var at []int
	for name, tree := range parseTemplate(text) {
		if name != mainTree && !named {
			continue
		}
		eachNode(tree.Root, func(n parse.Node) {
			if n, ok := n.(*parse.TextNode); ok {
				at = append(at, markable(text, int(n.Pos), len(n.Text), name == mainTree)...)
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
		m.origins = append(m.origins, origin{file: file, at: positionAt(text, i)})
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

// output is a template's rendered text with the origin of each line.
type output struct {
	text  string
	lines [][]placedMark // indexed by 0-based line
	docs  []*yaml.Node   // parsed on first use
}

// placedMark is a marker found before a 1-based column.
type placedMark struct {
	column int
	origin
}

// strip removes the markers from rendered text and records where they were.
func (m *markers) strip(text string) *output {
	out := &output{}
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
	out.text = b.String()
	return out
}

// at returns the origin of a rendered position, if its line has a marker.
func (t *output) at(line, column int) (origin, bool) {
	if line < 1 || line > len(t.lines) || len(t.lines[line-1]) == 0 {
		return origin{}, false
	}
	found := t.lines[line-1][0]
	for _, m := range t.lines[line-1] {
		if m.column <= column {
			found = m
		}
	}
	return found.origin, true
}

// above returns the origin of the nearest marked line at or above line.
func (t *output) above(line int) (origin, bool) {
	for ; line > 0; line-- {
		if o, ok := t.at(line, 0); ok {
			return o, true
		}
	}
	return origin{}, false
}
