package random

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/render"
)

var namePartPattern = lazy.Regexp(`[\pL\pN]+`)

// locate sets the setting and the places of the uses of a field. A use has each of these places that no other call has:
//
//   - its setting, unless the field repeats that with a fixed value
//   - its site in this chart, unless that is in a shared helper
//   - its position, while the rest of the field is unchanged
//
// In a loop, each place is valid only for the same item.
func (k *Keeper) locate(t *trace, field Field) {
	uses := t.uses[field]
	d := t.parseField(field)
	layout := digest(slices.Compact(slices.Clone(d.masked))...)
	callsByPlace := map[string]sets.Set[render.CallID]{}
	callsInToken := map[string]int{}
	for i, u := range uses {
		items := t.items[u.ID]
		ofSameItem := slices.DeleteFunc(slices.Clone(uses), func(other *use) bool { return !slices.Equal(t.items[other.ID], items) })
		list := listOf(d, ofSameItem, u)
		u.inList = len(listOf(d, uses, u)) > 1

		token := fmt.Sprint(u.Function, u.token)
		name := fmt.Sprintln(u.Path, u.Function, callsInToken[token], slices.Index(list, u.token), len(list))
		callsInToken[token]++

		repeats := d.indexesOf(u.setting)
		hasFixedRepeat := slices.ContainsFunc(repeats, func(at int) bool { return d.masked[at] != mask })
		if !hasFixedRepeat || strings.HasPrefix(u.Label, mask) {
			u.places = append(u.places, digest(name, digest(u.unnamedItems...)))
		}
		name += digest(items...)

		sharesSite := func(c render.Call) bool {
			return c.ID.Site == u.ID.Site && c.ID != u.ID && slices.Equal(t.items[c.ID], items)
		}
		if !slices.ContainsFunc(t.anchored, sharesSite) && !slices.ContainsFunc(t.idle, sharesSite) {
			site := u.ID.Site
			if len(items) == 0 {
				site += fmt.Sprint("#", slices.Index(repeats, u.token))
			}
			u.places = append(u.places, digest(name, k.ChartDigest, site))
		}

		u.places = append(u.places, digest(name, layout, fmt.Sprint(i, len(uses))))
		for _, place := range u.places {
			callsByPlace[place] = sets.New(u.ID).Union(callsByPlace[place])
		}
	}

	for _, u := range uses {
		u.places = slices.DeleteFunc(u.places, func(place string) bool { return len(callsByPlace[place]) > 1 })
	}
}

// parseField masks the keys and timestamps of a field, and sets the setting and the unnamed items of each use.
func (t *trace) parseField(field Field) *document {
	value := t.first.fields[field]
	random := sets.New(changedTokens(tokensOf(value), tokensOf(t.other.fields[field]))...)
	for _, u := range t.uses[field] {
		random.Insert(u.token)
	}
	d := parse(value, func(index int, _ string) bool { return random.Has(index) })
	for _, u := range t.uses[field] {
		u.Path = digest("")
		names := []string{field.Name, field.Key}
		if u.token < len(d.tokens) {
			u.setting = d.settingOf(u.token)
			names = append(names, d.pathOf(u.token)...)
		}
		named := sets.New(nameParts(strings.Join(names, " "))...)
		u.unnamedItems = slices.DeleteFunc(slices.Clone(t.items[u.ID]), func(item string) bool { return named.HasAny(nameParts(item)...) })
	}
	return d
}

func nameParts(text string) []string {
	return namePartPattern().FindAllString(strings.ToLower(text), -1)
}

// listOf returns the first token of each key that has the line and the path of a use, as in KEY,KEY.
func listOf(d *document, uses []*use, u *use) []int {
	tokens := sets.New[int]()
	seen := sets.New[render.CallID]()
	for _, other := range uses {
		sameLine := max(u.token, other.token) < len(d.starts) && d.starts[u.token].line == d.starts[other.token].line
		if sameLine && other.Path == u.Path && !seen.Has(other.ID) {
			seen.Insert(other.ID)
			tokens.Insert(other.token)
		}
	}
	return sets.List(tokens)
}
