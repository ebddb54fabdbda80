// Package lint checks a chart before it is installed. It runs static checks, renders the chart in a worker with many
// combinations of inputs, and applies the guardrails and lint rules to each result.
package lint

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/inputs"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/worker"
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
	// Extra holds the files read by Extra. They take precedence over those in the archive.
	Extra map[string][]byte
}

// Options configure Check.
type Options struct {
	Worker Worker
	// Against is the previous version to compare with, or nil.
	Against *chart.Archive
	// MaxRenders limits the renders per chart; 0 selects the default. With 1, only the baseline is rendered.
	MaxRenders int
	// Exhaustive raises the default render limit. An explicit MaxRenders still applies.
	Exhaustive bool
	// Values are the author's --values and --set. Every render starts from them.
	Values map[string]any
	// Progress, if set, is called after each render.
	Progress func(done, all int)
}

// DefaultMaxRenders is the default render limit for a small chart.
const DefaultMaxRenders = 200

// Report holds the findings for one chart.
type Report struct {
	Source   string    `json:"source"`
	Name     string    `json:"name,omitempty"`
	Version  string    `json:"version,omitempty"`
	Findings []Finding `json:"findings"`
	// Ignored counts the findings suppressed by .zaelint.yaml.
	Ignored int `json:"ignored"`
	// Renders counts the renders, and Space summarizes what they covered.
	Renders int    `json:"renders"`
	Space   string `json:"space"`

	// Dir is the chart's directory, and Tracked its path in the repository. Either may be empty.
	Dir     string `json:"-"`
	Tracked string `json:"-"`
}

// Count returns the number of findings with a severity.
func (r *Report) Count(s Severity) int {
	n := 0
	for _, f := range r.Findings {
		if f.Severity == s {
			n++
		}
	}
	return n
}

// Check lints one chart. Problems with the chart are findings; an error means that linting itself failed.
func Check(ctx context.Context, src Source, o Options) (*Report, error) {
	if o.MaxRenders <= 0 {
		o.MaxRenders = DefaultMaxRenders
		if o.Exhaustive {
			o.MaxRenders = 5000
		}
	}
	l := newLinter(src, o)
	if err := l.run(ctx); err != nil {
		return nil, err
	}
	return l.finish(), nil
}

// Unreadable returns the report for a chart that could not be read or fetched.
func Unreadable(src Source, why *fault.Fault) *Report {
	l := newLinter(Source{Label: src.Label, Dir: src.Dir, Tracked: src.Tracked}, Options{})
	l.findings.add(Finding{Rule: "chart-unreadable", Message: why.Message, Fix: why.Hint}, always)
	return l.finish()
}

// linter holds the state of one Check.
type linter struct {
	*Files
	opts     Options
	src      Source
	out      *Report
	findings *collector
	platform map[string]any // the default platform values
	files    []chart.File
	chart    *worker.Chart
	checker  *checker
	space    *Space
	previous *Space // of the previous version, or nil

	scenarios    []Scenario
	baseline     int      // the first scenario that renders
	rendered     bool     // some scenario renders
	schemaErrors []string // schema errors of the first scenario

	expected      int // expected renders, for progress
	pending       int // scenarios not yet rendered
	rejected      int // scenarios that the schema rejects
	omitted       int // values and pairs that no scenario covers
	overruns      int // renders aborted at a resource limit
	secretRenders int // renders with different secrets
	auxiliary     int // auxiliary scenarios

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
		Files: NewFiles(nil), opts: o, src: src, platform: defaultPlatform(),
		out:        &Report{Source: src.Label, Dir: src.Dir, Tracked: src.Tracked, Findings: []Finding{}},
		findings:   &collector{index: map[string]*entry{}},
		seenValues: map[uint64]bool{}, seenFields: map[uint64]bool{}, probed: map[string]bool{},
	}
}

