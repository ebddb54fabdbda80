package render

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	helmchart "helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chartutil"
	"helm.sh/helm/v3/pkg/engine"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/kube/manifest"
	layers "zaentrum.io/zae/internal/values"
)

// KubeVersion is the Kubernetes version that templates see.
const KubeVersion = chart.KubeVersion

const (
	kubeMajor   = "1"
	kubeMinor   = "37"
	helmVersion = "v3.22.0"

	maxOutput = 4 << 20 // total bytes across all templates
)

// Input is a chart and the values to render it with.
type Input struct {
	Chart     *chart.Chart
	Name      string // release name
	Namespace string
	// Values are the chart's defaults merged with all overrides, so a missing default counts as deleted. Subchart
	// defaults are added to a copy.
	Values map[string]any
	// PlainValues are the overrides that are not secret. Errors may name their keys.
	PlainValues map[string]any
	// Verbatim appends the original message to template errors. It can quote any value, so set it only when the values
	// hold no secrets.
	Verbatim bool
	// Explain sets the Cause of template errors, in which the strings in Masked are replaced. A template can transform a
	// value beyond recognition, so set it only when the values hold no secret input.
	Explain bool
	Masked  []string
	// SecretDefaults are the chart's own values for its secret inputs. Both Verbatim and Explain replace them.
	SecretDefaults []string
	// Legacy reads subchart schemas as draft-07, and tries integers before floats, as earlier releases did.
	Legacy bool
	// Lenient keeps the functions required and fail from ending the render. The output is then only good for comparisons.
	Lenient bool
	// UpgradeHooks makes Render take the upgrade hook Jobs of wrapped charts from a second render, as an upgrade.
	UpgradeHooks bool
	// MaxOutput overrides the default limit on the total output, in bytes.
	MaxOutput int
	// Tape, if set, records and replays the random functions.
	Tape *Tape
	// Warn, if set, receives the warnings of a successful Render before it returns.
	Warn func(Notes)
	// OnSkippedSchema, if set, lets Validate skip the unsupported schema of a subchart, and receives the warning.
	OnSkippedSchema func(Note)

	isUpgrade bool // set for that second render
}

// Render returns a chart's objects, or sorted errors that contain no template output unless in.Verbatim is set.
//
// Objects are ordered by file name and then by document. Lists are expanded and objects normalized; notes, partials
// and test hooks are skipped. If ctx is canceled, Render returns while the templates finish in the background.
func Render(ctx context.Context, in Input) (manifest.Set, layers.Errors) {
	// The goroutine may outlive this call.
	in.Values = layers.CloneTree(in.Values)
	in.PlainValues = layers.CloneTree(in.PlainValues)
	var warnings Notes
	set, errs := runDetached(ctx, func() (manifest.Set, layers.Errors) {
		out, errs := renderFiles(in)
		if len(errs) > 0 {
			return nil, errs
		}
		set, errs := decodeObjects(ctx, in, out.files)
		if len(errs) == 0 && in.UpgradeHooks {
			set, errs = withUpgradeHooks(ctx, in, set)
		}
		warnings = out.warnings
		for _, o := range set {
			warnings = append(warnings, normalize(o)...)
		}
		return set, errs
	})
	if len(errs) == 0 && in.Warn != nil {
		in.Warn(warnings)
	}
	return set, errs
}

// Text is the raw output of one template.
type Text struct{ File, Text string }

// Texts is like Render but returns the raw output, which need not be YAML. It may contain secrets: never print it.
func Texts(ctx context.Context, in Input) ([]Text, layers.Errors) {
	in.Values = layers.CloneTree(in.Values)
	return runDetached(ctx, func() ([]Text, layers.Errors) {
		out, errs := renderFiles(in)
		var texts []Text
		for _, name := range slices.Sorted(maps.Keys(out.files)) {
			texts = append(texts, Text{strings.TrimPrefix(name, out.chart.Name()+"/"), out.files[name]})
		}
		return texts, errs
	})
}

// runDetached runs an uninterruptible job and stops waiting for it when ctx is canceled.
func runDetached[T any](ctx context.Context, job func() (T, layers.Errors)) (T, layers.Errors) {
	var none T
	if ctx.Err() != nil {
		return none, contextError(ctx)
	}
	type result struct {
		value T
		errs  layers.Errors
	}
	done := make(chan result, 1)
	go func() {
		var r result
		defer func() {
			if recover() != nil { // the panic may quote a value
				r = result{errs: layers.Errors{{Message: "rendering failed"}}}
			}
			done <- r
		}()
		r.value, r.errs = job()
	}()
	select {
	case r := <-done:
		return r.value, r.errs
	case <-ctx.Done():
		return none, contextError(ctx)
	}
}

