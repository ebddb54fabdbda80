package values

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"zaentrum.io/zae/internal/fault"
)

// MaxPathLength is the maximum length of a dotted path in bytes. It matches the CRD's limit for targetPath.
const MaxPathLength = 1024

// ParsePath splits a dotted path, such as worker.replicas, into keys. It supports neither indexes nor escapes.
func ParsePath(dotted string) ([]string, error) {
	if dotted == "" {
		return nil, fault.New(fault.Invalid, "path is empty").
			WithHint("use a dotted path, such as worker.replicas")
	}
	if len(dotted) > MaxPathLength {
		return nil, fault.New(fault.Invalid, "path is too long: %d bytes, limit is %d", len(dotted), MaxPathLength)
	}
	if !utf8.ValidString(dotted) || strings.ContainsFunc(dotted, unicode.IsControl) {
		return nil, fault.New(fault.Invalid, "path %q contains a control character or invalid UTF-8", dotted)
	}
	path := strings.Split(dotted, ".")
	if slices.Contains(path, "") {
		return nil, fault.New(fault.Invalid, "path %q has an empty segment", dotted).WithHint("remove the extra dot")
	}
	return path, nil
}

// JoinPath joins keys into a dotted path.
func JoinPath(path []string) string { return strings.Join(path, ".") }

// HasPrefix reports whether path is prefix, or lies below it.
func HasPrefix(path, prefix []string) bool {
	return len(prefix) <= len(path) && slices.Equal(path[:len(prefix)], prefix)
}

// Get returns the value at path and whether it exists. An explicit null counts as existing.
func Get(tree map[string]any, path []string) (any, bool) {
	var at any = tree
	for _, key := range path {
		m, ok := at.(map[string]any)
		if !ok {
			return nil, false
		}
		if at, ok = m[key]; !ok {
			return nil, false
		}
	}
	return at, true
}

// At returns the value at a path, or the zero value if there is none of type T.
func At[T any](tree any, path ...string) T {
	object, _ := tree.(map[string]any)
	found, _ := Get(object, path)
	value, _ := found.(T)
	return value
}

// Lookup returns the value at a dotted path, or nil.
func Lookup(tree map[string]any, path string) any {
	return At[any](tree, strings.Split(path, ".")...)
}

// Set stores v at path, creating parents and replacing any that are not objects. An empty path is a no-op.
func Set(tree map[string]any, path []string, v any) {
	if len(path) == 0 {
		return
	}
	last := len(path) - 1
	for _, key := range path[:last] {
		next, ok := tree[key].(map[string]any)
		if !ok || next == nil {
			next = map[string]any{}
			tree[key] = next
		}
		tree = next
	}
	tree[path[last]] = v
}

// Delete removes the value at path and any parents that become empty. It reports whether the value existed.
func Delete(tree map[string]any, path []string) bool {
	if len(path) == 0 {
		return false
	}
	key := path[0]
	v, ok := tree[key]
	if !ok {
		return false
	}
	if len(path) == 1 {
		delete(tree, key)
		return true
	}
	next, ok := v.(map[string]any)
	if !ok || !Delete(next, path[1:]) {
		return false
	}
	if len(next) == 0 {
		delete(tree, key)
	}
	return true
}
