package lint

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/lint/explore"
	"zaentrum.io/zae/internal/lint/report"
	"zaentrum.io/zae/internal/lint/source"
	"zaentrum.io/zae/internal/render/worker"
)

// maxLocateRenders limits the renders spent on locating findings.
const maxLocateRenders = 8

// locateFindings maps findings about rendered output to template lines by rendering again with markers.
func (l *linter) locateFindings(ctx context.Context) error {
	left := maxLocateRenders
	if l.scaled {
		left = min(left, l.opts.MaxRenders/3)
	}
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
			if overrunOf(err) != "" {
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
		if e.located || e.Object == "" && !isOutputError(e.Message) || !source.IsTemplate(e.template) {
			continue
		}
		index, platform := e.scenarios[0], l.platform
		if index == explore.OnAltPlatform {
			platform = l.alt
		}
		if index < 0 || index == 0 && e.Object != "" {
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

// notAnObject ends the renderer's error for a document that is not a mapping.
const notAnObject = ": a rendered YAML document is not an object"

// invalidYAML ends the renderer's error for output that does not parse.
const invalidYAML = ": not valid YAML"

// isOutputError reports whether a message is about a template's rendered text.
func isOutputError(message string) bool {
	return outputLine().MatchString(message) || strings.HasSuffix(message, notAnObject) || strings.HasSuffix(message, invalidYAML)
}

var (
	outputLine = lazy.Regexp(`: line ([0-9]+) of its output: `)
	firstSet   = lazy.Regexp(`, first set on line ([0-9]+)`)
)

// firstSetIn translates the line in a duplicate-key error from the output to the template.
func firstSetIn(t *source.Output, text, file string) string {
	n, _ := strconv.Atoi(firstSet().FindStringSubmatch(text)[1])
	if o, ok := t.Above(n); ok && o.File == file {
		return ", first set on line " + strconv.Itoa(o.At.Line)
	}
	return ", first set above"
}

// locateEntry sets a finding's position from the markers in its template's output.
func (l *linter) locateEntry(f *entry, t *source.Output) {
	var o source.Origin
	var found bool
	if line := outputLine().FindStringSubmatch(f.Message); line != nil || strings.HasSuffix(f.Message, invalidYAML) {
		if line == nil { // the parser reported no line
			line = []string{": ", ""}
		}
		n, _ := strconv.Atoi(line[1])
		if strings.HasSuffix(f.Message, invalidYAML) { // the parser reports the start of the enclosing block
			n = cmp.Or(source.BrokenLine(t.Text), n)
		}
		if o, found = t.Above(n); found {
			f.Message = strings.Replace(f.Message, line[0], ": rendered output: ", 1)
			f.Message = firstSet().ReplaceAllStringFunc(f.Message, func(text string) string { return firstSetIn(t, text, o.File) })
		}
	} else if strings.HasSuffix(f.Message, notAnObject) {
		o, found = t.Above(source.FirstNonObject(t.Text))
	} else {
		o, found = l.FieldOrigin(t, f.Path, func(id string) bool { return report.Sanitize(id) == f.Object })
		found = found && (o.Field || f.Line == 0)
	}
	if found {
		f.located, f.File, f.Line, f.Column = true, o.File, o.At.Line, o.At.Column
	}
}
