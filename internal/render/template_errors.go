package render

import (
	"errors"
	"strconv"
	"strings"

	helmchart "helm.sh/helm/v3/pkg/chart"

	"zaentrum.io/zae/internal/lazy"
)

// prefixes precede the location in Helm and text/template errors. The chart controls everything after the location,
// which can contain a value or a forged location.
var prefixes = []string{"execution error at (", "parse error at (", "execution error in (", "parse error in (", "template: "}

// position matches the line and column after a template name.
var position = lazy.Regexp(`^(:[0-9]{1,7}(?::[0-9]{1,7})?)?(?:\)|: )`)

// where returns only the location of an engine error.
func where(err error, h *helmchart.Chart) string {
	place, _ := locate(err, h)
	return place
}

// maxWords limits a verbatim message, in bytes.
const maxWords = 1000

// verbatim returns the location and the original message on one line.
func verbatim(err error, h *helmchart.Chart) string {
	place, words := locate(err, h)
	words = strings.Join(strings.Fields(words), " ")
	if words == "" {
		return place
	}
	if len(words) > maxWords {
		words = strings.ToValidUTF8(words[:maxWords], "") + "…"
	}
	return place + ": " + words
}

// locate splits an engine error into location and message.
func locate(err error, h *helmchart.Chart) (place, words string) {
	var m *mismatch
	if errors.As(err, &m) {
		return m.Error(), ""
	}
	text := err.Error()
	for _, prefix := range prefixes {
		rest, ok := strings.CutPrefix(text, prefix)
		if !ok {
			continue
		}
		// Use the longest match, because one template name can be a prefix of another.
		name, pos, words := "", "", ""
		for _, n := range templates(h) {
			after, ok := strings.CutPrefix(rest, n)
			if !ok || len(n) < len(name) {
				continue
			}
			if match := position().FindStringSubmatch(after); match != nil {
				name, pos, words = n, match[1], strings.TrimPrefix(after[len(match[0]):], ":")
			}
		}
		switch {
		case name == "":
		case pos == "":
			return "template error in " + printable(name), words
		default:
			return "template error at " + printable(name) + pos, words
		}
	}
	return "template error", text
}

// printable quotes a name that is unsafe for a terminal.
func printable(name string) string {
	if q := strconv.Quote(name); q != `"`+name+`"` {
		return q
	}
	return name
}
