package template

import (
	"cmp"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"
)

// minCopiedKey is the length below which a key could occur in another field by chance.
const minCopiedKey = 8

// formsOf returns the encodings in which a copy of a random value is recognized.
func formsOf(value string) []string {
	return []string{value, base64Of(value), fmt.Sprintf("%x", sha256.Sum256([]byte(value)))}
}

func base64Of(text string) string { return base64.StdEncoding.EncodeToString([]byte(text)) }

func containsAny(text string, forms []string) bool {
	return slices.ContainsFunc(forms, func(form string) bool { return strings.Contains(text, form) })
}

func longestFirst(a, b string) int { return cmp.Or(len(b)-len(a), strings.Compare(a, b)) }

// substitution maps rendered random values, in each of their forms, to other values. The first one added wins.
type substitution map[string]string

func (s substitution) add(from, to string) {
	replacements := formsOf(to)
	for i, form := range formsOf(from) {
		if _, found := s[form]; !found {
			s[form] = replacements[i]
		}
	}
}

func (s substitution) addCopyable(from, to string) {
	if len(from) >= minCopiedKey {
		s.add(from, to)
	}
}

func (s substitution) replacer() *strings.Replacer {
	var pairs []string
	for _, from := range slices.SortedFunc(maps.Keys(s), longestFirst) { // one key can start with another
		pairs = append(pairs, from, s[from])
	}
	return strings.NewReplacer(pairs...)
}

// randomText is a rendered string, with the random values in it that kept keys hold.
type randomText struct {
	rendered string
	parts    []string // longest first; one may contain another, or be the whole text
}

// partValues returns the value that replaces a part, or "" if there is none.
type partValues func(part string) string

// with replaces the parts, and reports whether none is left for lack of a value.
func (t randomText) with(valueOf partValues) (text string, complete bool) {
	values := substitution{}
	var unknown []string
	for _, part := range t.parts {
		if value := valueOf(part); value != "" {
			values.add(part, value)
		} else {
			unknown = append(unknown, formsOf(part)...)
		}
	}
	text = values.replacer().Replace(t.rendered)
	return text, !containsAny(text, unknown)
}

// extract returns what a live version of the text has in place of a part, or "" if that is ambiguous. It requires the
// same start of the line, length and next character, so that it finds the password in a URL whose host has changed.
func (t randomText) extract(part, live string) string {
	if part == t.rendered {
		return live
	}

	before, after, found := strings.Cut(t.rendered, part)
	if !found {
		return ""
	}
	if strings.Contains(live, part) {
		return part
	}

	anyOfLength := func(text string) string { return fmt.Sprintf(".{%d}", utf8.RuneCountInString(text)) }
	start := regexp.QuoteMeta(before[strings.LastIndex(before, "\n")+1:])
	for _, other := range t.parts {
		start = strings.ReplaceAll(start, regexp.QuoteMeta(other), anyOfLength(other))
	}

	end := "$"
	if next, size := utf8.DecodeRuneInString(after); size > 0 {
		end = regexp.QuoteMeta(string(next))
	}

	pattern, err := regexp.Compile("(?m)^" + start + "(" + anyOfLength(part) + ")" + end)
	if err != nil { // the text is binary, or the part is very long
		return ""
	}

	matches := pattern.FindAllStringSubmatch(live, 2)
	if len(matches) != 1 || len(pattern.FindAllString(t.rendered, 2)) != 1 {
		return ""
	}
	return matches[0][1]
}
