package lint

import (
	"fmt"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/render"
)

// sink is a field that receives a string input.
type sink struct {
	slot    slot
	text    string // the probe string
	file    string // the template that renders the object
	line    int    // 0-based, in the rendered output
	object  string
	path    string
	whole   bool // the field contains nothing but the input
	encoded bool // the field must be base64
}

func (o sink) same(other sink) bool {
	return o.slot == other.slot && o.file == other.file && o.line == other.line
}

// maxSinks limits the fields reported for one template.
const maxSinks = 200

// corruptedSinks returns the fields in which a probe string changes value or type, or breaks the YAML.
func corruptedSinks(before render.Text, after string, slots []slot, others map[string]string) []sink {
	lines, current := strings.Split(before.Text, "\n"), strings.Split(after, "\n")
	holds := func(line string) []slot {
		return slices.DeleteFunc(slices.Clone(slots), func(s slot) bool { return others[s.text] == "" || !strings.Contains(line, s.text) })
	}

	pairs := align(lines, current, func(line string) int {
		at := -1
		for _, s := range holds(line) {
			if i := strings.Index(line, s.text); at < 0 || i < at {
				at = i
			}
		}
		return at
	})

	var out []sink
	for i, line := range lines {
		in := holds(line)
		if len(in) == 0 || pairs[i] == nil || len(out) == maxSinks {
			continue
		}

		start, end := documentRange(lines, i)
		m := newProbedLine(lines[start:end], i-start, pairs[i], in, others)
		for n, s := range in {
			o := sink{slot: s, text: others[s.text], file: before.File, line: i}
			if o.corrupted(m, n) {
				out = append(out, o)
			}
		}
	}

	return out
}

// documentRange returns the half-open line range of the YAML document that contains line i.
func documentRange(lines []string, i int) (start, end int) {
	for start = i; start > 0 && !strings.HasPrefix(lines[start-1], "---"); start-- {
	}
	for end = i + 1; end < len(lines) && !strings.HasPrefix(lines[end], "---"); end++ {
	}
	return start, end
}

// maxResync is how many lines align searches ahead for a match.
const maxResync = 30

// align matches the lines of two renders, before and after. It maps each original line that contains an input to the
// lines that replaced it, where that is unambiguous. The changes function returns the input's offset in a line, or -1.
func align(before, after []string, changes func(string) int) map[int][]string {
	holds := func(line string) bool { return changes(line) >= 0 }
	sameStart := func(a, b string) bool {
		start := lineKey().FindString(a)
		return strings.HasPrefix(b, start[:min(len(start), changes(a))])
	}
	out := map[int][]string{}
	j := 0
	for i := 0; i < len(before) && j < len(after); i++ {
		if !holds(before[i]) {
			switch {
			case before[i] == after[j]:
				j++
			case i+1 < len(before) && j+1 < len(after) && !holds(before[i+1]) && before[i+1] == after[j+1]:
				j++ // a line derived from the input, such as a checksum
			default:
				k := slices.Index(after[j:min(j+maxResync, len(after))], before[i])
				if k >= 0 && strings.TrimSpace(before[i]) != "" {
					j += k + 1
				}
			}

			continue
		}

		next := len(after)
		for k := j + 1; k < min(j+maxResync, len(after)); k++ {
			if i+1 < len(before) && (before[i+1] == after[k] || (holds(before[i+1]) && sameStart(before[i+1], after[k]))) {
				next = k
				break
			}
		}

		if next == len(after) && i+1 < len(before) && len(after)-j > 2 { // no match, and not at the end
			continue
		}
		if sameStart(before[i], after[j]) {
			out[i] = after[j:next]
		}

		j = next
	}

	return out
}

// lineKey matches the key or list marker that starts a line.
var lineKey = lazy.Regexp(`^[ \t]*(?:- +)*(?:["']?[A-Za-z0-9_./$-]+["']?:)?`)

// probedLine is a document in which one line was rendered with probe strings.
type probedLine struct {
	toOriginal, toProbe *strings.Replacer // replace marks with the original and the probe strings
	marks               []string
	fields              []objectLeaf // parsed with marks in place of the inputs
	probed              []objectLeaf // parsed with the probed line
	valid               bool         // the probed document parses
	line                string       // the probed line
}

func newProbedLine(lines []string, at int, current []string, in []slot, others map[string]string) *probedLine {
	m := &probedLine{line: strings.Join(current, "\n")}
	var old, updated, mark []string
	for n, s := range in {
		one := fmt.Sprintf("Zq%02dd9c8b7a6f5e4d3c2b1aYw", n)
		m.marks = append(m.marks, one)
		old, updated, mark = append(old, one, s.text), append(updated, one, others[s.text]), append(mark, s.text, one)
	}
	m.toOriginal, m.toProbe = strings.NewReplacer(old...), strings.NewReplacer(updated...)
	m.fields, _ = parseLeaves(slices.Concat(lines[:at], []string{strings.NewReplacer(mark...).Replace(lines[at])}, lines[at+1:]))
	m.probed, m.valid = parseLeaves(slices.Concat(lines[:at], current, lines[at+1:]))
	return m
}

// corrupted sets o to the field that receives the nth input and reports whether the probe string is damaged there.
func (o *sink) corrupted(m *probedLine, n int) bool {
	mark := m.marks[n]
	i := slices.IndexFunc(m.fields, func(f objectLeaf) bool { return strings.Contains(f.text, mark) })
	if i < 0 {
		return false // for example, in a comment
	}
	old := m.fields[i]
	o.object, o.path, o.whole = m.toOriginal.Replace(old.object), m.toOriginal.Replace(old.path), old.text == mark
	if o.encoded = old.data && strings.HasPrefix(old.path, "data") && strings.Trim(o.text, base64Letters) != ""; o.encoded {
		return true
	}
	if slices.ContainsFunc(strings.Split(o.text, "\n"), func(line string) bool { return !strings.Contains(m.line, line) }) {
		return false // the template transforms or escapes it
	}
	want := m.toProbe.Replace(old.text)
	if !m.valid || m.toProbe.Replace(old.path) != old.path || (old.key && len(want) < minSecretLength) { // short keys are not among the leaves
		return !m.valid
	}
	return !slices.ContainsFunc(m.probed, func(f objectLeaf) bool {
		return f.index == old.index && f.path == old.path && f.key == old.key && !f.nonString && f.text == want
	})
}

const base64Letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/="

// objectLeaf is a leaf and the object that it belongs to.
type objectLeaf struct {
	leaf
	index  int // of the object in the document
	object string
}

// parseLeaves returns the leaves of a rendered document, or false if it does not parse.
func parseLeaves(lines []string) ([]objectLeaf, bool) {
	docs, err := manifest.DecodeRendered(strings.Join(lines, "\n"))
	if err != nil {
		return nil, false
	}

	var out []objectLeaf
	index := 0
	var add func(v any, depth int)
	add = func(v any, depth int) {
		tree, ok := v.(map[string]any)
		if !ok {
			return
		}

		if items, isList := tree["items"].([]any); isList && tree["kind"] == "List" && depth < 10 {
			for _, item := range items {
				add(item, depth+1)
			}
			return
		}

		o := manifest.Object{Tree: tree}
		for _, leaf := range leaves(o) {
			out = append(out, objectLeaf{leaf, index, o.ID().String()})
		}

		index++
	}

	for _, doc := range docs {
		add(doc, 0)
	}
	return out, true
}
