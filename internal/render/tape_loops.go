package render

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"text/template/parse"

	"zaentrum.io/zae/internal/base/lazy"
)

// A list of keys need not show which account each one belongs to. To find out, a Tape passes the collection of each range
// action through an iterator that tracks the current item.

// loopKind is the kind under which lookup returns the iterators; see functionsClient.
const loopKind = "TrackedLoops"

// maxItemDepth limits the levels of an item that describe it, because a template can build a map that contains itself.
const maxItemDepth = 4

// pipelinePattern captures the rest of an action. It skips string and character literals, which may contain braces.
var pipelinePattern = lazy.Regexp(`^((?:"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|\x60[^\x60]*\x60|[^"'\x60])*?)(?:\s-)?}}`)

func (t *Tape) tracksLoops() bool { return t != nil && t.Items != nil }

// rewriteLoops appends an iterator to the pipeline of each range action.
func rewriteLoops(text string) string {
	iterators := map[int]string{} // by the end of the pipeline
	walkSource(text, func(n parse.Node) {
		loop, isLoop := n.(*parse.RangeNode)
		if !isLoop {
			return
		}
		start := int(loop.Pipe.Pos)
		end := start + len(pipelinePattern().FindStringSubmatch(text[start:])[1])
		iterators[end] = "values"
		if len(loop.Pipe.Decl) == 2 {
			iterators[end] = "pairs"
		}
	})
	for _, end := range slices.Backward(slices.Sorted(maps.Keys(iterators))) {
		text = fmt.Sprintf(`%s | call (lookup "" %q "" "-").%s%s`, text[:end], loopKind, iterators[end], text[end:])
	}
	return text
}

// loopItem is an element of a list with its index, or of a map with its key.
type loopItem struct{ key, value any }

// loopItems returns nil for the counters of until, and for anything else that is not a list or a map.
func loopItems(collection any) (items []loopItem) {
	if _, isCounter := collection.([]int); isCounter {
		return nil
	}
	v := reflect.ValueOf(collection)
	if v.Kind() != reflect.Slice && v.Kind() != reflect.Map {
		return nil
	}
	for key, value := range v.Seq2() {
		items = append(items, loopItem{key.Interface(), value.Interface()})
	}
	if v.Kind() == reflect.Map {
		slices.SortFunc(items, func(a, b loopItem) int { return strings.Compare(fmt.Sprint(a.key), fmt.Sprint(b.key)) })
	}
	return items
}

// name returns the item's key in a map, its field "name", or else its contents. It must not change, because stored keys
// refer to it.
func (i loopItem) name() string {
	if key, inMap := i.key.(string); inMap {
		return key
	}
	if name, hasName := asMap(i.value)["name"].(string); hasName {
		return name
	}
	return contentsOf(i.value, maxItemDepth)
}

func contentsOf(v any, depth int) string {
	switch v.(type) {
	case string, int, int64, float64:
		return fmt.Sprint(v)
	}
	if depth == 0 {
		return ""
	}
	var parts []string
	for _, item := range loopItems(v) {
		parts = append(parts, contentsOf(item.value, depth-1))
	}
	return strings.Join(parts, " ")
}

// iterators returns the functions that rewriteLoops refers to.
func (t *Tape) iterators() map[string]any {
	return map[string]any{
		"pairs":  func(collection any) any { return t.iterator(collection, true) },
		"values": func(collection any) any { return t.iterator(collection, false) },
	}
}

func (t *Tape) iterator(collection any, withKeys bool) any {
	items := loopItems(collection)
	if len(items) == 0 {
		return collection
	}
	pairs := func(yield func(key, value any) bool) {
		depth := len(t.loops)
		defer func() { t.loops = t.loops[:depth] }() // text/template implements break with a panic
		for _, item := range items {
			t.loops = append(t.loops[:depth], item)
			if !yield(item.key, item.value) {
				return
			}
		}
	}
	if withKeys {
		return pairs
	}
	return func(yield func(any) bool) {
		pairs(func(_, value any) bool { return yield(value) })
	}
}

func (t *Tape) currentItems() (names []string) {
	for _, item := range t.loops {
		names = append(names, item.name())
	}
	return names
}
