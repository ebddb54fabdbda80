package compare

import (
	"reflect"
	"slices"
	"strconv"
	"strings"

	"zaentrum.io/zae/internal/values"
)

// change is a field that differs between two objects. A nil value means that the field is not set.
type change struct {
	// path is such as spec.template.spec.containers[app].image, and pattern is the same with empty brackets.
	path, pattern string
	// key is the content of the last brackets.
	key      string
	from, to any
}

func (ch change) field(name string, from, to any) change {
	if ch.path != "" {
		name = "." + name
	}
	return change{ch.path + name, ch.pattern + name, ch.key, from, to}
}

func (ch change) entry(key string, from, to any) change {
	return change{ch.path + "[" + key + "]", ch.pattern + "[]", key, from, to}
}

func (ch change) problem() string {
	switch {
	case ch.from == nil:
		return "is added"
	case ch.to == nil:
		return "is removed"
	}
	return "changes"
}

var (
	// stringMaps are the fields whose keys the chart chooses.
	stringMaps = []string{"labels", "annotations", "data", "stringData", "binaryData", "nodeSelector", "matchLabels"}
	// optionalObjects mean the same whether they are empty or not set. Others, such as emptyDir, do not.
	optionalObjects = []string{"metadata", "resources", "securityContext", "affinity"}
	// serverDefaults are the API server's defaults for the fields that have a finding of their own.
	serverDefaults = map[string]any{"type": "Opaque", "spec.volumeMode": "Filesystem", "spec.replicas": int64(1)}
)

// diff returns the innermost fields that differ. A value that only one side has is one change.
func diff(ch change) (changes []change) {
	if ch.from == nil {
		ch.from = serverDefaults[ch.path]
	}
	if ch.to == nil {
		ch.to = serverDefaults[ch.path]
	}
	if reflect.DeepEqual(ch.from, ch.to) {
		return nil
	}
	name := ch.pattern[strings.LastIndexByte(ch.pattern, '.')+1:]
	isStringMap := slices.Contains(stringMaps, name)
	if from, to, ok := both[map[string]any](ch, isStringMap || slices.Contains(optionalObjects, name)); ok {
		for _, key := range allKeys(from, to) {
			if isStringMap || strings.ContainsAny(key, ".[") {
				changes = append(changes, diff(ch.entry(key, from[key], to[key]))...)
			} else {
				changes = append(changes, diff(ch.field(key, from[key], to[key]))...)
			}
		}
		return changes
	}
	if from, to, ok := both[[]any](ch, true); ok {
		return diffLists(ch, from, to)
	}
	return []change{ch}
}

// both returns the two sides of a change if they have type T. With optional, one of them may be unset.
func both[T any](ch change, optional bool) (from, to T, ok bool) {
	from, fromOK := ch.from.(T)
	to, toOK := ch.to.(T)
	return from, to, (fromOK || (optional && ch.from == nil)) && (toOK || (optional && ch.to == nil))
}

// diffLists matches items by name if they all have their own, and otherwise by position.
func diffLists(ch change, from, to []any) (changes []change) {
	fromItems, fromNames := byName(from)
	toItems, toNames := byName(to)
	if len(fromItems) != len(from) || len(toItems) != len(to) {
		if len(from) != len(to) {
			return []change{ch}
		}
		for i := range from {
			changes = append(changes, diff(ch.entry(strconv.Itoa(i), from[i], to[i]))...)
		}
		return changes
	}
	// The order of init containers and environment variables has an effect.
	fromNames = slices.DeleteFunc(fromNames, func(name string) bool { return toItems[name] == nil })
	toNames = slices.DeleteFunc(toNames, func(name string) bool { return fromItems[name] == nil })
	if !slices.Equal(fromNames, toNames) {
		changes = append(changes, ch)
	}
	for _, name := range allKeys(fromItems, toItems) {
		changes = append(changes, diff(ch.entry(name, fromItems[name], toItems[name]))...)
	}
	return changes
}

func byName(list []any) (items map[string]any, names []string) {
	items = map[string]any{}
	for _, item := range list {
		if name := values.At[string](item, "name"); name != "" {
			items[name], names = item, append(names, name)
		}
	}
	return items, names
}
