package static

import (
	"fmt"
	"strconv"
	"strings"

	"zaentrum.io/zae/internal/lint/report"
	"zaentrum.io/zae/internal/lint/source"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
)

// checkConditions reports dependency conditions that name no boolean. Helm ignores them and enables the dependency.
func (s *Checker) checkConditions() {
	for _, c := range render.Conditions(s.Chart) {
		found, switches := false, false
		for _, path := range c.Paths {
			known, boolean := s.canSwitch(path)
			found, switches = found || known, switches || boolean
		}
		if switches || (!found && s.facts.Schema == nil) { // without a schema, values.yaml may omit it
			continue
		}
		dotted := strings.Join(c.Paths[0], ".")
		message := dotted + " is not in the schema or any values.yaml"
		if found {
			message = dotted + " is not a boolean"
		}
		s.Add(report.Finding{
			Rule:    "condition-without-effect",
			File:    source.ChartFile,
			Path:    dotted,
			Message: fmt.Sprintf("dependency %s is always enabled: %s", c.Name, message),
		}, s.conditionAt(c.Index))
	}
}

// canSwitch reports whether a value is known, and whether it can be a boolean.
func (s *Checker) canSwitch(path []string) (known, boolean bool) {
	if v, ok := values.Get(s.Defaults, path); ok && v != nil {
		_, boolean = v.(bool)
		known = true
	}
	if s.Schema == nil {
		return known, boolean
	}
	if in, ok := s.Schema.Input(strings.Join(path, ".")); ok {
		return true, boolean || in.Type == inputs.TypeBoolean || in.Type == inputs.TypeJSON
	}
	return known, boolean || (s.facts.Schema != nil && s.Declares(path))
}

// conditionAt locates a dependency's condition in Chart.yaml.
func (s *Checker) conditionAt(index int) source.Position {
	return s.files.LocateKey(source.ChartFile, "dependencies", strconv.Itoa(index), "condition")
}
