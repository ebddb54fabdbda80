package display

import (
	"encoding/json"
	"strings"
)

// JSON formats a value on one line. Unlike json.Marshal, it does not escape HTML. It returns "?" if value has no JSON form.
func JSON(value any) string {
	var text strings.Builder
	encoder := json.NewEncoder(&text)
	encoder.SetEscapeHTML(false)
	if err := encoder.Encode(value); err != nil {
		return "?"
	}
	return strings.TrimSuffix(text.String(), "\n")
}

// Excerpts shortens two texts to about limit characters each, so that their first difference stays visible.
func Excerpts(from, to string, limit int) (string, string) {
	before := []rune(from)
	after := []rune(to)
	common := 0
	for common < min(len(before), len(after)) && before[common] == after[common] {
		common++
	}
	context := limit / 4
	if max(len(before), len(after)) > limit && common > context {
		from = Ellipsis + string(before[common-context:])
		to = Ellipsis + string(after[common-context:])
	}
	return TruncateRunes(from, limit), TruncateRunes(to, limit)
}
