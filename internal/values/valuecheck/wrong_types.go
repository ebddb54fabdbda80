package valuecheck

import (
	"strings"

	"zaentrum.io/zae/internal/values/inputs"
)

// WrongTypes returns the scalars that Retype would correct. It is for values that must be used as YAML reads them.
func (in Input) WrongTypes(schema *inputs.Schema) []Problem {
	if schema == nil {
		return nil
	}
	return in.findScalars(func(s scalar) *Problem {
		if s.retype(schema) == s.value {
			return nil
		}
		if _, isText := s.value.(string); isText {
			return s.problem("is text, but the chart's default is a boolean", "remove the quotes")
		}
		return s.problem("is read as a number, but the chart expects text", "put it in quotes")
	})
}

// HasAmbiguousScalars reports whether any scalar has a form that a chart may misread. It needs no chart, so it can spare
// the caller from loading one.
func (in Input) HasAmbiguousScalars() bool {
	found := false
	mapScalars(scalar{value: in.Values, written: in.Written}, func(s scalar) any {
		found = found || s.isAmbiguous()
		return nil
	})
	return found
}

func (s scalar) isAmbiguous() bool {
	if printed, isNumber := s.printedNumber(); isNumber {
		return s.numberText(printed) != printed || imageTag().MatchString(s.path.String())
	}
	text, _ := s.value.(string)
	return strings.EqualFold(text, "false") || s.isBooleanWord()
}
