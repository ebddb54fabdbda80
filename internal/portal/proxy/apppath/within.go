package apppath

import (
	"slices"
	"strings"
	"unicode"
)

// Within reports whether every server would read a raw path as one of the prefixes or a path below it. The prefix must
// be spelled exactly and end at a segment boundary, and the rest must have no way to climb out of it.
func Within(path string, prefixes []string) bool {
	return slices.ContainsFunc(prefixes, func(prefix string) bool {
		prefix = strings.TrimSuffix(prefix, "/")
		rest, ok := strings.CutPrefix(path, prefix)
		return ok && prefix != "" && (rest == "" || rest[0] == '/')
	}) && Problem(path) == "" && !hasDotSegmentVariant(path)
}

// hasDotSegmentVariant finds segments that only some servers resolve as dot segments or separators: those that trim
// spaces and dots, stop at a decoded ? or #, decode %u escapes, or normalize Unicode.
func hasDotSegmentVariant(path string) bool {
	for range maxDecoding {
		if strings.Contains(strings.ToLower(path), "%u") || strings.ContainsAny(path, lookalikes) {
			return true
		}
		for segment := range strings.SplitSeq(path, "/") {
			if end := strings.IndexAny(segment, ";?#"); end >= 0 {
				segment = segment[:end]
			}
			if strings.Contains(segment, ".") && strings.TrimFunc(segment, isPadding) == "" {
				return true
			}
		}
		path = unescaped(path)
	}
	return false
}

func isPadding(r rune) bool { return r == '.' || r == '+' || unicode.IsSpace(r) }

// lookalikes become dots, slashes, backslashes or percent signs under compatibility normalization.
const lookalikes = "\u2024\u2025\u2026\uFE19\uFE30\uFE52\uFF0E\uFF0F\uFE68\uFF3C\uFE6A\uFF05\u2100\u2101\u2105\u2106"
