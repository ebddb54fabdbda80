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

// Redactor knows the secrets that this command was given.
type Redactor struct {
	Secrets []string // and their forms, the longest first
	derived []string // what a chart makes of them, the longest first
	words   []string // the same, if it is so short that it is found only as a whole word
	Numbers []int64
}

// Redacted stands for a secret.
const Redacted = "[secret]"

// minSecretLength is the length from which a secret is looked for: replacing shorter ones would tear up every
// line, and say more about them than it hides.
const minSecretLength = 4

// Add keeps the longest first, so that no part of one is left beside another that was taken out of it.
func (r *Redactor) Add(secret string) { r.Secrets = insertByLength(r.Secrets, secret) }

func insertByLength(list []string, text string) []string {
	if len(text) < minSecretLength || slices.Contains(list, text) {
		return list
	}
	at, _ := slices.BinarySearchFunc(list, text, func(a, b string) int { return len(b) - len(a) })
	return slices.Insert(list, at, text)
}

// WithoutDerived is the same without what the chart makes.
func (r *Redactor) WithoutDerived() *Redactor { return &Redactor{Secrets: r.Secrets} }

// AddDerived keeps what a chart makes of a secret, however short.
func (r *Redactor) AddDerived(text string) {
	if len(text) >= minSecretLength || text == "" || slices.Contains(r.words, text) {
		r.derived = insertByLength(r.derived, text)
		return
	}
	r.words = append(r.words, text)
}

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

// redactWord takes a text out where no letter or digit goes on before or after it.
func redactWord(text, word string) string {
	goesOn := func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }
	var out strings.Builder
	for {
		before, after, found := strings.Cut(text, word)
		if !found {
			return out.String() + text
		}
		last, _ := utf8.DecodeLastRuneInString(before)
		first, _ := utf8.DecodeRuneInString(after)
		if out.WriteString(before); goesOn(last) || goesOn(first) {
			out.WriteString(word)
		} else {
			out.WriteString(Redacted)
		}
		text = after
	}
}

// AddEncodings adds a secret in the forms in which a template may write it: as it is, line by line, in lower case,
// quoted, encoded.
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
