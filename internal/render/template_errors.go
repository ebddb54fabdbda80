package render

import (
	"errors"
	"strings"

	helmchart "helm.sh/helm/v3/pkg/chart"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/base/lazy"
	layers "zaentrum.io/zae/internal/values"
)

// errorPrefixes precede the location in Helm and text/template errors. The chart controls the text after the location,
// so that text can contain a value or a forged location.
var errorPrefixes = []string{"execution error at (", "parse error at (", "execution error in (", "parse error in (", "template: "}

// position matches the line and column after a template name.
var position = lazy.Regexp(`^(:[0-9]{1,7}(?::[0-9]{1,7})?)?(?:\)|: )`)

// maxMessage limits a verbatim message, in bytes.
const maxMessage = 1000

// engineError describes an error of the template engine. It has only the location, unless in asks for more.
func engineError(err error, h *helmchart.Chart, in Input) layers.Error {
	if m, ok := errors.AsType[*subchartTypeError](err); ok {
		return layers.Error{Message: m.Error()}
	}
	file, pos, message := splitError(err, h)
	e := layers.Error{ID: v1alpha1.DetailTemplateWithheld, Message: "template error"}
	if file != "" {
		preposition := " at "
		if pos == "" {
			preposition = " in "
		}
		e.Location = display.Name(file) + pos
		e.Message += preposition + e.Location
	}
	switch {
	case in.Verbatim:
		e.ID = v1alpha1.DetailTemplateFailed
		e.Message = withMessage(e.Message, maskValues(message, nil, in))
	case in.Explain:
		e.ID = v1alpha1.DetailTemplateFailed
		e.Cause = display.Truncate(maskValues(message, in.Masked, in), maxMessage)
	}
	return e
}

func withMessage(location, message string) string {
	message = display.OneLine(message)
	if message == "" {
		return location
	}
	return location + ": " + display.Truncate(message, maxMessage)
}

// splitError splits an engine error into the template, the position in it, and the message.
func splitError(err error, h *helmchart.Chart) (name, pos, message string) {
	text := strings.ReplaceAll(err.Error(), callPrefix, "") // see rewriteCalls
	for _, prefix := range errorPrefixes {
		rest, ok := strings.CutPrefix(text, prefix)
		if !ok {
			continue
		}
		// Use the longest match, because one template name can be a prefix of another.
		for _, n := range templateNames(h) {
			after, ok := strings.CutPrefix(rest, n)
			if !ok || len(n) < len(name) {
				continue
			}
			if match := position().FindStringSubmatch(after); match != nil {
				name = n
				pos = match[1]
				message = strings.TrimPrefix(after[len(match[0]):], ":")
			}
		}
		if name != "" {
			return name, pos, message
		}
	}
	return "", "", text
}
