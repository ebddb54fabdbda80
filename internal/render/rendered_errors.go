package render

import (
	"encoding/base64"
	"slices"
	"strings"
	"sync"

	helmchart "helm.sh/helm/v3/pkg/chart"

	"zaentrum.io/zae/internal/base/display"
	layers "zaentrum.io/zae/internal/values"
)

// renderedErrors identifies Helm functions that return their error message instead of failing. The message then ends
// up in an object and may quote the input.
var renderedErrors = []struct{ message, functions string }{
	{"illegal base64 data at input byte", "b64dec"},
	{"illegal base32 data at input byte", "b32dec"},
	{"error converting YAML to JSON", "fromYaml|fromYamlArray"},
	{"error unmarshaling JSON", "fromYaml|fromJson|fromJsonArray"},
	{"json: cannot unmarshal", "fromJson|fromJsonArray"},
	{"unexpected end of JSON input", "fromJson|fromJsonArray"},
	{"looking for beginning of", "fromJson|fromJsonArray"},
}

// findRenderedErrors reports the files whose output contains a message from renderedErrors, unless the chart or a value
// contains it too.
func findRenderedErrors(files map[string]string, h *helmchart.Chart, values map[string]any) layers.Errors {
	var out layers.Errors
	reported := map[string]bool{}
	for _, e := range renderedErrors {
		isInInput := sync.OnceValue(func() bool { return chartContains(h, e.message) || valuesContain(values, e.message) })
		forms := withBase64(e.message)
		for name, text := range files {
			contains := func(form string) bool { return strings.Contains(text, form) }
			if reported[name] || !slices.ContainsFunc(forms, contains) || strings.HasSuffix(name, notesSuffix) {
				continue
			}
			if isInInput() {
				break
			}
			reported[name] = true
			out = append(out, layers.Error{
				Path: display.Name(strings.TrimPrefix(name, h.Name()+"/")),
				Message: "an error of " + strings.ReplaceAll(e.functions, "|", " or ") +
					" was rendered in place of a value: check the format of its input",
				Functions: e.functions,
			})
		}
	}
	return out.Sorted()
}

// withBase64 returns message and the substrings that identify it in base64 data, at each of the three alignments.
func withBase64(message string) []string {
	forms := []string{message}
	for pad := range 3 {
		text := base64.StdEncoding.EncodeToString([]byte(strings.Repeat("x", pad) + message))
		forms = append(forms, text[(pad*8+5)/6:(pad+len(message))*8/6]) // drop characters shared with adjacent bytes
	}
	return forms
}

func chartContains(h *helmchart.Chart, message string) bool {
	for _, list := range [][]*helmchart.File{h.Templates, h.Files} {
		for _, f := range list {
			if strings.Contains(string(f.Data), message) {
				return true
			}
		}
	}
	return slices.ContainsFunc(h.Dependencies(), func(sub *helmchart.Chart) bool { return chartContains(sub, message) })
}

func valuesContain(tree any, message string) bool {
	for key, v := range layers.All(tree) {
		if text, _ := v.(string); strings.Contains(key, message) || strings.Contains(text, message) {
			return true
		}
	}
	return false
}
