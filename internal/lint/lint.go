// Package lint checks a chart before it is installed. It runs static checks, renders the chart in a worker with many
// combinations of inputs, and applies the guardrails and lint rules to each result.
package lint

import (
	"context"
	"strings"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/guard"
	"zaentrum.io/zae/internal/lint/explore"
	"zaentrum.io/zae/internal/lint/report"
	"zaentrum.io/zae/internal/lint/source"
	"zaentrum.io/zae/internal/lint/static"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/render/worker"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
)

// Worker inspects and renders charts. *worker.Pool implements it.
type Worker interface {
	Inspect(ctx context.Context, a *chart.Archive) (*worker.Chart, error)
	Render(ctx context.Context, a *chart.Archive, j worker.Job) (*worker.Result, error)
	// HelmLint runs helm lint on the chart unpacked at root.
	HelmLint(ctx context.Context, a *chart.Archive, j worker.Job, root string) ([]render.HelmFinding, error)
}

// Source is a chart to lint.
type Source struct {
	// Label is the chart argument as typed. Dir is its directory, or empty for an archive.
	Label, Dir string
	// Tracked is the chart's slash-separated path in the repository, for CI reports. If empty, Dir or Label is used.
	Tracked string
	Archive *chart.Archive
	// Extra holds the files returned by the Extra function. They take precedence over those in the archive.
	Extra map[string][]byte
}

// Options configure Check.
type Options struct {
	Worker Worker
	// Against is the previous version to compare with, or nil.
	Against *chart.Archive
	// MaxRenders limits the renders per chart; 0 selects the default. The baseline and ci/ are always rendered.
	MaxRenders int
	// Exhaustive raises the default render limit and also combines the booleans of a chart without a schema. MaxRenders
	// still applies.
	Exhaustive bool
	// Values are the author's --values and --set. Every render starts from them.
	Values map[string]any
	// AllowRules are the guardrails to report as warnings.
	AllowRules guard.AllowList
	// Progress, if set, is called after each render.
	Progress func(done, all int)
}

// DefaultMaxRenders is the default render limit for a small chart.
const DefaultMaxRenders = 200

// Check lints one chart. Problems with the chart are findings; an error means that linting itself failed.
func Check(ctx context.Context, src Source, o Options) (*report.Report, error) {
	l := newLinter(src, o)
	if err := l.run(ctx); err != nil {
		return nil, err
	}
	return l.finish(), nil
}

// Unreadable returns the report for a chart that could not be read or fetched.
func Unreadable(src Source, why *fault.Fault) *report.Report {
	l := newLinter(Source{Label: src.Label, Dir: src.Dir, Tracked: src.Tracked}, Options{})
	f := report.Finding{Rule: "chart-unreadable", Message: why.Message, Fix: why.Hint}
	if why.Position.File == source.ChartFile {
		f.Line = why.Position.Line
	}
	l.findings.add(f, explore.Always)
	return l.finish()
}

// linter holds the state of one Check.
type linter struct {
	*source.Files
	opts     Options
	src      Source
	out      *report.Report
	findings *collector
	platform map[string]any // the default platform values
	alt      map[string]any // the values of another platform
	files    []chart.File
	chart    *worker.Chart
	checker  *static.Checker
	space    *explore.Space
	previous *explore.Space // input space of the previous version, or nil
	config   config
	budget   budget

	previousChart *worker.Chart
	namesNoMode   bool // the chart is rendered in both modes

	scenarios    []explore.Scenario
	baseline     int           // the first scenario that renders
	rendered     bool          // some scenario renders
	schemaErrors values.Errors // schema errors of the first scenario

	rejected      int // scenarios that the schema rejects
	secretRenders int // renders with different secrets
	auxiliary     int // scenarios that exist only to reproduce a finding

	seenValues   map[uint64]bool // hashes of the field values rendered so far
	seenFields   map[uint64]bool // hashes of the field paths rendered so far
	coverage     []coverage
	coverageSize int             // total fields in coverage
	probed       map[string]bool // probes that need not be repeated
	probedAll    bool            // every field was probed
	minimizing   string          // the rule of the finding being minimized
}

func newLinter(src Source, o Options) *linter {
	return &linter{
		Files:      source.NewFiles(nil),
		opts:       o,
		src:        src,
		platform:   explore.DefaultPlatform(),
		out:        &report.Report{Source: src.Label, Dir: src.Dir, Tracked: src.Tracked, Findings: []report.Finding{}},
		findings:   &collector{index: map[string]*entry{}},
		seenValues: map[uint64]bool{},
		seenFields: map[uint64]bool{},
		probed:     map[string]bool{},
	}
}

func (l *linter) run(ctx context.Context) error {
	loaded, err := l.load(ctx)
	l.config = parseConfig(l.auxFiles(ConfigFile)[ConfigFile])
	if err != nil {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		return l.addLoadError(err)
	}

	l.chooseModes()
	l.checkPrivateFiles()
	if l.checker, err = static.NewChecker(l.chart, loaded, l.Files, func(f report.Finding) { l.findings.add(f, explore.Always) }); err != nil {
		return err
	}
	if !l.checker.Run() {
		l.checkGuardrails(nil, true, explore.Always, l.platform)
		return nil
	}

	l.budget = newBudget(l.opts, renderSize(loaded, l.checker.Defaults))
	l.space = l.newSpace(ctx, l.checker.Schema, loaded, l.checker.Usage)
	if l.opts.Against != nil {
		if l.previous, err = l.loadPrevious(ctx); err != nil {
			return err
		}
		l.compareCharts()
	}

	base, err := l.checkScenarios(ctx)
	if err != nil {
		return err
	}
	if base != nil && !l.budget.aborted() {
		if err := l.checkBaseline(ctx, base); err != nil {
			return err
		}
	}

	return l.locateFindings(ctx)
}

func (l *linter) newSpace(ctx context.Context, schema *inputs.Schema, c *chart.Chart, usage *static.Usage) *explore.Space {
	return explore.NewSpace(schema, c, render.Defaults(c), explore.Options{
		Base:        l.opts.Values,
		Unsupported: l.config.unsupported,
		Exhaustive:  l.opts.Exhaustive,
		Parsers:     usage.Parsers(),
		Stopped:     func() bool { return ctx.Err() != nil },
		Reads:       usage.Reads,
		Foreign:     l.isDependencyValue,
	})
}

// load inspects the chart in a worker first, so that an oversized chart never reaches this process.
func (l *linter) load(ctx context.Context) (loaded *chart.Chart, err error) {
	if l.chart, err = l.opts.Worker.Inspect(ctx, l.src.Archive); err != nil {
		return nil, err
	}
	l.out.Name, l.out.Version = report.Sanitize(l.chart.Facts.Name), report.Sanitize(l.chart.Facts.Version)
	if l.files, err = chart.Files(l.src.Archive); err != nil {
		return nil, err
	}
	l.Files = source.NewFiles(l.files)
	return chart.Load(l.src.Archive)
}

// name returns the release name to render with.
func (l *linter) name() string {
	name := strings.ToLower(l.chart.Facts.Name)
	if chart.CheckName(name) != nil {
		return "addon"
	}
	return name
}
