package render

import (
	"fmt"
	"slices"
	"strings"

	helmchart "helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chartutil"

	layers "zaentrum.io/zae/internal/values"
)

// resolveDependencies applies conditions, tags, aliases and import-values to h. Helm's own function would change what
// deployed addons render: it lets two aliases of a chart share its subcharts, and rewrites .Chart.Dependencies.
func resolveDependencies(h *helmchart.Chart, values map[string]any) error {
	if err := pruneDisabled(h, values, ""); err != nil {
		return err
	}
	return importValues(h)
}

// pruneDisabled applies aliases and removes disabled subcharts. path is the chart's values prefix, ending in a dot. As in
// Helm, conditions see the chart's defaults merged with the root values, and undeclared subcharts stay enabled.
func pruneDisabled(h *helmchart.Chart, values map[string]any, path string) error {
	deps := h.Metadata.Dependencies
	if deps == nil {
		return nil
	}

	instantiate(h, deps)
	seen, err := coalesce(h, values, false)
	if err != nil {
		return err
	}

	off := map[string]bool{}
	for _, d := range deps {
		d.Enabled = enabled(d, seen, path)
		if !d.Enabled {
			off[d.Name] = true
		}
	}

	h.Metadata.Dependencies = slices.DeleteFunc(deps, func(d *helmchart.Dependency) bool { return off[d.Name] })
	if len(h.Metadata.Dependencies) == 0 {
		h.Metadata.Dependencies = nil // as in Helm, nil disables imports
	}

	on := slices.DeleteFunc(slices.Clone(h.Dependencies()), func(sub *helmchart.Chart) bool { return off[sub.Name()] })
	h.SetDependencies(on...)
	for _, sub := range on {
		if err := pruneDisabled(sub, seen, path+sub.Name()+"."); err != nil {
			return err
		}
	}

	return nil
}

// instantiate replaces the declared subcharts with one copy per dependency entry, named by its alias.
func instantiate(h *helmchart.Chart, deps []*helmchart.Dependency) {
	declared := func(sub *helmchart.Chart) bool {
		return slices.ContainsFunc(deps, func(d *helmchart.Dependency) bool { return matchesDependency(d, sub) })
	}
	list := slices.DeleteFunc(slices.Clone(h.Dependencies()), declared)
	for _, d := range deps {
		i := slices.IndexFunc(h.Dependencies(), func(sub *helmchart.Chart) bool { return matchesDependency(d, sub) })
		if i < 0 {
			continue
		}
		sub := cloneChart(h.Dependencies()[i])
		if d.Alias != "" {
			sub.Metadata.Name = d.Alias
		}
		list = append(list, sub)
	}
	for _, d := range deps {
		if d.Alias != "" {
			d.Name = d.Alias
		}
	}
	h.SetDependencies(list...)
}

func matchesDependency(d *helmchart.Dependency, sub *helmchart.Chart) bool {
	return d.Name == sub.Name() && chartutil.IsCompatibleRange(d.Version, sub.Metadata.Version)
}

// enabled reports whether a dependency is enabled. The first condition path that holds a boolean decides; if there is
// none, the tags do. The default is true.
func enabled(d *helmchart.Dependency, values map[string]any, path string) bool {
	for _, c := range conditionsOf(d) {
		if on, ok := layers.Lookup(values, path+c).(bool); ok {
			return on
		}
	}
	tags, _ := values["tags"].(map[string]any)
	var anyOn, anyOff bool
	for _, tag := range d.Tags {
		if on, ok := tags[tag].(bool); ok {
			anyOn = anyOn || on
			anyOff = anyOff || !on
		}
	}
	return anyOn || !anyOff
}

// conditionsOf returns the dotted paths in the condition of a dependency.
func conditionsOf(d *helmchart.Dependency) []string {
	return strings.FieldsFunc(strings.TrimSpace(d.Condition), func(r rune) bool { return r == ',' })
}

// importValues merges import-values into each parent's defaults, innermost first. The parent's own values take
// precedence over imports, and earlier imports over later ones.
func importValues(h *helmchart.Chart) error {
	for _, sub := range h.Dependencies() {
		if err := importValues(sub); err != nil {
			return err
		}
	}

	if h.Metadata.Dependencies == nil {
		return nil
	}

	all, err := coalesce(h, nil, true)
	if err != nil {
		return err
	}

	imported := map[string]any{}
	for _, d := range h.Metadata.Dependencies {
		for _, item := range d.ImportValues {
			var from string
			to := "."
			switch item := item.(type) {
			case string:
				from = "exports." + item
			case map[string]any:
				from = fmt.Sprint(item["child"])
				to = fmt.Sprint(item["parent"])
			default:
				continue
			}

			if t, ok := layers.Lookup(all, d.Name+"."+from).(map[string]any); ok {
				if len(t) == 0 {
					t = map[string]any{} // Helm shares only non-empty maps with the subchart
				}
				quietly(func() { chartutil.MergeTables(imported, wrap(to, t)) })
			}
		}
	}

	quietly(func() { h.Values = chartutil.MergeTables(layers.CloneTree(all), imported) })
	return nil
}

// wrap nests t at a dotted path; "." is the root.
func wrap(path string, t map[string]any) map[string]any {
	if path == "." {
		return t
	}
	keys := strings.Split(path, ".")
	for _, key := range slices.Backward(keys) {
		t = map[string]any{key: t}
	}
	return t
}
