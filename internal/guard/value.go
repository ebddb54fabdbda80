package guard

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"zaentrum.io/zae/internal/base/display"
)

// value is a path in an object and the data at that path. raw is nil for a missing field, so rules can chain lookups
// without checks.
type value struct {
	path string
	raw  any
	// skipPaths avoids building the paths of fields and items, which costs more than the rules do.
	skipPaths bool
}

func (v value) at(keys ...string) value {
	for _, k := range keys {
		m, _ := v.raw.(map[string]any)
		v.raw = m[k]
		if !v.skipPaths {
			v.path = join(v.path, k)
		}
	}
	return v
}

// items returns the elements of a list, or none for other types.
func (v value) items() []value {
	list, _ := v.raw.([]any)
	out := make([]value, len(list))
	for i, e := range list {
		out[i] = value{raw: e, skipPaths: v.skipPaths}
		if !v.skipPaths {
			out[i].path = v.path + "[" + strconv.Itoa(i) + "]"
		}
	}
	return out
}

// keys returns the sorted keys of a map, or none for other types.
func (v value) keys() []string {
	m, _ := v.raw.(map[string]any)
	keys := make([]string, 0, len(m))
	for k := range m {
		keys = append(keys, k)
	}
	slices.Sort(keys)
	return keys
}

// text returns the string, or "" for other types.
func (v value) text() string {
	s, _ := v.raw.(string)
	return s
}

func (v value) is(s string) bool {
	t, ok := v.raw.(string)
	return ok && t == s
}

// blank reports whether the value is missing, null or empty.
func (v value) blank() bool {
	switch t := v.raw.(type) {
	case nil:
		return true
	case string:
		return t == ""
	case []any:
		return len(t) == 0
	case map[string]any:
		return len(t) == 0
	}
	return false
}

func (v value) zero() bool { return v.raw == int64(0) || v.raw == float64(0) }

// forbid returns a hit for each of the fields that is not blank.
func (v value) forbid(fields ...string) []hit {
	var hits []hit
	for _, k := range fields {
		hits = append(hits, forbidSet(k+" not allowed", v.at(k))...)
	}
	return hits
}

func (v value) hitIf(broken bool, message string) []hit {
	if !broken {
		return nil
	}
	return []hit{{v.path, message}}
}

func (v value) hit(format string, args ...any) hit {
	return hit{path: v.path, message: fmt.Sprintf(format, args...)}
}

// hit is the path and message of a violation.
type hit struct{ path, message string }

// join appends a key to a path: a.b for alphanumeric keys, a[x/y] for others.
func join(path, key string) string {
	hasSymbol := strings.ContainsFunc(key, func(r rune) bool {
		return (r < 'a' || r > 'z') && (r < 'A' || r > 'Z') && (r < '0' || r > '9')
	})
	switch {
	case key == "" || hasSymbol || len(key) > maxName:
		return path + "[" + sanitize(key, maxName) + "]"
	case path == "":
		return key
	}
	return path + "." + key
}

const (
	maxName = 253 // the longest name an object can have
	maxKind = 63
)

// sanitize removes unprintable characters and truncates s to limit characters.
func sanitize(s string, limit int) string {
	return display.TruncateRunes(display.Remove(s, display.IsInvisible), limit)
}

// scalarText returns a string that identifies a scalar's type and value; ok is false for other values.
func scalarText(raw any) (text string, ok bool) {
	switch raw.(type) {
	case nil, string, bool, int64, float64:
		return fmt.Sprintf("%T %v", raw, raw), true
	}
	return "", false
}
