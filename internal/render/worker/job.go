package worker

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/render/random"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
)

// Chart is a chart's metadata and schema. It is shared and must not be modified.
type Chart struct {
	Facts      v1alpha1.PlanChart
	APIVersion string
	Type       string
	// CRDs are the sorted paths under crds/ in the chart and its subcharts.
	CRDs []string
	// Schema is values.schema.json with the subchart schemas that have secret or generated inputs, or nil if it is
	// missing or too large.
	Schema []byte
	// SchemaError explains why the schema is unusable.
	SchemaError string
	// Inputs are the schema's inputs, in document order.
	Inputs []inputs.Input
	// ValuesOutline holds the keys and types of the default values; see values.Outline.
	ValuesOutline string
	// SchemaWarnings are for the chart's author.
	SchemaWarnings []inputs.Warning
	// KubeVersion is the constraint in Chart.yaml.
	KubeVersion string
	// Deprecated is the field of Chart.yaml.
	Deprecated bool
	// Truncated lists zae's annotations that are too long, and so are incomplete in Facts.
	Truncated []string
	// Notes report what this description omits or truncates.
	Notes []string
	// Legacy is the chart as Job.Legacy reads it, if that differs.
	Legacy *Chart
}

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
	// ValidateOnly skips rendering.
	ValidateOnly bool
	// Verbatim keeps the original message in template errors; see render.Input.
	Verbatim bool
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
	// Notes are warnings about how the output was adjusted, such as a dropped duplicate env entry.
	Notes render.Notes
	// Taint is nil unless it was requested and there are secrets.
	Taint *Taint
	// LegacyChecksum is Checksum computed with Job.LegacyPlatform as the platform values, or "" if that is not set.
	LegacyChecksum string
}

// Overrun reports that a worker was stopped because a chart exceeded a limit.
type Overrun struct {
	// Message is the message for users.
	Message string
	// Cause is one of OverrunCauses.
	Cause string
	// Retryable means that a retry may succeed, because the cause may be an overloaded machine, not the chart.
	Retryable bool

	retryFresh bool // something other than this job may have killed the process
}

// OverrunCauses lists the causes of an Overrun, for use as metric labels.
var OverrunCauses = []string{boundTime, boundProcessor, boundMemory, boundRecursion, boundCrash, boundKilled}

const (
	boundTime      = "time"
	boundProcessor = "processor"
	boundMemory    = "memory"
	boundRecursion = "recursion"
	boundCrash     = "crash"
	boundKilled    = "killed"
)

// Error implements error.
func (o *Overrun) Error() string { return o.Message }

// Limits on a chart's rendered objects and on their total fields and list items.
const (
	MaxObjects = 500
	MaxNodes   = 100_000
)

func (l *loaded) describe() *Chart {
	c := l.chart
	out := &Chart{Facts: c.Facts(), APIVersion: c.APIVersion, Type: c.Type, CRDs: c.CRDs, KubeVersion: c.Helm().Metadata.KubeVersion}
	out.limit()
	out.Deprecated = c.Helm().Metadata.Deprecated
	out.ValuesOutline = values.Outline(l.defaults())
	if len(l.schemaText) <= inputs.MaxSchemaBytes {
		out.Schema = l.schemaText
	}
	if l.legacy != nil {
		out.Legacy = l.legacy.describe()
	}
	if l.schemaErr != nil {
		out.SchemaError = l.schemaErr.Error()
		return out
	}
	out.Inputs = l.schema.Inputs()
	out.SchemaWarnings = l.schema.Warnings()
	return out
}

// Limits on chart-controlled strings and lists in a response. Whatever exceeds them is reported.
const (
	maxText   = 8 << 10
	maxListed = 256
)

// MaxManifestBytes limits the manifest annotation. A longer one is truncated, but still exceeds the limit.
const MaxManifestBytes = 64 << 10

