package manifest

import (
	"cmp"
	"errors"
	"strings"
	"unicode"
)

// DecodeRendered decodes a template's output as Helm does: every line that starts with --- separates documents, even if
// text follows it, and each document is trimmed and ends with one newline. Line numbers in errors are relative to the
// whole text.
func DecodeRendered(text string) ([]any, error) {
	var docs []any
	var aliases AliasBudget
	rest := strings.TrimPrefix(strings.TrimLeftFunc(text, unicode.IsSpace), "---")
	for rest != "" {
		rest = strings.TrimLeft(rest, " \t\r\n\f")
		part, after, _ := strings.Cut(rest, "\n---")
		part = strings.TrimPrefix(strings.TrimSpace(part), "---") // separators can be consecutive
		firstLine, body, _ := strings.Cut(part+"\n", "\n")
		part = strings.TrimLeftFunc(firstLine, unicode.IsSpace) + "\n" + body
		aliasesBefore := aliases
		decoded, err := decoder{aliases: &aliases}.decode([]byte("---\n" + part))
		if err != nil {
			// Trimming breaks a uniformly indented document. Helm rejects it, but installed addons may rely on it.
			if whole, wholeErr := Decode([]byte(text)); wholeErr == nil {
				return whole, nil
			}
			// Decode again with padding so that the line numbers are relative to the whole text.
			padding := strings.Repeat("\n", strings.Count(text[:len(text)-len(rest)], "\n"))
			_, padded := decoder{aliases: &aliasesBefore}.decode([]byte(padding + part))
			if invalid, ok := errors.AsType[*DecodeError](padded); ok && invalid.Syntax {
				invalid.Message += SyntaxCause([]byte(padding + part))
			}
			return nil, cmp.Or(padded, err)
		}
		docs, rest = append(docs, decoded...), after
	}
	return docs, nil
}
