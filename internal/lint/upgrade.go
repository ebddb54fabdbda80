package lint

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/Masterminds/semver/v3"
	"k8s.io/apimachinery/pkg/api/resource"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/inputs"
	"zaentrum.io/zae/internal/lint/explore"
	"zaentrum.io/zae/internal/lint/report"
	"zaentrum.io/zae/internal/lint/source"
	"zaentrum.io/zae/internal/lint/static"
	"zaentrum.io/zae/internal/manifest"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/worker"
)

// loadPrevious loads the chart passed with --against and returns its input space.
func (l *linter) loadPrevious(ctx context.Context) (*explore.Space, error) {
	before, err := l.opts.Worker.Inspect(ctx, l.opts.Against)
	if err != nil {
		return nil, fmt.Errorf("previous version: %w", err)
	}
	l.checkVersionBump(before.Facts)
	if before.SchemaError != "" {
		return nil, fault.New(fault.Chart, "previous version has an invalid schema: %s", before.SchemaError)
	}
	loaded, err := chart.Load(l.opts.Against)
	if err != nil {
		return nil, fmt.Errorf("previous version: %w", err)
	}
	schema, err := inputs.Parse(before.Schema)
	if err != nil {
		return nil, fmt.Errorf("previous version: %w", err)
	}
	return l.newSpace(ctx, schema, loaded, static.Analyze(render.Sources(loaded))), nil
}

// checkVersionBump reports changed content without a higher version.
func (l *linter) checkVersionBump(before v1alpha1.PlanChart) {
	if old, current := strings.ToLower(before.Name), strings.ToLower(l.chart.Facts.Name); old != current {
		l.findings.add(report.Finding{
			Rule: "version-not-raised", Message: "--against names a different chart: " + before.Name,
			Fix: "Compare with an earlier version of the same chart.",
		}.At(l.LocateKey(source.ChartFile, "name")), explore.Always)
		return
	}
	current, err1 := semver.NewVersion(l.chart.Facts.Version)
	old, err2 := semver.NewVersion(before.Version)
	if err1 != nil || err2 != nil || current.GreaterThan(old) || l.chart.Facts.Digest == before.Digest {
		return
	}
	f := report.Finding{Rule: "version-not-raised", Message: "the chart changed, but its version is not higher than the previous one"}
	l.findings.add(f.At(l.LocateKey(source.ChartFile, "version")), explore.Always)
}

// maxCompared limits the scenarios in which two versions are compared.
const maxCompared = 25

// checkUpgrade compares the objects of both versions, in the previous version's scenarios that are still valid.
func (l *linter) checkUpgrade(ctx context.Context, base *worker.Result) error {
	scenarios, _ := l.previous.Scenarios(maxCompared)
	for i, r := range scenarios {
		if i > 0 && (l.opts.MaxRenders <= extraRenders || l.remaining() < 2+rendersPerProbe || l.overruns >= maxOverruns) {
			break
		}
		if err := l.compareScenario(ctx, r, i, base); err != nil {
			return err
		}
	}
	return nil
}

// compareScenario renders both versions with one scenario of the previous version.
func (l *linter) compareScenario(ctx context.Context, r explore.Scenario, index int, base *worker.Result) error {
	same := explore.Scenario{Picks: make([]int, len(l.space.Params)), Auxiliary: true, Rendered: true}
	for _, p := range l.previous.Settings(r) {
		same.Extra = append(same.Extra, p.Choice)
	}
	current := l.space.Values(same)
	if index > 0 && len(l.space.Validate(current)) > 0 {
		return nil
	}
	result, overrun, err := l.runJob(ctx, l.opts.Against, l.previous.Values(r).Job(l.name(), l.platform))
	switch {
	case err != nil:
		return err
	case overrun != "":
		return fault.New(fault.Overrun, "rendering the previous version was aborted: %s", overrun)
	case len(result.ValuesErrors) > 0 && index > 0:
		return nil
	case len(result.ValuesErrors) > 0:
		l.findings.add(report.Finding{Rule: "not-rendered", File: source.ChartFile, Message: "objects were not compared: the previous version does not render with sample values"}, explore.Always)
		return nil
	}
	if index > 0 {
		var problems []string
		if base, problems, err = l.renderProbe(ctx, current, false); err != nil || len(problems) > 0 {
			return err
		}
		index = l.addScenario(same)
	}
	l.compareObjects(result.Objects, base.Objects, index)
	return nil
}

