// Package wrap turns a public Helm chart into an addon. The wrapper has the unchanged chart as its dependency, and adds the
// annotations, the primary Service, and values that turn off what the guardrails refuse.
package wrap

import (
	"context"

	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/values"
)

// Checker runs the operator's checks on a chart with the given values.
type Checker func(ctx context.Context, archive *chart.Archive, spec map[string]any) (*engine.Checked, error)

// Upstream is the public chart.
type Upstream struct {
	*chart.Chart
	Archive *chart.Archive
	// Repository is its location, as Chart.yaml spells it for a dependency. It is empty for a local chart.
	Repository string
}

// Wrapper describes the chart to write.
type Wrapper struct {
	Name     string
	Upstream Upstream
	// Settings are the values that differ from the upstream chart's defaults.
	Settings []Setting
	primary  *primary // nil if the upstream chart has no suitable Service
}

// Setting is one value of the upstream chart.
type Setting struct {
	Path  []string
	Value any
	// Reason names the refusals that the value avoids. It is empty for a value that the author passed.
	Reason string
	// dropped lists the workloads and PVCs that are not rendered with it.
	dropped []string
}

// New finds the wrapper of a chart. given holds values for the upstream chart, which are never changed.
func New(ctx context.Context, name string, upstream Upstream, given map[string]any, check Checker) (*Wrapper, error) {
	w := &Wrapper{Name: name, Upstream: upstream}
	for _, path := range values.LeafPaths(given) {
		value, _ := values.Get(given, path)
		w.Settings = append(w.Settings, Setting{Path: path, Value: value})
	}
	files, err := w.Files()
	if err != nil {
		return nil, err
	}
	archive, err := chart.Repack(name, files)
	if err != nil {
		return nil, err
	}
	s := search{defaults: render.Defaults(upstream.Chart), settings: w.Settings, check: func(ctx context.Context, spec map[string]any) (*engine.Checked, error) {
		return check(ctx, archive, map[string]any{upstream.Name: spec})
	}}
	if err := s.run(ctx); err != nil {
		return nil, err
	}
	w.Settings, w.primary = s.settings, findPrimary(s.current.objects)
	return w, nil
}

func treeOf(settings []Setting) map[string]any {
	tree := map[string]any{}
	for _, s := range settings {
		values.Set(tree, s.Path, s.Value)
	}
	return tree
}

// at returns the value at a path in a tree, or the zero value.
func at[T any](tree any, path ...string) T {
	object, _ := tree.(map[string]any)
	value, _ := values.Get(object, path)
	typed, _ := value.(T)
	return typed
}
