package ui

import (
	"encoding/base64"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Redactor removes known secrets from text.
type Redactor struct {
	Secrets []string // including encodings, longest first
	derived []string // values that a chart derived from secrets, longest first
	words   []string // short derived values, matched only as whole words
	Numbers []int64
}

// Redacted replaces a secret in output.
const Redacted = "[secret]"

// minSecretLength is the shortest secret that is redacted. Replacing shorter ones would garble the output and reveal
// them.
const minSecretLength = 4

// Add registers a secret. Longer ones are replaced first, so that one containing another is removed completely.
func (r *Redactor) Add(secret string) { r.Secrets = insertByLength(r.Secrets, secret) }

func insertByLength(list []string, text string) []string {
	if len(text) < minSecretLength || slices.Contains(list, text) {
		return list
	}
	at, _ := slices.BinarySearchFunc(list, text, func(a, b string) int { return len(b) - len(a) })
	return slices.Insert(list, at, text)
}

// WithoutDerived returns a redactor for only the secrets themselves.
func (r *Redactor) WithoutDerived() *Redactor { return &Redactor{Secrets: r.Secrets} }

// AddDerived registers a value of any length that a chart derived from a secret.
func (r *Redactor) AddDerived(text string) {
	if len(text) >= minSecretLength || text == "" || slices.Contains(r.words, text) {
		r.derived = insertByLength(r.derived, text)
		return
	}
	r.words = append(r.words, text)
}

// Redact replaces all known secrets in text.
func (r *Redactor) Redact(text string) string {
	for _, s := range r.derived {
		text = strings.ReplaceAll(text, s, Redacted)
	}
	for _, word := range r.words {
		text = redactWord(text, word)
	}
	for _, s := range r.Secrets {
		text = strings.ReplaceAll(text, s, Redacted)
	}
	return text
}

// redactWord replaces word unless it is adjacent to a letter or digit.
func redactWord(text, word string) string {
	isWordRune := func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }
	var out strings.Builder
	for {
		before, after, found := strings.Cut(text, word)
		if !found {
			return out.String() + text
		}
		last, _ := utf8.DecodeLastRuneInString(before)
		first, _ := utf8.DecodeRuneInString(after)
		if out.WriteString(before); isWordRune(last) || isWordRune(first) {
			out.WriteString(word)
		} else {
			out.WriteString(Redacted)
		}
		text = after
	}
}

// AddEncodings registers a secret in the forms a template may emit: literal, per line, lowercase, quoted and encoded.
func (r *Redactor) AddEncodings(secret string) {
	quoted := strconv.Quote(secret)
	forms := []string{
		secret, quoted[1 : len(quoted)-1], Printable(secret), base64.StdEncoding.EncodeToString([]byte(secret)),
		base64.URLEncoding.EncodeToString([]byte(secret)), url.QueryEscape(secret), url.PathEscape(secret),
	}
	for _, f := range append(forms, strings.Split(secret, "\n")...) {
		r.Add(f)
		r.Add(strings.TrimSpace(f))
		r.Add(strings.ToLower(f))
	}
}