// compareInputs reports inputs that were removed or became required.
func (l *linter) compareInputs(s *static.Checker) {
	before, refused := l.previous.Schema, l.previous.Validate(explore.ValueSet{})
	// An input with a valid default did not have to be set.
	hadDefault := func(path string) bool {
		v, ok := values.Get(l.previous.Defaults, strings.Split(path, "."))
		return ok && v != nil && !slices.ContainsFunc(refused, func(p string) bool { return strings.HasPrefix(p, path+":") })
	}
	for _, in := range before.Inputs() {
		if _, found := s.Schema.Input(in.Path); !found && !in.Unaddressable && !s.Declares(strings.Split(in.Path, ".")) {
			l.findings.add(report.Finding{Rule: "input-removed", File: l.schemaOrChart(), Path: in.Path, Message: in.Path + ": input was removed since the previous version"}, explore.Always)
		}
	}
	for _, in := range s.Schema.Inputs() {
		old, found := before.Input(in.Path)
		if !isRequired(in) || in.Generate != "" || found && isRequired(old) && !hadDefault(in.Path) || in.Unaddressable || !in.Required && !hasGroup(before, in.Path) {
			continue
		}
		if v, ok := values.Get(s.Chart.Defaults, strings.Split(in.Path, ".")); ok && v != nil && v != "" {
			continue
		}
		f := report.Finding{Rule: "input-newly-required", File: source.SchemaFile, Path: in.Path, Message: in.Path + ": input is newly required"}
		if found && isRequired(old) {
			f.Message = in.Path + ": required input no longer has a usable default"
		}
		if in.Secret {
			f.Fix = "Make it optional, or have the operator generate it: " +
				`"x-zaentrum-generate": "random-base64-32". A default in values.yaml would give every installation the same secret.`
		}
		s.Add(f, s.Locate(in))
	}
}

// isRequired reports whether an input must be set whenever its parent object is.
func isRequired(in inputs.Input) bool { return in.Required || in.RequiredInGroup && !in.Conditional }

// hasGroup reports whether the schema declares any input in the parent object of path.
func hasGroup(schema *inputs.Schema, path string) bool {
	group := path[:strings.LastIndexByte(path, '.')+1]
	return group != "" && slices.ContainsFunc(schema.Inputs(), func(in inputs.Input) bool { return strings.HasPrefix(in.Path, group) })
}

// schemaOrChart returns the schema's file name, or Chart.yaml if there is no schema.
func (l *linter) schemaOrChart() string {
	if l.Text[source.SchemaFile] == "" {
		return source.ChartFile
	}
	return source.SchemaFile
}

// immutableFields lists, by kind, the fields that Kubernetes does not allow to change.
var immutableFields = map[string][]string{
	"Deployment":            {"spec.selector"},
	"Secret":                {"type"},
	"PersistentVolumeClaim": {"spec.storageClassName", "spec.accessModes", "spec.volumeMode", "spec.selector", "spec.volumeName"},
}

// fieldDefaults are the API server's defaults for immutableFields.
var fieldDefaults = map[string]any{"type": "Opaque", "spec.volumeMode": "Filesystem"}

func (l *linter) compareObjects(before, after manifest.Set, index int) {
	for _, old := range before {
		id := old.ID()
		current, found := after.Find(id)
		if !found {
			if id.Kind == "PersistentVolumeClaim" {
				l.findings.add(report.Finding{Rule: "claim-deleted", Object: id.String(), Message: "the PVC is no longer rendered, so upgrading deletes it"}, index)
			}
			continue
		}
		for _, path := range immutableFields[id.Kind] {
			if !explore.Equal(fieldValue(old, path), fieldValue(current, path)) {
				l.addField("immutable-field", current, path, "immutable field differs from the previous version", index)
			}
		}
		switch id.Kind {
		case "Secret", "ConfigMap":
			l.checkImmutableData(old, current, index)
		case "Service":
			if (fieldValue(old, "spec.clusterIP") == "None") != (fieldValue(current, "spec.clusterIP") == "None") {
				l.addField("immutable-field", current, "spec.clusterIP", "immutable field differs from the previous version", index)
			}
		case "PersistentVolumeClaim":
			l.checkPVCSize(old, current, index)
		}
	}
}

func fieldValue(o manifest.Object, path string) any {
	v, _ := values.Get(o.Tree, strings.Split(path, "."))
	if v == nil {
		return fieldDefaults[path]
	}
	return v
}

// checkImmutableData reports changes to a Secret or ConfigMap that is marked immutable.
func (l *linter) checkImmutableData(old, current manifest.Object, index int) {
	if old.Tree["immutable"] != true {
		return
	}
	if current.Tree["immutable"] != true {
		l.addField("immutable-field", current, "immutable", "cannot be unset", index)
	}
	for _, part := range []string{"data", "stringData", "binaryData"} {
		if !explore.Equal(old.Tree[part], current.Tree[part]) {
			l.addField("immutable-field", current, part, "differs from the previous version, which is marked immutable", index)
		}
	}
}

// checkPVCSize reports a PVC that requests less storage than before.
func (l *linter) checkPVCSize(old, current manifest.Object, index int) {
	const path = "spec.resources.requests.storage"
	was, err1 := resource.ParseQuantity(explore.Label(fieldValue(old, path)))
	updated, err2 := resource.ParseQuantity(explore.Label(fieldValue(current, path)))
	if err1 == nil && err2 == nil && updated.Cmp(was) < 0 {
		l.addField("immutable-field", current, path, "is smaller than in the previous version; a PVC cannot shrink", index)
	}
}
