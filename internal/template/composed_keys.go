package template

import (
	"slices"

	"zaentrum.io/zae/internal/kube/manifest"
)

// A composed key, such as a URL, has only random parts that are keys of their own. Its other text follows the parameters.

// findComposed sets the sources of the composed keys.
func findComposed(keys []*randomKey) {
	redrawn := map[string]string{}
	for _, key := range keys {
		if !key.isHash {
			redrawn[key.rendered] = key.redrawn
		}
	}

	for _, key := range keys {
		sources := slices.DeleteFunc(slices.Clone(key.parts), func(part string) bool { return part == key.rendered || redrawn[part] == "" })
		if len(sources) == 0 {
			continue
		}
		text := randomText{rendered: key.rendered, parts: sources}
		if composed, _ := text.with(func(part string) string { return redrawn[part] }); composed == key.redrawn {
			key.sources = sources
		}
	}
}

func (r Random) hasComposedKeys() bool {
	return slices.ContainsFunc(r.allKeys(), func(key *randomKey) bool { return len(key.sources) > 0 })
}

// updateComposed renders the composed keys again, with the live values of their sources.
func (p *KeyPlan) updateComposed(r Random, instance string) {
	if !r.hasComposedKeys() {
		return
	}

	p.dropEmptied(r.Resolve(instance, p.Secrets))
	keys := r.Resolve(instance, p.Secrets)
	shortestFirst := slices.SortedStableFunc(slices.Values(keys.all), func(a, b *liveKey) int { return len(a.rendered) - len(b.rendered) })
	for _, key := range shortestFirst { // one can be the source of another
		if len(key.sources) == 0 || !p.isUpdatable(key.secret, key.name) {
			continue
		}

		valueOf := func(part string) string { return keys.sourceIn(key.live, part) }
		if slices.ContainsFunc(key.sources, func(part string) bool { return valueOf(part) == "" }) {
			continue
		}

		composed, _ := randomText{rendered: key.rendered, parts: key.sources}.with(valueOf)
		if composed != key.live {
			key.desired = composed
			p.edit(key.secret, key.name, composed)
		}
	}
}

// dropEmptied lets the user replace a key by emptying only its own field. The composed keys in its Secret would otherwise
// restore it. A copy in another Secret still does.
func (p *KeyPlan) dropEmptied(keys *Keys) {
	for _, key := range keys.all {
		emptied := key.live == "" && !LacksKey(p.Secrets[key.secret.Unversioned()], key.name)
		if !emptied {
			continue
		}

		copies := slices.DeleteFunc(slices.Clone(keys.holders[key.rendered]), func(other *liveKey) bool { return other.live == "" })
		isKeptElsewhere := slices.ContainsFunc(copies, func(other *liveKey) bool {
			return other.secret != key.secret || !slices.Contains(other.sources, key.rendered)
		})
		if isKeptElsewhere {
			continue
		}
		for _, composed := range copies {
			p.edit(composed.secret, composed.name, "")
		}
	}
}

// isUpdatable is false for a returning key, which the next pass updates.
func (p KeyPlan) isUpdatable(secret manifest.ID, field string) bool {
	return !isImmutable(p.Live[secret.Unversioned()].Tree) && !slices.ContainsFunc(p.Returning, isKeyOf(secret, field))
}

// sourceIn returns the desired value of the key that is a part, if a live text has that key, and otherwise "".
func (k *Keys) sourceIn(live, part string) string {
	for _, source := range k.holders[part] {
		if source.rendered == part && len(source.live) >= minCopiedKey && containsAny(live, formsOf(source.live)) {
			return source.desired
		}
	}
	return ""
}
