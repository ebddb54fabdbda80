package template

import (
	"encoding/base64"
	"maps"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/render/worker"
)

// randomKey is a key of a Secret that differs between two renders. Keys that have a part in common are copies.
type randomKey struct {
	randomText
	name    string
	redrawn string   // its value in the second render
	isHash  bool     // it follows its arguments, and is not kept
	sources []string // the parts that it is composed of; see findComposed
}

func randomKeysOf(secret, other map[string]any) (keys []randomKey) {
	data := object.Map(secret["data"])
	for _, name := range slices.Sorted(maps.Keys(data)) {
		if value, isString := object.Map(other["data"])[name].(string); isString && value != data[name] {
			keys = append(keys, randomKey{rendered: decodedKey(secret, name), name: name, redrawn: decodedKey(other, name)})
		}
	}
	return keys
}

func decodedKey(secret map[string]any, key string) string {
	encoded, _ := object.Map(secret["data"])[key].(string)
	decoded, _ := base64.StdEncoding.DecodeString(encoded) // the API server refuses invalid data
	return string(decoded)
}

func keptNames(keys []randomKey) (names []string) {
	for _, key := range keys {
		if !key.isHash {
			names = append(names, key.name)
		}
	}
	return names
}

func (r Random) allKeys() (keys []*randomKey) {
	for _, id := range r.sortedIDs() {
		for i := range r[id].keys {
			keys = append(keys, &r[id].keys[i])
		}
	}
	return keys
}

// callPair is one call of a random function in both renders.
type callPair struct{ first, second render.Call }

func pairCalls(first, second *worker.Draws) (pairs []callPair) {
	if second == nil {
		return nil
	}
	others := map[render.CallID]render.Call{}
	for _, call := range second.Calls {
		others[call.ID] = call
	}
	for _, call := range first.Calls {
		pairs = append(pairs, callPair{call, others[call.ID]})
	}
	return pairs
}

// classifyKeys marks the salted hashes, and finds the parts of all other keys.
func classifyKeys(keys []*randomKey, calls []callPair) *saltedHashes {
	parts := findParts(slices.DeleteFunc(slices.Clone(keys), differsOnlyInHashes), calls)
	hashes := findHashes(calls, parts)
	for _, key := range keys {
		if !differsOnlyInHashes(key) {
			key.randomText = parts.in(key.rendered)
			continue
		}
		key.isHash = hashes.canVerify(key)
		if !key.isHash {
			key.parts = []string{key.rendered}
		}
	}
	findComposed(keys)
	return hashes
}

// keyParts are the random values that kept keys hold: each whole key, and each generated string in one.
type keyParts struct {
	redrawn map[string]string // their values in the second render
	forms   [][]string        // of those that can be recognized in another text
}

func findParts(keys []*randomKey, calls []callPair) keyParts {
	parts := keyParts{redrawn: map[string]string{}}
	draws := map[string]int{}
	for _, call := range calls {
		result := call.first.Result
		draws[result]++
		holds := func(key *randomKey) bool { return strings.Contains(key.rendered, result) }
		if call.first.CreatesKey() && len(result) >= minCopiedKey && slices.ContainsFunc(keys, holds) {
			parts.redrawn[result] = call.second.Result
		}
	}
	for _, key := range keys {
		if len(key.rendered) >= minCopiedKey || draws[key.rendered] == 1 { // short keys can be equal by chance
			parts.redrawn[key.rendered] = key.redrawn
		}
	}
	for _, key := range keys {
		if parts.redrawn[key.rendered] != key.redrawn { // so can long ones with few possible values
			delete(parts.redrawn, key.rendered)
		}
	}
	for _, part := range slices.SortedFunc(maps.Keys(parts.redrawn), longestFirst) {
		if len(part) >= minCopiedKey {
			parts.forms = append(parts.forms, formsOf(part))
		}
	}
	return parts
}

// in finds the parts in a rendered string.
func (p keyParts) in(rendered string) randomText {
	text := randomText{rendered: rendered}
	if _, isPart := p.redrawn[rendered]; isPart {
		text.parts = []string{rendered}
	}
	for _, forms := range p.forms {
		if part := forms[0]; part != rendered && containsAny(rendered, forms) {
			text.parts = append(text.parts, part)
		}
	}
	return text
}

// numberGroups sets Group for the Secrets that share parts, directly or through other Secrets.
func (r Random) numberGroups() {
	holders := map[string][]manifest.ID{}
	for id, o := range r {
		for _, part := range o.parts() {
			holders[part] = append(holders[part], id)
		}
	}
	group := 0
	for _, first := range r.sortedIDs() {
		members := []manifest.ID{first}
		for i := 0; i < len(members); i++ {
			for _, part := range r[members[i]].parts() {
				members = append(members, holders[part]...)
				delete(holders, part)
			}
		}
		if !slices.ContainsFunc(members, func(id manifest.ID) bool { return id != first }) {
			continue
		}
		group++
		for _, id := range members {
			o := r[id]
			o.Group = group
			r[id] = o
		}
	}
}

func (o RandomObject) parts() (parts []string) {
	for _, key := range o.keys {
		parts = append(parts, key.parts...)
	}
	return parts
}
