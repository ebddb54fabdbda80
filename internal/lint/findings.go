package lint

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/lint/explore"
	"zaentrum.io/zae/internal/lint/report"
	"zaentrum.io/zae/internal/lint/rules"
	"zaentrum.io/zae/internal/lint/source"
	"zaentrum.io/zae/internal/values"
)

// collector deduplicates findings across renders.
type collector struct {
	list  []*entry
	index map[string]*entry
}

// add records that a scenario triggers a finding. Severity and fix default to the rule's.
func (c *collector) add(f report.Finding, index int) *entry {
	rule, _ := rules.RuleByID(f.Rule)
	f.Severity, f.Fix, f.File = cmp.Or(f.Severity, rule.Severity), cmp.Or(f.Fix, rule.Fix), cmp.Or(f.File, source.ChartFile)
	f.Message, f.Object, f.Path = report.Sanitize(f.Message), report.Sanitize(f.Object), report.Sanitize(f.Path)
	e := c.index[f.Key()]
	if e == nil {
		e = &entry{Finding: f, template: f.File, causes: map[int]string{}}
		c.index[f.Key()], c.list = e, append(c.list, e)
	}
	if e.Line == 0 {
		e.Line, e.Column = f.Line, f.Column
	}
	if f.Cause != "" {
		e.causes[index] = f.Cause
		if e.Cause == "" { // earlier scenarios hide it
			e.Cause = f.Cause
			e.Fix = f.Fix
		}
	}
	if !slices.Contains(e.scenarios, index) {
		e.scenarios = append(e.scenarios, index)
	}
	return e
}

// entry is a finding with the scenarios that trigger it.
type entry struct {
	report.Finding
	scenarios []int
	template  string            // Helm's path of the object's template; File may be a helper that it includes
	values    *explore.ValueSet // values that reproduce a probe's finding
	located   bool              // the position was found by rendering with markers
	causes    map[int]string    // by scenario
	probed    bool              // first found by a probe
	ignored   bool
	failure   values.Error // the render or schema error that the finding reports, if any
	preamble  string       // the part of the message before that error
}

var digitRuns = lazy.Regexp(`[0-9]+`)

// mergeKey is shared by findings that may have the same cause. It is empty for static findings.
func (s *entry) mergeKey() string {
	inRender := slices.ContainsFunc(s.scenarios, func(n int) bool { return n != explore.Always })
	isStatic := !inRender && (s.values == nil || s.Object == "")
	if isStatic || !strings.Contains(s.File, "templates/") {
		return ""
	}
	message := digitRuns().ReplaceAllString(s.Message, "#")
	if rule, known := rules.RuleByID(s.Rule); known && rule.Guardrail {
		message = "" // varies with the offending value
	}
	if s.Rule == "text-unquoted" || s.Rule == "secret-text" {
		message, _, _ = strings.Cut(message, ": ") // the input; the rest varies with the probe string
	}
	return strings.Join([]string{s.Rule, string(s.Severity), s.File, message}, "\x00")
}

// fieldKey is the finding's kind and path, without object name and list indexes.
func (s *entry) fieldKey() string {
	kind, _, _ := strings.Cut(s.Object, "/")
	return kind + " " + digitRuns().ReplaceAllString(s.Path, "#")
}

// mergeEntries keeps the first finding for each cause. One template bug can appear under different object names, list
// indexes or output lines in different renders.
func mergeEntries(all []entry, common func(scenarios []int) []string) []entry {
	var out []entry
	byKey := map[string][]int{}
	for _, e := range all {
		key := e.mergeKey()
		if key == "" {
			out = append(out, e)
			continue
		}
		i := slices.IndexFunc(byKey[key], func(i int) bool { return sameCause(&out[i], &e, common) })
		if i < 0 {
			byKey[key] = append(byKey[key], len(out))
			out = append(out, e)
			continue
		}
		first := &out[byKey[key][i]]
		if first.Line == 0 {
			first.Line = e.Line
			first.Column = e.Column
		}
		first.scenarios = append(first.scenarios, e.scenarios...)
		slices.Sort(first.scenarios)
		first.scenarios = slices.Compact(first.scenarios)
	}
	return out
}

