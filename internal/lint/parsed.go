package lint

import (
	"encoding/base32"
	"encoding/base64"
	"fmt"
	"strings"

	"zaentrum.io/zae/internal/inputs"
)

// parsedValue is a value that a template passes to a parsing function.
type parsedValue struct {
	path     []string // in the root chart's values
	function string
	file     string
	at       position
}

// syntaxKind is the format that a parsing function expects.
type Format struct {
	name string
	bad  string // a string that is invalid in this format
	fix  string
}

var (
	base64Form = Format{"base64", "no base64: at all", `Add "pattern": "^[A-Za-z0-9+/]+={0,2}$" to the input, or accept plain text and encode it in the template.`}
	base32Form = Format{"base32", "no base32: at all", `Add "pattern": "^[A-Z2-7]+=*$" to the input.`}
	yamlForm   = Format{"YAML", "{no YAML: [", `Declare the input as an object or array instead of a string.`}
	jsonForm   = Format{"JSON", "{no JSON: [", `Declare the input as an object or array instead of a string.`}
	numberForm = Format{"a number", "no number", `Declare the input as an integer or number, or add "pattern": "^[0-9]+$" to it.`}
	dateForm   = Format{"a date", "no date", `Add a "pattern" or "format": "date" to the input.`}
	semverForm = Format{"a version", "no version", `Add "format": "semver" or a "pattern" to the input.`}
	urlForm    = Format{"a URL", "http://[no address", `Add "format": "uri" to the input.`}
)

// parsers are the template functions that parse a string. On bad input, some fail and others return the error text or
// an empty value.
var Parsers = map[string]Format{
	"b64dec": base64Form, "buildCustomCert": base64Form, "b32dec": base32Form,
	"fromYaml": yamlForm, "fromYamlArray": yamlForm, "fromJson": jsonForm, "fromJsonArray": jsonForm, "mustFromJson": jsonForm,
	"atoi": numberForm, "int": numberForm, "int64": numberForm, "float64": numberForm, "toDecimal": numberForm,
	"toDate": dateForm, "mustToDate": dateForm, "semver": semverForm, "semverCompare": semverForm, "urlParse": urlForm,
}

// parsesAllArguments lists the parsers that parse more than their last argument.
var parsesAllArguments = map[string]bool{"buildCustomCert": true, "semverCompare": true}

// passThrough lists the functions that return their last argument with minor changes.
var passThrough = map[string]bool{
	"trim": true, "trimAll": true, "trimPrefix": true, "trimSuffix": true, "nospace": true, "toString": true, "replace": true, "lower": true, "upper": true,
}

// recordParsed notes the values passed to a parsing function.
func (w *walker) recordParsed(name string, args []argument) {
	if _, ok := Parsers[name]; !ok || len(args) == 0 {
		return
	}
	if !parsesAllArguments[name] {
		args = args[len(args)-1:]
	}
	for _, a := range args {
		for _, p := range a.paths {
			for _, path := range p.valuePaths() {
				key := "parsed\x00" + name + "\x00" + strings.Join(path, "\x00") + "\x00" + w.src.File
				if !w.seen[key] {
					w.seen[key] = true
					w.parsed = append(w.parsed, parsedValue{path, name, w.src.File, w.position(a.node)})
				}
			}
		}
	}
}

// parsers returns, by value path, the first function that parses the value.
func (r *Usage) parsers() map[string]string {
	out := map[string]string{}
	for _, p := range r.parsed {
		if path := strings.Join(p.path, "."); out[path] == "" {
			out[path] = p.function
		}
	}
	return out
}

// parsableSample returns a string that the function can parse, containing a sentinel where possible.
func (m Sampler) parsableSample(function, path string) string {
	s := m.sentinel(path)
	switch Parsers[function] {
	case base64Form:
		return base64.StdEncoding.EncodeToString([]byte(s))
	case base32Form:
		return base32.StdEncoding.EncodeToString([]byte(s))
	case yamlForm, jsonForm:
		if strings.HasSuffix(function, "Array") {
			return `["` + s + `"]`
		}
		return `{"zae": "` + s + `"}`
	case numberForm:
		return "1"
	case dateForm:
		return "2021-01-02"
	case semverForm:
		return "1.2.3"
	default:
		return "https://" + strings.ToLower(s) + ".example.org"
	}
}

// checkParsedInputs reports unconstrained string inputs that a template parses.
func (s *checker) checkParsedInputs() {
	m := Sampler{schema: s.schema}
	reported := map[string]bool{}
	for _, p := range s.usage.parsed {
		path := strings.Join(p.path, ".")
		in, ok := s.schema.Input(path)
		if !ok || in.Type != inputs.TypeString || in.Enum != nil || in.Unaddressable || in.Generate != "" {
			continue
		}
		f := Parsers[p.function]
		if reported[path+f.name] || !m.accepts(in, fitLength(f.bad, in)) {
			continue
		}
		reported[path+f.name] = true
		one := Finding{
			Rule: "text-not-narrowed", File: p.file, Path: path, Fix: f.fix,
			Message: fmt.Sprintf("%s: %s parses it as %s, but the schema allows any string", path, p.function, f.name),
		}
		if n := s.document.property(p.path); n != nil && n.fields["contentEncoding"] != nil {
			one.Message += " (contentEncoding is not validated)"
		}
		s.add(one, p.at)
	}
}
