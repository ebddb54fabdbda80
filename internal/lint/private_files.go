package lint

import (
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/lint/explore"
	"zaentrum.io/zae/internal/lint/report"
	"zaentrum.io/zae/internal/lint/rules"
)

// checkPrivateFiles names the files that probably hold secrets. Only one that is packaged without need is a warning.
func (l *linter) checkPrivateFiles() {
	add := func(f chart.PrivateFile, severity rules.Severity, outcome string) {
		l.findings.add(report.Finding{Rule: "private-file", Severity: severity, File: f.Name, Line: 1, Column: 1, Message: f.String() + outcome}, explore.Always)
	}
	for _, f := range l.src.Archive.Omitted {
		add(f, rules.Info, " is omitted from the archive")
	}
	for _, f := range chart.PrivateFiles(l.files) {
		if f.Needed {
			add(f, rules.Info, " is in the archive, because the chart asks for it")
		} else {
			add(f, rules.Warning, " is in the archive")
		}
	}
}
