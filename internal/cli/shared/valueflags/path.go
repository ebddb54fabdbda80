package valueflags

import (
	"strconv"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/values"
)

// maxIndex is Helm's limit for a list index.
const maxIndex = 65536

var (
	pathStep  = lazy.Regexp(`^(?:\.((?:[^\\.,\[]|\\.)+)|\[(\d+)\])`)
	keyEscape = lazy.Regexp(`\\(.)`)
)

// parsePath parses Helm's path syntax, such as env[0].name or annotations.example\.com/key.
func parsePath(flag, text string) (values.IndexedPath, error) {
	if err := checkDotted(flag, strings.ReplaceAll(text, `\.`, `\_`)); err != nil {
		return nil, err
	}
	var path values.IndexedPath
	for rest := "." + text; rest != ""; {
		step := pathStep().FindStringSubmatch(rest)
		if step == nil {
			return nil, fault.New(fault.Usage, "%s: invalid path %q", flag, text).
				WithHint(`use a.b for a key and a[0] for a list item; escape . , = and [ in a key with \`)
		}
		switch index, _ := strconv.Atoi(step[2]); {
		case step[1] != "":
			path = append(path, keyEscape().ReplaceAllString(step[1], "$1"))
		case index > maxIndex:
			return nil, fault.New(fault.Usage, "%s %s: index is over the limit of %d", flag, text, maxIndex)
		default:
			path = append(path, index)
		}
		rest = rest[len(step[0]):]
	}
	if path[0] == v1alpha1.PlatformKey {
		return nil, reserved(flag)
	}
	return path, nil
}

func formatKeys(keys []string) string { return values.PathOf(keys).String() }

// setIn stores v inside parent and returns the updated parent. As in Helm, lists are padded with nulls.
func setIn(parent any, p values.IndexedPath, v any) any {
	if len(p) == 0 {
		return v
	}
	if i, ok := p[0].(int); ok {
		list, _ := parent.([]any)
		list = append(list, make([]any, max(0, i+1-len(list)))...)
		list[i] = setIn(list[i], p[1:], v)
		return list
	}
	object, _ := parent.(map[string]any)
	if object == nil {
		object = map[string]any{}
	}
	key, _ := p[0].(string)
	object[key] = setIn(object[key], p[1:], v)
	return object
}
