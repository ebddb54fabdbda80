package lint

import (
	"cmp"
	"context"
	"errors"
	"io"
	"maps"
	"regexp"
	"slices"
	"sort"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/lazy"
	"zaentrum.io/zae/internal/worker"
)

// maxLocateRenders limits the renders spent on locating findings.
const maxLocateRenders = 8

// locateFindings maps findings about rendered output to template lines by rendering again with markers.
func (l *linter) locateFindings(ctx context.Context) error {
	left := maxLocateRenders
	for _, named := range []bool{true, false} {
		batches := l.unlocated()
		batches = batches[:min(len(batches), left)]
		if len(batches) == 0 {
			break
		}
		left -= len(batches)
		files, m := markFiles(l.files, named)
		marked, err := chart.Repack(l.name(), files)
		if m == nil || err != nil {
			break // nothing to mark, or the markers exceed a size limit
		}
		for _, b := range batches {
			result, err := l.opts.Worker.Render(ctx, marked, b.job)
			if overrunOf(err) != "" {
				continue
			}
			if err != nil {
				return err
			}
			for _, text := range result.Texts {
				output := m.strip(text.Text)
				for _, e := range b.entries {
					if e.template == text.File {
						l.locateEntry(e, output)
					}
				}
			}
		}
	}
	return nil
}

// locateBatch is a render and the findings that it reproduces.
type locateBatch struct {
	job     worker.Job
	entries []*entry
}

// unlocated groups the findings that still need a position by render, largest group first.
func (l *linter) unlocated() []*locateBatch {
	var out []*locateBatch
	byKey := map[string]*locateBatch{}
	for _, e := range l.findings.list {
		if e.located || e.Object == "" && !isOutputError(e.Message) || !isTemplate(e.template) {
			continue
		}
		index, platform := e.scenarios[0], l.platform
		if index == onAltPlatform {
			platform = altPlatform()
		}
		if index < 0 || index == 0 && e.Object != "" {
			index = l.baseline
		}
		set := l.space.values(l.scenarios[index])
		if e.values != nil {
			set = *e.values
		}
		job := set.job(l.name(), platform)
		job.Texts = true
		key := job.Namespace + set.key()
		if byKey[key] == nil {
			byKey[key] = &locateBatch{job: job}
			out = append(out, byKey[key])
		}
		byKey[key].entries = append(byKey[key].entries, e)
	}
	slices.SortStableFunc(out, func(a, b *locateBatch) int { return len(b.entries) - len(a.entries) })
	return out
}

// notAnObject ends the renderer's error for a document that is not a mapping.
const notAnObject = ": a document that is not an object"

// invalidYAML ends the renderer's error for output that does not parse.
const invalidYAML = ": not valid YAML"

// isOutputError reports whether a message is about a template's rendered text.
func isOutputError(message string) bool {
	return outputLine().MatchString(message) || strings.HasSuffix(message, notAnObject) || strings.HasSuffix(message, invalidYAML)
}

// brokenLine returns the first line at which text stops being valid YAML, or 0 if it is valid.
func brokenLine(text string) int {
	lines := strings.SplitAfter(text, "\n")
	broken := func(n int) bool {
		d := yaml.NewDecoder(strings.NewReader(strings.Join(lines[:n], "")))
		for {
			var doc yaml.Node
			if err := d.Decode(&doc); err != nil {
				return !errors.Is(err, io.EOF)
			}
		}
	}
	if !broken(len(lines)) {
		return 0
	}
	n := sort.Search(len(lines), broken)
	// A multi-line string or flow collection is invalid until it is closed.
	for ahead := n; ahead < min(n+maxLookahead, len(lines)); ahead++ {
		if !broken(ahead) {
			n = ahead + 1
		}
	}
	return n
}

// maxLookahead is how many lines to search for the end of a multi-line value.
const maxLookahead = 100

// firstNonObject returns the line of the first document that is not a mapping.
func firstNonObject(text string) int {
	for _, doc := range documents(text) {
		if doc.Kind != yaml.MappingNode && doc.Tag != "!!null" {
			return doc.Line
		}
	}
	return 0
}

var (
	outputLine = lazy.Regexp(`: line ([0-9]+) of its output: `)
	firstSet   = lazy.Regexp(`, first set on line ([0-9]+)`)
)

// firstSetIn translates the line in a duplicate-key error from the output to the template.
func firstSetIn(t *output, text, file string) string {
	n, _ := strconv.Atoi(firstSet().FindStringSubmatch(text)[1])
	if o, ok := t.above(n); ok && o.file == file {
		return ", first set on line " + strconv.Itoa(o.at.line)
	}
	return ", first set above"
}

