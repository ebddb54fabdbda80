package lint

import (
	"slices"

	"zaentrum.io/zae/internal/lint/report"
	"zaentrum.io/zae/internal/lint/rules"
)

// An author cannot edit a subchart that is an archive. For such a dependency, lint reports what goes wrong with the
// values that the chart sets or declares, and not how the templates are written.

// styleRules are the warnings that do not stop an application from working or keeping its data.
var styleRules = []string{
	"resource-requests", "primary-readiness", "reserved-label", "server-set-field", "image-not-pinned", "output-adjusted",
	"text-unquoted", "text-not-narrowed", "volume-unused", "port-differs", "helm-lint",
}

func (l *linter) isInDependency(file string) bool {
	_, packed := l.Resolve(file)
	return packed
}

// isDependencyValue reports whether a path is under the name of a dependency.
func (l *linter) isDependencyValue(path []string) bool {
	return l.isInDependency("charts/" + path[0] + "/")
}

// reportsCall reports whether a discouraged call is a finding. In a dependency, comparing two renders shows whether a
// call matters, except for the clock. varies is set if the template's output differs between renders.
func (l *linter) reportsCall(f report.Finding, varies bool) bool {
	if f.Rule == "random-function" && !varies {
		return false // zae keeps the result, or it is unused
	}
	return f.Rule == "reads-clock" || !l.isInDependency(f.File)
}

// severityInDependency returns the severity of a finding in a dependency's template.
func severityInDependency(f report.Finding) rules.Severity {
	if f.Severity == rules.Warning && slices.Contains(styleRules, f.Rule) {
		return rules.Info
	}
	return f.Severity
}
