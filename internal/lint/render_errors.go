package lint

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/lint/explore"
	"zaentrum.io/zae/internal/lint/report"
	"zaentrum.io/zae/internal/lint/source"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/render/worker"
	"zaentrum.io/zae/internal/values"
)

// templateLocation splits the location of a template error, whose column is a 0-based byte offset.
var templateLocation = lazy.Regexp(`^(.+?)(?::([0-9]+)(?::([0-9]+))?)?$`)

// renderFailure converts a render error to a finding.
func (l *linter) renderFailure(e values.Error) report.Finding {
	f := report.Finding{Rule: "render-fails", Message: e.String(), Cause: display.Replace(e.Cause, display.IsControl, ' ')}
	switch e.ID {
	case v1alpha1.DetailTemplateFailed:
		f.Fix = templateFix(e.Cause)
	case v1alpha1.DetailTemplateWithheld:
		f.Fix = "The chart's message is hidden, because it may contain a secret from a file in ci/. Run zae addon render with these inputs to see it."
	}
	m := templateLocation().FindStringSubmatch(e.Location)
	if m == nil {
		if resolved, _ := l.Resolve(e.Path); l.Text[resolved] != "" {
			f.File = e.Path
			return f.At(l.locateSwallowedError(resolved, e))
		}
		return f
	}
	f.File = strings.TrimPrefix(m[1], l.chart.Facts.Name+"/")
	f.Message = "template error in " + f.File
	if f.Line, _ = strconv.Atoi(m[2]); f.Line == 0 {
		return f
	}
	f.Message = fmt.Sprintf("template error at %s:%d", f.File, f.Line)
	if at, err := strconv.Atoi(m[3]); err == nil {
		f.Column = l.runeColumn(f.File, f.Line, at)
		f.Message += fmt.Sprintf(":%d", f.Column)
	}
	return f
}

// locateSwallowedError finds the call that rendered an error, if there is only one candidate.
func (l *linter) locateSwallowedError(file string, e values.Error) source.Position {
	if e.Functions == "" {
		return source.Position{}
	}
	return l.FindUnique(file, `\b(`+e.Functions+`)\b`)
}

// runeColumn converts a byte offset in a line to a 1-based character column.
func (l *linter) runeColumn(file string, line, at int) int {
	file, _ = l.Resolve(file)
	lines := strings.Split(l.Text[file], "\n")
	if line > len(lines) || at > len(lines[line-1]) {
		return at + 1
	}
	return 1 + utf8.RuneCountInString(lines[line-1][:at])
}

// locateLoadError sets a finding's position to that of the chart's load error.
func (l *linter) locateLoadError(one report.Finding, at fault.Position) report.Finding {
	files, err := chart.Files(l.src.Archive)
	if err != nil {
		return one
	}
	i := slices.IndexFunc(files, func(f chart.File) bool { return f.Name == at.File })
	if i < 0 { // the error has no position, or it is inside a subchart's archive
		return one
	}
	one.File = at.File
	if at.Key != "" {
		return one.At(source.ParseYAML(files[i].Data).Position([]string{at.Key}))
	}
	one.Line = at.Line
	return one
}

// addLoadError records err as a finding if the chart caused it, and returns it otherwise.
func (l *linter) addLoadError(err error) error {
	var f *fault.Fault
	switch overrun := overrunOf(err); {
	case overrun != nil:
		l.findings.add(report.Finding{Rule: "chart-unreadable", Message: "loading the chart was aborted: " + overrun.Message, Cause: overrun.Limit}, explore.Always)
	case errors.As(err, &f) && f.Code == fault.Chart:
		finding := report.Finding{Rule: "chart-unreadable", Message: f.Message, Fix: f.Hint}
		l.findings.add(l.locateLoadError(finding, f.Position), explore.Always)
	default:
		return err
	}
	return nil
}

