package valuecheck

import (
	"fmt"
	"maps"
	"slices"

	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
)

// shortenedLists finds the default lists that lose an item or a field, because an index starts from an empty list.
func (in Input) shortenedLists(schema *inputs.Schema) (problems []Problem) {
	checked := map[string]bool{}
	for _, index := range in.Indexes {
		list := values.PathOf(index.Keys())
		if checked[list.String()] {
			continue
		}
		checked[list.String()] = true

		defaults, _ := list.In(schema.Outline()).([]any)
		if dropped := in.firstDropped(list, defaults); dropped != nil {
			problems = append(problems, Problem{
				Path:    index,
				Message: fmt.Sprintf("%s replaces the chart's whole list, and would drop %s", index, dropped),
				Hint:    fmt.Sprintf("set the whole list, with --set '%[1]s={a,b}', --set-json '%[1]s=[...]' or a values file", list),
			})
		}
	}
	return problems
}

// firstDropped returns the path of the first item or nonempty field of a default that no index sets, or nil.
func (in Input) firstDropped(at values.IndexedPath, placeholder any) values.IndexedPath {
	if slices.ContainsFunc(in.Indexes, at.HasPrefix) {
		return nil
	}
	isPartlySet := slices.ContainsFunc(in.Indexes, func(index values.IndexedPath) bool { return index.HasPrefix(at) })
	if _, isItem := at[len(at)-1].(int); !isPartlySet && (isItem || !isEmpty(placeholder)) {
		return at
	}

	items, _ := placeholder.([]any)
	for i, item := range items {
		if dropped := in.firstDropped(at.Child(i), item); dropped != nil {
			return dropped
		}
	}
	fields, _ := placeholder.(map[string]any)
	for _, key := range slices.Sorted(maps.Keys(fields)) {
		if dropped := in.firstDropped(at.Child(key), fields[key]); dropped != nil {
			return dropped
		}
	}
	return nil
}

func isEmpty(placeholder any) bool {
	switch v := placeholder.(type) {
	case []any:
		return len(v) == 0
	case map[string]any:
		return len(v) == 0
	}
	return placeholder == nil || placeholder == ""
}
