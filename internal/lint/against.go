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
	"zaentrum.io/zae/internal/manifest"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/worker"
)

// loadPrevious loads the chart passed with --against and returns its input space.
func (l *linter) versionBefore(ctx context.Context) (*space, error) {
	before, err := l.o.Worker.Inspect(ctx, l.o.Against)
	if err != nil {
		return nil, fmt.Errorf("previous version: %w", err)
	}
	l.raised(before.Facts)
	if before.SchemaError != "" {
		return nil, fault.New(fault.Chart, "previous version has an invalid schema: %s", before.SchemaError)
	}
	loaded, err := chart.Load(l.o.Against)
	if err != nil {
		return nil, fmt.Errorf("previous version: %w", err)
	}
	schema, err := inputs.Parse(before.Schema)
	if err != nil {
		return nil, fmt.Errorf("previous version: %w", err)
	}
	return newSpace(schema, loaded, render.Defaults(loaded), readsOf(render.Sources(loaded)).forms(), func() bool { return ctx.Err() != nil }), nil
}

// checkVersionBump reports changed content without a higher version.
func (l *linter) raised(before v1alpha1.PlanChart) {
	if was, now := strings.ToLower(before.Name), strings.ToLower(l.chart.Facts.Name); was != now {
		l.f.add(Finding{
			Rule: "version-not-raised", Message: "--against names a different chart: " + before.Name,
			Fix: "Compare with an earlier version of the same chart.",
		}.at(l.inYAML(chartFile, "name")), static)
		return
	}
	now, err1 := semver.NewVersion(l.chart.Facts.Version)
	was, err2 := semver.NewVersion(before.Version)
	if err1 != nil || err2 != nil || now.GreaterThan(was) || l.chart.Facts.Digest == before.Digest {
		return
	}
	one := Finding{Rule: "version-not-raised", Message: "the chart changed, but its version is not higher than the previous one"}
	l.f.add(one.at(l.inYAML(chartFile, "version")), static)
}

// maxCompared limits the scenarios in which two versions are compared.
const maxCompared = 25

// checkUpgrade compares the objects of both versions, in the previous version's scenarios that are still valid.
func (l *linter) objectsBefore(ctx context.Context, base *worker.Result, platform map[string]any) error {
	rows, _ := l.before.rows(maxCompared)
	for i, r := range rows {
		if i > 0 && (l.o.MaxRenders <= extraRenders || l.spare() < 2+probesOfOne || l.over >= maxOverruns) {
			break
		}
		if err := l.compare(ctx, r, i, base, platform); err != nil {
			return err
		}
	}
	return nil
}

// compareScenario renders both versions with one scenario of the previous version.
func (l *linter) compare(ctx context.Context, r row, number int, base *worker.Result, platform map[string]any) error {
	same := row{picks: make([]int, len(l.space.params)), narrows: true, rendered: true}
	for _, p := range l.before.parts(r) {
		same.also = append(same.also, p.choice)
	}
	now := l.space.give(same)
	if number > 0 && len(l.space.problems(now)) > 0 {
		return nil
	}
	result, overrun, err := l.runJob(ctx, l.o.Against, l.before.give(r).job(l.name(), platform))
	switch {
	case err != nil:
		return err
	case overrun != "":
		return fault.New(fault.Overrun, "rendering the previous version was aborted: %s", overrun)
	case len(result.ValuesErrors) > 0 && number > 0:
		return nil
	case len(result.ValuesErrors) > 0:
		l.f.add(Finding{Rule: "not-rendered", File: chartFile, Message: "objects were not compared: the previous version does not render with sample values"}, static)
		return nil
	}
	if number > 0 {
		var problems []string
		if base, problems, err = l.try(ctx, now, platform, false); err != nil || len(problems) > 0 {
			return err
		}
		number = l.addScenario(same)
	}
	l.objectsAgainst(result.Objects, base.Objects, number)
	return nil
}

