package values

import (
	"fmt"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/base/lazy"
)

// IndexedPath is a sequence of object keys (string) and list indexes (int). It starts with a key.
type IndexedPath []any

// PathOf returns the path that consists of keys.
func PathOf(keys []string) IndexedPath {
	path := make(IndexedPath, len(keys))
	for i, key := range keys {
		path[i] = key
	}
	return path
}

var keySpecial = lazy.Regexp(`[\\.,=\[]`)

// String formats the path in Helm's syntax, such as env[0].name or annotations.example\.com/key.
func (p IndexedPath) String() string {
	var b strings.Builder
	for _, step := range p {
		if key, ok := step.(string); ok {
			b.WriteString("." + keySpecial().ReplaceAllString(key, `\$0`))
		} else {
			fmt.Fprintf(&b, "[%d]", step)
		}
	}
	return strings.TrimPrefix(b.String(), ".")
}

// Keys returns the keys before the first index.
func (p IndexedPath) Keys() (keys []string) {
	for _, step := range p {
		key, ok := step.(string)
		if !ok {
			break
		}
		keys = append(keys, key)
	}
	return keys
}

// Child returns a copy of the path with one more key or index.
func (p IndexedPath) Child(step any) IndexedPath { return append(slices.Clip(p), step) }

// HasPrefix reports whether the path is prefix, or is inside it.
func (p IndexedPath) HasPrefix(prefix IndexedPath) bool {
	return len(p) >= len(prefix) && slices.Equal(p[:len(prefix)], prefix)
}

// In returns the value at the path in a tree, or nil.
func (p IndexedPath) In(v any) any {
	for _, step := range p {
		object, _ := v.(map[string]any)
		list, _ := v.([]any)
		v = nil
		if key, ok := step.(string); ok {
			v = object[key]
		} else if i, ok := step.(int); ok && i < len(list) {
			v = list[i]
		}
	}
	return v
}
