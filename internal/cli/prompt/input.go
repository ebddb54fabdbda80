package prompt

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/inputs"
	"zaentrum.io/zae/internal/values"
)

// NewQuestion asks for an input.
func NewQuestion(in inputs.Input) Question {
	label := in.Path
	if in.Title != "" {
		label = in.Title + " (" + in.Path + ")"
	}
	if in.Secret {
		label += ", not shown"
	}
	return Question{Label: "  " + label + ":", Help: helpText(in), Secret: in.Secret, Validate: Validator(in), Default: defaultAnswer(in)}
}

// helpText is what an input is for, and all that its schema says of an answer.
func helpText(in inputs.Input) string {
	limits := Constraints(in)
	limits[0] = cmp.Or(CollectionText(in), limits[0])
	out := append(ui.NonEmpty(in.Description), limits...)
	for _, limit := range []struct{ words, value string }{
		{"more than %s", in.ExclusiveMinimum.String()},
		{"less than %s", in.ExclusiveMaximum.String()},
		{"a multiple of %s", in.MultipleOf.String()},
		{"at least %s long", characters(in.MinLength)},
		{"at most %s long", characters(in.MaxLength)},
		{"of the format %s", in.Format},
		{"matching %s", in.Pattern},
	} {
		if limit.value != "" {
			out = append(out, fmt.Sprintf(limit.words, limit.value))
		}
	}
	return strings.Join(out, "; ")
}

// CollectionText says how a list or a map of values of one type is given; empty for other inputs.
func CollectionText(in inputs.Input) string {
	one := map[string]string{
		inputs.TypeString: `"text"`, inputs.TypeInteger: "1", inputs.TypeNumber: "1.5", inputs.TypeBoolean: "true",
	}[cmp.Or(in.ListOf, in.MapOf)]
	switch {
	case in.ListOf != "":
		return "a list in JSON, such as [" + one + "]"
	case in.MapOf != "":
		return `a map in JSON, such as {"name": ` + one + "}"
	default:
		return ""
	}
}

// characters is a length in words; empty for none, and for 0.
func characters(n json.Number) string {
	switch n {
	case "", "0":
		return ""
	case "1":
		return "1 character"
	}
	return n.String() + " characters"
}

// defaultAnswer is the default that the schema suggests, as it would be typed; empty where that is no answer on one line.
func defaultAnswer(in inputs.Input) string {
	if in.Default == nil || in.Secret {
		return ""
	}
	text, isText := in.Default.(string)
	switch {
	case len(Choices(in)) > 0:
		text = OptionText(in.Default)
	case !isText || in.Type != inputs.TypeString && (json.Valid([]byte(text)) || ui.Printable(text) != text):
		raw, _ := json.Marshal(in.Default) // it was decoded from JSON
		text = ui.EscapeControls(string(raw))
	}
	if ui.Printable(text) != text || Validator(in)(text) != nil {
		return ""
	}
	return text
}

// Choices are the values of which an input has one, when they can be listed.
func Choices(in inputs.Input) []any {
	if len(in.Enum) == 0 && in.Type == inputs.TypeBoolean {
		return []any{true, false}
	}
	return in.Enum
}

func OptionText(v any) string {
	if text, ok := v.(string); ok {
		return text
	}
	return DisplayValue(v)
}

// ParseAnswer reads an answer as the type the input has: a string stays a string, whatever it looks like.
func ParseAnswer(in inputs.Input, text string) (any, error) {
	switch in.Type {
	case inputs.TypeString:
		return text, nil
	case inputs.TypeBoolean: // as the questions beside it are answered
		switch strings.ToLower(text) {
		case "y", "yes":
			return true, nil
		case "n", "no":
			return false, nil
		}
	}
	return ParseValue(text)
}

// answerKey is where a judge puts an answer.
const answerKey = "answer"

// Validator tells at once what the operator's validator would tell later, as far as the input's own limits go.
// What other inputs have to do with it, only the plan knows.
func Validator(in inputs.Input) func(string) error {
	schema := inputSchema(in)
	return func(text string) error {
		if text == "" {
			return errRequired
		}
		value, err := ParseAnswer(in, text)
		if err != nil {
			return errors.New("it cannot be held in JSON")
		}
		found := schema.Validate(map[string]any{answerKey: value})
		if len(found) == 0 {
			return nil
		}
		_, what, _ := strings.Cut(found[0], ": ")
		return errors.New("it " + what)
	}
}

// inputSchema is the schema of a document with the input alone, under answerKey. Limits that make no schema
// allow everything: the operator judges again.
func inputSchema(in inputs.Input) *inputs.Schema {
	own := map[string]any{}
	switch in.Type {
	case inputs.TypeString, inputs.TypeInteger, inputs.TypeNumber, inputs.TypeBoolean:
		own["type"] = in.Type
	}
	switch {
	case in.ListOf != "":
		own["type"] = "array"
	case in.MapOf != "":
		own["type"] = "object"
	}
	for keyword, text := range map[string]string{"format": in.Format, "pattern": in.Pattern} {
		if text != "" {
			own[keyword] = text
		}
	}
	for keyword, n := range map[string]json.Number{
		"minLength": in.MinLength, "maxLength": in.MaxLength, "minimum": in.Minimum, "maximum": in.Maximum,
		"exclusiveMinimum": in.ExclusiveMinimum, "exclusiveMaximum": in.ExclusiveMaximum, "multipleOf": in.MultipleOf,
	} {
		if n != "" {
			own[keyword] = n
		}
	}
	if len(in.Enum) > 0 {
		own["enum"] = in.Enum
	}
	text, err := json.Marshal(map[string]any{"type": "object", "properties": map[string]any{answerKey: own}})
	if err != nil {
		return nil
	}
	schema, err := inputs.Parse(text)
	if err != nil {
		return nil
	}
	return schema
}

// ParseValue is text as JSON when it is JSON as a whole, else the text itself.
func ParseValue(text string) (any, error) {
	if !json.Valid([]byte(text)) || strings.TrimSpace(text) != text {
		return text, nil
	}
	dec := json.NewDecoder(strings.NewReader(text))
	dec.UseNumber()
	var v any
	if err := dec.Decode(&v); err != nil {
		return nil, err
	}
	return values.Normalize(v)
}

// Constraints is what an input takes, its type first.
func Constraints(in inputs.Input) []string {
	out := []string{in.Type}
	if len(in.Enum) > 0 {
		all := make([]string, len(in.Enum))
		for i, e := range in.Enum {
			all[i] = DisplayValue(e)
		}
		out = append(out, "one of "+strings.Join(all, ", "))
	}
	if in.Minimum != "" {
		out = append(out, "at least "+in.Minimum.String())
	}
	if in.Maximum != "" {
		out = append(out, "at most "+in.Maximum.String())
	}
	return out
}

func DisplayValue(v any) string {
	text, err := json.Marshal(v)
	if err != nil {
		return "?"
	}
	return ui.Truncate(string(text), 60)
}

// ValidateValue is what is wrong with the value of an input, as far as its own limits tell; empty for nothing.
func ValidateValue(in inputs.Input, v any) string {
	found := inputSchema(in).Validate(map[string]any{answerKey: v})
	if len(found) == 0 {
		return ""
	}
	_, what, _ := strings.Cut(found[0], ": ")
	return what
}