func (l *linter) run(ctx context.Context) error {
	loaded, err := l.load(ctx)
	if err != nil {
		return cmp.Or(ctx.Err(), l.addLoadError(err))
	}
	if l.checker, err = newChecker(l.chart, loaded, l.Files, func(f Finding) { l.findings.add(f, always) }); err != nil {
		return err
	}
	if !l.checker.run() {
		l.checkGuardrails(nil, true, always, l.platform)
		return nil
	}
	l.space = newSpace(l.checker.schema, loaded, l.checker.defaults, l.checker.usage.parsers(), func() bool { return ctx.Err() != nil })
	l.space.overrides = flatten(nil, l.opts.Values)
	if l.opts.Against != nil {
		if l.previous, err = l.loadPrevious(ctx); err != nil {
			return err
		}
		l.compareInputs(l.checker)
	}
	base, err := l.checkScenarios(ctx)
	if err == nil && base != nil && l.overruns < maxOverruns {
		err = l.checkBaseline(ctx, base)
	}
	if err != nil {
		return err
	}
	return l.locateFindings(ctx)
}

// load inspects the chart in a worker first, so that an oversized chart never reaches this process.
func (l *linter) load(ctx context.Context) (loaded *chart.Chart, err error) {
	if l.chart, err = l.opts.Worker.Inspect(ctx, l.src.Archive); err != nil {
		return nil, err
	}
	l.out.Name, l.out.Version = sanitize(l.chart.Facts.Name), sanitize(l.chart.Facts.Version)
	if l.files, err = chart.Files(l.src.Archive); err != nil {
		return nil, err
	}
	l.Files = NewFiles(l.files)
	return chart.Load(l.src.Archive)
}

// addLoadError records err as a finding if the chart caused it, and returns it otherwise.
func (l *linter) addLoadError(err error) error {
	var f *fault.Fault
	switch {
	case overrunOf(err) != "":
		l.findings.add(Finding{Rule: "chart-unreadable", Message: "loading the chart was aborted: " + overrunOf(err)}, always)
	case errors.As(err, &f) && f.Code == fault.Chart:
		l.findings.add(l.locateLoadError(Finding{Rule: "chart-unreadable", Message: f.Message, Fix: f.Hint}), always)
	default:
		return err
	}
	return nil
}

// altPlatform returns platform values that have nothing in common with the defaults.
func altPlatform() map[string]any {
	return map[string]any{
		"namespace": "zs-other", "hostname": "zs-other.example.net", "issuer": "https://id.zs-other.example.net/oidc",
		"issuerHostAliasIP": "192.0.2.77", "imagePullSecrets": []any{"zs-other-pull"}, "partOf": "zs-other-addons",
		"events": map[string]any{"brokers": "zs-broker.example.net:19093", "topicPrefix": "zs-other.", "tlsSecret": "zs-other-tls"},
		"media":  map[string]any{"claimName": "zs-other-media"},
	}
}

// checkScenarios checks as many scenarios as the budget allows. It returns the first successful render, the baseline.
func (l *linter) checkScenarios(ctx context.Context) (base *worker.Result, err error) {
	files := l.ciScenarios()
	l.planScenarios(files)
	for i := 0; i < len(l.scenarios); i++ {
		if l.overruns >= maxOverruns {
			l.omitted += len(l.scenarios) - i
			l.scenarios = l.scenarios[:i]
			break
		}
		l.pending = len(l.scenarios) - i - 1
		result, err := l.checkScenario(ctx, i, l.platform)
		switch {
		case err != nil:
			return nil, err
		case result != nil && base == nil:
			base, l.baseline, l.rendered = result, i, true
		case result == nil && i == 0 && l.opts.MaxRenders > 1 && len(l.space.overrides) < maxRepairs && l.space.repair(l.schemaErrors, l.Files):
			l.planScenarios(files)
			l.schemaErrors, l.rejected, i = nil, 0, -1 // start over
		}
	}
	if base == nil {
		l.addNotRendered()
		l.checkGuardrails(nil, true, always, l.platform)
	}
	return base, nil
}

// planScenarios chooses the scenarios, reserving part of the budget for checkBaseline.
func (l *linter) planScenarios(files []Scenario) {
	room := l.opts.MaxRenders - min(max(extraRenders, l.opts.MaxRenders/3), maxReserve)
	l.scenarios, l.omitted = l.space.scenarios(max(room-len(files), 1))
	l.scenarios = append(l.scenarios, files...)
	l.expected = min(len(l.scenarios)+extraRenders, l.opts.MaxRenders)
}

