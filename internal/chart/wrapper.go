package chart

import (
	"cmp"
	"slices"
	"strings"

	helmchart "helm.sh/helm/v3/pkg/chart"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
	"zaentrum.io/zae/internal/values/valuecheck"
)

// WrapperRecord is the file that zae addon init writes into a wrapper.
const WrapperRecord = "derived.yaml"

// WrappedKey returns the values key of the chart that a wrapper wraps, or "" for any other chart.
func (c *Chart) WrappedKey() string {
	isRecord := func(file *helmchart.File) bool { return file.Name == WrapperRecord }
	if len(c.helm.Metadata.Dependencies) == 0 || !slices.ContainsFunc(c.helm.Files, isRecord) {
		return ""
	}
	return valuesKey(c.helm.Metadata.Dependencies[0])
}

func valuesKey(d *helmchart.Dependency) string { return cmp.Or(d.Alias, d.Name) }

// checkWrapperValues refuses a scalar in a wrapper's values.yaml that the wrapped chart would misread. A values file is
// corrected instead, but this file must mean the same in an archive and to Helm.
func checkWrapperValues(files []File) error {
	if fileData(files, WrapperRecord) == nil {
		return nil
	}
	text := fileData(files, "values.yaml")
	own, err := values.DecodeFile(text)
	if err != nil {
		return nil //nolint:nilerr // Load reports it
	}
	in := valuecheck.Input{Values: own, Written: values.AsWritten(text)}
	if !in.HasAmbiguousScalars() { // spares most wrappers a second load
		return nil
	}

	wrapper, err := load(slices.Clone(files), newBudget())
	if err != nil || wrapper.WrappedKey() == "" {
		return nil //nolint:nilerr // Load reports it
	}
	problems := wrapper.misreadValues(in)
	if len(problems) == 0 {
		return nil
	}
	return invalidFile(fault.Position{File: "values.yaml"}, Printable(problems[0].Message)).WithHint("%s", problems[0].Hint)
}

// misreadValues compares a wrapper's values with the wrapped chart, and with its own schema.
func (c *Chart) misreadValues(in valuecheck.Input) []valuecheck.Problem {
	key := c.WrappedKey()
	wrapped := subchartFor(c.helm, c.helm.Metadata.Dependencies[0])
	outline := values.Outline(nestedDefaults(wrapped))
	wrappedSchema, err := inputs.DescribeWithOutline(wrapped.Schema, outline)
	if err != nil { // a wrapper may skip that schema
		wrappedSchema, _ = inputs.DescribeWithOutline(nil, outline)
	}
	ownSchema, _ := inputs.Describe(c.Schema) // a plan reports the error

	below := valuecheck.Input{Values: values.At[map[string]any](in.Values, key), Written: values.At[map[string]any](in.Written, key)}
	var problems []valuecheck.Problem
	for _, problem := range slices.Concat(below.WrongTypes(wrappedSchema), below.WordsOverText(wrappedSchema)) {
		text, _ := problem.Path.In(below.Values).(string)
		if !strings.EqualFold(text, "true") { // that text is true in a condition, as intended
			problem.Message = key + "." + problem.Message
			problems = append(problems, problem)
		}
	}
	return append(problems, in.WrongTypes(ownSchema)...)
}

// subchartFor returns the subchart that a dependency of a loaded chart renders.
func subchartFor(h *helmchart.Chart, d *helmchart.Dependency) *helmchart.Chart {
	matches := func(sub *helmchart.Chart) bool { return satisfies(d, sub.Name(), sub.Metadata.Version) }
	return h.Dependencies()[slices.IndexFunc(h.Dependencies(), matches)]
}

// nestedDefaults returns a chart's values over those of its dependencies, without imports.
func nestedDefaults(h *helmchart.Chart) map[string]any {
	defaults := map[string]any{}
	for _, d := range h.Metadata.Dependencies {
		defaults[valuesKey(d)] = nestedDefaults(subchartFor(h, d))
	}
	return values.Overlay(defaults, values.CloneTree(h.Values))
}
