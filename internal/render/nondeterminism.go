package render

import (
	"slices"
	"strings"

	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/kube/manifest"
)

const (
	maxFields      = 20  // fields reported per object
	maxDifferences = 100 // messages in total
	maxShown       = 250 // characters of a path, name or file
)

// Variation is a reason why renders with the same values can differ.
type Variation struct {
	Cause Cause
	// Object, Path and Source are the Kind/name, the field and the template, as far as they are known.
	Object, Path, Source string
	// Message describes the variation without its source.
	Message string
}

// Cause classifies a Variation.
type Cause int

// The causes.
const (
	ContentDiffers  Cause = iota // a field or a name differs
	PresenceDiffers              // an object, or the whole output, is not always rendered
	ReadsClock                   // a template calls a clock function
)

func (v Variation) String() string {
	if v.Source == "" {
		return v.Message
	}
	return v.Message + " (" + v.Source + ")"
}

// IsAboutKey reports whether a variation is about a key of a Secret or ConfigMap.
func (v Variation) IsAboutKey(id manifest.ID, key string) bool {
	hasKey := func(section string) bool { return v.Path == fieldPath(section, key) }
	return v.Object == shown(id.String()) && slices.ContainsFunc([]string{"data", "stringData", "binaryData"}, hasKey)
}

// Differences compares two renders with the same values and returns a variation for each field that differs. They
// name the object, field and template, never a value. They omit random names and keys, so they are stable across calls.
func Differences(a, b manifest.Set) []Variation {
	d := &differences{}
	onlyB := slices.Clone(b)
	var onlyA manifest.Set
	for _, o := range a {
		id := o.ID()
		i := slices.IndexFunc(onlyB, func(other manifest.Object) bool { return other.ID() == id })
		if i < 0 {
			onlyA = append(onlyA, o)
			continue
		}
		d.object(o, onlyB[i])
		onlyB = slices.Delete(onlyB, i, i+1)
	}
	d.unmatched(onlyA, onlyB)
	d.unmatched(onlyB, onlyA)
	return d.messages
}

// differences collects unique messages.
type differences struct {
	messages []Variation
}

func (d *differences) add(message Variation) {
	if slices.Contains(d.messages, message) {
		return
	}
	switch {
	case len(d.messages) < maxDifferences:
		d.messages = append(d.messages, message)
	case len(d.messages) == maxDifferences:
		d.messages = append(d.messages, Variation{Message: "more output differs each time it is rendered"})
	}
}

func (d *differences) object(a, b manifest.Object) {
	fields := &fields{}
	manifest.Comparison{Join: fieldPath}.Walk(a.Tree, b.Tree, fields.visit)
	object := shown(a.ID().String())
	source := shown(a.Source)
	for _, path := range fields.paths {
		d.add(Variation{Object: object, Path: path, Source: source, Message: object + " " + path + " differs each time it is rendered"})
	}
	if fields.more {
		d.add(Variation{Object: object, Source: source, Message: object + ": more fields differ each time it is rendered"})
	}
}

// unmatched reports objects that only one render has. If the other render has an unmatched object of the same kind
// from the same file, the name is random.
func (d *differences) unmatched(only, others manifest.Set) {
	for _, o := range only {
		if slices.ContainsFunc(others, func(p manifest.Object) bool { return p.Source == o.Source && p.ID().Kind == o.ID().Kind }) {
			d.add(Variation{
				Source:  shown(o.Source),
				Message: shown(o.ID().Kind) + ": the name of an object differs each time it is rendered",
			})
		} else {
			object := shown(o.ID().String())
			d.add(Variation{
				Cause:   PresenceDiffers,
				Object:  object,
				Source:  shown(o.Source),
				Message: object + " is rendered only sometimes",
			})
		}
	}
}

// fields collects the deepest paths at which two trees differ.
type fields struct {
	paths []string
	more  bool
}

func (f *fields) add(path string) {
	path = display.TruncateRunes(path, maxShown)
	if slices.Contains(f.paths, path) { // truncated paths can repeat
		return
	}
	if len(f.paths) >= maxFields {
		f.more = true
		return
	}
	f.paths = append(f.paths, path)
}

func (f *fields) visit(field manifest.Field) bool {
	if field.Missing || f.more { // a missing key was added with its map
		return false
	}
	if !field.Same {
		f.add(field.Path)
		return false
	}
	onlyA, onlyB := field.UnsharedKeys()
	if len(onlyA) > 0 && len(onlyB) > 0 { // a random key
		f.add(strings.TrimPrefix(field.Path+".", ".") + "*")
		return true
	}
	for _, key := range append(onlyA, onlyB...) {
		f.add(fieldPath(field.Path, key))
	}
	return true
}

// fieldPath appends a key in the guardrails' notation: a.b for alphanumeric keys, a[x/y] for others.
func fieldPath(path, key string) string {
	isSpecial := func(r rune) bool { return (r < '0' || r > '9') && (r < 'A' || r > 'Z') && (r < 'a' || r > 'z') }
	switch {
	case key == "" || strings.ContainsFunc(key, isSpecial):
		return path + "[" + display.Name(key) + "]"
	case path == "":
		return key
	default:
		return path + "." + key
	}
}

// shown quotes and shortens a name for a message.
func shown(name string) string { return display.TruncateRunes(display.Name(name), maxShown) }