// addScenario appends a scenario and returns its index.
func (l *linter) addScenario(r Scenario) int {
	if r.auxiliary {
		l.auxiliary++
	}
	l.scenarios = append(l.scenarios, r)
	return len(l.scenarios) - 1
}

// checkBaseline runs the checks that need a successful render.
func (l *linter) checkBaseline(ctx context.Context, base *worker.Result) error {
	vals := l.space.values(l.scenarios[l.baseline])
	hasBudget := l.opts.MaxRenders > extraRenders
	for _, step := range []struct {
		enabled bool
		run     func() error
	}{
		{true, func() error { return l.runHelmLint(ctx, vals, l.platform) }},
		{hasBudget, func() error { return l.checkPortability(ctx, vals) }},
		{hasBudget, func() error { return l.checkVersionStability(ctx, base, vals, l.platform) }},
		{hasBudget, func() error { return l.checkReleaseName(ctx, base, vals, l.platform) }},
		{l.previous != nil, func() error { return l.checkUpgrade(ctx, base, l.platform) }},
		{hasBudget, func() error { return l.minimize(ctx, l.platform, l.remaining()/2) }},
		{hasBudget, func() error { return l.runProbes(ctx, l.platform) }},
		{hasBudget, func() error { return l.minimize(ctx, l.platform, 0) }},
	} {
		if step.enabled {
			if err := step.run(); err != nil {
				return err
			}
		}
	}
	return nil
}

const (
	maxRepairs   = 20 // invalid defaults to replace with samples
	maxOverruns  = 2  // aborted renders before giving up, since each takes seconds
	extraRenders = 2  // for altPlatform and for another version
	maxReserve   = 50 // renders reserved for checkBaseline
)

// overrunOf describes the resource limit that err reports, or returns "".
func overrunOf(err error) string {
	if over := (*worker.Overrun)(nil); errors.As(err, &over) {
		return over.What
	}
	return ""
}

// runJob renders once and charges the budget. If the chart exceeds a limit, overrun is set instead of result.
func (l *linter) runJob(ctx context.Context, a *chart.Archive, job worker.Job) (result *worker.Result, overrun string, err error) {
	result, err = l.opts.Worker.Render(ctx, a, job)
	l.out.Renders++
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
func (l *linter) renderValues(ctx context.Context, a *chart.Archive, vals ValueSet, platform map[string]any, index int) (*worker.Result, error) {
	job := vals.job(l.name(), platform)
	result, overrun, err := l.runJob(ctx, a, job)
	switch {
	case err != nil:
		return nil, err
	case overrun != "":
		l.findings.add(Finding{Rule: "render-fails", Message: "rendering was aborted: " + overrun}, index)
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
			if len(vals.missing) == 0 {
				l.addInvalidDefaults(valid.ValuesErrors)
			}
		}
		if index >= 0 && index < len(l.scenarios) && l.scenarios[index].file != "" {
			l.addInvalidCIValues(l.scenarios[index].file, valid.ValuesErrors)
		}
		return nil, nil
	}
	for _, problem := range result.ValuesErrors {
		l.findings.add(l.renderFailure(problem), index)
	}
	return nil, nil
}

// addInvalidDefaults reports the schema errors that the chart's own defaults cause.
func (l *linter) addInvalidDefaults(problems []string) {
	for _, problem := range problems {
		path, what, _ := strings.Cut(problem, ": ")
		keys := strings.Split(path, ".")
		v, found := values.Get(l.space.defaults, keys)
		if !found || strings.HasPrefix(what, "is required") {
			continue
		}
		file, at := l.locateDefault(keys)
		f := Finding{Rule: "default-refused", File: file, Path: path, Message: problem}.at(at)
		if v == nil {
			f.Fix = "A key without a value is null. Remove it from values.yaml, set a value, or allow null in the schema."
		}
		l.findings.add(f, always)
	}
}