// limit applies the limits to the chart's metadata.
func (c *Chart) limit() {
	var long []string
	truncate := func(field string, text *string, limit int) (truncated bool) {
		if truncated = len(*text) > limit; truncated {
			*text, long = display.Truncate(*text, limit), append(long, field)
		}
		return truncated
	}
	f := &c.Facts
	for field, text := range map[string]*string{"name": &f.Name, "version": &f.Version, "appVersion": &f.AppVersion, "description": &f.Description, "kubeVersion": &c.KubeVersion} {
		truncate(field, text, maxText)
	}
	kept := make(map[string]string, min(len(f.Annotations), maxListed))
	for _, key := range slices.Sorted(maps.Keys(f.Annotations)) {
		text, limit := f.Annotations[key], maxText
		if key == v1alpha1.ChartAnnotationManifest {
			limit = MaxManifestBytes + utf8.UTFMax
		}
		if ours := strings.HasPrefix(key, v1alpha1.GroupVersion.Group+"/"); ours || len(kept) < maxListed && len(key) <= maxText {
			if truncate("annotations["+display.Name(key)+"]", &text, limit) && ours {
				c.Truncated = append(c.Truncated, key)
			}
			kept[key] = text
		}
	}
	if slices.Sort(long); len(long) > 0 {
		c.Notes = append(c.Notes, "Chart.yaml has fields that are too long, and are truncated: "+fault.JoinFirst(long))
	}
	if omitted := len(f.Annotations) - len(kept); omitted > 0 {
		c.Notes = append(c.Notes, "Chart.yaml has too many or too long annotations; "+display.Count(omitted, "annotation")+" of other tools omitted")
	}
	if len(c.CRDs) > maxListed {
		c.Notes = append(c.Notes, fmt.Sprintf("the chart has %d files under crds/; only the first %d are listed", len(c.CRDs), maxListed))
		c.CRDs = c.CRDs[:maxListed]
	}
	f.Annotations = kept
}

// weight estimates the size in bytes.
func (c *Chart) weight() int {
	n := 1024 + len(c.Schema) + len(c.ValuesOutline) + textSize(c.Notes)
	for k, v := range c.Facts.Annotations {
		n += len(k) + len(v)
	}
	if c.Legacy != nil {
		n += c.Legacy.weight()
	}
	return n + 512*len(c.Inputs) + 128*len(c.SchemaWarnings)
}

func (l *loaded) layers(j Job) values.Layers {
	return values.Layers{
		Defaults: l.chart.Defaults, Subcharts: l.chart.Subcharts,
		Generated: j.Generated, Spec: j.Spec, From: j.From, Platform: j.Platform,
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
	in := render.Input{Chart: l.chart, Name: j.Name, Namespace: j.Namespace, Values: merged, PlainValues: j.Spec, Verbatim: j.Verbatim, Legacy: j.Legacy}
	if l.schemaErr == nil {
		out.Inputs = l.schema.States(l.defaults(), layers.Lookup())
	}
	out.ValuesErrors = l.validate(j, in)
	switch {
	case len(out.ValuesErrors) > 0 || j.ValidateOnly:
	case j.Texts:
		out.Texts, out.ValuesErrors = render.Texts(ctx, in)
	case j.Trial:
		out.Objects, out.ValuesErrors = render.Render(ctx, in)
		out.limitSize()
	default:
		in.Tape = l.objects(ctx, j, in, out, twice, cpu)
		out.Notes = append(out.Notes, render.NotesOf(l.nextChangeNotes(j, in))...)
		if twice && j.Taint && len(out.ValuesErrors) == 0 {
			out.Taint = l.findTaint(ctx, in, out.Objects, l.secretsIn(j, merged), l.documentSecrets(j), cpu.halfway())
		}
	}
	out.ValuesErrors = out.ValuesErrors.Sorted()
	return out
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
	out.Warnings = append(out.Warnings, render.TimeDependent(in)...)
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

// wireFault is the serializable part of a fault.
type wireFault struct {
	Code    fault.Code
	Message string
	Hint    string
}

func toWire(err error) *wireFault {
	var f *fault.Fault
	if !errors.As(err, &f) { // other errors may quote chart content
		return &wireFault{Code: fault.Chart, Message: "the chart cannot be loaded"}
	}
	return &wireFault{f.Code, f.Message, f.Hint}
}

func (w *wireFault) fault() error {
	f := fault.New(w.Code, "%s", w.Message)
	if w.Hint != "" {
		f = f.WithHint("%s", w.Hint)
	}
	return f
}