// sameCause reports whether two findings with one mergeKey have the same cause: they share a template position, or they
// never occur together and their triggers overlap. An unknown position does not tell them apart.
func sameCause(a, b *entry, common func(scenarios []int) []string) bool {
	if a.Line > 0 && b.Line > 0 {
		return a.Line == b.Line && a.Column == b.Column
	}
	occurTogether := slices.ContainsFunc(a.scenarios, func(n int) bool { return slices.Contains(b.scenarios, n) })
	if occurTogether || a.fieldKey() != b.fieldKey() {
		return false
	}
	return len(common(a.scenarios)) == 0 || len(common(b.scenarios)) == 0 || len(common(slices.Concat(a.scenarios, b.scenarios))) > 0
}

// addField records a finding about a field of an object.
func (l *linter) addField(rule string, o manifest.Object, path, message string, index int) *entry {
	return l.addLocated(report.Finding{Rule: rule, File: o.Source, Object: o.ID().String(), Path: path, Message: message}, index)
}

// addLocated records a finding at the likely position of its field.
func (l *linter) addLocated(f report.Finding, index int) *entry {
	return l.findings.add(f.At(l.LocateField(f.File, f.Path)), index)
}

// finish builds the report from the collected findings.
func (l *linter) finish() *report.Report {
	l.out.Renders = l.budget.renders
	if l.space != nil {
		l.out.Space = l.coverageSummary()
	}

	for _, e := range l.findings.list {
		file, packed := l.Resolve(e.File)
		if packed {
			e.Severity = severityInDependency(e.Finding)
			e.Message += " (in " + e.Location() + ")"
			e.Line, e.Column = 0, 0
		}
		e.File = file
	}

	l.applyIgnores()
	var all []entry
	for _, e := range l.findings.list {
		if l.hasEffect(e) {
			all = append(all, *e)
		}
	}

	for _, e := range mergeEntries(all, func(at []int) []string { return l.space.Common(l.scenarios, at) }) {
		if e.ignored {
			l.out.Ignored++
			continue
		}

		l.applyScope(&e)
		l.adviseConstraint(&e)
		e.Cause = explore.ElideSentinels(l.causeOf(&e))
		e.Mode = l.modeOf(&e)
		e.With, e.First = l.space.Trigger(l.scenarios, e.scenarios)
		for _, n := range e.scenarios {
			if n >= 0 && !l.scenarios[n].Auxiliary {
				e.Renders++
			}
		}

		e.Object, e.Path, e.Message = explore.ElideSentinels(e.Object), explore.ElideSentinels(e.Path), explore.ElideSentinels(e.Message)
		l.out.Findings = append(l.out.Findings, e.Finding)
	}

	l.out.NeedsMode = l.needsMode()
	report.SortFindings(l.out.Findings)
	l.out.Findings = report.Group(l.out.Findings)
	return l.out
}

// hasEffect reports whether a finding concerns anything that zae installs. The others are still collected, so that an
// entry that ignores one does not fail --strict as unused.
func (l *linter) hasEffect(e *entry) bool {
	if e.Rule != "undeclared-value" && e.Rule != "unknown-platform-value" {
		return true
	}
	return !source.IsOnlyTest(l.Text[e.template]) && !l.space.IsUnsupported(strings.Split(e.Path, "."))
}

// causeOf returns the cause in the scenario that a finding names, or else the first one.
func (l *linter) causeOf(e *entry) string {
	if smallest, ok := l.space.Smallest(l.scenarios, e.scenarios); ok {
		return cmp.Or(e.causes[smallest], e.Cause)
	}
	return e.Cause
}

// applyScope lowers the severity of a finding that only undeclared values trigger.
func (l *linter) applyScope(e *entry) {
	declared := slices.DeleteFunc(slices.Clone(e.scenarios), func(i int) bool {
		return i > 0 && l.space.Undeclared(l.scenarios[i]) && (i != l.baseline || l.scenarios[i].File == "")
	})
	switch {
	case len(declared) > 0:
		e.scenarios = declared
	case e.Severity == rules.Error:
		e.Severity = rules.Warning
		e.Fix += " If the addon does not support this setting, list its path under unsupported in " + ConfigFile + "."
	default:
		e.Severity = rules.Info
	}
}

// coverageSummary describes what was rendered and what was left out.
func (l *linter) coverageSummary() string {
	text := fmt.Sprintf("renders: %d, value sets: %d", l.out.Renders, len(l.scenarios)-l.auxiliary)
	if l.rejected > 0 {
		text += fmt.Sprintf(" (%d rejected by the schema)", l.rejected)
	}
	unprobed := l.rendered && !l.probedAll && len(l.space.Inputs) > 0
	if omitted := l.budget.summary(unprobed); omitted != "" {
		text += "; " + omitted
	}
	return text
}
