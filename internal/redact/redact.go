// Package redact removes known secret values from text.
package redact

import (
	"cmp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"zaentrum.io/zae/internal/base/display"
)

const (
	// Placeholder replaces a secret.
	Placeholder = "[redacted]"
	// MinSecret is the shortest secret to redact. Shorter ones occur in any text by coincidence, so replacing them would
	// reveal them.
	MinSecret = 4
	// minPrefix is the shortest prefix of a secret to redact at the end of truncated text.
	minPrefix = 6
	// maxShown is how many leading bytes of a secret ForStatus searches for. Status strings are shorter than this.
	maxShown = 4096
	// maxOverlap is how many trailing bytes of a match are searched for the start of another secret.
	maxOverlap = 64
)

// Redactor removes secret values from strings. The zero value knows none.
type Redactor struct {
	// Placeholder overrides the default.
	Placeholder string
	// Short makes Add accept secrets shorter than MinSecret, which are matched as whole words.
	Short bool
	// PublicNames holds object names that stay intact, even if they contain a known value.
	PublicNames map[string]bool

	known    map[string]bool     // true for secrets, false for derived values
	byPrefix map[string][]string // the known values by their first MinSecret bytes
	hasWords bool                // whether a known value is shorter than that
}

// ForStatus returns a Redactor for the Forms of the secrets and for the derived values, in text of a status's length.
// The value passed as public is never redacted.
func ForStatus(secrets, derived []string, public string) *Redactor {
	isPublic := func(text string) bool { return text == public }
	r := &Redactor{}
	for _, v := range secrets {
		r.Add(slices.DeleteFunc(Forms(v[:min(len(v), maxShown)]), isPublic)...)
	}
	for _, v := range derived {
		v = v[:min(len(v), maxShown)]
		r.AddDerived(slices.DeleteFunc([]string{v, display.Visible(v)}, isPublic)...)
	}
	return r
}

// Add registers secrets, which are matched verbatim.
func (r *Redactor) Add(secrets ...string) {
	for _, secret := range secrets {
		if len(secret) >= MinSecret || r.Short {
			r.add(secret, true)
		}
	}
}

// AddDerived registers values that a template derived from a secret. Short ones are matched as whole words.
func (r *Redactor) AddDerived(values ...string) {
	for _, value := range values {
		r.add(value, false)
	}
}

func (r *Redactor) add(value string, isSecret bool) {
	if r.known == nil {
		r.known, r.byPrefix = map[string]bool{}, map[string][]string{}
	}
	wasSecret, found := r.known[value]
	r.known[value] = isSecret || wasSecret
	if len(value) < MinSecret {
		r.hasWords = true
	} else if prefix := value[:MinSecret]; !found {
		r.byPrefix[prefix] = append(r.byPrefix[prefix], value)
	}
}

// Empty reports whether r knows no value.
func (r *Redactor) Empty() bool { return len(r.known) == 0 }

// WithoutDerived returns a Redactor for only the secrets themselves.
func (r *Redactor) WithoutDerived() *Redactor {
	out := &Redactor{Placeholder: r.Placeholder}
	for value, isSecret := range r.known {
		if isSecret {
			out.add(value, true)
		}
	}
	return out
}

// Redact replaces all known values in text. Values that overlap share a placeholder, so that no part of either remains.
func (r *Redactor) Redact(text string) string { return r.RedactOutside(text, nil) }

// Span is the part text[From:To] of a text.
type Span struct{ From, To int }

// RedactOutside is like Redact, but leaves each value that lies entirely within one of the public spans.
func (r *Redactor) RedactOutside(text string, public []Span) string {
	if r.Empty() {
		return text
	}
	var out strings.Builder
	done := 0 // the end of the last match
	for at := 0; at < len(text); at++ {
		end := r.matchEnd(text, at)
		if end <= max(at, done) || r.inPublicName(text, at, end) {
			continue
		}
		if slices.ContainsFunc(public, func(s Span) bool { return s.From <= at && end <= s.To }) {
			continue
		}
		if at >= done {
			out.WriteString(text[done:at] + cmp.Or(r.Placeholder, Placeholder))
		}
		done, at = end, max(at, end-maxOverlap)
	}
	return out.String() + text[done:]
}

// matchEnd returns the end of the longest known value that starts at an offset, or 0.
func (r *Redactor) matchEnd(text string, at int) (end int) {
	for to := at + 1; r.hasWords && to < at+MinSecret && to <= len(text); to++ {
		if _, found := r.known[text[at:to]]; found && IsWord(text, at, to) {
			end = to
		}
	}
	for _, value := range r.byPrefix[text[at:min(len(text), at+MinSecret)]] {
		if strings.HasPrefix(text[at:], value) {
			end = max(end, at+len(value))
		}
	}
	return end
}

// inPublicName reports whether text[from:to] is part of a public name. A longer name that contains one does not count.
func (r *Redactor) inPublicName(text string, from, to int) bool {
	if len(r.PublicNames) == 0 {
		return false
	}
	inName := func(c rune) bool { return c == '-' || c == '.' || unicode.IsLetter(c) || unicode.IsDigit(c) }
	start := len(strings.TrimRightFunc(text[:from], inName))
	end := len(text) - len(strings.TrimLeftFunc(text[to:], inName))
	return r.PublicNames[text[start:end]]
}

// IsWord reports whether text[from:to] is not adjacent to a letter or digit.
func IsWord(text string, from, to int) bool {
	before, _ := utf8.DecodeLastRuneInString(text[:from])
	after, _ := utf8.DecodeRuneInString(text[to:])
	return !unicode.In(before, unicode.Letter, unicode.Digit) && !unicode.In(after, unicode.Letter, unicode.Digit)
}

// Line is Redact for one line of a status. It also removes invisible characters, and secrets that were truncated.
func (r *Redactor) Line(text string) string {
	text = r.Redact(text)
	if visible := display.Visible(text); visible != text {
		text = r.Redact(visible) // removing a character can reveal a secret
	}
	parts := strings.Split(text, display.Ellipsis)
	for i := range len(parts) - 1 {
		parts[i] = r.redactTruncated(parts[i])
	}
	return strings.Join(parts, display.Ellipsis)
}

// redactTruncated redacts the start of a secret at the end of truncated text.
func (r *Redactor) redactTruncated(text string) string {
	for at := 0; at <= len(text)-minPrefix; at++ {
		if slices.ContainsFunc(r.byPrefix[text[at:at+MinSecret]], func(value string) bool { return strings.HasPrefix(value, text[at:]) }) {
			return text[:at] + cmp.Or(r.Placeholder, Placeholder)
		}
	}
	return text
}