// isAuthorValue reports whether a schema error is about a value from --values or --set.
func (l *linter) isAuthorValue(problem values.Error) bool {
	path, _, _ := strings.Cut(problem.Path, "[")
	_, set := values.Get(l.space.Base, strings.Split(path, "."))
	return set
}

// addInvalidDefaults reports the schema errors that the chart's defaults or the author's values cause.
func (l *linter) addInvalidDefaults(problems values.Errors) {
	for _, problem := range problems {
		if l.isAuthorValue(problem) {
			l.findings.add(report.Finding{Rule: "ci-refused", File: l.schemaOrChart(), Message: "--values or --set: " + problem.String()}, explore.Always).failure = problem
			continue
		}
		keys := strings.Split(problem.Path, ".")
		v, found := values.Get(l.space.Defaults, keys)
		if !found || problem.ID == v1alpha1.DetailRequired {
			continue
		}
		file, at := l.LocateDefault(keys)
		f := report.Finding{Rule: "default-refused", File: file, Path: problem.Path, Message: problem.String()}.At(at)
		if v == nil {
			f.Fix = "A key without a value is null. Remove it from values.yaml, set a value, or allow null in the schema."
		}
		l.findings.add(f, explore.Always).failure = problem
	}
}

// addNotRendered explains that no scenario rendered because the sample values are invalid.
func (l *linter) addNotRendered() {
	if missing := l.space.Values(l.scenarios[0]).Missing; len(missing) > 0 {
		message := "cannot generate a sample value for " + strings.Join(missing, ", ")
		l.findings.add(report.Finding{Rule: "not-rendered", File: source.SchemaFile, Path: missing[0], Message: message}.At(l.LocateInput(missing[0])), explore.Always)
		return
	}
	problems := slices.DeleteFunc(l.schemaErrors, func(problem values.Error) bool {
		return slices.ContainsFunc(l.findings.list, func(e *entry) bool { return e.failure == problem })
	})
	if len(problems) == 0 {
		return
	}
	file, doc, n := l.Declaration(problems[0].Path)
	if n == nil {
		file = l.schemaOrChart()
	}
	message := "the schema rejects the sample values: " + strings.Join(problems[:min(len(problems), 3)].Strings(), "; ")
	l.findings.add(report.Finding{Rule: "not-rendered", File: file, Message: message}.At(doc.Position(n)), explore.Always)
}

// addRenderWarnings reports output that differs between identical renders.
func (l *linter) addRenderWarnings(result *worker.Result, index int) {
	variations := slices.Clone(result.Warnings)
	for _, key := range result.Random.Unkept {
		f := report.Finding{Rule: "key-replaced", Message: key.String()}
		if i := slices.IndexFunc(variations, key.Covers); i >= 0 {
			f.File = variations[i].Source
			f = f.At(l.LocateField(f.File, variations[i].Path))
		}
		l.findings.add(f, index)
		variations = slices.DeleteFunc(variations, key.Covers)
	}
	for _, v := range variations {
		if v.Cause == render.ReadsClock || (v.Cause == render.ContentDiffers && l.orderOnly()) {
			continue // the static check reports it with a column
		}
		l.findings.add(report.Finding{Rule: "not-deterministic", File: v.Source, Object: v.Object, Path: v.Path, Message: v.Message}, index)
	}
}

// orderOnly reports whether map order is the only known source of nondeterminism. Two renders then differ only by
// chance, and reporting that would make the findings unstable.
func (l *linter) orderOnly() bool {
	return slices.ContainsFunc(l.findings.list, func(e *entry) bool { return e.Rule == "not-deterministic" && e.Object == "" && e.Line > 0 }) &&
		!slices.ContainsFunc(l.findings.list, func(e *entry) bool { return e.Rule == "random-function" || e.Rule == "reads-clock" })
}

// schemaOrChart returns the schema's file name, or Chart.yaml if there is no schema.
func (l *linter) schemaOrChart() string {
	if l.Text[source.SchemaFile] == "" {
		return source.ChartFile
	}
	return source.SchemaFile
}
