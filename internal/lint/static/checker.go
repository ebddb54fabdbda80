// Package static checks a chart's schema, defaults and templates without rendering.
package static

import (
	"cmp"
	"slices"
	"strings"

	"github.com/Masterminds/semver/v3"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/lint/report"
	"zaentrum.io/zae/internal/lint/rules"
	"zaentrum.io/zae/internal/lint/source"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/render/worker"
	"zaentrum.io/zae/internal/values/inputs"
)

// Checker runs the checks that need no rendering.
type Checker struct {
	facts    *worker.Chart
	files    *source.Files
	Chart    *chart.Chart
	Schema   *inputs.Schema // nil if missing or invalid
	document *source.SchemaDoc
	yaml     *source.YAMLDoc
	Defaults map[string]any // including subchart defaults
	inputs   []inputs.Input
	groups   []inputs.Group
	Usage    *Usage
	emit     func(report.Finding)
	calls    map[string][]report.Finding // cached results of Calls
}

// NewChecker analyzes a chart that a worker has already inspected. Findings are passed to add.
func NewChecker(facts *worker.Chart, loaded *chart.Chart, files *source.Files, add func(report.Finding)) (s *Checker, err error) {
	s = &Checker{
		facts:    facts,
		files:    files,
		Chart:    loaded,
		document: files.Schema,
		yaml:     files.Document(source.ValuesFile),
		Defaults: render.Defaults(loaded),
		Usage:    Analyze(render.Sources(loaded)),
		emit:     add,
		calls:    map[string][]report.Finding{},
	}
	for _, path := range render.Switches(loaded) {
		s.Usage.list = append(s.Usage.list, read{path: path, file: source.ChartFile, bySubchart: true})
	}
	if facts.SchemaError == "" {
		s.Schema, err = inputs.Parse(facts.Schema)
		s.inputs, s.groups = s.Schema.Inputs(), s.Schema.Groups()
	}
	return s, err
}

// locateSchemaError parses the schema again, because a worker does not send positions.
func (s *Checker) locateSchemaError() source.Position {
	_, err := inputs.Parse(s.facts.Schema)
	at := fault.PositionOf(err)
	if at.Line > 0 {
		return source.Position{Line: at.Line, Column: 1}
	}
	if strings.HasPrefix(at.Key, "#") {
		return s.document.Position(s.document.Pointer(at.Key))
	}
	return source.Position{}
}

// Run runs all static checks and reports whether the schema is usable.
func (s *Checker) Run() bool {
	switch name, at := strings.ToLower(s.Chart.Name), s.files.LocateKey(source.ChartFile, "name"); {
	case chart.CheckName(name) != nil:
		s.Add(report.Finding{Rule: "addon-name", Message: "the chart name is not a valid addon name"}, at)
	case name != s.Chart.Name:
		s.Add(report.Finding{Rule: "addon-name", Severity: rules.Warning, Message: "the chart name has uppercase letters; the addon will be named " + name}, at)
	}

	if _, err := semver.NewConstraint(cmp.Or(s.Chart.Helm().Metadata.KubeVersion, "*")); err != nil {
		s.Add(report.Finding{Rule: "kube-version", Message: "kubeVersion is not a version constraint"}, s.files.LocateKey(source.ChartFile, "kubeVersion"))
	}

	_, invalid := route.Suggested(s.facts.Facts.Annotations)
	for _, suggestion := range invalid {
		s.Add(report.Finding{Rule: "route-suggestion", Message: suggestion.String()}, s.files.LocateKey(source.ChartFile, "annotations", suggestion.Annotation))
	}

	for _, unknown := range route.UnknownAnnotations(s.facts.Facts.Annotations) {
		s.Add(report.Finding{Rule: "unknown-key", Message: unknown.String()}, s.files.LocateKey(source.ChartFile, "annotations", unknown.Key))
	}

	s.checkYAML11Keys()
	if s.facts.SchemaError != "" {
		s.Add(report.Finding{Rule: "schema-invalid", File: source.SchemaFile, Message: s.facts.SchemaError}, s.locateSchemaError())
		return false
	}
	if s.rejectsObjects() {
		return false
	}

	s.addSchemaWarnings()
	s.checkMisplacedKeywords()
	s.checkServiceKeywords()
	s.checkConditions()

	for _, in := range s.inputs {
		s.checkInput(in)
	}

	s.checkUndeclaredDefaults()
	s.checkReads()
	s.checkParsedInputs()
	return true
}

// Add reports a finding at a position.
func (s *Checker) Add(f report.Finding, at source.Position) { s.emit(f.At(at)) }

// Locate returns the position of an input in the schema.
func (s *Checker) Locate(in inputs.Input) source.Position { return s.files.LocateInput(in.Path) }

