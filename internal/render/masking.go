package render

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/chart"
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

// maskValues returns the engine's message on one line, without the plain values and in.SecretDefaults. It leaves the
// parts that cannot come from a value, because a value may be an ordinary word.
func maskValues(message string, plain []string, in Input) string {
	message = display.OneLine(message)
	if len(plain)+len(in.SecretDefaults) == 0 {
		return message
	}

	source := sourceText(in.Chart)
	if isFixedMessage(message, source) {
		return message
	}

	masked := slices.Concat(plain, in.SecretDefaults)
	redactor := &redact.Redactor{Placeholder: maskedValue}
	for _, value := range masked {
		redactor.AddDerived(value) // unlike Add, it also masks a short value
		asYAML := strings.ReplaceAll(value, "'", "''")
		for _, form := range append(redact.Forms(value), asYAML) {
			redactor.Add(display.OneLine(form))
		}
	}

	// A function that parses a value, such as tpl or fromYaml, quotes the part at which it fails.
	rest := redactor.Redact(message)
	for _, value := range masked {
		for _, word := range longWord().FindAllString(value, -1) {
			if strings.Contains(rest, word) && !strings.Contains(source, word) {
				redactor.Add(word)
			}
		}
	}
	return redactor.RedactOutside(message, publicSpans(message, source, templateNames(in.Chart.Helm())))
}

// sourceText returns the text of all templates.
func sourceText(c *chart.Chart) string {
	var text strings.Builder
	for _, source := range Sources(c) {
		text.WriteString(source.Text)
		text.WriteByte('\n')
	}
	return text.String()
}

// isFixedMessage reports whether a template passes the whole message to fail or required as a constant.
func isFixedMessage(message, source string) bool {
	source = withoutSpaces(source)
	quoted := withoutSpaces(strconv.Quote(message))
	return strings.Contains(source, "fail"+quoted) || strings.Contains(source, "required"+quoted)
}

var (
	// engineWording matches the fixed phrases of the most common errors.
	engineWording = lazy.Regexp(`executing "|error calling |error during tpl function execution for |template: no template "|" associated with template "`)
	// quotedAction matches the action that failed, and the function or key in it that the engine names next.
	quotedAction = lazy.Regexp(` at <(.+?)>: (?:error calling \w+: |nil pointer evaluating interface \{\}\.\w+)?`)
	// quotedTemplate matches the name of a template that a file defines or includes.
	quotedTemplate = lazy.Regexp(`(?:executing|no template) ("[^"]+")`)
)

// publicSpans returns the parts of a message that are the engine's wording, the names of files, or quotations from the
// templates. A quotation counts only if a file contains it, because tpl runs a value as a template.
func publicSpans(message, source string, files []string) (spans []redact.Span) {
	for _, match := range engineWording().FindAllStringIndex(message, -1) {
		spans = append(spans, redact.Span{From: match[0], To: match[1]})
	}

	for _, file := range files {
		spans = append(spans, occurrences(message, file)...)
	}

	source = withoutSpaces(source) // the engine reformats an action
	for _, pattern := range []*regexp.Regexp{quotedAction(), quotedTemplate()} {
		for _, match := range pattern.FindAllStringSubmatchIndex(message, -1) {
			quotation := message[match[2]:match[3]]
			if strings.Contains(source, withoutSpaces(quotation)) {
				spans = append(spans, redact.Span{From: match[0], To: match[1]})
			}
		}
	}
	return spans
}

func occurrences(text, part string) (spans []redact.Span) {
	for from := 0; ; {
		offset := strings.Index(text[from:], part)
		if offset < 0 {
			return spans
		}
		span := redact.Span{From: from + offset, To: from + offset + len(part)}
		spans = append(spans, span)
		from = span.To
	}
}

func withoutSpaces(text string) string { return strings.Join(strings.Fields(text), "") }
