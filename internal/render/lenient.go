package render

import (
	"maps"
	"slices"

	helmchart "helm.sh/helm/v3/pkg/chart"
)

// lenientFunctions maps each function with which a template rejects its values to one that takes the same arguments, and
// returns the message instead. The names have the same length, because a Tape identifies a call by its offset.
var lenientFunctions = map[string]string{"required": "default ", "fail": "trim"}

// makeLenient rewrites the templates of h and its subcharts for Input.Lenient, except the strict ones. Helm's lint mode would
// log the messages, which can quote a secret, and it cannot be combined with a Tape.
func makeLenient(h *helmchart.Chart, strict func(*helmchart.File) bool) {
	for i, file := range h.Templates {
		if strict(file) {
			continue
		}
		text := string(file.Data)
		calls := functionCalls(text)
		for _, at := range slices.Backward(slices.Sorted(maps.Keys(calls))) {
			if replacement, found := lenientFunctions[calls[at]]; found {
				text = text[:at] + replacement + text[at+len(calls[at]):]
			}
		}
		h.Templates[i] = &helmchart.File{Name: file.Name, Data: []byte(text)}
	}
	for _, sub := range h.Dependencies() {
		makeLenient(sub, strict)
	}
}
