package lint

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"zaentrum.io/zae/internal/addon/compare"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/lint/explore"
	"zaentrum.io/zae/internal/lint/report"
	"zaentrum.io/zae/internal/lint/rules"
	"zaentrum.io/zae/internal/lint/source"
	"zaentrum.io/zae/internal/values"
)

// ConfigFile is the chart's lint configuration.
const ConfigFile = ".zaelint.yaml"

// config is the content of ConfigFile.
type config struct {
	ignore      []ignoreEntry
	unsupported [][]string // value paths that lint does not vary
	invalid     []report.Finding
}

// ignoreEntry is one item of the ignore list.
type ignoreEntry struct {
	rule, file, reason string
	at                 source.Position
}

// applyIgnores marks ignored findings and reports unused entries.
func (l *linter) applyIgnores() {
	for _, f := range l.config.invalid {
		l.findings.add(f, explore.Always)
	}
	for _, e := range l.config.ignore {
		used := false
		for _, f := range l.findings.list {
			if f.Rule == e.rule && (e.file == "" || e.file == f.File || e.file == f.template) {
				f.ignored, used = true, true
			}
		}
		if !used && l.fullyChecked(e.rule) {
			message := fmt.Sprintf("the entry for %s (line %d) ignores nothing", e.rule, e.at.Line)
			l.findings.add(report.Finding{Rule: "ignore-unused", File: ConfigFile, Path: e.rule, Message: message}.At(e.at), explore.Always)
		}
	}
}

// fullyChecked reports whether this run would have found any violation of the rule.
func (l *linter) fullyChecked(rule string) bool {
	if slices.Contains(compare.Held, rule) && l.previous == nil {
		return false
	}
	return l.rendered && l.budget.complete() && l.probedAll
}

// parseConfig parses .zaelint.yaml strictly. Invalid entries are reported and have no effect.
func parseConfig(text []byte) (c config) {
	bad := func(n *yaml.Node, fix, format string, args ...any) {
		message := fmt.Sprintf(format, args...) + fmt.Sprintf(" (line %d)", n.Line)
		c.invalid = append(c.invalid, report.Finding{Rule: "ignore-invalid", File: ConfigFile, Line: n.Line, Column: n.Column, Message: message, Fix: fix})
	}
	var doc yaml.Node
	if converted, err := values.ToYAML(text); err != nil {
		bad(&yaml.Node{Line: 1, Column: 1}, "", "%s", err)
	} else if yaml.Unmarshal(converted, &doc) != nil {
		_, err := values.Documents(text)
		line := fault.PositionOf(err).Line
		bad(&yaml.Node{Line: line, Column: 1}, "", "the file is not valid YAML")
		c.invalid[0].Cause = strings.TrimPrefix(manifest.SyntaxCause(converted), ": ")
	}
	if len(doc.Content) == 0 {
		return c
	}

	root := doc.Content[0]
	if root.Kind != yaml.MappingNode {
		bad(root, "", "the file must be a YAML mapping")
		return c
	}

	for i := 0; i+1 < len(root.Content); i += 2 {
		key, value := root.Content[i], root.Content[i+1]
		if (key.Value != "ignore" && key.Value != "unsupported") || value.Kind != yaml.SequenceNode {
			bad(key, "", "invalid key %q: expected a list named ignore or unsupported", key.Value)
			continue
		}

		for _, item := range value.Content {
			if key.Value == "ignore" {
				if e, ok := parseIgnoreEntry(item, bad); ok {
					c.ignore = append(c.ignore, e)
				}
			} else if keys, err := values.ParsePath(item.Value); err == nil {
				c.unsupported = append(c.unsupported, keys)
			} else {
				bad(item, "Use unsupported: [ingress, autoscaling.enabled].", "each entry under unsupported must be a dotted value path")
			}
		}
	}

	return c
}

func parseIgnoreEntry(n *yaml.Node, bad func(*yaml.Node, string, string, ...any)) (ignoreEntry, bool) {
	e := ignoreEntry{at: source.Position{Line: n.Line, Column: n.Column}}
	if n.Kind != yaml.MappingNode {
		bad(n, "", "an entry must be a mapping with rule, reason and optionally file")
		return e, false
	}

	ok := true
	for i := 0; i+1 < len(n.Content); i += 2 {
		key, value := n.Content[i], n.Content[i+1]
		to := map[string]*string{"rule": &e.rule, "file": &e.file, "reason": &e.reason}[key.Value]
		if to == nil || value.Kind != yaml.ScalarNode {
			bad(key, "", "invalid entry %q: the key must be rule, file or reason, and the value must be a string", key.Value)
			ok = false
			continue
		}
		*to = value.Value
	}

	if e.file != "" {
		e.file = path.Clean(e.file)
	}

	rule, known := rules.RuleByID(e.rule)
	switch {
	case !ok:
	case !known:
		bad(n, "Run zae addon explain to list the rule IDs.", "unknown rule %q", e.rule)
	case rule.Fixed && rule.Guardrail:
		bad(n, "Remove the entry and fix the finding.", "%s is a guardrail that the operator enforces; it cannot be ignored", e.rule)
	case rule.Fixed:
		bad(n, "Remove the entry and fix the finding.", "%s cannot be ignored", e.rule)
	case strings.TrimSpace(e.reason) == "":
		bad(n, "Add a reason that explains why the finding is acceptable.", "the entry for %s has no reason", e.rule)
	default:
		return e, true
	}

	return e, false
}
