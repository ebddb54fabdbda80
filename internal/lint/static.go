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
type subject struct {
	facts    *worker.Chart
	files    *chartFiles
	chart    *chart.Chart
	schema   *inputs.Schema // nil if missing or invalid
	document *schemaDoc
	yaml     *yamlDoc
	defaults map[string]any // including subchart defaults
	inputs   []inputs.Input
	groups   []inputs.Group
	reads    *reads
	report   func(Finding)
}

// newChecker analyzes a chart that a worker has already inspected. Findings are passed to add.
func newSubject(facts *worker.Chart, loaded *chart.Chart, files *chartFiles, add func(Finding)) (s *subject, err error) {
	s = &subject{
		facts: facts, files: files, chart: loaded, document: files.schemaDoc, yaml: files.document(valuesFile),
		defaults: render.Defaults(loaded), reads: readsOf(render.Sources(loaded)), report: add,
	}
	for _, path := range render.Switches(loaded) {
		s.reads.list = append(s.reads.list, read{path: path, file: chartFile, inner: true})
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
func (s *subject) judge() bool {
	calls(render.Sources(s.chart), s.reads, s.report)
	shuffled(render.Sources(s.chart), s.reads, s.report)
	switch name, at := strings.ToLower(s.chart.Name), s.files.inYAML(chartFile, "name"); {
	case chart.CheckName(name) != nil:
		s.add(Finding{Rule: "addon-name", Message: "the chart name is not a valid addon name"}, at)
	case name != s.chart.Name:
		s.add(Finding{Rule: "addon-name", Severity: Warning, Message: "the chart name has uppercase letters; the addon will be named " + name}, at)
	}
	if _, there := s.chart.Helm().Values[v1alpha1.PlatformKey]; there || s.yaml.place([]string{v1alpha1.PlatformKey}).line > 0 {
		s.add(Finding{
			Rule: "undeclared-default", Severity: Warning, File: valuesFile, Path: v1alpha1.PlatformKey,
			Message: v1alpha1.PlatformKey + ": this key is reserved for the platform", Fix: "Remove it; the operator supplies these values.",
		}, s.yaml.place([]string{v1alpha1.PlatformKey}))
	}
	s.yaml11()
	if s.facts.SchemaError != "" {
		at := position{}
		if m := schemaLine().FindStringSubmatch(s.facts.SchemaError); m != nil {
			at.line, _ = strconv.Atoi(m[1])
			at.column = 1
		}
		for _, word := range strings.Fields(s.facts.SchemaError) {
			if word := strings.Trim(word, ":,"); strings.HasPrefix(word, "#") {
				at = s.document.place(s.document.pointer(word))
				break
			}
		}
		s.add(Finding{Rule: "schema-invalid", File: schemaFile, Message: s.facts.SchemaError}, at)
		return false
	}
	if s.impossible() {
		return false
	}
	s.schemaWarnings()
	s.lostKeywords()
	s.conditions()
	for _, in := range s.inputs {
		s.input(in)
	}
	s.declared()
	s.read()
	s.unnarrowed()
	return true
}

// add reports a finding at a position.
func (s *subject) add(one Finding, at position) { s.report(one.at(at)) }

// locate returns the position of an input in the schema.
func (s *subject) placeOf(in inputs.Input) position { return s.files.inSchema(in.Path) }

// addSchemaWarnings assigns each warning from the schema parser to a rule.
func (s *subject) schemaWarnings() {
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
		at := s.document.place(s.document.pointer(w.Place))
		if !strings.HasPrefix(w.Place, "#") {
			at = s.files.inSchema(w.Place)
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
func (s *subject) lostKeywords() {
	known := map[*jsonNode]bool{}
	for _, in := range s.inputs {
		if in.Unaddressable || (in.Generate == "" && !in.Secret && !in.HoldsSecrets) {
			continue
		}
		path := strings.Split(in.Path, ".")
		for i := range path { // writeOnly is inherited from parent objects
			for _, n := range s.document.around(s.document.property(path[:i+1])) {
				known[n] = true
			}
		}
		if in.HoldsSecrets { // already reported as a schema warning
			s.document.property(path).each(nil, func(_ []string, n *jsonNode) { known[n] = true })
		}
	}
	s.document.root.each(nil, func(path []string, n *jsonNode) {
		if known[n] || n.fields == nil || n.fields["$ref"] != nil || len(path) > 0 && notSchemas[path[len(path)-1]] ||
			slices.Contains(path, "definitions") || slices.Contains(path, "default") || slices.Contains(path, "examples") {
			return
		}
		for _, keyword := range []string{inputs.GenerateKeyword, "writeOnly"} {
			if k := n.fields[keyword]; k != nil && k.fields == nil && k.items == nil && k.scalar != false {
				place := "#/" + strings.Join(append(slices.Clone(path), keyword), "/")
				s.add(Finding{Rule: "secret-lost", File: schemaFile, Path: place, Message: keyword + " has no effect here"}, s.document.place(k))
			}
		}
	})
}

// nameMaps are the keywords whose keys are property names.
var notSchemas = map[string]bool{"properties": true, "patternProperties": true, "dependencies": true}

// checkInput checks one input's name, default and use.
func (s *subject) input(in inputs.Input) {
	at := s.placeOf(in)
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
		s.generator(in, finding)
	}
	path := strings.Split(in.Path, ".")
	chartValue, there := values.Get(s.chart.Defaults, path)
	there = there && chartValue != nil
	if in.Secret || in.Generate != "" {
		s.secretDefault(in, path)
	}
	if in.Secret || in.HoldsSecrets {
		s.schemaDefault(in, path)
	}
	if !there || chartValue == "" {
		free := in.Type == inputs.TypeString && in.Enum == nil && in.Pattern == "" && in.Format == "" && in.Generate == "" &&
			(in.MinLength == "" || in.MinLength == "0")
		if (in.Required || in.RequiredInGroup && !in.Conditional) && free {
			one := Finding{Rule: "required-may-be-empty", File: schemaFile, Path: in.Path, Message: in.Path + ": is required but may be an empty string"}
			if in.Secret {
				one.Fix = `Add "minLength": 1 or a pattern.`
			}
			s.add(one, at)
		}
	}
	if in.Default != nil && !in.Secret && in.Generate == "" {
		if !there { // a subchart may have a default
			chartValue, there = values.Get(s.defaults, path)
			there = there && chartValue != nil
		}
		switch {
		case !there && s.reads.reads(path):
			finding("default-differs", "the schema has a default, but values.yaml does not")
		case there && !sameValue(in.Default, chartValue):
			s.differs(in, path)
		}
	}
	if !s.reads.reads(path) {
		finding("input-unused", "no template reads it")
	}
}

var plainPath = lazy.Regexp(`^[A-Za-z0-9_.-]*$`)

// checkSecretDefault reports a secret that has a value in the values.yaml of the chart or a subchart.
func (s *subject) secretDefault(in inputs.Input, path []string) {
	v, there := values.Get(s.defaults, path)
	own, _ := values.Get(s.chart.Defaults, path)
	if !there || v == nil || own == nil && v == "" { // an empty string in a subchart is a placeholder
		return
	}
	one := Finding{Rule: "secret-default", Path: in.Path, Message: in.Path + ": a secret input must not have a default"}
	if in.Generate != "" {
		one.Message = in.Path + ": a generated input must not have a default"
	}
	at := s.yaml.place(path)
	if one.File = valuesFile; own == nil {
		one.File, at = s.files.defaultAt(path)
		one.Fix = "Remove it from the subchart's values.yaml, or set it to null in the parent's."
	}
	s.add(one, at)
}

// checkSecretSchemaDefault reports a schema default for a secret, on the input or on a parent object.
func (s *subject) schemaDefault(in inputs.Input, path []string) {
	for i := range len(path) + 1 {
		for _, declared := range s.document.properties(path[:i]) {
			for _, n := range s.document.around(declared) {
				at := n.fields["default"]
				v := at
				for _, key := range path[i:] {
					if v != nil {
						v = v.fields[key]
					}
				}
				if v == nil || v.fields == nil && !v.list && (v.scalar == nil || v.scalar == "") {
					continue
				}
				s.add(Finding{
					Rule: "secret-default", File: schemaFile, Path: in.Path, Message: in.Path + ": a secret input must not have a default",
					Fix: "Remove it from values.schema.json, where anyone with the chart can read it.",
				}, s.document.place(at))
				return
			}
		}
	}
}

// samples is the number of generated values to validate.
const samples = 8

// checkGenerator reports a schema that rejects the generator's output.
func (s *subject) generator(in inputs.Input, finding func(rule, message string)) {
	refused := 0
	for i := range samples {
		m := maker{schema: s.schema, salt: strconv.Itoa(i)}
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
func (s *subject) impossible() bool {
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
		}, s.document.place(root))
		return true
	}
	return false
}

// addDefaultMismatch reports a schema default that differs from the chart's or a subchart's.
func (s *subject) differs(in inputs.Input, path []string) {
	if _, own := values.Get(s.chart.Defaults, path); own {
		s.add(Finding{Rule: "default-differs", File: valuesFile, Path: in.Path, Message: in.Path + ": differs from the schema's default"}, s.yaml.place(path))
		return
	}
	s.add(Finding{
		Rule: "default-differs", File: schemaFile, Path: in.Path, Message: in.Path + ": differs from the subchart's default",
		Fix: "Copy the schema's default to values.yaml, or the subchart's default to the schema.",
	}, s.placeOf(in))
}

// equal reports whether two values have the same JSON encoding.
func sameValue(a, b any) bool {
	left, err1 := json.Marshal(a)
	right, err2 := json.Marshal(b)
	return err1 == nil && err2 == nil && bytes.Equal(left, right)
}

// isExternal reports whether a path belongs to the platform or to subcharts.
func (s *subject) elsewhere(path []string) bool {
	return len(path) > 0 && (path[0] == v1alpha1.PlatformKey || path[0] == "global" || slices.Contains(s.chart.Subcharts, path[0]))
}

// declares reports whether the schema declares a path or a free-form parent of it.
func (s *subject) declares(path []string) bool {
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
func (s *subject) declared() {
	if s.facts.Schema == nil {
		return
	}
	told := map[string]bool{}
	s.yaml.keys(func(key *yaml.Node, path []string) {
		if s.elsewhere(path) || slices.Contains(path, "[]") || told[strings.Join(path[:len(path)-1], ".")] {
			told[strings.Join(path, ".")] = true
			return
		}
		if !s.declares(path) {
			told[strings.Join(path, ".")] = true
			s.add(Finding{
				Rule: "undeclared-default", File: valuesFile, Path: strings.Join(path, "."),
				Message: strings.Join(path, ".") + ": not declared in the schema",
			}, position{key.Line, key.Column})
		}
	})
}

// defaultPlatform returns the values that a default platform passes under the zaentrum key.
func platformKeys() map[string]any {
	tree, err := values.Platform(values.DefaultPlatform())
	if err != nil {
		return nil
	}
	return tree
}

// checkReads reports values that templates read but nothing defines.
func (s *subject) read() {
	platform := platformKeys()
	var first *read // first read of one of the chart's own values
	for _, r := range s.reads.list {
		if len(r.path) == 0 || r.inner || strings.HasSuffix(r.file, "NOTES.txt") { // notes are never rendered
			continue
		}
		dotted := strings.Join(r.path, ".")
		finding := Finding{File: r.file, Path: dotted}
		if r.path[0] == v1alpha1.PlatformKey {
			if !within(platform, r.path[1:]) {
				finding.Rule, finding.Message = "unknown-platform-value", dotted+": unknown platform value"
				s.add(finding, r.at)
			}
			continue
		}
		if s.elsewhere(r.path) {
			continue
		}
		if first == nil {
			first = &r
		}
		if !s.excused(r) && !s.known(r.path) {
			finding.Rule, finding.Message = "undeclared-value", dotted+": not defined in the schema or values.yaml"
			s.add(finding, r.at)
		}
	}
	if first != nil && s.facts.Schema == nil {
		s.add(Finding{Rule: "no-schema", File: first.file, Message: "templates read values, but there is no values.schema.json"}, first.at)
	}
}

// known reports whether the schema or the defaults define a path.
func (s *subject) known(path []string) bool { return s.declares(path) || within(s.defaults, path) }

// mayBeUndefined reports whether a read needs no definition because the value has another source. A guarded read also
// qualifies in a chart without a schema, and in a subchart, which serves other parents too.
func (s *subject) excused(r read) bool {
	if r.made || r.tested && (s.facts.Schema == nil || strings.HasPrefix(r.file, "charts/")) {
		return true
	}
	return slices.ContainsFunc(r.or, func(path []string) bool { return len(path) > 0 && (s.elsewhere(path) || s.known(path)) }) ||
		slices.ContainsFunc(s.reads.set, func(path []string) bool { return hasPrefix(r.path, path) })
}

// defines reports whether tree has the path, or a free-form parent such as an empty map or a list.
func within(tree map[string]any, path []string) bool {
	at := tree
	for i, key := range path {
		v, there := at[key]
		if !there {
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
func (s *subject) yaml11() {
	s.yaml.keys(func(key *yaml.Node, path []string) {
		if key.Style&(yaml.SingleQuotedStyle|yaml.DoubleQuotedStyle) == 0 && yaml11(key.Value) {
			s.add(Finding{Rule: "yaml11-key", File: valuesFile, Path: strings.Join(path, "."), Message: "the key " + key.Value + " is a boolean in YAML 1.1"},
				position{key.Line, key.Column})
		}
	})
	for _, in := range s.inputs {
		for _, name := range strings.Split(in.Path, ".") {
			if yaml11(name) {
				s.add(Finding{Rule: "yaml11-key", File: schemaFile, Path: in.Path, Message: in.Path + ": the name " + name + " is a boolean in YAML 1.1", Fix: "Rename the property."}, s.placeOf(in))
			}
		}
	}
}

func yaml11(word string) bool {
	return slices.Contains([]string{"on", "off", "yes", "no", "y", "n"}, strings.ToLower(word))
}
