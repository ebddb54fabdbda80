package lint

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/inputs"
	"zaentrum.io/zae/internal/lazy"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/worker"
)

// checker runs the checks that need no rendering.
type checker struct {
	facts    *worker.Chart
	files    *Files
	chart    *chart.Chart
	schema   *inputs.Schema // nil if missing or invalid
	document *schemaDoc
	yaml     *yamlDoc
	defaults map[string]any // including subchart defaults
	inputs   []inputs.Input
	groups   []inputs.Group
	usage    *Usage
	emit     func(Finding)
}

// newChecker analyzes a chart that a worker has already inspected. Findings are passed to add.
func newChecker(facts *worker.Chart, loaded *chart.Chart, files *Files, add func(Finding)) (s *checker, err error) {
	s = &checker{
		facts: facts, files: files, chart: loaded, document: files.schema, yaml: files.document(valuesFile),
		defaults: render.Defaults(loaded), usage: analyze(render.Sources(loaded)), emit: add,
	}
	for _, path := range render.Switches(loaded) {
		s.usage.list = append(s.usage.list, read{path: path, file: chartFile, bySubchart: true})
	}
	if facts.SchemaError == "" {
		s.schema, err = inputs.Parse(facts.Schema)
		s.inputs, s.groups = s.schema.Inputs(), s.schema.Groups()
	}
	return s, err
}

// schemaLine matches the line number in a schema error.
var schemaLine = lazy.Regexp(`^values\.schema\.json line ([0-9]+): `)

// maxInputPath is the addon contract's limit on the length of an input path.
const maxInputPath = 250

// run runs all static checks and reports whether the schema is usable.
func (s *checker) run() bool {
	checkCalls(render.Sources(s.chart), s.usage, s.emit)
	checkOrder(render.Sources(s.chart), s.usage, s.emit)
	switch name, at := strings.ToLower(s.chart.Name), s.files.locateKey(chartFile, "name"); {
	case chart.CheckName(name) != nil:
		s.add(Finding{Rule: "addon-name", Message: "the chart name is not a valid addon name"}, at)
	case name != s.chart.Name:
		s.add(Finding{Rule: "addon-name", Severity: Warning, Message: "the chart name has uppercase letters; the addon will be named " + name}, at)
	}
	if _, found := s.chart.Helm().Values[v1alpha1.PlatformKey]; found || s.yaml.position([]string{v1alpha1.PlatformKey}).line > 0 {
		s.add(Finding{
			Rule: "undeclared-default", Severity: Warning, File: valuesFile, Path: v1alpha1.PlatformKey,
			Message: v1alpha1.PlatformKey + ": this key is reserved for the platform", Fix: "Remove it; the operator supplies these values.",
		}, s.yaml.position([]string{v1alpha1.PlatformKey}))
	}
	s.checkYAML11Keys()
	if s.facts.SchemaError != "" {
		at := position{}
		if m := schemaLine().FindStringSubmatch(s.facts.SchemaError); m != nil {
			at.line, _ = strconv.Atoi(m[1])
			at.column = 1
		}
		for _, word := range strings.Fields(s.facts.SchemaError) {
			if word := strings.Trim(word, ":,"); strings.HasPrefix(word, "#") {
				at = s.document.position(s.document.pointer(word))
				break
			}
		}
		s.add(Finding{Rule: "schema-invalid", File: schemaFile, Message: s.facts.SchemaError}, at)
		return false
	}
	if s.rejectsObjects() {
		return false
	}
	s.addSchemaWarnings()
	s.checkMisplacedKeywords()
	s.checkConditions()
	for _, in := range s.inputs {
		s.checkInput(in)
	}
	s.checkUndeclaredDefaults()
	s.checkReads()
	s.checkParsedInputs()
	return true
}

// add reports a finding at a position.
func (s *checker) add(f Finding, at position) { s.emit(f.at(at)) }

// locate returns the position of an input in the schema.
func (s *checker) locate(in inputs.Input) position { return s.files.locateInput(in.Path) }

