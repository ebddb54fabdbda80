// Package apppath validates the paths of proxied requests. It has no dependencies, so its fuzz target builds quickly.
package apppath

import (
	"net/url"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// MaxBytes is the maximum path length.
const MaxBytes = 8 << 10

// maxDecoding is the maximum depth of nested percent-encoding.
const maxDecoding = 8

// Problem returns why a raw, percent-encoded path must not be forwarded, or "" if it is safe. Paths are never
// normalized: servers interpret unusual paths differently, which could allow path traversal.
func Problem(path string) string {
	if !strings.HasPrefix(path, "/") {
		return "the path does not start with /"
	}
	if len(path) > MaxBytes {
		return "the path is too long"
	}
	if strings.Contains(path, "//") {
		return "the path has an empty segment"
	}
	for segment := range strings.SplitSeq(path[1:], "/") {
		if what := segmentProblem(segment); what != "" {
			return what
		}
	}
	return ""
}

// segmentProblem checks a segment at every level of percent-decoding.
func segmentProblem(segment string) string {
	for level := range maxDecoding {
		// Some servers strip ;parameters before they resolve dot segments.
		name, _, _ := strings.Cut(segment, ";")
		switch {
		case name == "." || name == "..":
			return "the path has a dot segment"
		case strings.ContainsRune(segment, '\\'):
			return "the path has a backslash"
		case level > 0 && strings.ContainsRune(segment, '/'):
			return "the path has an encoded slash"
		case !utf8.ValidString(segment):
			return "the path is not valid UTF-8"
		case strings.ContainsFunc(segment, unicode.IsControl):
			return "the path has control characters"
		}
		if _, err := url.PathUnescape(segment); err != nil && level == 0 {
			return "the path has an invalid percent escape"
		}
		decoded := unescaped(segment)
		if decoded == segment {
			return ""
		}
		segment = decoded
	}
	return "the path has too many levels of percent-encoding"
}

// unescaped decodes valid escapes and keeps other percent signs, as lenient servers do.
func unescaped(s string) string {
	var out strings.Builder
	for i := 0; i < len(s); i++ {
		if s[i] == '%' && i+2 < len(s) {
			if b, err := strconv.ParseUint(s[i+1:i+3], 16, 8); err == nil {
				out.WriteByte(byte(b))
				i += 2
				continue
			}
		}
		out.WriteByte(s[i])
	}
	return out.String()
}
