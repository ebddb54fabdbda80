package lint

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/addon/compare"
	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/guard"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/lint/explore"
	"zaentrum.io/zae/internal/lint/report"
	"zaentrum.io/zae/internal/lint/source"
	"zaentrum.io/zae/internal/lint/static"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/render/worker"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
)

// loadPrevious loads the chart passed with --against and returns its input space.
func (l *linter) loadPrevious(ctx context.Context) (*explore.Space, error) {
	before, err := l.opts.Worker.Inspect(ctx, l.opts.Against)
	if err != nil {
		return nil, fmt.Errorf("previous version: %w", err)
	}
	l.previousChart = before
	l.out.Against = &report.Previous{
		Version: report.Sanitize(before.Facts.Version),
		Digest:  l.opts.Against.Digest,
		Same:    chart.SameFiles(l.opts.Against, l.src.Archive),
	}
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

// maxCompared limits the scenarios in which two versions are compared.
const maxCompared = 25

// checkUpgrade compares the objects of both versions, in the previous version's scenarios that are still valid.
func (l *linter) checkUpgrade(ctx context.Context, base *worker.Result) error {
	scenarios, _ := l.previous.Scenarios(maxCompared)
	for i, r := range scenarios {
		if i > 0 && !l.budget.allows(2+rendersPerProbe) {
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

	previous := l.previous.Values(r)
	result, overrun, err := l.runJob(ctx, l.opts.Against, previous.Job(l.name(), l.platform))
	switch {
	case err != nil:
		return err
	case overrun != nil:
		return fault.New(fault.Overrun, "rendering the previous version was aborted: %s", overrun.WithLimit())
	case len(result.ValuesErrors) > 0 && index > 0:
		return nil
	case len(result.ValuesErrors) > 0:
		l.findings.add(report.Finding{Rule: "not-rendered", File: source.ChartFile, Message: "objects were not compared: the previous version does not render with sample values"}, explore.Always)
		return nil
	}

	if index > 0 {
		var problems values.Errors
		if base, problems, err = l.renderProbe(ctx, current, false); err != nil || len(problems) > 0 {
			return err
		}
		index = l.addScenario(same)
	}

	l.addDifferences(l.renderedVersion(l.previousChart, previous, result), l.renderedVersion(l.chart, current, base), index)
	return nil
}

// compareCharts reports the differences that need no render. It assumes a user who sets no input, but has enabled
// every group of the previous version.
func (l *linter) compareCharts() {
	user := func(path []string) (any, bool) {
		return map[string]any{}, l.previous.Schema.PathKind(path) == inputs.PathGroup
	}
	before, after := engine.VersionOf(l.previousChart), engine.VersionOf(l.chart)
	before.States, after.States = l.previous.Schema.States(l.previous.Defaults, user), l.space.Schema.States(l.space.Defaults, user)
	l.addDifferences(before, after, explore.Always)
}

func (l *linter) renderedVersion(c *worker.Chart, vals explore.ValueSet, result *worker.Result) *compare.Version {
	v, job := engine.VersionOf(c), vals.Job(l.name(), l.platform)
	v.States, v.Generated, v.Objects = result.Inputs, job.Generated, result.Objects
	v.Warnings = guard.Notices(engine.Facts(job.Name, job.Namespace, c, result.Objects, l.platform, true))
	return v
}

// addDifferences reports the differences that would hold an automatic update.
func (l *linter) addDifferences(before, after *compare.Version, index int) {
	for _, d := range compare.Versions(before, after) {
		onlyRepackaged := d.ID == compare.VersionNotRaised && l.out.Against.Same
		if d.Harmless() || onlyRepackaged {
			continue
		}
		f := l.locateDifference(d, after.Objects)
		if known := l.findings.index[f.Key()]; known == nil || !slices.Contains(known.scenarios, explore.Always) {
			l.findings.add(f, index)
		}
	}
}

// locateDifference returns a difference as a finding at its likely position in the new version.
func (l *linter) locateDifference(d compare.Finding, objects manifest.Set) report.Finding {
	f := report.Finding{Rule: d.ID, File: source.ChartFile, Path: d.Path, Message: d.String()}
	if d.Object != compare.Chart {
		f.Object, f.Message = d.Object.String(), d.Problem
		if i := slices.IndexFunc(objects, func(o manifest.Object) bool { return plan.Ref(o.ID()) == d.Object }); i >= 0 {
			f.File = objects[i].Source
			return f.At(l.LocateField(f.File, d.Path))
		}
		return f
	}
	in, isInput := l.space.Schema.Input(d.Path)
	switch {
	case d.ID == compare.VersionNotRaised:
		return f.At(l.LocateKey(source.ChartFile, "version"))
	case d.Path == "" || strings.HasPrefix(d.Path, "annotations[") || l.Text[source.SchemaFile] == "":
		return f
	case d.ID == compare.InputRequired && in.Secret:
		f.Fix = "Make it optional, or have the operator generate it: " +
			`"x-zaentrum-generate": "random-base64-32". A default in values.yaml would give every installation the same secret.`
	}
	if f.File = source.SchemaFile; isInput {
		return f.At(l.checker.Locate(in))
	}
	return f
}
