package render

import (
	"bytes"
	"reflect"
	"slices"
	"strings"
	"text/template"

	helmchart "helm.sh/helm/v3/pkg/chart"

	layers "zaentrum.io/zae/internal/values"
)

var randomFunctionNames = slices.Concat(keyFunctions, derivingFunctions)

// tapedFuncs returns the random functions and the clock, which call through g.Tape.
func (g *GoTemplate) tapedFuncs() template.FuncMap {
	funcs := template.FuncMap{}
	for _, name := range slices.Concat(randomFunctionNames, []string{"now"}) {
		funcs[name] = reflect.MakeFunc(reflect.TypeOf(sprigFunctions()[name]), func(args []reflect.Value) []reflect.Value {
			return reflect.ValueOf(g.Tape.function(name, name)).Call(args)
		}).Interface()
	}
	return funcs
}

// MentionsRandom reports whether a chart may call a random function, also in a file or value that it passes to tpl.
func MentionsRandom(in Input) bool {
	return valuesMentionRandom(in.Values) || chartMentionsRandom(in.Chart.Helm())
}

func chartMentionsRandom(h *helmchart.Chart) bool {
	inFile := slices.ContainsFunc(slices.Concat(h.Templates, h.Files), func(f *helmchart.File) bool { return textMentionsRandom(f.Data) })
	return inFile || valuesMentionRandom(h.Values) || slices.ContainsFunc(h.Dependencies(), chartMentionsRandom)
}

func valuesMentionRandom(values map[string]any) bool {
	return slices.ContainsFunc(layers.Strings(values), func(text string) bool {
		return strings.Contains(text, "{{") && textMentionsRandom([]byte(text))
	})
}

func textMentionsRandom(text []byte) bool {
	return slices.ContainsFunc(randomFunctionNames, func(name string) bool { return bytes.Contains(text, []byte(name)) })
}