func contextError(ctx context.Context) layers.Errors {
	if errors.Is(ctx.Err(), context.DeadlineExceeded) {
		return layers.Errors{{Message: "rendering timed out"}}
	}
	return layers.Errors{{Message: "rendering was canceled"}}
}

// renderFiles renders all templates and enforces the output limit.
func renderFiles(in Input) (output, layers.Errors) {
	out := executeWithNumbers(in)
	if out.err != nil {
		return output{}, layers.Errors{engineError(out.err, out.chart, in)}
	}
	size := 0
	for _, text := range out.files {
		size += len(text)
	}
	if limit := cmp.Or(in.MaxOutput, maxOutput); size > limit {
		return output{}, layers.Errors{{Message: fmt.Sprintf("the templates render %d bytes, the limit is %d", size, limit)}}
	}
	if errs := findRenderedErrors(out.files, out.chart, out.values); len(errs) > 0 {
		return output{}, errs
	}
	return out, nil
}

// execute runs Helm's engine. It modifies h, and templates can modify values.
func execute(h *helmchart.Chart, in Input, values map[string]any) (map[string]string, error) {
	revision := 1
	if in.isUpgrade {
		revision = 2
	}
	top := chartutil.Values{
		"Chart":        h.Metadata,
		"Capabilities": capabilities(),
		"Release": map[string]any{
			"Name":      in.Name,
			"Namespace": in.Namespace,
			"Revision":  revision,
			"IsInstall": !in.isUpgrade,
			"IsUpgrade": in.isUpgrade,
			"Service":   "Helm",
		},
		"Values": chartutil.Values(values),
	}
	if in.Tape != nil {
		in.Tape.Calls = nil
	}
	if in.Lenient || in.isUpgrade {
		makeLenient(h, in.keepsStrict)
	}
	if rewriteCalls(h, in.Tape) {
		return engine.RenderWithClientProvider(h, top, functionsClient{tape: in.Tape})
	}
	return engine.Engine{}.Render(h, top)
}

// prepareValues resolves dependencies and adds the enabled subcharts' defaults to values. It modifies h and values.
func prepareValues(h *helmchart.Chart, values map[string]any) error {
	platform, hasPlatform := values[v1alpha1.PlatformKey]
	platform = layers.Clone(platform)
	markDeleted(values, h.Values, true)
	if err := resolveDependencies(h, values); err != nil {
		return err
	}
	merged, err := coalesce(h, values, false)
	if err != nil {
		return err
	}
	clear(values)
	maps.Copy(values, merged)
	if hasPlatform {
		// Discard anything that the chart's defaults or imports merged into the platform values.
		values[v1alpha1.PlatformKey] = platform
	}
	return nil
}

// capabilities returns fixed capabilities, because Helm's defaults depend on linker flags and differ under go test.
func capabilities() *chartutil.Capabilities {
	c := &chartutil.Capabilities{
		KubeVersion: chartutil.KubeVersion{Version: KubeVersion, Major: kubeMajor, Minor: kubeMinor},
		APIVersions: slices.Clone(chartutil.DefaultVersionSet),
	}
	slices.Sort(c.APIVersions)
	c.HelmVersion.Version = helmVersion
	return c
}

// cloneChart copies the parts that rendering modifies. Templates, files and defaults are read-only and stay shared.
func cloneChart(h *helmchart.Chart) *helmchart.Chart {
	m := *h.Metadata
	m.Annotations = maps.Clone(m.Annotations)
	m.Dependencies = nil
	for _, d := range h.Metadata.Dependencies {
		dep := *d
		dep.ImportValues, _ = layers.Clone(d.ImportValues).([]any)
		m.Dependencies = append(m.Dependencies, &dep)
	}
	out := &helmchart.Chart{
		Metadata:  &m,
		Templates: withoutNotes(h.Templates),
		Values:    h.Values,
		Schema:    h.Schema,
		Files:     h.Files,
	}
	for _, sub := range h.Dependencies() {
		out.AddDependency(cloneChart(sub))
	}
	return out
}

// withoutNotes drops NOTES.txt, which is never shown and so must not fail a render.
func withoutNotes(templates []*helmchart.File) []*helmchart.File {
	return slices.DeleteFunc(slices.Clone(templates), func(f *helmchart.File) bool { return path.Base(f.Name) == notesSuffix })
}

// templateNames returns the template names of a chart and its subcharts as they appear in Helm's errors.
func templateNames(h *helmchart.Chart) []string {
	var names []string
	for _, t := range h.Templates {
		names = append(names, path.Join(h.ChartFullPath(), t.Name))
	}
	for _, sub := range h.Dependencies() {
		names = append(names, templateNames(sub)...)
	}
	return names
}
