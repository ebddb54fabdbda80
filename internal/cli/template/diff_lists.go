package template

import (
	"reflect"
	"slices"

	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
)

// changedItems returns what a change removes from and adds to a list. It returns false if that does not describe the
// change, as when items are reordered.
func changedItems(change apply.ValueChange) (removed, added []any, ok bool) {
	from, fromList := change.From.([]any)
	to, toList := change.To.([]any)
	if (!fromList && change.From != nil) || (!toList && change.To != nil) {
		return nil, nil, false
	}
	keptBefore, removed := splitItems(from, to)
	keptAfter, added := splitItems(to, from)
	return removed, added, len(removed)+len(added) > 0 && reflect.DeepEqual(keptBefore, keptAfter)
}

// splitItems separates the items that other has too from the rest.
func splitItems(items, other []any) (common, rest []any) {
	for _, item := range items {
		if slices.ContainsFunc(other, func(o any) bool { return reflect.DeepEqual(item, o) }) {
			common = append(common, item)
		} else {
			rest = append(rest, item)
		}
	}
	return common, rest
}

// describeItems returns a line for each item that a list loses or gains. A long item is shortened, unless it would then
// look like another one.
func describeItems(field string, removed, added []any) (lines []string) {
	items := slices.Concat(removed, added)
	shorten := func(item any) string { return display.TruncateRunes(formatItem(field, item), maxValue) }
	uses := map[string]int{}
	for _, item := range items {
		uses[shorten(item)]++
	}
	for i, item := range items {
		verb := "add"
		if i < len(removed) {
			verb = "remove"
		}
		text := shorten(item)
		if uses[text] > 1 {
			text = formatItem(field, item)
		}
		lines = append(lines, field+": "+verb+" "+text)
	}
	return lines
}

// formatItem names the subject of a binding like an object.
func formatItem(field string, item any) string {
	fields := object.Map(item)
	kind, _ := fields["kind"].(string)
	name, _ := fields["name"].(string)
	if field != "subjects" || kind == "" || name == "" {
		return formatValue(item)
	}
	namespace, _ := fields["namespace"].(string)
	return manifest.ID{Kind: kind, Namespace: namespace, Name: name}.String()
}
