package addon

import (
	"cmp"
	"context"
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/worker"
)

const (
	// minSecret is the shortest value to redact. Shorter ones occur in any text by coincidence.
	minSecret = 4
	// minNumber is the fewest digits to redact, which exempts ports and sizes.
	minNumber = 6
	// minPrefix is the shortest prefix of a secret to redact at the end of truncated text.
	minPrefix = 6
	// maxForm is how much of a value to search for. Status strings are shorter than this.
	maxForm = 4096
	// maxLines (per value) and maxSecrets (per addon) limit the cost of redaction.
	maxLines   = 256
	maxSecrets = 4096

	redacted = "[redacted]"
)

// secretSet holds the secret values known to a reconcile. A chart can render them anywhere, such as into an object or
// image name, so statuses and events are redacted against this set.
type secretSet struct {
	values []string
	seen   map[string]bool
	// generated holds the paths of generated values that are not deployed yet.
	generated []string
	// derived and numbers hold rendered values of any length that depend on a secret.
	derived []string
	numbers []int64
	// addonName is never redacted, because it appears on every object.
	addonName string
}

func (s *secretSet) add(values ...string) {
	if s.seen == nil {
		s.seen = map[string]bool{}
	}
	for _, v := range values {
		if len(v) >= minSecret && v != s.addonName && !s.seen[v] {
			s.seen[v] = true
			s.values = append(s.values, v)
		}
	}
}

// addTree adds every string and long number in a values document.
func (s *secretSet) addTree(v any) {
	switch v := v.(type) {
	case string:
		s.add(v)
	case int64, float64:
		if text := fmt.Sprint(v); len(text) >= minNumber {
			s.add(text)
		}
	case []any:
		for _, item := range v {
			s.addTree(item)
		}
	case map[string]any:
		for _, item := range v {
			s.addTree(item)
		}
	}
}

func (s *secretSet) tooMany() bool { return len(s.values) > maxSecrets }

// derivedValues holds the secret-dependent output of the last two distinct renders. Objects of the previous render
// may still be deployed, and a failed render reports nothing.
type derivedValues struct{ current, previous worker.Taint }

func (d *derivedValues) update(found *worker.Taint) {
	if found != nil && (!slices.Equal(d.current.Strings, found.Strings) || !slices.Equal(d.current.Numbers, found.Numbers)) {
		d.current, d.previous = *found, d.current
	}
}

func (s *secretSet) setDerived(d derivedValues) {
	s.derived = slices.Concat(d.current.Strings, d.previous.Strings)
	s.numbers = slices.Concat(d.current.Numbers, d.previous.Numbers)
}

// knownSecrets reads all of the addon's values Secrets. Unreferenced ones count too, because deployed objects may
// have been rendered from them.
func (r *reconciler) knownSecrets(ctx context.Context, a *v1alpha1.ZaentrumAddon) (*secretSet, error) {
	known := &secretSet{addonName: a.Name}
	known.setDerived(r.state(a).derived)
	list, err := valuesSecrets(ctx, r.client, client.ObjectKeyFromObject(a))
	if err != nil {
		return nil, err
	}
	for i := range list {
		u := &list[i]
		u.SetKind(string(v1alpha1.ValuesFromSecret)) // list items may have no kind
		keys, _, _ := unstructured.NestedMap(u.Object, "data")
		for key := range keys {
			text, ok := dataValue(u, key)
			if !ok {
				continue
			}
			known.add(text)
			if document, err := values.Decode([]byte(text)); err == nil {
				known.addTree(document)
			}
			if known.tooMany() { // resolveValuesFrom reports this
				return known, nil
			}
		}
	}
	return known, nil
}

// redactor removes secret values from strings.
type redactor struct {
	forms   []string // longest first
	words   []string // matched only as whole words
	replace *strings.Replacer
}

// redactor matches each value verbatim, in either case, line by line, escaped, in hex and in base64.
func (s *secretSet) redactor() *redactor {
	var forms []string
	for _, v := range s.values {
		v = v[:min(len(v), maxForm)]
		quoted := strconv.Quote(v)
		forms = append(forms, v, url.QueryEscape(v), url.PathEscape(v), quoted[1:len(quoted)-1], printable(v), hex.EncodeToString([]byte(v)))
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
	for _, text := range s.derived {
		text = text[:min(len(text), maxForm)]
		switch {
		case text == s.addonName:
		case len(text) < minSecret:
			words = append(words, text)
		default:
			forms = append(forms, text, printable(text))
		}
	}
	forms = slices.DeleteFunc(forms, func(f string) bool { return len(f) < minSecret || f == s.addonName })
	// Longest first, so that a shorter match cannot leave part of a longer secret behind.
	slices.SortFunc(forms, func(a, b string) int { return cmp.Or(cmp.Compare(len(b), len(a)), cmp.Compare(a, b)) })
	forms = slices.Compact(forms)
	pairs := make([]string, 0, 2*len(forms))
	for _, f := range forms {
		pairs = append(pairs, f, redacted)
	}
	return &redactor{forms, words, strings.NewReplacer(pairs...)}
}

const ellipsis = "…"

// redact removes secrets and control characters.
func (r *redactor) redact(text string) string {
	for _, word := range r.words {
		text = redactWord(text, word)
	}
	if len(r.forms) == 0 {
		return printable(text)
	}
	// Replace twice, because removing control characters can reveal a secret.
	text = r.replace.Replace(printable(r.replace.Replace(text)))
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
			out.WriteString(redacted)
		}
		at = to
	}
}

// redactTruncated redacts the start of a secret at the end of truncated text.
func (r *redactor) redactTruncated(text string) string {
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
				return text[:len(text)-len(part)] + redacted
			}
			from += i + 1
		}
	}
	return text
}
