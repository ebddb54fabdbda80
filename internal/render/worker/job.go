package worker

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/render/random"
	"zaentrum.io/zae/internal/values"
)

// Job holds the values and options of one render.
type Job struct {
	Name      string // addon and release name
	Namespace string
	Spec      map[string]any
	From      []values.From
	Generated map[string]string
	Platform  map[string]any
	// Random holds the values that random fields keep.
	Random random.State
	// UpgradeHooks renders the hook Jobs of wrapped charts as for an upgrade; see render.Input.
	UpgradeHooks bool
	// ValidateOnly skips rendering.
	ValidateOnly bool
	// Verbatim keeps the original message in template errors; see render.Input.
	Verbatim bool
	// Explain reports that message as the error's cause instead, without the strings in Masked; see render.Input.
	Explain bool
	Masked  []string
	// Taint requests Result.Taint.
	Taint bool
	// Texts requests the raw template output instead of objects.
	Texts bool
	// Trial renders once, without the further renders that keep random fields and find warnings. Its objects must
	// never be applied.
	Trial bool
	// SkipSchema renders without validating the values against the schema.
	SkipSchema bool
	// Legacy applies the rules of earlier releases, and notes where the current ones differ: every schema is draft-07,
	// subcharts have no inputs, and integers are tried before floats.
	Legacy bool
	// LegacyPlatform, if set, is .Values.zaentrum as earlier zae versions computed it. It is used for
	// Result.LegacyChecksum.
	LegacyPlatform map[string]any
}

// publicKeys returns the plain values, with an empty text at each target path. The keys of a document may be secret.
func (j Job) publicKeys() map[string]any {
	tree := values.CloneTree(j.Spec)
	for _, from := range j.From {
		if path, err := values.ParsePath(from.TargetPath); err == nil {
			values.Set(tree, path, "")
		}
	}
	return tree
}

// Result is the outcome of a Job.
type Result struct {
	// Checksum identifies the merged values.
	Checksum string
	// Inputs reports the source of each input's value.
	Inputs []v1alpha1.PlanInput
	// ValuesErrors are sorted and unique, and never quote an input's value.
	ValuesErrors values.Errors
	// Objects is empty if there are ValuesErrors.
	Objects manifest.Set
	// Texts is the raw template output, if requested.
	Texts []render.Text
	// Warnings report nondeterministic output.
	Warnings []render.Variation
	// Random describes the random fields. Those that are kept cause no warning.
	Random random.Outcome
	// Leaks report secrets rendered outside a Secret's data.
	Leaks []string
	// LeakedInputs are the paths of the inputs among them.
	LeakedInputs []string
	// IgnoredKeys are the paths of the keys in Job.Spec and in target paths that seem to be mistyped, and do not affect
	// the objects.
	IgnoredKeys []string
	// ValuesOutline replaces the chart's, if it is not empty. It has the defaults that the checks of these values need.
	ValuesOutline string
	// Notes are warnings about how the output was adjusted, such as a dropped duplicate env entry.
	Notes render.Notes
	// Taint is nil unless it was requested and there are secrets.
	Taint *Taint
	// LegacyChecksum is Checksum computed with Job.LegacyPlatform as the platform values, or "" if that is not set.
	LegacyChecksum string
}

// Limits on a chart's rendered objects and on their total fields and list items.
const (
	MaxObjects = 500
	MaxNodes   = 100_000
)

func (l *loaded) layers(j Job) values.Layers {
	return values.Layers{
		Defaults:  l.chart.Defaults,
		Subcharts: l.chart.Subcharts,
		Generated: j.Generated,
		Spec:      j.Spec,
		From:      j.From,
		Platform:  j.Platform,
	}
}

func (l *loaded) helmLint(root string, j Job) []render.HelmFinding {
	found := render.HelmLint(root, l.layers(j).Merged(), j.Namespace)
	if omitted := len(found) - maxListed; omitted > 0 {
		severity := "warning"
		if slices.ContainsFunc(found[maxListed:], func(f render.HelmFinding) bool { return f.Severity == "error" }) {
			severity = "error"
		}
		found = append(found[:maxListed], render.HelmFinding{Severity: severity, Message: display.More(omitted)})
	}
	return found
}

