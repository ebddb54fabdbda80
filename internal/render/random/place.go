package random

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	"zaentrum.io/zae/internal/render"
)

// locate sets the setting and the places of the uses of a field, which has the value other in another render. A use has
// each of these places that no other call has:
//
//   - its setting, unless the field repeats that with a fixed value
//   - its site in this chart, unless that is in a loop or a shared helper
//   - its position, while the rest of the field is unchanged
func (k *Keeper) locate(t *trace, field Field, other string) {
	uses := t.uses[field]
	d := parseWithUses(t.first.fields[field], other, uses)
	layout := digest(slices.Compact(slices.Clone(d.tokens))...)
	callsByPlace := map[string]sets.Set[render.CallID]{}
	callsInToken := map[string]int{}
	for i, u := range uses {
		list := listOf(d, uses, u)
		u.inList = len(list) > 1
		token := fmt.Sprint(u.Function, u.token)
		name := fmt.Sprintln(u.Path, u.Function, callsInToken[token], slices.Index(list, u.token), len(list))
		callsInToken[token]++

		repeats := d.indexesOf(u.setting)
		if u.Label == mask || !slices.ContainsFunc(repeats, func(at int) bool { return d.tokens[at] != mask }) {
			u.places = append(u.places, digest(name))
		}
		sharesSite := func(c render.Call) bool { return c.ID.Site == u.ID.Site && c.ID != u.ID }
		if !slices.ContainsFunc(t.anchored, sharesSite) && !slices.ContainsFunc(t.idle, sharesSite) {
			u.places = append(u.places, digest(name, k.ChartDigest, u.ID.Site, fmt.Sprint(slices.Index(repeats, u.token))))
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

// parseWithUses masks the keys and timestamps of a value, and sets the setting of each use.
func parseWithUses(value, other string, uses []*use) *document {
	random := changedTokens(tokensOf(value), tokensOf(other))
	for _, u := range uses {
		random = append(random, u.token)
	}
	slices.Sort(random)
	d := parse(value, random)
	for _, u := range uses {
		u.Path = digest("")
		if u.token < len(d.tokens) {
			u.setting = d.settingOf(u.token)
		}
	}
	return d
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
