package lint

import (
	"context"
	"errors"
	"slices"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/lint/explore"
	"zaentrum.io/zae/internal/lint/report"
	"zaentrum.io/zae/internal/lint/rules"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/render/worker"
)

// maxRepairs limits the invalid defaults that are replaced with samples.
const maxRepairs = 20

// checkScenarios checks the defaults, the author's files, and as many derived scenarios as the budget allows. It returns
// the first successful render, the baseline.
func (l *linter) checkScenarios(ctx context.Context) (*worker.Result, error) {
	base, others, err := l.checkDefaults(ctx)
	if err != nil {
		return nil, err
	}

	for _, scenario := range others {
		if !l.budget.admit(scenario.File != "") {
			l.skip(scenario)
			continue
		}

		index := l.addScenario(scenario)
		result, err := l.checkScenario(ctx, index)
		if err != nil {
			return nil, err
		}
		if result == nil && scenario.Batch {
			l.skip(scenario) // one value's failure hides the others
		}
		if result != nil && base == nil {
			base = result
			l.baseline = index
		}
	}

	l.rendered = base != nil
	if base == nil {
		l.addNotRendered()
		l.checkGuardrails(nil, true, explore.Always, l.platform)
	}
	return base, nil
}

// checkDefaults checks the first scenario, and replaces the defaults that the schema rejects with samples. It also
// returns the other scenarios, which depend on those repairs.
func (l *linter) checkDefaults(ctx context.Context) (*worker.Result, []explore.Scenario, error) {
	files := l.ciScenarios()
	for {
		derived, omitted := l.space.Scenarios(l.budget.scenarioRoom(len(files)))
		others := slices.Concat(files, derived[1:])
		l.budget.plan(len(others), omitted)
		l.scenarios = []explore.Scenario{derived[0]}
		l.schemaErrors = nil
		l.rejected = 0
		result, err := l.checkScenario(ctx, 0)
		if err != nil {
			return nil, nil, err
		}
		mayRepair := result == nil && l.budget.allowsRepair() && len(l.space.Overrides) < maxRepairs
		if !mayRepair || !l.space.Repair(l.schemaErrors, l.Files) {
			return result, others, nil
		}
	}
}

// skip records a scenario that was not checked.
func (l *linter) skip(scenario explore.Scenario) {
	if scenario.File == "" {
		l.budget.skipValues(max(len(l.space.Settings(scenario)), 1))
		return
	}
	l.budget.skipFile()
	l.findings.add(report.Finding{
		Rule:    "not-rendered",
		File:    scenario.File,
		Message: "the file was not rendered, because earlier renders were aborted",
		Fix:     "Correct the render-fails finding, and run lint again.",
	}, explore.Always)
}

// addScenario appends a scenario and returns its index.
func (l *linter) addScenario(r explore.Scenario) int {
	if r.Auxiliary {
		l.auxiliary++
	}
	l.scenarios = append(l.scenarios, r)
	return len(l.scenarios) - 1
}

// checkScenario renders a scenario and checks the result.
func (l *linter) checkScenario(ctx context.Context, index int) (*worker.Result, error) {
	vals := l.space.Values(l.scenarios[index])
	result, err := l.renderValues(ctx, l.src.Archive, vals, l.platform, index)
	if err != nil || result == nil {
		return nil, err
	}
	l.scenarios[index].Rendered = true
	l.checkTemplates(result, index)
	l.addRenderWarnings(result, index)
	l.checkObjects(result.Objects, vals, index)
	l.checkGuardrails(result.Objects, false, index, l.platform)
	l.checkFormatting(result.Objects, l.largeIntegers(vals), index)
	if !l.scenarios[index].Auxiliary {
		l.recordCoverage(result.Objects, index)
	}
	return result, l.checkSecretDependence(ctx, result, vals, index)
}

// checkTemplates reports the renderer's notes, and discouraged calls in the templates that produced an object.
func (l *linter) checkTemplates(result *worker.Result, index int) {
	for _, o := range result.Objects {
		varies := slices.ContainsFunc(result.Warnings, func(v render.Variation) bool { return v.Source == o.Source && v.Cause != render.ReadsClock })
		for _, f := range l.checker.Calls(o.Source) {
			if l.reportsCall(f, varies) {
				l.findings.add(f, index)
			}
		}
	}
	for _, note := range result.Notes {
		f := report.Finding{Rule: "output-adjusted", File: note.Source, Object: note.Object, Message: note.Message}
		if note.SkippedSchema {
			f.Rule = "schema-invalid"
			f.Severity = rules.Info // a wrapper cannot change its dependency, and must be able to pass --strict
			f.Fix = "To validate a value, or to make it a secret input, declare it in your own values.schema.json."
		}
		if note.HelmFailsAt != "" { // the file and the message are part of the fingerprint
			f.Fix = "Helm fails at " + note.HelmFailsAt + ". Pipe the number through int there."
		}
		l.findings.add(f, index)
	}
}

