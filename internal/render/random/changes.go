package random

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"
)

// Change is a field in which a deployed key is replaced, moved or removed.
type Change struct {
	Field
	// Removed is set if the setting that had the key no longer exists, and the field gets no other key.
	Removed bool
	// Input is the path of a value that was seen to set the key, or "".
	Input string
}

func (c Change) String() string {
	verb := "replaces"
	if c.Removed {
		verb = "removes"
	}
	message := verb + " a key in " + c.Field.String() + ", so whatever it encrypts or signs may become unusable"
	if c.Input != "" {
		message += "; to keep it, pass its deployed value with --set-secret " + c.Input
	}
	return message
}

// currentKeys returns the keys that a field has in this render.
func (k *Keeper) currentKeys(field Field) []*result {
	all := slices.Clone(cmp.Or(k.current[field], &entry{}).Results)
	return slices.DeleteFunc(all, func(r *result) bool { return len(r.Output) == 0 || !k.revision().uses(r) })
}

// SecretKeys returns the keys that the last Render put into Secrets, each with the first field that has it.
func (k *Keeper) SecretKeys() map[string]Field {
	keys := map[string]Field{}
	for _, field := range slices.Backward(sortedFields(k.current)) {
		for _, key := range k.currentKeys(field) {
			if field.Kind == "Secret" {
				keys[string(key.Output)] = field
			}
		}
	}
	return keys
}

// changes compares every field that has or had a random part with its deployed value. fresh are the fields with a new key.
func (k *Keeper) changes(ctx context.Context, final *rendering, fresh []Field) (changes []Change) {
	all := maps.Clone(k.entries)
	maps.Copy(all, k.current)
	for _, field := range sortedFields(all) {
		deployed, isDeployed := k.State.Live[field]
		rendered := final.fields[field]
		if isDeployed && deployed == rendered {
			continue
		}

		before := all[field].parse(deployed)
		after := all[field].parse(rendered)
		if key := all[field].replacedKey(k.currentKeys(field), before, after); key != nil {
			changes = append(changes, Change{Field: field, Input: k.inputOf(ctx, field, key)})
			continue
		}

		lost := k.lostKey(field, final, before, after, len(fresh) > 0)
		if lost == nil {
			continue
		}

		settingRemains := len(after.valuesOf(lost.setting)) > 0 || (lost.isLegacy() && rendered != "")
		gainsKey := slices.ContainsFunc(k.currentKeys(field), func(key *result) bool { return key.isIn(rendered) && !key.isIn(deployed) })
		change := Change{Field: field, Removed: !settingRemains && !gainsKey}
		if successor, found := k.successorOf(field, fresh); found {
			change.Input = k.inputOf(ctx, successor, k.currentKeys(successor)[0])
		}
		changes = append(changes, change)
	}

	if k.last.revision != k.revision() {
		for _, field := range k.last.Pinned {
			changes = append(changes, Change{Field: field})
		}
	}
	return changes
}

// parse masks the stored keys in a value, so that its settings have the names that they had in a trace.
func (e *entry) parse(value string) *document {
	keys := sets.New[string]()
	for _, stored := range e.Results {
		keys.Insert(tokenPattern().FindString(string(stored.Output)))
	}
	return parse(value, func(_ int, token string) bool { return len(token) >= minLiteral && keys.Has(token) })
}

// replacedKey returns a result whose setting gets another value, whether either value is random or not.
func (e *entry) replacedKey(current []*result, before, after *document) *result {
	for _, key := range slices.Backward(e.Results) {
		old := before.valuesOf(key.setting)
		now := after.valuesOf(key.setting)
		keepsAllValues := slices.Equal(old, now[:min(len(old), len(now))])
		if len(key.Output) == 0 || len(now) == 0 || keepsAllValues {
			continue
		}
		// A token can also hold other text, such as the host of a URL.
		staysInPlace := func(r *result) bool {
			at := slices.IndexFunc(old, r.isIn)
			return r.Path == key.Path && at >= 0 && at == slices.IndexFunc(now, r.isIn)
		}
		keepsAnotherKey := len(old) == 1 && slices.ContainsFunc(current, staysInPlace)
		if !staysInPlace(key) && !keepsAnotherKey {
			return key
		}
	}
	return nil
}

// lostKey returns a deployed key of a field that final has nowhere. If nothing is deployed, kept data may still depend
// on the keys of the last revision.
func (k *Keeper) lostKey(field Field, final *rendering, before, after *document, drawsKeys bool) *result {
	isLost := func(text string) bool { return !strings.Contains(final.fields[field], text) && !final.contains(text) }
	for _, key := range cmp.Or(k.entries[field], &entry{}).Results {
		inUse := key.isIn(k.State.Live[field])
		if len(k.State.Live) == 0 {
			mayBeLast := k.last.Seal == "" && (drawsKeys || k.current[field] != nil)
			inUse = k.last.uses(key) || mayBeLast
		}
		if inUse && isLost(string(key.Output)) {
			return key
		}
		losesSetting := len(key.Output) > 0 && len(after.valuesOf(key.setting)) == 0
		if !inUse && losesSetting && slices.ContainsFunc(before.valuesOf(key.setting), isLost) { // it has the user's own value
			return key
		}
	}
	return nil
}

// successorOf returns the only field of the same object that has a new key, if it has no other.
func (k *Keeper) successorOf(field Field, fresh []Field) (Field, bool) {
	siblings := slices.DeleteFunc(slices.Clone(fresh), func(f Field) bool { return f.Object() != field.Object() })
	onlyChartChanged := k.last.Values == k.ValuesDigest
	if !onlyChartChanged || len(siblings) != 1 || len(k.currentKeys(siblings[0])) != 1 {
		return Field{}, false
	}
	return siblings[0], true
}

func (r *rendering) contains(text string) bool {
	for _, value := range r.fields {
		if value == text || (len(text) >= minLiteral && strings.Contains(value, text)) {
			return true
		}
	}
	return false
}
