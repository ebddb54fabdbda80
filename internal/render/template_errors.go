package render

import (
	"errors"
	"strings"

	helmchart "helm.sh/helm/v3/pkg/chart"

	"zaentrum.io/zae/internal/display"
	"zaentrum.io/zae/internal/lazy"
)

// errorPrefixes precede the location in Helm and text/template errors. The chart controls the text after the location,
// so that text can contain a value or a forged location.
var errorPrefixes = []string{"execution error at (", "parse error at (", "execution error in (", "parse error in (", "template: "}

// position matches the line and column after a template name.
var position = lazy.Regexp(`^(:[0-9]{1,7}(?::[0-9]{1,7})?)?(?:\)|: )`)

// errorLocation returns only the location of an engine error.
func errorLocation(err error, h *helmchart.Chart) string {
	location, _ := splitError(err, h)
	return location
}

// maxMessage limits a verbatim message, in bytes.
const maxMessage = 1000

// verbatimError returns the location and the original message on one line.
func verbatimError(err error, h *helmchart.Chart) string {
	return withMessage(splitError(err, h))
}

func withMessage(location, message string) string {
	message = display.OneLine(message)
	if message == "" {
		return location
	}
	return location + ": " + display.Truncate(message, maxMessage)
}

// splitError splits an engine error into location and message.
func splitError(err error, h *helmchart.Chart) (location, message string) {
	var m *subchartTypeError
	if errors.As(err, &m) {
		return m.Error(), ""
	}
	text := strings.ReplaceAll(err.Error(), callPrefix, "") // see rewriteCalls
	for _, prefix := range errorPrefixes {
		rest, ok := strings.CutPrefix(text, prefix)
		if !ok {
			continue
		}
		// Use the longest match, because one template name can be a prefix of another.
		name, pos, message := "", "", ""
		for _, n := range templateNames(h) {
			after, ok := strings.CutPrefix(rest, n)
			if !ok || len(n) < len(name) {
				continue
			}
			if match := position().FindStringSubmatch(after); match != nil {
				name, pos, message = n, match[1], strings.TrimPrefix(after[len(match[0]):], ":")
			}
		}
		switch {
		case name == "":
		case pos == "":
			return "template error in " + display.Name(name), message
		default:
			return "template error at " + display.Name(name) + pos, message
		}
	}
	return "template error", text
}