// checkBaseline runs the checks that need a successful render.
func (l *linter) checkBaseline(ctx context.Context, base *worker.Result) error {
	vals := l.space.Values(l.scenarios[l.baseline])
	hasBudget := l.budget.allowsExtras()
	for _, step := range []struct {
		enabled bool
		run     func() error
	}{
		{true, func() error { return l.runHelmLint(ctx, vals) }},
		{hasBudget, func() error { return l.checkPortability(ctx, vals) }},
		{hasBudget, func() error { return l.checkVersionStability(ctx, base, vals) }},
		{hasBudget, func() error { return l.checkReleaseName(ctx, base, vals) }},
		{l.previous != nil, func() error { return l.checkUpgrade(ctx, base) }},
		{hasBudget, func() error { return l.minimize(ctx, l.budget.remaining()/2) }},
		{hasBudget, func() error { return l.runProbes(ctx) }},
		{hasBudget, func() error { return l.minimize(ctx, 0) }},
	} {
		if step.enabled {
			if err := step.run(); err != nil {
				return err
			}
		}
	}
	return nil
}

// overrunOf returns the exceeded limit that err reports, or nil.
func overrunOf(err error) *worker.Overrun {
	overrun, _ := errors.AsType[*worker.Overrun](err)
	return overrun
}

// runJob renders once and charges the budget. If the chart exceeds a limit, overrun is set instead of result.
func (l *linter) runJob(ctx context.Context, a *chart.Archive, job worker.Job) (result *worker.Result, overrun *worker.Overrun, err error) {
	result, err = l.opts.Worker.Render(ctx, a, job)
	overrun = overrunOf(err)
	keys := 0
	if result != nil {
		keys = result.Random.PrivateKeys
	}
	l.budget.charge(keys, overrun != nil)
	if l.opts.Progress != nil {
		l.opts.Progress(l.budget.progress())
	}
	if ctx.Err() != nil {
		return nil, nil, ctx.Err()
	}
	if overrun != nil {
		return nil, overrun, nil
	}
	return result, nil, err
}

// explainedJob returns a job whose template errors have a cause, unless a file in ci/ sets a secret input. All other
// secrets are samples.
func (l *linter) explainedJob(vals explore.ValueSet, platform map[string]any) worker.Job {
	job := vals.Job(l.name(), platform)
	if !l.setsSecret(vals.File) {
		job.Explain = true
		job.Masked = render.ValuesToMask(l.opts.Values, vals.File)
	}
	return job
}

// renderValues renders a value set. If validation or rendering fails, it records why and returns no result.
func (l *linter) renderValues(ctx context.Context, a *chart.Archive, vals explore.ValueSet, platform map[string]any, index int) (*worker.Result, error) {
	job := l.explainedJob(vals, platform)
	result, overrun, err := l.runJob(ctx, a, job)
	switch {
	case err != nil:
		return nil, err
	case overrun != nil:
		l.findings.add(report.Finding{Rule: "render-fails", Message: "rendering was aborted: " + overrun.Message, Cause: overrun.Limit}, index)
		return nil, nil //nolint:nilerr // the overrun is now a finding
	case len(result.ValuesErrors) == 0:
		return result, nil
	}

	job.ValidateOnly = true
	valid, err := l.opts.Worker.Render(ctx, a, job)
	if err != nil {
		return nil, err
	}

	if len(valid.ValuesErrors) > 0 { // the values are invalid, so the templates are not at fault
		if l.minimizing != "" {
			return nil, nil
		}

		l.rejected++
		if index == 0 {
			l.schemaErrors = valid.ValuesErrors
			if len(vals.Missing) == 0 {
				l.addInvalidDefaults(valid.ValuesErrors)
			}
		}

		if index >= 0 && index < len(l.scenarios) && l.scenarios[index].File != "" {
			l.addInvalidCIValues(l.scenarios[index].File, valid.ValuesErrors)
		}
		return nil, nil
	}

	for _, problem := range result.ValuesErrors {
		l.findings.add(l.renderFailure(problem), index).failure = problem
	}
	return nil, nil
}
