package random

import (
	"bytes"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"slices"
	"strings"
	"time"

	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/values"
)

// recall assigns the recorded results to their calls, and returns the entry of each field that has one.
func (k *Keeper) recall(t *trace, first *rendering) (map[Field]entry, values.Errors) {
	k.kept = map[render.CallID]render.Draw{}
	k.substitutions = map[Field][]substitution{}
	entries := map[Field]entry{}
	for _, field := range sortedFields(t.uses) {
		text, recorded := k.State.Record[recordKey(field)]
		e, found := decodeEntry(text)
		if recorded && !found {
			return nil, values.Errors{{Message: "the generated value " + recordKey(field) + " is damaged; remove it to keep the deployed value"}}
		}
		if !recorded {
			e, found = k.renamed(field, first)
		}
		if !found {
			continue
		}
		entries[field] = e
		k.substitutions[field] = e.Substitutions
		assignSlots(t.uses[field], e.Results)
		for _, u := range t.uses[field] {
			if _, known := k.kept[u.ID]; known || u.slot < 0 {
				continue
			}
			if stored := e.Results[u.slot]; !expiresSoon(stored.Value, k.Now) {
				k.kept[u.ID] = render.Draw{Result: string(stored.Value), Args: stored.Args}
			}
		}
	}
	return entries, nil
}

// renamed returns the entry that a field had while its Secret had another name, if only one key qualifies.
func (k *Keeper) renamed(field Field, first *rendering) (entry, bool) {
	candidates := slices.DeleteFunc(k.State.Record.entries(), func(e entry) bool {
		_, stillRendered := first.fields[Field{e.Secret, e.Key}]
		return e.Key != field.Key || stillRendered
	})
	if len(candidates) == 0 {
		return entry{}, false
	}
	differs := func(e entry) bool { return !bytes.Equal(e.Results[0].Value, candidates[0].Results[0].Value) }
	return candidates[0], !slices.ContainsFunc(candidates, differs)
}

// assignSlots pairs the calls of a field with its stored results. A new chart version moves the sites, and an input can
// change a label, so each round compares less. Equal calls are paired in order, unless their number has changed.
func assignSlots(uses []use, results []result) {
	type identity struct{ function, label, site string }
	rounds := []func(identity) identity{
		func(id identity) identity { return id },
		func(id identity) identity { return identity{function: id.function, label: id.label} },
		func(id identity) identity { return identity{function: id.function} },
	}
	for _, reduce := range rounds {
		slots := map[identity][]int{}
		for slot, stored := range results {
			if !slices.ContainsFunc(uses, func(u use) bool { return u.slot == slot }) {
				id := reduce(identity{stored.Function, stored.Label, stored.Site})
				slots[id] = append(slots[id], slot)
			}
		}
		calls := map[identity][]*use{}
		for i := range uses {
			if u := &uses[i]; u.slot < 0 {
				id := reduce(identity{u.Function, u.label, u.ID.Site})
				calls[id] = append(calls[id], u)
			}
		}
		for id, group := range calls {
			sameLoop := id.site != ""
			if len(group) != len(slots[id]) && !sameLoop {
				continue
			}
			for i := range min(len(group), len(slots[id])) {
				group[i].slot = slots[id][i]
			}
		}
	}
}

// expiresSoon reports whether a result is a certificate in the last third of its lifetime.
func expiresSoon(stored []byte, now time.Time) bool {
	var pair struct{ Cert string }
	if json.Unmarshal(stored, &pair) != nil {
		return false
	}
	block, _ := pem.Decode([]byte(pair.Cert))
	if block == nil {
		return false
	}
	certificate, err := x509.ParseCertificate(block.Bytes)
	if err != nil {
		return false
	}
	lifetime := certificate.NotAfter.Sub(certificate.NotBefore)
	return lifetime > 0 && certificate.NotAfter.Sub(now) < lifetime/3
}

// Dropped is a recorded key that no field has any more. Output is the key as the field contained it.
type Dropped struct {
	Field
	Output string
}

// dropped returns the keys that a chart now encodes differently, or that a new key in the same Secret may have replaced.
// A key that only gives way to the user's own value is not among them.
func (k *Keeper) dropped(t *trace, final *rendering, fresh []Field) (dropped []Dropped) {
	for _, e := range k.State.Record.entries() {
		field := Field{e.Secret, e.Key}
		hasSuccessor := slices.ContainsFunc(fresh, func(f Field) bool { return f.Secret == field.Secret || f.Key == field.Key })
		for slot, stored := range e.Results {
			output := string(stored.Output)
			used := slices.ContainsFunc(t.uses[field], func(u use) bool { return u.slot == slot })
			if (used || hasSuccessor) && !final.contains(output) {
				dropped = append(dropped, Dropped{field, output})
			}
		}
	}
	return dropped
}

func (r *rendering) contains(text string) bool {
	for _, value := range r.fields {
		if strings.Contains(value, text) {
			return true
		}
	}
	return false
}
