package valueflags

import (
	"errors"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/cli/shared/ui"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
	"zaentrum.io/zae/internal/values/valuecheck"
)

// ErrMistake is the cause of the errors of Check.
var ErrMistake = errors.New("the values do not fit the chart")

// maxProblems limits the problems that one error lists.
const maxProblems = 10

// Check refuses the values that would have no effect in a chart, or an unintended one. Call it after ApplyTo, because an
// index edits a stored list. ignoredKeys is that field of the plan for these values, if there is one. outcome is appended to
// the error message.
func (g *Values) Check(schema *inputs.Schema, ignoredKeys []string, outcome string) error {
	if g == nil {
		return nil
	}
	g.Retype(schema)
	problems := valuecheck.Check(g.input(), schema, ignoredKeys)
	if len(problems) == 0 {
		return nil
	}

	var lines []ui.Detail
	for _, problem := range problems[:min(len(problems), maxProblems)] {
		lines = append(lines, ui.Detail{Message: g.sourceOf(problem.Path) + " " + problem.Message, Fix: problem.Hint})
	}
	if len(problems) == 1 {
		return fault.New(fault.Usage, "%s; %s", lines[0].Message, outcome).WithHint("%s", lines[0].Fix).WithCause(ErrMistake)
	}
	if omitted := len(problems) - len(lines); omitted > 0 {
		lines = append(lines, ui.Detail{Message: display.More(omitted)})
	}
	refusal := fault.New(fault.Usage, "%d values do not fit the chart; %s", len(problems), outcome).WithCause(ErrMistake)
	return &ui.DetailedError{Fault: refusal, Details: lines}
}

// HasSuspects reports whether Check needs the ignored keys of a plan.
func (g *Values) HasSuspects(schema *inputs.Schema) bool { return g.input().HasSuspects(schema) }

func (g *Values) input() valuecheck.Input {
	return valuecheck.Input{
		Values:        g.Merged,
		Written:       g.written,
		Secrets:       slices.Concat(g.secretKeys("--set-secret"), g.secretKeys("--secret-ref"), g.secretKeys("--bind")),
		Indexes:       g.indexes,
		Stored:        overlay(g.Current, g.stored),
		StoredSecrets: g.CurrentSecrets,
	}
}

func (g *Values) secretKeys(flag string) (paths [][]string) {
	for _, path := range g.secretPaths(flag) {
		paths = append(paths, strings.Split(path, "."))
	}
	return paths
}

// sourceOf returns the flag or the file that sets a path, as the start of a message.
func (g *Values) sourceOf(path values.IndexedPath) string {
	for _, a := range slices.Backward(g.assigned) {
		if a.path.HasPrefix(path) || path.HasPrefix(a.path) {
			return a.flag
		}
	}
	for _, file := range slices.Backward(g.files) {
		if _, found := values.Get(file.tree, path.Keys()); found {
			return "the values file " + shownName(file.name) + ":"
		}
	}
	return "the secret input"
}
