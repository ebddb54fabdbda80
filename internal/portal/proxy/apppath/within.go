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

// MayBeWithin reports whether some server could read a raw path as one of the prefixes or a path below it.
func MayBeWithin(path string, prefixes []string) bool {
	if len(prefixes) == 0 {
		return false
	}
	if Problem(path) != "" || hasDotSegmentVariant(path) {
		return true
	}
	for range maxDecoding {
		path = unescaped(path)
	}
	segments := strings.Split(strings.ToLower(path), "/")
	for i, segment := range segments {
		segment, _, _ = strings.Cut(segment, ";")
		segments[i] = strings.TrimRightFunc(segment, isPadding)
	}
	path = "/" + strings.Join(slices.DeleteFunc(segments, func(segment string) bool { return segment == "" }), "/") + "/"
	return slices.ContainsFunc(prefixes, func(prefix string) bool {
		rest, ok := strings.CutPrefix(path, strings.ToLower(strings.TrimRight(prefix, "/.+")))
		return ok && strings.IndexAny(rest, "/.?#") == 0
	})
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
