package lint

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/lint/explore"
	"zaentrum.io/zae/internal/lint/report"
	"zaentrum.io/zae/internal/lint/static"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/render/worker"
)

const (
	maxRepairs   = 20 // invalid defaults to replace with samples
	maxOverruns  = 2  // aborted renders before giving up, since each takes seconds
	extraRenders = 2  // for the alternate platform and for another version
	maxReserve   = 50 // renders reserved for checkBaseline

	minRenders        = 12        // default limit for the largest charts
	exhaustiveRenders = 5000      // limit with Options.Exhaustive
	budgetBytes       = 5 << 20   // default limit on chart size multiplied by the number of renders
	keyBytes          = 512 << 10 // template size that takes as long to render as one private key to generate
)

// setBudget chooses the render limit. Render time is roughly proportional to the size of the templates, defaults and
// schema. Using size instead of a timer gives the same findings on every machine.
func (l *linter) setBudget(c *chart.Chart) {
	switch {
	case l.opts.MaxRenders > 0:
	case l.opts.Exhaustive:
		l.opts.MaxRenders = exhaustiveRenders
	default:
		size := 1 + len(fmt.Sprint(l.checker.Defaults)) + len(c.Schema)/2
		for _, s := range render.Sources(c) {
			size += len(s.Text)
		}
		l.opts.MaxRenders = min(max(budgetBytes/size, minRenders), DefaultMaxRenders)
		l.scaled = l.opts.MaxRenders < DefaultMaxRenders
		l.keyCost = 1 + l.opts.MaxRenders*keyBytes/budgetBytes
	}
}

// chargeKeys lowers the default render limit for each key or certificate that a render generated.
func (l *linter) chargeKeys(objects manifest.Set) {
	for _, o := range objects {
		for _, f := range l.checker.Calls(o.Source) {
			if l.keyCost > 0 && static.GeneratesKey(f) {
				l.opts.MaxRenders, l.scaled = max(l.opts.MaxRenders-l.keyCost, extraRenders+1), true
			}
		}
	}
}

// checkScenarios checks as many scenarios as the budget allows. It returns the first successful render, the baseline.
func (l *linter) checkScenarios(ctx context.Context) (base *worker.Result, err error) {
	files := l.ciScenarios()
	l.planScenarios(files)
	for i := 0; i < len(l.scenarios); i++ {
		if l.overruns >= maxOverruns || l.scaled && l.out.Renders >= l.opts.MaxRenders {
			for _, skipped := range l.scenarios[i:] {
				l.omitted += max(len(l.space.Settings(skipped)), 1)
			}
			l.scenarios = l.scenarios[:i]
			break
		}
		l.pending = len(l.scenarios) - i - 1
		result, err := l.checkScenario(ctx, i)
		switch {
		case err != nil:
			return nil, err
		case result != nil && base == nil:
			base, l.baseline, l.rendered = result, i, true
		case result == nil && l.scenarios[i].Batch:
			l.omitted += len(l.space.Settings(l.scenarios[i])) // one value's failure hides the others
		case result == nil && i == 0 && l.opts.MaxRenders > 1 && len(l.space.Overrides) < maxRepairs && l.space.Repair(l.schemaErrors, l.Files):
			l.planScenarios(files)
			l.schemaErrors, l.rejected, i = nil, 0, -1 // start over
		}
	}
	if base == nil {
		l.addNotRendered()
		l.checkGuardrails(nil, true, explore.Always, l.platform)
	}
	return base, nil
}

// planScenarios chooses the scenarios, reserving part of the budget for checkBaseline.
func (l *linter) planScenarios(files []explore.Scenario) {
	room := l.opts.MaxRenders - min(max(extraRenders, l.opts.MaxRenders/3), maxReserve)
	if l.scaled && len(files) > room/2 {
		files, l.omittedFiles = files[:room/2], len(files)-room/2
	}
	l.scenarios, l.omitted = l.space.Scenarios(max(room-len(files), 1))
	l.scenarios = append(l.scenarios, files...)
	l.expected = min(len(l.scenarios)+extraRenders, l.opts.MaxRenders)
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
		for _, f := range l.checker.Calls(o.Source) {
			if l.reportsCall(f) {
				l.findings.add(f, index)
			}
		}
	}
	for _, note := range result.Notes {
		l.findings.add(report.Finding{Rule: "output-adjusted", File: note.Source, Object: note.Object, Message: note.Message}, index)
	}
}

// checkBaseline runs the checks that need a successful render.
func (l *linter) checkBaseline(ctx context.Context, base *worker.Result) error {
	vals := l.space.Values(l.scenarios[l.baseline])
	hasBudget := l.opts.MaxRenders > extraRenders
	for _, step := range []struct {
		enabled bool
		run     func() error
	}{
		{true, func() error { return l.runHelmLint(ctx, vals) }},
		{hasBudget, func() error { return l.checkPortability(ctx, vals) }},
		{hasBudget, func() error { return l.checkVersionStability(ctx, base, vals) }},
		{hasBudget, func() error { return l.checkReleaseName(ctx, base, vals) }},
		{l.previous != nil, func() error { return l.checkUpgrade(ctx, base) }},
		{hasBudget, func() error { return l.minimize(ctx, l.remaining()/2) }},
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

// remaining returns the renders left after reserving one for each pending scenario.
func (l *linter) remaining() int { return l.opts.MaxRenders - l.out.Renders - l.pending }

// overrunOf describes the resource limit that err reports, or returns "".
func overrunOf(err error) string {
	if over := (*worker.Overrun)(nil); errors.As(err, &over) {
		return over.Message
	}
	return ""
}

// runJob renders once and charges the budget. If the chart exceeds a limit, overrun is set instead of result.
func (l *linter) runJob(ctx context.Context, a *chart.Archive, job worker.Job) (result *worker.Result, overrun string, err error) {
	result, err = l.opts.Worker.Render(ctx, a, job)
	l.out.Renders++
	if result != nil {
		l.chargeKeys(result.Objects)
	}
	if l.opts.Progress != nil {
		l.opts.Progress(l.out.Renders, max(l.expected, l.out.Renders))
	}
	if overrun = overrunOf(err); overrun != "" {
		l.overruns++
		err = nil
	}
	return result, overrun, cmp.Or(ctx.Err(), err)
}

// renderValues renders a value set. If validation or rendering fails, it records why and returns no result.
func (l *linter) renderValues(ctx context.Context, a *chart.Archive, vals explore.ValueSet, platform map[string]any, index int) (*worker.Result, error) {
	job := vals.Job(l.name(), platform)
	result, overrun, err := l.runJob(ctx, a, job)
	switch {
	case err != nil:
		return nil, err
	case overrun != "":
		l.findings.add(report.Finding{Rule: "render-fails", Message: "rendering was aborted: " + overrun}, index)
		return nil, nil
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