// addSchemaWarnings assigns each warning from the schema parser to a rule.
func (s *checker) addSchemaWarnings() {
	for _, w := range s.facts.SchemaWarnings {
		rule := "secret-lost"
		switch {
		case w.Place == "#/$schema":
			rule = "schema-dialect"
		case w.Place == "#/additionalProperties":
			rule = "closed-root"
		case strings.HasPrefix(w.What, "no dotted path"):
			rule = "input-name"
		case strings.HasPrefix(w.What, "the path is too long"):
			continue // checkInput reports it
		}
		at := s.document.position(s.document.pointer(w.Place))
		if !strings.HasPrefix(w.Place, "#") {
			at = s.files.locateInput(w.Place)
		}
		s.add(Finding{Rule: rule, File: schemaFile, Path: w.Place, Message: w.What, Fix: sentence(w.Fix)}, at)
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
func (s *checker) checkMisplacedKeywords() {
	known := map[*jsonNode]bool{}
	for _, in := range s.inputs {
		if in.Unaddressable || (in.Generate == "" && !in.Secret && !in.HoldsSecrets) {
			continue
		}
		path := strings.Split(in.Path, ".")
		for i := range path { // writeOnly is inherited from parent objects
			for _, n := range s.document.expand(s.document.property(path[:i+1])) {
				known[n] = true
			}
		}
		if in.HoldsSecrets { // already reported as a schema warning
			s.document.property(path).walk(nil, func(_ []string, n *jsonNode) { known[n] = true })
		}
	}
	s.document.root.walk(nil, func(path []string, n *jsonNode) {
		if known[n] || n.fields == nil || n.fields["$ref"] != nil || len(path) > 0 && nameMaps[path[len(path)-1]] ||
			slices.Contains(path, "definitions") || slices.Contains(path, "default") || slices.Contains(path, "examples") {
			return
		}
		for _, keyword := range []string{inputs.GenerateKeyword, "writeOnly"} {
			if k := n.fields[keyword]; k != nil && k.fields == nil && k.items == nil && k.scalar != false {
				place := "#/" + strings.Join(append(slices.Clone(path), keyword), "/")
				s.add(Finding{Rule: "secret-lost", File: schemaFile, Path: place, Message: keyword + " has no effect here"}, s.document.position(k))
			}
		}
	})
}

// nameMaps are the keywords whose keys are property names.
var nameMaps = map[string]bool{"properties": true, "patternProperties": true, "dependencies": true}

// checkInput checks one input's name, default and use.
func (s *checker) checkInput(in inputs.Input) {
	at := s.locate(in)
	finding := func(rule, message string) {
		s.add(Finding{Rule: rule, File: schemaFile, Path: in.Path, Message: in.Path + ": " + message}, at)
	}
	if len(in.Path) > maxInputPath {
		finding("input-path", fmt.Sprintf("the path is too long (%d characters)", len(in.Path)))
	}
	if !in.Unaddressable && !plainPath().MatchString(in.Path) {
		finding("input-name", "the name may contain only letters, digits, _ and -")
	}
	if in.Unaddressable {
		return
	}
	if in.Generate != "" {
		s.checkGenerator(in, finding)
	}
	path := strings.Split(in.Path, ".")
	chartValue, found := values.Get(s.chart.Defaults, path)
	found = found && chartValue != nil
	if in.Secret || in.Generate != "" {
		s.checkSecretDefault(in, path)
	}
	if in.Secret || in.HoldsSecrets {
		s.checkSecretSchemaDefault(in, path)
	}
	if !found || chartValue == "" {
		free := in.Type == inputs.TypeString && in.Enum == nil && in.Pattern == "" && in.Format == "" && in.Generate == "" &&
			(in.MinLength == "" || in.MinLength == "0")
		if (in.Required || in.RequiredInGroup && !in.Conditional) && free {
			f := Finding{Rule: "required-may-be-empty", File: schemaFile, Path: in.Path, Message: in.Path + ": is required but may be an empty string"}
			if in.Secret {
				f.Fix = `Add "minLength": 1 or a pattern.`
			}
			s.add(f, at)
		}
	}
	if in.Default != nil && !in.Secret && in.Generate == "" {
		if !found { // a subchart may have a default
			chartValue, found = values.Get(s.defaults, path)
			found = found && chartValue != nil
		}
		switch {
		case !found && s.usage.reads(path):
			finding("default-differs", "the schema has a default, but values.yaml does not")
		case found && !equal(in.Default, chartValue):
			s.addDefaultMismatch(in, path)
		}
	}
	if !s.usage.reads(path) {
		finding("input-unused", "no template reads it")
	}
}

var plainPath = lazy.Regexp(`^[A-Za-z0-9_.-]*$`)

// checkSecretDefault reports a secret that has a value in the values.yaml of the chart or a subchart.
func (s *checker) checkSecretDefault(in inputs.Input, path []string) {
	v, found := values.Get(s.defaults, path)
	own, _ := values.Get(s.chart.Defaults, path)
	if !found || v == nil || own == nil && v == "" { // an empty string in a subchart is a placeholder
		return
	}
	f := Finding{Rule: "secret-default", Path: in.Path, Message: in.Path + ": a secret input must not have a default"}
	if in.Generate != "" {
		f.Message = in.Path + ": a generated input must not have a default"
	}
	at := s.yaml.position(path)
	if f.File = valuesFile; own == nil {
		f.File, at = s.files.locateDefault(path)
		f.Fix = "Remove it from the subchart's values.yaml, or set it to null in the parent's."
	}
	s.add(f, at)
}

// checkSecretSchemaDefault reports a schema default for a secret, on the input or on a parent object.
func (s *checker) checkSecretSchemaDefault(in inputs.Input, path []string) {
	for i := range len(path) + 1 {
		for _, declared := range s.document.properties(path[:i]) {
			for _, n := range s.document.expand(declared) {
				at := n.fields["default"]
				v := at
				for _, key := range path[i:] {
					if v != nil {
						v = v.fields[key]
					}
				}
				if v == nil || v.fields == nil && !v.isArray && (v.scalar == nil || v.scalar == "") {
					continue
				}
				s.add(Finding{
					Rule: "secret-default", File: schemaFile, Path: in.Path, Message: in.Path + ": a secret input must not have a default",
					Fix: "Remove it from values.schema.json, where anyone with the chart can read it.",
				}, s.document.position(at))
				return
			}
		}
	}
}

// samples is the number of generated values to validate.
const samples = 8

// checkGenerator reports a schema that rejects the generator's output.
func (s *checker) checkGenerator(in inputs.Input, finding func(rule, message string)) {
	refused := 0
	for i := range samples {
		m := Sampler{schema: s.schema, salt: strconv.Itoa(i)}
		if !m.accepts(in, m.generated(in)) {
			refused++
		}
	}
	switch refused {
	case 0:
	case samples:
		finding("generator-refused", "the schema rejects all values generated by "+in.Generate)
	default:
		finding("generator-refused", "the schema rejects some values generated by "+in.Generate)
	}
}

// rejectsObjects reports, and returns true for, a schema whose root does not accept an object.
func (s *checker) rejectsObjects() bool {
	root := s.document.root
	if root == nil {
		return false
	}
	nodes := s.document.resolve(-1, root)
	kinds := types(nodes)
	if root.scalar == false || keyword(nodes, "type") != nil && !slices.Contains(kinds, "object") {
		s.add(Finding{
			Rule: "schema-invalid", File: schemaFile, Message: "the schema root must accept an object",
			Fix: `Set "type": "object" at the root and declare inputs under "properties".`,
		}, s.document.position(root))
		return true
	}
	return false
}

// addDefaultMismatch reports a schema default that differs from the chart's or a subchart's.
func (s *checker) addDefaultMismatch(in inputs.Input, path []string) {
	if _, own := values.Get(s.chart.Defaults, path); own {
		s.add(Finding{Rule: "default-differs", File: valuesFile, Path: in.Path, Message: in.Path + ": differs from the schema's default"}, s.yaml.position(path))
		return
	}
	s.add(Finding{
		Rule: "default-differs", File: schemaFile, Path: in.Path, Message: in.Path + ": differs from the subchart's default",
		Fix: "Copy the schema's default to values.yaml, or the subchart's default to the schema.",
	}, s.locate(in))
}

// equal reports whether two values have the same JSON encoding.
func equal(a, b any) bool {
	left, err1 := json.Marshal(a)
	right, err2 := json.Marshal(b)
	return err1 == nil && err2 == nil && bytes.Equal(left, right)
}

// isExternal reports whether a path belongs to the platform or to subcharts.
func (s *checker) isExternal(path []string) bool {
	return len(path) > 0 && (path[0] == v1alpha1.PlatformKey || path[0] == "global" || slices.Contains(s.chart.Subcharts, path[0]))
}

// declares reports whether the schema declares a path or a free-form parent of it.
func (s *checker) declares(path []string) bool {
	dotted := strings.Join(path, ".")
	for _, in := range s.inputs {
		if in.Path == dotted || strings.HasPrefix(in.Path, dotted+".") || in.Type == inputs.TypeJSON && strings.HasPrefix(dotted, in.Path+".") {
			return true
		}
	}
	for _, g := range s.groups {
		if g.Path == dotted || g.Open && strings.HasPrefix(dotted, g.Path+".") {
			return true
		}
	}
	return false
}

// checkUndeclaredDefaults reports keys of values.yaml that the schema does not declare.
func (s *checker) checkUndeclaredDefaults() {
	if s.facts.Schema == nil {
		return
	}
	reported := map[string]bool{}
	s.yaml.walkKeys(func(key *yaml.Node, path []string) {
		if s.isExternal(path) || slices.Contains(path, "[]") || reported[strings.Join(path[:len(path)-1], ".")] {
			reported[strings.Join(path, ".")] = true
			return
		}
		if !s.declares(path) {
			reported[strings.Join(path, ".")] = true
			s.add(Finding{
				Rule: "undeclared-default", File: valuesFile, Path: strings.Join(path, "."),
				Message: strings.Join(path, ".") + ": not declared in the schema",
			}, position{key.Line, key.Column})
		}
	})
}

// defaultPlatform returns the values that a default platform passes under the zaentrum key.
func defaultPlatform() map[string]any {
	tree, err := values.Platform(values.DefaultPlatform())
	if err != nil {
		return nil
	}
	return tree
}

// checkReads reports values that templates read but nothing defines.
func (s *checker) checkReads() {
	platform := defaultPlatform()
	var first *read // first read of one of the chart's own values
	for _, r := range s.usage.list {
		if len(r.path) == 0 || r.bySubchart || strings.HasSuffix(r.file, "NOTES.txt") { // notes are never rendered
			continue
		}
		dotted := strings.Join(r.path, ".")
		finding := Finding{File: r.file, Path: dotted}
		if r.path[0] == v1alpha1.PlatformKey {
			if !defines(platform, r.path[1:]) {
				finding.Rule, finding.Message = "unknown-platform-value", dotted+": unknown platform value"
				s.add(finding, r.at)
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
			s.add(finding, r.at)
		}
	}
	if first != nil && s.facts.Schema == nil {
		s.add(Finding{Rule: "no-schema", File: first.file, Message: "templates read values, but there is no values.schema.json"}, first.at)
	}
}

// known reports whether the schema or the defaults define a path.
func (s *checker) known(path []string) bool { return s.declares(path) || defines(s.defaults, path) }

// mayBeUndefined reports whether a read needs no definition because the value has another source. A guarded read also
// qualifies in a chart without a schema, and in a subchart, which serves other parents too.
func (s *checker) mayBeUndefined(r read) bool {
	if r.local || r.tested && (s.facts.Schema == nil || strings.HasPrefix(r.file, "charts/")) {
		return true
	}
	return slices.ContainsFunc(r.alternatives, func(path []string) bool { return len(path) > 0 && (s.isExternal(path) || s.known(path)) }) ||
		slices.ContainsFunc(s.usage.written, func(path []string) bool { return hasPrefix(r.path, path) })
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
func (s *checker) checkYAML11Keys() {
	s.yaml.walkKeys(func(key *yaml.Node, path []string) {
		if key.Style&(yaml.SingleQuotedStyle|yaml.DoubleQuotedStyle) == 0 && yaml11(key.Value) {
			s.add(Finding{Rule: "yaml11-key", File: valuesFile, Path: strings.Join(path, "."), Message: "the key " + key.Value + " is a boolean in YAML 1.1"},
				position{key.Line, key.Column})
		}
	})
	for _, in := range s.inputs {
		for _, name := range strings.Split(in.Path, ".") {
			if yaml11(name) {
				s.add(Finding{Rule: "yaml11-key", File: schemaFile, Path: in.Path, Message: in.Path + ": the name " + name + " is a boolean in YAML 1.1", Fix: "Rename the property."}, s.locate(in))
			}
		}
	}
}

func yaml11(word string) bool {
	return slices.Contains([]string{"on", "off", "yes", "no", "y", "n"}, strings.ToLower(word))
}