// compareInputs reports inputs that were removed or became required.
func (l *linter) inputsAgainst(s *subject) {
	before, refused := l.before.schema, l.before.problems(given{})
	// An input with a valid default did not have to be set.
	answered := func(path string) bool {
		v, ok := values.Get(l.before.defaults, strings.Split(path, "."))
		return ok && v != nil && !slices.ContainsFunc(refused, func(p string) bool { return strings.HasPrefix(p, path+":") })
	}
	for _, in := range before.Inputs() {
		if _, there := s.schema.Input(in.Path); !there && !in.Unaddressable && !s.declares(strings.Split(in.Path, ".")) {
			l.f.add(Finding{Rule: "input-removed", File: l.schemaOrChart(), Path: in.Path, Message: in.Path + ": input was removed since the previous version"}, static)
		}
	}
	for _, in := range s.schema.Inputs() {
		was, there := before.Input(in.Path)
		if !must(in) || in.Generate != "" || there && must(was) && !answered(in.Path) || in.Unaddressable || !in.Required && !hasGroup(before, in.Path) {
			continue
		}
		if v, ok := values.Get(s.chart.Defaults, strings.Split(in.Path, ".")); ok && v != nil && v != "" {
			continue
		}
		one := Finding{Rule: "input-newly-required", File: schemaFile, Path: in.Path, Message: in.Path + ": input is newly required"}
		if there && must(was) {
			one.Message = in.Path + ": required input no longer has a usable default"
		}
		if in.Secret {
			one.Fix = "Make it optional, or have the operator generate it: " +
				`"x-zaentrum-generate": "random-base64-32". A default in values.yaml would give every installation the same secret.`
		}
		s.add(one, s.placeOf(in))
	}
}

// isRequired reports whether an input must be set whenever its parent object is.
func must(in inputs.Input) bool { return in.Required || in.RequiredInGroup && !in.Conditional }

// hasGroup reports whether the schema declares any input in the parent object of path.
func hasGroup(schema *inputs.Schema, path string) bool {
	group := path[:strings.LastIndexByte(path, '.')+1]
	return group != "" && slices.ContainsFunc(schema.Inputs(), func(in inputs.Input) bool { return strings.HasPrefix(in.Path, group) })
}

// schemaOrChart returns the schema's file name, or Chart.yaml if there is no schema.
func (l *linter) schemaOrChart() string {
	if l.text[schemaFile] == "" {
		return chartFile
	}
	return schemaFile
}

// immutableFields lists, by kind, the fields that Kubernetes does not allow to change.
var fixed = map[string][]string{
	"Deployment":            {"spec.selector"},
	"Secret":                {"type"},
	"PersistentVolumeClaim": {"spec.storageClassName", "spec.accessModes", "spec.volumeMode", "spec.selector", "spec.volumeName"},
}

// fieldDefaults are the API server's defaults for immutableFields.
var assumed = map[string]any{"type": "Opaque", "spec.volumeMode": "Filesystem"}

func (l *linter) objectsAgainst(before, after manifest.Set, number int) {
	for _, old := range before {
		id := old.ID()
		now, there := after.Find(id)
		if !there {
			if id.Kind == "PersistentVolumeClaim" {
				l.f.add(Finding{Rule: "claim-deleted", Object: id.String(), Message: "the PVC is no longer rendered, so upgrading deletes it"}, number)
			}
			continue
		}
		for _, path := range fixed[id.Kind] {
			if !sameValue(field(old, path), field(now, path)) {
				l.finding("immutable-field", now, path, "immutable field differs from the previous version", number)
			}
		}
		switch id.Kind {
		case "Secret", "ConfigMap":
			l.frozen(old, now, number)
		case "Service":
			if (field(old, "spec.clusterIP") == "None") != (field(now, "spec.clusterIP") == "None") {
				l.finding("immutable-field", now, "spec.clusterIP", "immutable field differs from the previous version", number)
			}
		case "PersistentVolumeClaim":
			l.shrunk(old, now, number)
		}
	}
}

func field(o manifest.Object, path string) any {
	v, _ := values.Get(o.Tree, strings.Split(path, "."))
	if v == nil {
		return assumed[path]
	}
	return v
}

// checkImmutableData reports changes to a Secret or ConfigMap that is marked immutable.
func (l *linter) frozen(old, now manifest.Object, number int) {
	if old.Tree["immutable"] != true {
		return
	}
	if now.Tree["immutable"] != true {
		l.finding("immutable-field", now, "immutable", "cannot be unset", number)
	}
	for _, part := range []string{"data", "stringData", "binaryData"} {
		if !sameValue(old.Tree[part], now.Tree[part]) {
			l.finding("immutable-field", now, part, "differs from the previous version, which is marked immutable", number)
		}
	}
}

// checkPVCSize reports a PVC that requests less storage than before.
func (l *linter) shrunk(old, now manifest.Object, number int) {
	const path = "spec.resources.requests.storage"
	was, err1 := resource.ParseQuantity(label(field(old, path)))
	is, err2 := resource.ParseQuantity(label(field(now, path)))
	if err1 == nil && err2 == nil && is.Cmp(was) < 0 {
		l.finding("immutable-field", now, path, "is smaller than in the previous version; a PVC cannot shrink", number)
	}
}