// addNotRendered explains that no scenario rendered because the sample values are invalid.
func (l *linter) addNotRendered() {
	if missing := l.space.values(l.scenarios[0]).missing; len(missing) > 0 {
		message := "cannot generate a sample value for " + strings.Join(missing, ", ")
		l.findings.add(Finding{Rule: "not-rendered", File: schemaFile, Path: missing[0], Message: message}.at(l.locateInput(missing[0])), always)
		return
	}
	problems := slices.DeleteFunc(l.schemaErrors, func(problem string) bool {
		return slices.ContainsFunc(l.findings.list, func(e *entry) bool { return e.Message == problem })
	})
	if len(problems) == 0 {
		return
	}
	path, _, _ := strings.Cut(problems[0], ": ")
	file, doc, n := l.declaration(path)
	if n == nil {
		file = l.schemaOrChart()
	}
	message := "the schema rejects the sample values: " + strings.Join(problems[:min(len(problems), 3)], "; ")
	l.findings.add(Finding{Rule: "not-rendered", File: file, Message: message}.at(doc.position(n)), always)
}

// repair overrides invalid defaults with samples so that linting can continue. It reports whether it changed anything.
func (s *Space) repair(problems []string, files *Files) bool {
	n := len(s.overrides)
	for _, problem := range problems {
		path, _, _ := strings.Cut(problem, ": ")
		keys := strings.Split(path, ".")
		if slices.ContainsFunc(s.overrides, func(a assignment) bool { return slices.Equal(a.path, keys) }) {
			continue
		}
		if in, known := s.schema.Input(path); known {
			if v, ok := s.sampler.value(in); ok && !in.Unaddressable {
				s.overrides = append(s.overrides, assignment{keys, v})
			}
		} else if _, doc, declared := files.declaration(path); declared != nil {
			b := &builder{doc: doc, sampler: s.sampler}
			if v, ok := b.value(b.apply(declared), "", path, 0); ok {
				s.overrides = append(s.overrides, assignment{keys, v})
			}
		}
	}
	clear(s.accepted)
	return len(s.overrides) > n
}

// addInvalidCIValues reports the schema errors of a file in ci/.
func (l *linter) addInvalidCIValues(file string, problems []string) {
	doc := parseYAML(l.auxFiles(ciPattern)[file])
	for _, problem := range problems {
		path, _, _ := strings.Cut(problem, ": ")
		l.findings.add(Finding{Rule: "ci-refused", File: file, Path: path, Message: problem}.at(doc.position(strings.Split(path, "."))), always)
	}
}

// name returns the release name to render with.
func (l *linter) name() string {
	name := strings.ToLower(l.chart.Facts.Name)
	if chart.CheckName(name) != nil {
		return "addon"
	}
	return name
}

// ciScenarios returns a scenario for each ci/*values.yaml, sorted by name.
func (l *linter) ciScenarios() []Scenario {
	texts := l.auxFiles(ciPattern)
	var out []Scenario
	for _, name := range slices.Sorted(maps.Keys(texts)) {
		tree, err := values.Decode(texts[name])
		if err != nil {
			l.findings.add(Finding{
				Rule: "ci-refused", File: name, Line: brokenLine(string(texts[name])), Column: 1,
				Message: "cannot parse the values file: " + err.Error(), Fix: "Make the file a valid YAML mapping.",
			}, always)
			continue
		}
		l.validateCIFile(name, tree)
		out = append(out, Scenario{picks: make([]int, len(l.space.params)), file: name, tree: tree})
	}
	return out
}

// validateCIFile validates a file in ci/ as written. It may omit secret and generated inputs.
func (l *linter) validateCIFile(file string, tree map[string]any) {
	spec := values.CloneTree(tree)
	delete(spec, v1alpha1.PlatformKey)
	generated := map[string]string{}
	for _, in := range l.space.schema.Inputs() {
		if v, found := values.Get(spec, strings.Split(in.Path, ".")); in.Generate != "" && !in.Unaddressable && (!found || v == nil || v == "") {
			generated[in.Path] = l.space.sampler.generated(in)
		}
	}
	layers := values.Layers{Defaults: l.space.defaults, Subcharts: l.space.subcharts, Generated: generated, Spec: spec}
	l.addInvalidCIValues(file, slices.DeleteFunc(l.space.schema.Validate(layers.Merged()), func(problem string) bool {
		path, what, _ := strings.Cut(problem, ": ")
		if !strings.HasPrefix(what, "is required") {
			return false
		}
		if _, found := values.Get(spec, strings.Split(path, ".")); found { // explicitly null
			return false
		}
		in, known := l.space.schema.Input(path)
		return known && in.Secret || !known && l.onlySecrets(path)
	}))
}