// addSchemaWarnings assigns each warning from the schema parser to a rule.
func (s *Checker) addSchemaWarnings() {
	for _, w := range s.facts.SchemaWarnings {
		rule := "secret-lost"
		switch w.Kind {
		case inputs.UnknownDialect:
			rule = "schema-dialect"
		case inputs.ClosedRoot:
			rule = "closed-root"
		case inputs.Unaddressable:
			rule = "input-name"
		case inputs.UnknownKeyword:
			rule = "unknown-key"
		case inputs.PathTooLong:
			continue // checkInput reports it
		}
		at := s.document.Position(s.document.Pointer(w.Place))
		if !strings.HasPrefix(w.Place, "#") {
			at = s.files.LocateInput(w.Place)
		}
		s.Add(report.Finding{Rule: rule, File: source.SchemaFile, Path: w.Place, Message: w.What, Fix: sentence(w.Fix)}, at)
	}
}

// sentence capitalizes a hint and ends it with a period.
func sentence(fix string) string {
	if fix == "" {
		return ""
	}
	return strings.ToUpper(fix[:1]) + strings.TrimSuffix(fix[1:], ".") + "."
}

// checkMisplacedKeywords reports writeOnly and generator keywords that have no effect.
func (s *Checker) checkMisplacedKeywords() {
	known := map[*source.JSONNode]bool{}
	for _, in := range s.inputs {
		if in.Unaddressable || (in.Generate == "" && !in.Secret && !in.HoldsSecrets) {
			continue
		}
		path := strings.Split(in.Path, ".")
		for i := range path { // writeOnly is inherited from parent objects
			for _, n := range s.document.Expand(s.document.Property(path[:i+1])) {
				known[n] = true
			}
		}
		if in.HoldsSecrets { // already reported as a schema warning
			s.document.Property(path).Walk(nil, func(_ []string, n *source.JSONNode) { known[n] = true })
		}
	}
	s.document.Root.Walk(nil, func(path []string, n *source.JSONNode) {
		if known[n] || n.Fields == nil || n.Fields["$ref"] != nil || (len(path) > 0 && nameMaps[path[len(path)-1]]) ||
			slices.Contains(path, "definitions") || slices.Contains(path, "default") || slices.Contains(path, "examples") {
			return
		}
		for _, keyword := range []string{inputs.GenerateKeyword, "writeOnly"} {
			if k := n.Fields[keyword]; k != nil && k.Fields == nil && k.Items == nil && !k.IsFalse() {
				place := "#/" + strings.Join(append(slices.Clone(path), keyword), "/")
				s.Add(report.Finding{Rule: "secret-lost", File: source.SchemaFile, Path: place, Message: keyword + " has no effect here"}, s.document.Position(k))
			}
		}
	})
}

// checkServiceKeywords reports each service keyword that is invalid, or that no input uses.
func (s *Checker) checkServiceKeywords() {
	used := map[*source.JSONNode]string{}
	for _, in := range s.inputs {
		if in.Service == "" {
			continue
		}
		for _, declared := range s.document.Properties(strings.Split(in.Path, ".")) {
			for _, n := range s.document.Expand(declared) {
				used[n] = in.Service
			}
		}
	}

	s.document.Root.Walk(nil, func(path []string, n *source.JSONNode) {
		if len(path) > 0 && nameMaps[path[len(path)-1]] {
			return
		}

		add := func(keyword, message string) {
			place := "#/" + strings.Join(append(slices.Clone(path), keyword), "/")
			finding := report.Finding{Rule: "service-keyword", File: source.SchemaFile, Path: place, Message: keyword + message}
			s.Add(finding, s.document.Position(n.Fields[keyword]))
		}

		if k := n.Fields[inputs.ServiceKeyword]; k != nil && used[n] == "" {
			message := " has no effect here"
			kind, _ := k.Value().(string)
			if _, err := servicesv1.ParseKind(kind); err != nil {
				message = " names an " + err.Error()
			}
			add(inputs.ServiceKeyword, message)
		}

		if k := n.Fields[inputs.PostgresKeyword]; k != nil {
			if used[n] != servicesv1.KindPostgres.Alias() {
				add(inputs.PostgresKeyword, " has no effect here")
			} else if _, err := inputs.ParsePostgres(k.Value()); err != nil {
				add(inputs.PostgresKeyword, ": "+err.Error())
			}
		}
	})
}

// nameMaps are the keywords whose keys are property names.
var nameMaps = map[string]bool{"properties": true, "patternProperties": true, "dependencies": true}

// rejectsObjects adds a finding and returns true if the schema root does not accept an object.
func (s *Checker) rejectsObjects() bool {
	root := s.document.Root
	if root == nil {
		return false
	}
	nodes := s.document.Resolve(-1, root)
	kinds := source.Types(nodes)
	if root.IsFalse() || (source.Keyword(nodes, "type") != nil && !slices.Contains(kinds, "object")) {
		s.Add(report.Finding{
			Rule:    "schema-invalid",
			File:    source.SchemaFile,
			Message: "the schema root must accept an object",
			Fix:     `Set "type": "object" at the root and declare inputs under "properties".`,
		}, s.document.Position(root))
		return true
	}
	return false
}
