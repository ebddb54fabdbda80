package lint

import (
	"context"
	"strings"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/lint/explore"
	"zaentrum.io/zae/internal/lint/report"
	"zaentrum.io/zae/internal/lint/rules"
	"zaentrum.io/zae/internal/lint/source"
	"zaentrum.io/zae/internal/render"
)

// runHelmLint runs helm lint with values that are known to render.
func (l *linter) runHelmLint(ctx context.Context, vals explore.ValueSet) error {
	root, remove, err := render.UnpackForHelm(l.name(), l.files)
	if err != nil {
		return err
	}
	defer remove()
	all, err := l.opts.Worker.HelmLint(ctx, l.src.Archive, vals.Job(l.name(), l.platform), root)
	if overrun := overrunOf(err); overrun != nil {
		l.findings.add(report.Finding{Rule: "helm-lint", Message: "helm lint was aborted: " + overrun.Message, Cause: overrun.Limit}, explore.Always)
		return ctx.Err()
	}
	for _, h := range all {
		l.findings.add(report.Finding{Rule: "helm-lint", Severity: rules.Severity(h.Severity), File: h.File, Message: h.Message}.At(l.locateHelmFinding(h.File, h.Message)), explore.Always)
	}
	if ctx.Err() != nil {
		return ctx.Err()
	}
	return err
}

// helmKeys maps the prefix of a helm lint message to the key that it is about.
var helmKeys = []struct{ begins, key string }{
	{"the chart", "name"},
	{"apiVersion", "apiVersion"},
	{"version", "version"},
	{"appVersion", "appVersion"},
	{"an entry of maintainers", "maintainers"},
	{"a maintainer", "maintainers"},
	{"an entry of sources", "sources"},
	{"icon", "icon"},
	{"type", "type"},
	{"dependencies", "dependencies"},
	{"two dependencies", "dependencies"},
	{"charts/", "dependencies"},
	{"an object's name", "name"},
	{"an object uses a deprecated API", "apiVersion"},
	{"a workload has no selector", "spec"},
}

// helmWords are prefixes of helm lint messages that also appear in the offending template.
var helmWords = []string{".Release.Time", "crd-install", "helm.sh/resource-policy"}

// locateHelmFinding guesses the position of a helm lint finding, which names only a file.
func (l *linter) locateHelmFinding(file, what string) source.Position {
	text := l.Text[file]
	for _, w := range helmWords {
		if i := strings.Index(text, w); strings.HasPrefix(what, w) && i >= 0 {
			return source.PositionAt(text, i)
		}
	}
	for _, k := range helmKeys {
		switch {
		case !strings.HasPrefix(what, k.begins):
		case file == source.ChartFile:
			return l.LocateKey(file, k.key)
		default:
			return l.LocateField(file, k.key)
		}
	}
	if strings.Contains(what, "starts with an indent") {
		if indent := firstIndent().FindStringIndex(text); indent != nil {
			return source.PositionAt(text, indent[0])
		}
	}
	return source.Position{}
}

var firstIndent = lazy.Regexp(`(?m)^[ \t]+\S`)
