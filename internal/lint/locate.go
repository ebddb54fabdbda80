package lint

import (
	"context"
	"slices"
	"strconv"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/lint/explore"
	"zaentrum.io/zae/internal/lint/report"
	"zaentrum.io/zae/internal/lint/source"
	"zaentrum.io/zae/internal/render/worker"
	"zaentrum.io/zae/internal/values"
)

// locateFindings maps findings about rendered output to template lines by rendering again with markers.
func (l *linter) locateFindings(ctx context.Context) error {
	left := l.budget.locateRenders()
	for _, named := range []bool{true, false} {
		batches := l.unlocated()
		batches = batches[:min(len(batches), left)]
		if len(batches) == 0 {
			break
		}
		left -= len(batches)

		files, m := source.MarkFiles(l.files, named)
		marked, err := chart.Repack(l.name(), files)
		if m == nil || err != nil {
			break // nothing to mark, or the markers exceed a size limit
		}

		for _, b := range batches {
			result, err := l.opts.Worker.Render(ctx, marked, b.job)
			if overrunOf(err) != nil {
				continue
			}
			if err != nil {
				return err
			}

			for _, text := range result.Texts {
				output := m.Strip(text.Text)
				for _, e := range b.entries {
					if e.template == text.File {
						l.locateEntry(e, output)
					}
				}
			}
		}
	}

	return nil //nolint:nilerr // line numbers are optional
}

// locateBatch is a render and the findings that it reproduces.
type locateBatch struct {
	job     worker.Job
	entries []*entry
}

// unlocated groups the findings that still need a position by render, largest group first.
func (l *linter) unlocated() []*locateBatch {
	var out []*locateBatch
	byKey := map[string]*locateBatch{}
	for _, e := range l.findings.list {
		isInOutput := e.Object != "" || e.failure.Output != values.OutputError{}
		if e.located || !isInOutput || !source.IsTemplate(e.template) {
			continue
		}

		index, platform := e.scenarios[0], l.platform
		if index == explore.OnAltPlatform {
			platform = l.alt
		}
		if index < 0 || (index == 0 && e.Object != "") {
			index = l.baseline
		}

		set := l.space.Values(l.scenarios[index])
		if e.values != nil {
			set = *e.values
		}

		job := set.Job(l.name(), platform)
		job.Texts = true
		key := job.Namespace + set.Key()
		if byKey[key] == nil {
			byKey[key] = &locateBatch{job: job}
			out = append(out, byKey[key])
		}

		byKey[key].entries = append(byKey[key].entries, e)
	}

	slices.SortStableFunc(out, func(a, b *locateBatch) int { return len(b.entries) - len(a.entries) })
	return out
}

// locateEntry sets a finding's position from the markers in its template's output.
func (l *linter) locateEntry(e *entry, output *source.Output) {
	origin, found := l.originOf(e, output)
	if !found {
		return
	}
	e.located = true
	e.File = origin.File
	e.Finding = e.At(origin.At)
	if problem := e.failure.Output; problem.Line > 0 {
		cause := problem.Cause + firstSet(output, problem.FirstLine, origin.File)
		e.Message = report.Sanitize(e.preamble + e.failure.Path + ": rendered output: " + cause)
	}
}

func (l *linter) originOf(e *entry, output *source.Output) (source.Origin, bool) {
	switch problem := e.failure.Output; {
	case problem.NotObject:
		return output.Above(source.FirstNonObject(output.Text))
	case problem.Line > 0:
		return output.Above(problem.Line)
	}
	origin, found := l.FieldOrigin(output, e.Path, func(id string) bool { return report.Sanitize(id) == e.Object })
	return origin, found && (origin.Field || e.Line == 0)
}

// firstSet translates the first line of a duplicate key from the output to the template. It returns "" for line 0.
func firstSet(output *source.Output, line int, file string) string {
	if line == 0 {
		return ""
	}
	if origin, ok := output.Above(line); ok && origin.File == file {
		return ", first set on line " + strconv.Itoa(origin.At.Line)
	}
	return ", first set above"
}
