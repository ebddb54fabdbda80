package static

import (
	"fmt"
	"strings"

	"zaentrum.io/zae/internal/lint/explore"
	"zaentrum.io/zae/internal/lint/report"
	"zaentrum.io/zae/internal/lint/source"
	"zaentrum.io/zae/internal/values/inputs"
)

// parsedValue is a value that a template passes to a parsing function.
type parsedValue struct {
	path     []string // in the root chart's values
	function string
	file     string
	at       source.Position
}

// parsesAllArguments lists the parsers that parse more than their last argument.
var parsesAllArguments = map[string]bool{"buildCustomCert": true, "semverCompare": true}

// passThrough lists the functions that return their last argument with minor changes.
var passThrough = map[string]bool{
	"trim":       true,
	"trimAll":    true,
	"trimPrefix": true,
	"trimSuffix": true,
	"nospace":    true,
	"toString":   true,
	"replace":    true,
	"lower":      true,
	"upper":      true,
}

// recordParsed notes the values passed to a parsing function.
func (w *walker) recordParsed(name string, args []argument) {
	if _, ok := explore.Parsers[name]; !ok || len(args) == 0 {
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

// Parsers returns, by value path, the first function that parses the value.
func (r *Usage) Parsers() map[string]string {
	out := map[string]string{}
	for _, p := range r.parsed {
		if path := strings.Join(p.path, "."); out[path] == "" {
			out[path] = p.function
		}
	}
	return out
}

// checkParsedInputs reports unconstrained string inputs that a template parses.
func (s *Checker) checkParsedInputs() {
	m := explore.Sampler{Schema: s.Schema}
	reported := map[string]bool{}
	for _, p := range s.Usage.parsed {
		path := strings.Join(p.path, ".")
		in, ok := s.Schema.Input(path)
		if !ok || in.Type != inputs.TypeString || in.Enum != nil || in.Unaddressable || in.Generate != "" {
			continue
		}
		f := explore.Parsers[p.function]
		if reported[path+f.Name] || !m.Accepts(in, explore.FitLength(f.Bad, in)) {
			continue
		}
		reported[path+f.Name] = true
		one := report.Finding{
			Rule:    "text-not-narrowed",
			File:    p.file,
			Path:    path,
			Fix:     f.Fix,
			Message: fmt.Sprintf("%s: %s parses it as %s, but the schema allows any string", path, p.function, f.Name),
		}
		if n := s.document.Property(p.path); n != nil && n.Fields["contentEncoding"] != nil {
			one.Message += " (contentEncoding is not validated)"
		}
		s.Add(one, p.at)
	}
}
