package lint

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/guard"
	"zaentrum.io/zae/internal/lint/explore"
	"zaentrum.io/zae/internal/lint/rules"
)

// templateFixes are the fixes for common messages of the template engine. The first match applies.
var templateFixes = []struct{ cause, fix string }{
	{"can't evaluate field Values in", "Inside with and range, the dot is another value: write $.Values. Pass the dot to a named template."},
	{"nil pointer evaluating", "Define the parent value in values.yaml, or write (.Values.parent).key. Inside with and range, write $.Values."},
	{"no template ", "Correct the name, or define the template in templates/_helpers.tpl."},
	{"unexpected EOF", "Close each if, with, range and define with {{ end }}. The line is the end of the file, not that of the open block."},
	{"bad character U+002D", `A name cannot contain a hyphen: write index .Values "my-key".`},
}

// templateFix returns the fix for a template error whose cause is known.
func templateFix(cause string) string {
	for _, known := range templateFixes {
		if strings.Contains(cause, known.cause) {
			return known.fix
		}
	}
	return "Fix the template, or tighten the schema."
}

// guardrailFix returns a fix that is more specific than the rule's, or "".
func guardrailFix(g guard.Finding) string {
	wantsCollection := strings.HasSuffix(g.Message, "must be an object") || strings.HasSuffix(g.Message, "must be a list")
	switch {
	case isNotBase64(g):
		return base64Fix
	case isNotQuantity(g):
		return guard.QuantityFix
	case g.Rule == "wrong-type" && wantsCollection:
		return "Check the indentation and the dashes of list items. Print a map or a list with toYaml and nindent."
	}
	return ""
}

// maxAdvisedInputs limits the inputs that a fix names.
const maxAdvisedInputs = 3

// adviseConstraint extends the fix of an error that only lint's own values trigger. The template is then often correct.
func (l *linter) adviseConstraint(e *entry) {
	if e.Severity != rules.Error || !l.needsOwnValues(e) {
		return
	}
	inputs := cmp.Or(display.JoinFirst(l.triggeringInputs(e), maxAdvisedInputs), "the input")
	e.Fix += fmt.Sprintf(" If the addon does not support the value that lint chose, constrain %s in values.schema.json, or list it under unsupported in %s.",
		inputs, ConfigFile)
}

// needsOwnValues reports whether neither the defaults nor the author's values trigger a finding.
func (l *linter) needsOwnValues(e *entry) bool {
	return !slices.ContainsFunc(e.scenarios, func(n int) bool {
		if n < 0 {
			return n == explore.OnAltPlatform || !e.probed
		}
		return len(l.space.Settings(l.scenarios[n])) == 0
	})
}

// triggeringInputs returns the paths that the smallest scenario of a finding sets.
func (l *linter) triggeringInputs(e *entry) (paths []string) {
	smallest, ok := l.space.Smallest(l.scenarios, e.scenarios)
	if !ok {
		return nil
	}
	for _, setting := range l.space.Settings(l.scenarios[smallest]) {
		for _, assignment := range setting.Choice.Set {
			paths = append(paths, strings.Join(assignment.Path, "."))
		}
	}
	slices.Sort(paths)
	return slices.Compact(paths)
}