// locateEntry sets a finding's position from the marked output of its template.
func (l *linter) locateEntry(f *entry, t *output) {
	var o origin
	var found bool
	if line := outputLine().FindStringSubmatch(f.Message); line != nil || strings.HasSuffix(f.Message, invalidYAML) {
		if line == nil { // the parser reported no line
			line = []string{": ", ""}
		}
		n, _ := strconv.Atoi(line[1])
		if strings.HasSuffix(f.Message, invalidYAML) { // the parser reports the start of the enclosing block
			n = cmp.Or(brokenLine(t.text), n)
		}
		if o, found = t.above(n); found {
			f.Message = strings.Replace(f.Message, line[0], ": rendered output: ", 1)
			f.Message = firstSet().ReplaceAllStringFunc(f.Message, func(text string) string { return firstSetIn(t, text, o.file) })
		}
	} else if strings.HasSuffix(f.Message, notAnObject) {
		o, found = t.above(firstNonObject(t.text))
	} else {
		o, found = l.fieldOrigin(t, f.Path, func(id string) bool { return sanitize(id) == f.Object })
		found = found && (o.field || f.Line == 0)
	}
	if found {
		f.located, f.File, f.Line, f.Column = true, o.file, o.at.line, o.at.column
	}
}

// fieldOrigin returns the origin of a field, or of its nearest parent, in the object whose Kind/name matches.
func (c *Files) fieldOrigin(t *output, path string, matches func(id string) bool) (origin, bool) {
	if t.docs == nil {
		t.docs = documents(t.text)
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
					o.at = c.columnOf(o, key)
				}
				o.field = i > 0 || path == ""
				return o, true
			}
		}
	}
	return origin{}, false
}

// columnOf refines an origin to the key's column, if the key occurs once in that line.
func (c *Files) columnOf(o origin, key string) position {
	lines := strings.Split(c.text[o.file], "\n")
	if key == "" || o.at.line > len(lines) {
		return o.at
	}
	written := regexp.MustCompile(`(?:^|[\s{,-])(["']?` + regexp.QuoteMeta(key) + `["']?)[ \t]*:`)
	if found := written.FindAllStringSubmatchIndex(lines[o.at.line-1], 2); len(found) == 1 {
		return position{o.at.line, 1 + len([]rune(lines[o.at.line-1][:found[0][2]]))}
	}
	return o.at
}

// maxDocuments limits the objects parsed from one template, including List items.
const maxDocuments = 2000

// documents parses the objects in rendered text, expanding Lists, up to the first syntax error.
func documents(text string) []*yaml.Node {
	var out []*yaml.Node
	left := maxDocuments
	d := yaml.NewDecoder(strings.NewReader(text))
	for left > 0 {
		var n yaml.Node
		if d.Decode(&n) != nil {
			break
		}
		if len(n.Content) > 0 {
			out = appendObjects(out, n.Content[0], &left)
		}
	}
	return out
}

// appendObjects appends an object or the items of a List. The limit also stops Lists that contain themselves.
func appendObjects(out []*yaml.Node, n *yaml.Node, left *int) []*yaml.Node {
	if *left--; *left < 0 {
		return out
	}
	items := child(n, "items")
	if valueOf(child(n, "kind")) != "List" || items == nil {
		return append(out, n)
	}
	for _, item := range items.Content {
		out = appendObjects(out, item, left)
	}
	return out
}

// entries returns the keys and values of a mapping node, and nothing for other nodes.
func entries(n *yaml.Node) map[*yaml.Node]*yaml.Node {
	if n != nil && n.Kind == yaml.AliasNode {
		n = n.Alias
	}
	out := map[*yaml.Node]*yaml.Node{}
	if n == nil || n.Kind != yaml.MappingNode {
		return out
	}
	for i := 0; i+1 < len(n.Content); i += 2 {
		out[n.Content[i]] = n.Content[i+1]
	}
	return out
}

func keyOf(n *yaml.Node, name string) *yaml.Node {
	for key := range entries(n) {
		if key.Value == name {
			return key
		}
	}
	return nil
}

func child(n *yaml.Node, name string) *yaml.Node { return entries(n)[keyOf(n, name)] }

func valueOf(n *yaml.Node) string {
	if n == nil {
		return ""
	}
	return n.Value
}

// descend follows a field path as far as it exists. It returns the key and item nodes on the way, and the last key.
func descend(n *yaml.Node, path string) (trail []*yaml.Node, key string) {
	for path != "" {
		var at, next *yaml.Node
		var rest string
		if n.Kind == yaml.AliasNode {
			n = n.Alias
		}
		if n.Kind == yaml.SequenceNode {
			inside, after, ok := strings.Cut(strings.TrimPrefix(path, "["), "]")
			i, err := strconv.Atoi(inside)
			if !ok || err != nil || i < 0 || i >= len(n.Content) {
				return trail, key
			}
			at, next, rest, key = n.Content[i], n.Content[i], after, ""
		} else {
			// Prefer the longest key, since one can be a prefix of another.
			all := entries(n)
			for _, k := range slices.SortedFunc(maps.Keys(all), func(a, b *yaml.Node) int { return len(b.Value) - len(a.Value) }) {
				if after, ok := cutKey(path, k.Value); ok {
					at, next, rest, key = k, all[k], after, k.Value
					break
				}
			}
		}
		if at == nil {
			return trail, key
		}
		trail, n, path = append(trail, at), next, rest
	}
	return trail, key
}

// cutKey removes key from the start of path.
func cutKey(path, key string) (rest string, ok bool) {
	if rest, ok = strings.CutPrefix(path, "["+key+"]"); ok {
		return rest, true
	}
	rest, ok = strings.CutPrefix(strings.TrimPrefix(path, "."), key)
	return rest, ok && key != "" && (rest == "" || rest[0] == '.' || rest[0] == '[')
}
