// Package redact removes known secret values from text.
package redact

import (
	"cmp"
	"encoding/base64"
	"encoding/hex"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

const (
	// Placeholder replaces a secret.
	Placeholder = "[redacted]"
	// MinSecret is the shortest value to redact. Shorter ones occur in any text by coincidence.
	MinSecret = 4
	// minPrefix is the shortest prefix of a secret to redact at the end of truncated text.
	minPrefix = 6
	// maxForm is how many leading bytes of a secret are searched for. Status strings are shorter than this.
	maxForm = 4096
	// maxLines limits the cost of redacting one value.
	maxLines = 256
)

// Redactor removes secret values from strings.
type Redactor struct {
	forms   []string // longest first
	words   []string // matched only as whole words
	replace *strings.Replacer
}

// New returns a Redactor that matches each secret verbatim, in upper and lower case, line by line, escaped, in hex and
// in base64. The strings in derived are matched verbatim, even if they are shorter than MinSecret. The value passed as
// public is never redacted.
func New(secrets, derived []string, public string) *Redactor {
	var forms []string
	for _, v := range secrets {
		v = v[:min(len(v), maxForm)]
		quoted := strconv.Quote(v)
		forms = append(forms, v, url.QueryEscape(v), url.PathEscape(v), quoted[1:len(quoted)-1], Printable(v), hex.EncodeToString([]byte(v)))
		for _, encoding := range []*base64.Encoding{base64.RawStdEncoding, base64.RawURLEncoding} {
			forms = append(forms, encoding.EncodeToString([]byte(v)))
			for pad := 1; pad < 3 && len(v) > 8; pad++ { // the other alignments within a longer encoded string
				text := encoding.EncodeToString([]byte(strings.Repeat("x", pad) + v))
				forms = append(forms, text[4:len(text)-4])
			}
		}
		if lines := strings.SplitN(v, "\n", maxLines+1); len(lines) > 1 {
			forms = append(forms, lines...)
		}
	}
	for _, f := range slices.Clone(forms) {
		forms = append(forms, strings.ToLower(f), strings.ToUpper(f), strings.TrimSpace(f))
	}
	var words []string
	for _, text := range derived {
		text = text[:min(len(text), maxForm)]
		switch {
		case text == public:
		case len(text) < MinSecret:
			words = append(words, text)
		default:
			forms = append(forms, text, Printable(text))
		}
	}
	forms = slices.DeleteFunc(forms, func(f string) bool { return len(f) < MinSecret || f == public })
	// Longest first, so that a shorter match cannot leave part of a longer secret behind.
	slices.SortFunc(forms, func(a, b string) int { return cmp.Or(cmp.Compare(len(b), len(a)), cmp.Compare(a, b)) })
	forms = slices.Compact(forms)
	pairs := make([]string, 0, 2*len(forms))
	for _, f := range forms {
		pairs = append(pairs, f, Placeholder)
	}
	return &Redactor{forms, words, strings.NewReplacer(pairs...)}
}

const ellipsis = "…"

// Redact removes secrets and control characters.
func (r *Redactor) Redact(text string) string {
	for _, word := range r.words {
		text = redactWord(text, word)
	}
	if len(r.forms) == 0 {
		return Printable(text)
	}
	// Replace twice, because removing control characters can reveal a secret.
	text = r.replace.Replace(Printable(r.replace.Replace(text)))
	for at := strings.Index(text, ellipsis); at >= 0; {
		before := r.redactTruncated(text[:at])
		rest := text[at:]
		next := strings.Index(rest[len(ellipsis):], ellipsis)
		text = before + rest
		if at = -1; next >= 0 {
			at = len(before) + len(ellipsis) + next
		}
	}
	return text
}

// redactWord redacts word unless it is adjacent to a letter or digit.
func redactWord(text, word string) string {
	isWordRune := func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }
	var out strings.Builder
	for at := 0; ; {
		i := strings.Index(text[at:], word)
		if i < 0 || word == "" {
			return out.String() + text[at:]
		}
		from, to := at+i, at+i+len(word)
		last, _ := utf8.DecodeLastRuneInString(text[:from])
		first, _ := utf8.DecodeRuneInString(text[to:])
		out.WriteString(text[at:from])
		if isWordRune(last) || isWordRune(first) {
			out.WriteString(word)
		} else {
			out.WriteString(Placeholder)
		}
		at = to
	}
}

// redactTruncated redacts the start of a secret at the end of truncated text.
func (r *Redactor) redactTruncated(text string) string {
	for _, f := range r.forms {
		if len(f) < minPrefix {
			break // the rest is shorter still
		}
		window := text[max(0, len(text)-len(f)):]
		for from := 0; from <= len(window)-minPrefix; {
			i := strings.Index(window[from:], f[:minPrefix])
			if i < 0 {
				break
			}
			if part := window[from+i:]; strings.HasPrefix(f, part) {
				return text[:len(text)-len(part)] + Placeholder
			}
			from += i + 1
		}
	}
	return text
}

// Printable drops control characters, which could move a terminal's cursor or break a document.
func Printable(s string) string {
	return strings.Map(func(r rune) rune {
		if r == '\n' || r == '\t' {
			return ' '
		}
		if !unicode.IsPrint(r) {
			return -1
		}
		return r
	}, s)
}
