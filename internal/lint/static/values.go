package static

import (
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/lint/explore"
	"zaentrum.io/zae/internal/lint/report"
	"zaentrum.io/zae/internal/lint/source"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
)

// isExternal reports whether a path belongs to the platform or to subcharts.
func (s *Checker) isExternal(path []string) bool {
	return len(path) > 0 && (path[0] == v1alpha1.PlatformKey || path[0] == "global" || slices.Contains(s.Chart.Subcharts, path[0]))
}

// Declares reports whether the schema declares a path or a free-form parent of it.
func (s *Checker) Declares(path []string) bool {
	dotted := strings.Join(path, ".")
	for _, in := range s.inputs {
		if in.Path == dotted || strings.HasPrefix(in.Path, dotted+".") || (in.Type == inputs.TypeJSON && strings.HasPrefix(dotted, in.Path+".")) {
			return true
		}
	}
	for _, g := range s.groups {
		if g.Path == dotted || (g.Open && strings.HasPrefix(dotted, g.Path+".")) {
			return true
		}
	}
	return false
}

// checkUndeclaredDefaults reports keys of values.yaml that the schema does not declare.
func (s *Checker) checkUndeclaredDefaults() {
	reported := s.checkSubchartValues()
	if s.facts.Schema == nil {
		return
	}
	s.yaml.WalkKeys(func(key *yaml.Node, path []string) {
		if s.isExternal(path) || slices.Contains(path, "[]") || reported[strings.Join(path[:len(path)-1], ".")] {
			reported[strings.Join(path, ".")] = true
			return
		}
		if !s.Declares(path) && !reported[strings.Join(path, ".")] {
			reported[strings.Join(path, ".")] = true
			s.Add(report.Finding{
				Rule:    "undeclared-default",
				File:    source.ValuesFile,
				Path:    strings.Join(path, "."),
				Message: strings.Join(path, ".") + ": not declared in the schema",
			}, source.Position{Line: key.Line, Column: key.Column})
		}
	})
}

// checkReads reports values that templates read but nothing defines.
func (s *Checker) checkReads() {
	platform := explore.Isolated(explore.DefaultPlatform(), "addon", true)
	var first *read // first read of one of the chart's own values
	for _, r := range s.Usage.list {
		if len(r.path) == 0 || r.bySubchart || strings.HasSuffix(r.file, "NOTES.txt") { // notes are never rendered
			continue
		}

		dotted := strings.Join(r.path, ".")
		finding := report.Finding{File: r.file, Path: dotted}
		if r.path[0] == v1alpha1.PlatformKey {
			if !defines(platform, r.path[1:]) {
				finding.Rule, finding.Message = "unknown-platform-value", dotted+": unknown platform value"
				s.Add(finding, r.at)
			}
			continue
		}

		if s.isExternal(r.path) {
			continue
		}
		if first == nil {
			first = &r
		}
		if !s.mayBeUndefined(r) && !s.known(r.path) {
			finding.Rule, finding.Message = "undeclared-value", dotted+": not defined in the schema or values.yaml"
			s.Add(finding, r.at)
		}
	}

	if first != nil && s.facts.Schema == nil {
		s.Add(report.Finding{Rule: "no-schema", File: first.file, Message: "templates read values, but there is no values.schema.json"}, first.at)
	}
}

// known reports whether the schema or the defaults define a path.
func (s *Checker) known(path []string) bool { return s.Declares(path) || defines(s.Defaults, path) }

// mayBeUndefined reports whether a read needs no definition because the value has another source. A read that is
// guarded by a condition or a default also qualifies if the chart has no schema, or if the read is in a subchart, whose
// other parent charts may define the value.
func (s *Checker) mayBeUndefined(r read) bool {
	if r.local || (r.tested && (s.facts.Schema == nil || strings.HasPrefix(r.file, "charts/"))) {
		return true
	}
	return slices.ContainsFunc(r.alternatives, func(path []string) bool { return len(path) > 0 && (s.isExternal(path) || s.known(path)) }) ||
		slices.ContainsFunc(s.Usage.written, func(path []string) bool { return values.HasPrefix(r.path, path) })
}

// defines reports whether tree has the path, or a free-form parent such as an empty map or a list.
func defines(tree map[string]any, path []string) bool {
	at := tree
	for i, key := range path {
		v, found := at[key]
		if !found {
			return i > 0 && len(at) == 0
		}
		next, isMap := v.(map[string]any)
		if !isMap {
			_, isText := v.(string)
			return i == len(path)-1 || !isText // lists and nulls may contain anything
		}
		at = next
	}
	return true
}

// checkYAML11Keys reports keys that YAML 1.1 parses as booleans.
func (s *Checker) checkYAML11Keys() {
	s.yaml.WalkKeys(func(key *yaml.Node, path []string) {
		if key.Style&(yaml.SingleQuotedStyle|yaml.DoubleQuotedStyle) == 0 && yaml11(key.Value) {
			s.Add(report.Finding{Rule: "yaml11-key", File: source.ValuesFile, Path: strings.Join(path, "."), Message: "the key " + key.Value + " is a boolean in YAML 1.1"},
				source.Position{Line: key.Line, Column: key.Column})
		}
	})
	for _, in := range s.inputs {
		for name := range strings.SplitSeq(in.Path, ".") {
			if yaml11(name) {
				s.Add(report.Finding{Rule: "yaml11-key", File: source.SchemaFile, Path: in.Path, Message: in.Path + ": the name " + name + " is a boolean in YAML 1.1", Fix: "Rename the property."}, s.Locate(in))
			}
		}
	}
}

func yaml11(word string) bool {
	return slices.Contains([]string{"on", "off", "yes", "no", "y", "n"}, strings.ToLower(word))
}