// onlySecrets reports whether every required input of a group is secret or generated.
func (l *linter) onlySecrets(group string) bool {
	return !slices.ContainsFunc(l.space.schema.Inputs(), func(in inputs.Input) bool {
		return strings.HasPrefix(in.Path, group+".") && in.RequiredInGroup && !in.Secret && in.Generate == ""
	})
}

// addRenderWarnings reports output that differs between identical renders.
func (l *linter) addRenderWarnings(all []string, index int) {
	for _, text := range all {
		if strings.Contains(text, ": the template calls ") { // the static check reports it with a column
			continue
		}
		if l.orderOnly() && strings.Contains(text, "differs each time it is rendered") {
			continue
		}
		f := Finding{Rule: "not-deterministic", Message: text}
		if i := strings.LastIndex(text, " ("); i >= 0 && strings.HasSuffix(text, ")") {
			f.File, f.Message = text[i+2:len(text)-1], text[:i]
		}
		if object, rest, ok := strings.Cut(f.Message, " "); ok && strings.Contains(object, "/") {
			f.Object = strings.TrimSuffix(object, ":")
			if path, ok := strings.CutSuffix(rest, " differs each time it is rendered"); ok && object == f.Object {
				f.Path = path
			}
		}
		l.findings.add(f, index)
	}
}

// orderOnly reports whether map order is the only known source of nondeterminism. Two renders then differ only by
// chance, and reporting that would make the findings unstable.
func (l *linter) orderOnly() bool {
	return slices.ContainsFunc(l.findings.list, func(e *entry) bool { return e.Rule == "not-deterministic" && e.Object == "" && e.Line > 0 }) &&
		!slices.ContainsFunc(l.findings.list, func(e *entry) bool { return e.Rule == "random-function" || e.Rule == "reads-clock" })
}

// runHelmLint runs helm lint with values that are known to render.
func (l *linter) runHelmLint(ctx context.Context, vals ValueSet, platform map[string]any) error {
	root, remove, err := render.UnpackForHelm(l.name(), l.files)
	if err != nil {
		return err
	}
	defer remove()
	all, err := l.opts.Worker.HelmLint(ctx, l.src.Archive, vals.job(l.name(), platform), root)
	if overrun := overrunOf(err); overrun != "" {
		l.findings.add(Finding{Rule: "helm-lint", Message: "helm lint was aborted: " + overrun}, always)
		return ctx.Err()
	}
	for _, h := range all {
		l.findings.add(Finding{Rule: "helm-lint", Severity: Severity(h.Severity), File: h.File, Message: h.What}.at(l.locateHelmFinding(h.File, h.What)), always)
	}
	return cmp.Or(ctx.Err(), err)
}

// finish builds the report from the collected findings.
func (l *linter) finish() *Report {
	if l.space != nil {
		l.out.Space = coverageSummary(l.out.Renders, len(l.scenarios)-l.auxiliary, l.rejected, l.omitted)
	}
	for _, e := range l.findings.list {
		file, packed := l.resolve(e.File)
		if packed {
			e.Message += " (in " + e.location() + ")"
			e.Line, e.Column = 0, 0
		}
		e.File = file
	}
	l.applyIgnores()
	var all []entry
	for _, e := range l.findings.list {
		all = append(all, *e)
	}
	for _, e := range mergeEntries(all, func(at []int) []string { return l.space.common(l.scenarios, at) }) {
		if e.ignored {
			l.out.Ignored++
			continue
		}
		e.With, e.First = l.space.trigger(l.scenarios, e.scenarios)
		for _, n := range e.scenarios {
			if n >= 0 && !l.scenarios[n].auxiliary {
				e.Renders++
			}
		}
		e.Object, e.Path, e.Message = elideSentinels(e.Object), elideSentinels(e.Path), elideSentinels(e.Message)
		l.out.Findings = append(l.out.Findings, e.Finding)
	}
	sortFindings(l.out.Findings)
	return l.out
}
