package refs

import (
	"strconv"

	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/lint/source"
)

// node is a field of an object. Missing fields are nodes too, so lookups can be chained without checks.
type node struct {
	path string
	raw  any
}

// rootOf returns the root node of an object.
func rootOf(o manifest.Object) node { return node{raw: o.Tree} }

func (s node) at(keys ...string) node {
	for _, key := range keys {
		m, _ := s.raw.(map[string]any)
		s = node{source.FieldPath(s.path, key), m[key]}
	}
	return s
}

// items returns the elements of a list, and nothing for other types.
func (s node) items() []node {
	list, _ := s.raw.([]any)
	out := make([]node, len(list))
	for i, item := range list {
		out[i] = node{s.path + "[" + strconv.Itoa(i) + "]", item}
	}
	return out
}

func (s node) fields() map[string]any {
	m, _ := s.raw.(map[string]any)
	return m
}

func (s node) text() string {
	text, _ := s.raw.(string)
	return text
}

// number returns the node's integer value, or the fallback.
func (s node) number(fallback int64) int64 {
	if n, ok := s.raw.(int64); ok {
		return n
	}
	return fallback
}

// empty reports whether the field is absent, null or empty.
func (s node) empty() bool {
	switch v := s.raw.(type) {
	case nil:
		return true
	case string:
		return v == ""
	case []any:
		return len(v) == 0
	case map[string]any:
		return len(v) == 0
	}
	return false
}
