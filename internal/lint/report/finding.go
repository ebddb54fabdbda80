package report

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/lint/rules"
	"zaentrum.io/zae/internal/lint/source"
)

// Finding is one violation of a rule. Except in Cause, it never quotes template text, and quotes a value only if the
// schema lists it.
type Finding struct {
	Rule     string         `json:"rule"`
	Severity rules.Severity `json:"severity"`
	File     string         `json:"file"`             // relative to the chart
	Line     int            `json:"line,omitempty"`   // 1-based; 0 if unknown
	Column   int            `json:"column,omitempty"` // 1-based; 0 if unknown
	Object   string         `json:"object,omitempty"` // Kind/name
	Path     string         `json:"path,omitempty"`   // field path or input path
	Message  string         `json:"message"`
	Fix      string         `json:"fix,omitempty"`
	// Cause is the template engine's message with the author's values masked, or the limit that a render exceeded. It
	// varies with the values, so it is not part of the Key.
	Cause string `json:"cause,omitempty"`
	// Mode is the mode in which the finding occurred, if the chart names none and it may matter.
	Mode string `json:"mode,omitempty"`
	// With lists the inputs that trigger the finding, such as "worker.mode=host". It is empty if the default values
	// trigger it.
	With []string `json:"with,omitempty"`
	// First is set if inputs other than With also trigger the finding.
	First bool `json:"first,omitempty"`
	// Renders counts the scenarios that trigger the finding. It is 0 for static findings.
	Renders int `json:"renders,omitempty"`
	// Similar holds the findings that Group folded into this one.
	Similar []Finding `json:"similar,omitempty"`
}

// At returns the finding with its line and column set.
func (f Finding) At(p source.Position) Finding {
	f.Line, f.Column = p.Line, p.Column
	return f
}

// Key identifies a finding regardless of its position in the file.
func (f Finding) Key() string {
	return strings.Join([]string{f.Rule, f.File, f.Object, f.Path, f.Message}, "\x00")
}

// maxListed limits the names in a message.
const maxListed = 4

// Text formats the finding as one line, without its position.
func (f Finding) Text() string {
	text := f.Message
	if f.Path != "" && !strings.Contains(f.Message, f.Path) {
		text = f.Path + ": " + text
	}
	if f.Object != "" && !strings.Contains(f.Message, f.Object) {
		text = f.Object + ": " + text
	}
	if f.Cause != "" {
		text += ": " + f.Cause
	}
	if conditions := f.conditions(); len(conditions) > 0 {
		text += " (" + strings.Join(conditions, "; ") + ")"
	}
	if len(f.Similar) > 0 {
		var names []string
		for _, other := range f.Similar {
			names = append(names, cmp.Or(strings.TrimSpace(other.Object+" "+other.Path), other.Location()))
		}
		text += "; also " + display.JoinFirst(names, maxListed)
	}
	return text
}

// Group folds four or more findings that differ only in the object, field or line that they refer to into the first of
// them. Errors stay separate.
func Group(findings []Finding) []Finding {
	key := func(f Finding) string {
		message := lineNumbers().ReplaceAllString(f.Message[strings.LastIndex(f.Message, ": ")+1:], "#")
		return strings.Join(append([]string{f.Rule, string(f.Severity), f.File, message}, f.With...), "\x00")
	}
	groups := map[string][]Finding{}
	for _, f := range findings {
		groups[key(f)] = append(groups[key(f)], f)
	}
	out := []Finding{}
	for _, f := range findings {
		group, pending := groups[key(f)]
		if len(group) >= 4 && f.Severity != rules.Error {
			f.Similar = group[1:]
			delete(groups, key(f))
		}
		if pending {
			out = append(out, f)
		}
	}
	return out
}

// conditions describes the inputs and the mode with which the finding occurs.
func (f Finding) conditions() (all []string) {
	if len(f.With) > 0 {
		all = append(all, f.trigger())
	}
	if f.Mode != "" {
		all = append(all, "in the "+f.Mode+" mode")
	}
	return all
}

// trigger describes the inputs that cause the finding.
func (f Finding) trigger() string {
	text := "with " + display.JoinFirst(f.With, maxListed)
	if f.First {
		text = "first " + text
	}
	if f.Renders > 1 {
		text += fmt.Sprintf("; in %d renders", f.Renders)
	}
	return text
}

// Location formats file:line:column, omitting unknown parts.
func (f Finding) Location() string {
	switch {
	case f.Line > 0 && f.Column > 0:
		return fmt.Sprintf("%s:%d:%d", f.File, f.Line, f.Column)
	case f.Line > 0:
		return fmt.Sprintf("%s:%d", f.File, f.Line)
	}
	return f.File
}

// fingerprint identifies a finding across runs, even if it moves within its file.
func (f Finding) fingerprint() string {
	f.Message = lineNumbers().ReplaceAllString(f.Message, "#")
	sum := sha256.Sum256([]byte(f.Key()))
	return hex.EncodeToString(sum[:16])
}

var lineNumbers = lazy.Regexp(`[0-9]+`)

// SortFindings orders findings by file, position and severity.
func SortFindings(out []Finding) {
	slices.SortStableFunc(out, func(a, b Finding) int {
		return cmp.Or(cmp.Compare(a.File, b.File), cmp.Compare(a.Line, b.Line), cmp.Compare(a.Column, b.Column),
			cmp.Compare(a.Severity.Rank(), b.Severity.Rank()), cmp.Compare(a.Rule, b.Rule),
			cmp.Compare(a.Object, b.Object), cmp.Compare(a.Path, b.Path), cmp.Compare(a.Message, b.Message))
	})
}

// maxText limits chart-controlled text in a finding, in characters.
const maxText = 400

// Sanitize replaces control characters with spaces and truncates long text.
func Sanitize(text string) string {
	return display.TruncateRunes(display.Replace(text, display.IsControl, ' '), maxText)
}
