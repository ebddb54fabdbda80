package values

import "slices"

// Merge returns a deep copy of the chart defaults dst with the user values src applied, as Helm does: objects merge by
// key and other values replace. A null deletes the key's default; if the key has no default, the null is kept.
func Merge(dst, src map[string]any) map[string]any {
	return merge(dst, src, nil, true)
}

// merge implements two special cases from Helm. Under the subchart keys in keep, nulls are kept so that they can delete
// the subchart's defaults. If both the value and its default are null, the key is deleted only at the top level.
func merge(dst, src map[string]any, keep []string, top bool) map[string]any {
	out := CloneTree(dst)
	for key, v := range src {
		below, exists := dst[key]
		switch v := v.(type) {
		case nil:
			if exists && (below != nil || top) {
				delete(out, key)
			} else {
				out[key] = nil
			}
		case map[string]any:
			lower, ok := below.(map[string]any)
			switch {
			case !ok:
				out[key] = CloneTree(v)
			case slices.Contains(keep, key):
				out[key] = Overlay(CloneTree(lower), v)
			default:
				out[key] = merge(lower, v, nil, false)
			}
		default:
			out[key] = Clone(v)
		}
	}
	return out
}

// Overlay merges a copy of src into dst and returns dst, which is allocated if nil. Unlike Merge it keeps nulls, so
// that they can delete chart defaults later.
func Overlay(dst, src map[string]any) map[string]any {
	if dst == nil {
		dst = make(map[string]any, len(src))
	}
	for key, v := range src {
		if upper, ok := v.(map[string]any); ok {
			lower, _ := dst[key].(map[string]any)
			dst[key] = Overlay(lower, upper)
		} else {
			dst[key] = Clone(v)
		}
	}
	return dst
}

// Clone returns a deep copy of a value.
func Clone(v any) any {
	switch v := v.(type) {
	case map[string]any:
		return CloneTree(v)
	case []any:
		if v == nil {
			return v
		}
		out := make([]any, len(v))
		for i, item := range v {
			out[i] = Clone(item)
		}
		return out
	default:
		return v
	}
}

// CloneTree returns a deep copy of a tree. The result is never nil.
func CloneTree(m map[string]any) map[string]any { return Overlay(nil, m) }

// MapStrings returns a deep copy of v with replace applied to every string value.
func MapStrings(v any, replace func(string) string) any {
	return MapScalars(v, func(scalar any) any {
		if text, ok := scalar.(string); ok {
			return replace(text)
		}
		return scalar
	})
}

// ReplaceStrings returns a deep copy of v in which strings are replaced according to the map.
func ReplaceStrings(v any, other map[string]string) any {
	return MapStrings(v, func(text string) string {
		if replacement, ok := other[text]; ok {
			return replacement
		}
		return text
	})
}

// MapScalars returns a deep copy of v with replace applied to everything that is not a map or a list.
func MapScalars(v any, replace func(any) any) any {
	switch v := v.(type) {
	case []any:
		out := make([]any, len(v))
		for i, item := range v {
			out[i] = MapScalars(item, replace)
		}
		return out
	case map[string]any:
		out := make(map[string]any, len(v))
		for key, item := range v {
			out[key] = MapScalars(item, replace)
		}
		return out
	}
	return replace(v)
}
