// Package display prepares untrusted text for messages, statuses and terminals.
package display

import (
	"fmt"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Ellipsis ends truncated text.
const Ellipsis = "…"

// Truncate shortens text to limit bytes and an ellipsis, without splitting a character.
func Truncate(text string, limit int) string {
	if len(text) <= limit {
		return text
	}
	return strings.ToValidUTF8(text[:limit], "") + Ellipsis
}

// Fit is like Truncate, but the ellipsis counts toward the limit.
func Fit(text string, limit int) string {
	if len(text) <= limit {
		return text
	}
	return Truncate(text, limit-len(Ellipsis))
}

// TruncateRunes shortens text to limit characters and an ellipsis.
func TruncateRunes(text string, limit int) string {
	if utf8.RuneCountInString(text) <= limit {
		return text
	}
	return fmt.Sprintf("%.*s", limit, text) + Ellipsis
}

// FitRunes is like TruncateRunes, but the ellipsis counts toward the limit.
func FitRunes(text string, limit int) string {
	if utf8.RuneCountInString(text) <= limit {
		return text
	}
	return TruncateRunes(text, limit-1)
}

// OneLine reduces each run of whitespace to one space, and trims text.
func OneLine(text string) string { return strings.Join(strings.Fields(text), " ") }

// IsControl reports whether r can move a terminal's cursor or reorder text: a control character, a line separator, a
// bidirectional mark or a byte order mark.
func IsControl(r rune) bool {
	return unicode.IsControl(r) || r == '\ufeff' || (r > unicode.MaxLatin1 && unicode.In(r, unicode.Bidi_Control, unicode.Zl, unicode.Zp))
}

// IsInvisible reports whether r is a control character or has no glyph, so that it could disguise a name or a secret.
func IsInvisible(r rune) bool { return !unicode.IsPrint(r) }

// Replace replaces the characters that match. If with is negative, it removes them.
func Replace(text string, matches func(rune) bool, with rune) string {
	return strings.Map(func(r rune) rune {
		if matches(r) {
			return with
		}
		return r
	}, text)
}

// Remove removes the characters that match.
func Remove(text string, matches func(rune) bool) string { return Replace(text, matches, -1) }

// Printable turns line breaks and tabs into spaces, and removes other control characters.
func Printable(text string) string {
	isBreak := func(r rune) bool { return r == '\n' || r == '\t' || r == '\r' || r == '\u2028' || r == '\u2029' }
	return Remove(Replace(text, isBreak, ' '), IsControl)
}

// Visible turns newlines and tabs into spaces, and removes other invisible characters.
func Visible(text string) string {
	return Remove(Replace(text, func(r rune) bool { return r == '\n' || r == '\t' }, ' '), IsInvisible)
}

// Name returns a name as it is, or quoted if it has characters that need escaping.
func Name(name string) string {
	if quoted := strconv.Quote(name); quoted != `"`+name+`"` {
		return quoted
	}
	return name
}

// JoinFirst joins the first limit items with commas, and counts the rest.
func JoinFirst(items []string, limit int) string {
	if len(items) <= limit {
		return strings.Join(items, ", ")
	}
	return fmt.Sprintf("%s and %d more", strings.Join(items[:limit], ", "), len(items)-limit)
}

// Count formats n with a singular or plural noun.
func Count(n int, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return fmt.Sprintf("%d %ss", n, noun)
}

// More returns the line that stands for n omitted ones.
func More(n int) string { return fmt.Sprintf("… and %d more", n) }

// LimitLines shortens lines to limit, the last of which counts the omitted ones.
func LimitLines(lines []string, limit int) []string {
	if len(lines) <= limit {
		return lines
	}
	return append(lines[:limit-1:limit-1], More(len(lines)-limit+1))
}
