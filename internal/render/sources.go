package render

import (
	"bytes"
	"cmp"
	"path"
	"slices"
	"strings"

	helmchart "helm.sh/helm/v3/pkg/chart"

	"zaentrum.io/zae/internal/chart"
	layers "zaentrum.io/zae/internal/values"
)

// Source is the text of one template.
type Source struct {
	// File is relative to the root chart, such as charts/sub/templates/worker.yaml.
	File string
	// Values is the path of the subchart's values; empty for the root chart.
	Values []string
	Text   string
	// Partial marks a file that only defines named templates.
	Partial bool
}

// Sources returns the templates of a chart and its subcharts, once per alias. They are for analysis, not display.
func Sources(c *chart.Chart) []Source {
	h := c.Helm()
	var out []Source
	sources(h, h.Name()+"/", nil, &out)
	return out
}

func sources(h *helmchart.Chart, prefix string, at []string, out *[]Source) {
	for _, t := range h.Templates {
		*out = append(*out, Source{
			File:    strings.TrimPrefix(path.Join(h.ChartFullPath(), t.Name), prefix),
			Values:  at,
			Text:    string(t.Data),
			Partial: strings.HasPrefix(path.Base(t.Name), "_"),
		})
	}
	for _, sub := range h.Dependencies() {
		for _, key := range keysOf(h, sub.Name()) {
			sources(sub, prefix, append(slices.Clip(at), key), out)
		}
	}
}

// MentionsURL reports whether a template of a chart or its subcharts mentions the addon's URL.
func MentionsURL(c *chart.Chart) bool { return mentionsURL(c.Helm()) }

func mentionsURL(h *helmchart.Chart) bool {
	mentions := func(f *helmchart.File) bool {
		return bytes.Contains(f.Data, []byte("zaentrum.url")) || bytes.Contains(f.Data, []byte("zaentrum).url"))
	}
	return slices.ContainsFunc(withoutNotes(h.Templates), mentions) || slices.ContainsFunc(h.Dependencies(), mentionsURL)
}

// keysOf returns the keys that hold a subchart's values: its aliases, or its name.
func keysOf(h *helmchart.Chart, name string) []string {
	var keys []string
	for _, d := range h.Metadata.Dependencies {
		if d.Name == name {
			keys = append(keys, cmp.Or(d.Alias, name))
		}
	}
	if len(keys) == 0 {
		return []string{name}
	}
	return keys
}

// Switches returns the values paths of all subchart conditions and tags.
func Switches(c *chart.Chart) [][]string {
	var out [][]string
	switches(c.Helm(), nil, &out)
	return out
}

func switches(h *helmchart.Chart, at []string, out *[][]string) {
	for _, d := range h.Metadata.Dependencies {
		for _, condition := range conditionsOf(d) {
			*out = append(*out, append(slices.Clone(at), strings.Split(condition, ".")...))
		}
		for _, tag := range d.Tags {
			*out = append(*out, []string{"tags", tag})
		}
	}
	for _, sub := range h.Dependencies() {
		for _, key := range keysOf(h, sub.Name()) {
			switches(sub, append(slices.Clip(at), key), out)
		}
	}
}

// Condition is the condition of a direct dependency.
type Condition struct {
	// Index is the position in Chart.yaml, and Name is the alias or name.
	Index int
	Name  string
	Paths [][]string // values paths; the first boolean decides
}

// Conditions returns the conditions of a chart's direct dependencies, in Chart.yaml order.
func Conditions(c *chart.Chart) []Condition {
	var out []Condition
	for i, d := range c.Helm().Metadata.Dependencies {
		one := Condition{Index: i, Name: cmp.Or(d.Alias, d.Name)}
		for _, condition := range conditionsOf(d) {
			one.Paths = append(one.Paths, strings.Split(condition, "."))
		}
		if len(one.Paths) > 0 {
			out = append(out, one)
		}
	}
	return out
}

// Defaults returns the default values of a chart and all its subcharts, enabled or not, including imports.
func Defaults(c *chart.Chart) map[string]any {
	h := cloneChart(c.Helm())
	instantiateAll(h)
	if err := importValues(h); err != nil {
		return layers.CloneTree(c.Defaults) // Render reports the error
	}
	values, err := coalesce(h, nil, false)
	if err != nil {
		return layers.CloneTree(c.Defaults)
	}
	return values
}

func instantiateAll(h *helmchart.Chart) {
	if h.Metadata.Dependencies != nil {
		instantiate(h, h.Metadata.Dependencies)
	}
	for _, sub := range h.Dependencies() {
		instantiateAll(sub)
	}
}
