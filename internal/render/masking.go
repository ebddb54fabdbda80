package render

import (
	"fmt"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/redact"
	layers "zaentrum.io/zae/internal/values"
)

// maskedValue replaces a value in the cause of a template error.
const maskedValue = "[value]"

// ValuesToMask returns the strings and numbers in the trees for Input.Masked. Any of them may be an undeclared password.
func ValuesToMask(trees ...map[string]any) (masked []string) {
	for _, tree := range trees {
		for _, v := range layers.All(tree) {
			switch v := v.(type) {
			case string:
				masked = append(masked, v)
			case float64:
				masked = append(masked, fmt.Sprint(v))
			case int64:
				if text := fmt.Sprint(v); len(text) >= redact.MinSecret { // a shorter one would also mask line numbers
					masked = append(masked, text, fmt.Sprint(float64(v))) // templates see it as a float
				}
			}
		}
	}
	slices.Sort(masked)
	return slices.Compact(masked)
}

var longWord = lazy.Regexp(`[\pL\pN]{4,}`)

// maskValues returns the engine's message on one line, without the values in in.Masked.
func maskValues(message string, in Input) string {
	sources := Sources(in.Chart)
	isInTemplate := func(word string) bool {
		return slices.ContainsFunc(sources, func(s Source) bool { return strings.Contains(s.Text, word) })
	}
	message = display.OneLine(message)

	redactor := &redact.Redactor{Placeholder: maskedValue}
	for _, value := range in.Masked {
		redactor.AddDerived(value) // unlike Add, it also masks a short value
		asYAML := strings.ReplaceAll(value, "'", "''")
		for _, form := range append(redact.Forms(value), asYAML) {
			redactor.Add(display.OneLine(form))
		}
	}

	// A function that parses a value, such as tpl or fromYaml, quotes the part at which it fails.
	rest := redactor.Redact(message)
	for _, value := range in.Masked {
		for _, word := range longWord().FindAllString(value, -1) {
			if strings.Contains(rest, word) && !isInTemplate(word) {
				redactor.Add(word)
			}
		}
	}
	return redactor.Redact(message)
}