// render merges, validates and renders. If twice is set, it also checks for nondeterminism and secret-derived data. It
// stops trying decoys (see Taint) once the job has used half of its budget.
func (l *loaded) render(ctx context.Context, j Job, twice bool, cpu *budget) *Result {
	if j.Legacy && l.legacy != nil {
		l = l.legacy
	}

	layers := l.layers(j)
	merged := layers.Merged()
	out := &Result{Checksum: values.Checksum(merged)}
	if j.LegacyPlatform != nil {
		legacy := maps.Clone(merged)
		legacy[v1alpha1.PlatformKey] = j.LegacyPlatform
		out.LegacyChecksum = values.Checksum(legacy)
	}

	in := render.Input{
		Chart:        l.chart,
		Name:         j.Name,
		Namespace:    j.Namespace,
		Values:       merged,
		PlainValues:  j.Spec,
		Verbatim:     j.Verbatim,
		Explain:      j.Explain,
		Masked:       j.Masked,
		Legacy:       j.Legacy,
		UpgradeHooks: j.UpgradeHooks,
	}
	if j.Explain || j.Verbatim {
		in.SecretDefaults = render.ValuesToMask(l.schema.PlainSecretValues(l.defaults()))
	}
	var skipped render.Notes
	in.OnSkippedSchema = func(note render.Note) { skipped = append(skipped, note) }
	if l.schemaErr == nil {
		out.Inputs = l.schema.States(l.defaults(), layers.Lookup())
	}
	out.ValuesErrors = l.validate(j, in)
	if len(out.ValuesErrors) > 0 || j.ValidateOnly {
		if twice && !j.ValidateOnly && !j.Trial && l.schemaErr == nil {
			out.IgnoredKeys = l.findIgnoredKeysLeniently(ctx, j, in, cpu.halfway())
		}
		l.addOutline(j, out)
		out.ValuesErrors = out.ValuesErrors.Sorted()
		return out
	}

	switch {
	case j.Texts:
		out.Texts, out.ValuesErrors = render.Texts(ctx, in)
	case j.Trial:
		out.Objects, out.ValuesErrors = renderTrial(ctx, in)
		out.limitSize()
	default:
		in.Tape = l.objects(ctx, j, in, out, twice, cpu)
		out.Notes = append(out.Notes, skipped.Limit(maxListed)...)
		out.Notes = append(out.Notes, render.NotesOf(l.nextChangeNotes(j, in))...)
		l.addOutline(j, out)
		if twice && j.Taint && len(out.ValuesErrors) == 0 {
			out.Taint = l.findTaint(ctx, in, out.Objects, l.secretsIn(j, merged), l.documentSecrets(j), cpu.halfway())
		}
		if twice && len(out.ValuesErrors) == 0 {
			out.IgnoredKeys = l.findIgnoredKeys(ctx, j, in, out.Objects, cpu.halfway())
		} else if twice {
			out.IgnoredKeys = l.findIgnoredKeysLeniently(ctx, j, in, cpu.halfway())
		}
	}

	out.ValuesErrors = out.ValuesErrors.Sorted()
	return out
}

// renderTrial uses a tape only because that sorts the result of keys, as in the render that is applied.
func renderTrial(ctx context.Context, in render.Input) (manifest.Set, values.Errors) {
	taped := in
	taped.Tape = &render.Tape{Now: time.Now()}
	objects, errs := render.Render(ctx, taped)
	if len(errs) > 0 && ctx.Err() == nil && taped.Tape.Attached {
		return render.Render(ctx, in) // only the original templates have errors with the right column
	}
	return objects, errs
}

// objects renders the chart and fills in the objects and warnings. It returns a tape with the kept random results.
func (l *loaded) objects(ctx context.Context, j Job, in render.Input, out *Result, twice bool, cpu *budget) *render.Tape {
	keeper := &random.Keeper{Input: in, State: j.Random, Now: time.Now(), ChartDigest: l.digest, OnTrace: func() { cpu.extend(traceFactor) }}
	keeper.ValuesDigest = values.Checksum(values.Layers{Spec: j.Spec, From: j.From}.Merged())
	keeper.Input.Warn = func(warnings render.Notes) { out.Notes = warnings.Limit(maxListed) }
	out.Objects, out.Random, out.ValuesErrors = keeper.Render(ctx)
	out.limitSize()
	out.findLeaks(l.credentials(j, in.Values), keeper.SecretKeys())
	if !twice || len(out.ValuesErrors) > 0 {
		return keeper.Tape()
	}
	again, errs := keeper.Repeat(ctx)
	if len(errs) > 0 {
		out.Warnings = append(out.Warnings, render.Variation{Cause: render.PresenceDiffers, Message: "the second render of the chart failed: " + errs[0].String()})
	} else {
		out.Warnings = append(out.Warnings, render.Differences(out.Objects, again)...)
		out.Random.Unkept = keeper.FindUnkept(ctx, out.Objects, again)
	}
	nowUnused := len(errs) == 0 && !keeper.ReadsClock()
	out.Warnings = append(out.Warnings, render.TimeDependent(in, nowUnused)...)
	return keeper.Tape()
}

// limitSize replaces objects that exceed a limit with an error.
func (r *Result) limitSize() {
	if problem := checkSize(r.Objects); problem != "" {
		r.Objects = nil
		r.ValuesErrors = values.Errors{{Message: problem}}
	}
}

// checkSize returns an error message if set exceeds a limit.
func checkSize(set manifest.Set) string {
	if n := len(set); n > MaxObjects {
		return fmt.Sprintf("the templates render %d objects, the limit is %d", n, MaxObjects)
	}
	n := 0
	for _, o := range set {
		for range values.All(o.Tree) {
			n++
		}
	}
	if n > MaxNodes {
		return fmt.Sprintf("the templates render objects with %d fields and items, the limit is %d", n, MaxNodes)
	}
	return ""
}

// Direct renders in the current process, without isolation. Tests and benchmarks compare it with Pool.
type Direct struct{ charts chartCache }

// Inspect loads a chart and reads its schema.
func (d *Direct) Inspect(_ context.Context, a *chart.Archive) (*Chart, error) {
	l, err := d.charts.load(a)
	if err != nil {
		return nil, err
	}
	return l.describe(), nil
}

// Render renders a chart once.
func (d *Direct) Render(ctx context.Context, a *chart.Archive, j Job) (*Result, error) {
	l, err := d.charts.load(a)
	if err != nil {
		return nil, err
	}
	return l.render(ctx, j, false, newBudget(0)), nil
}
