package random

import (
	"cmp"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/values"
)

// The reasons to use a stored result for a call, strongest first.
const (
	notMigrated  = iota // it is deployed, or was just restored
	sameRevision        // a rollback
	lastRevision
	earlierRevision
)

type candidate struct {
	call   render.CallID
	stored *result
	reason int
}

// recall assigns each call the stored result of its place. It assigns no result twice, and returns the results by call.
func (k *Keeper) recall(t *trace) (map[render.CallID]*result, values.Errors) {
	var candidates []candidate
	substituted := sets.New[render.CallID]()
	for _, field := range sortedFields(t.uses) {
		e := k.entries[field]
		if e == nil {
			if _, recorded := k.State.Record[recordKey(field)]; recorded {
				return nil, values.Errors{{Message: "the generated value " + recordKey(field) + " is damaged; remove it to keep the deployed value"}}
			}
			continue
		}

		k.substitutions[field] = e.Substitutions
		for i, u := range t.uses[field] {
			candidates = append(candidates, k.candidates(e, u, i)...)
			if len(e.Substitutions) > 0 {
				substituted.Insert(u.ID)
			}
		}

		candidates = append(candidates, k.legacyCandidates(t, field)...)
	}

	slices.SortStableFunc(candidates, func(a, b candidate) int { return cmp.Compare(a.reason, b.reason) })
	recalled := map[render.CallID]*result{}
	taken := sets.New[string]()
	for _, c := range candidates {
		if recalled[c.call] != nil || taken.Has(c.stored.ID) {
			continue
		}
		recalled[c.call] = c.stored
		taken.Insert(c.stored.ID)
		draw := k.storedDraw(c.stored.Value, c.stored.Args)
		if substituted.Has(c.call) { // another private key is deployed
			draw.PrivateKey = ""
		}
		k.kept[c.call] = draw
	}

	return recalled, nil
}

// storedDraw returns a stored result for a tape. A certificate that is due for renewal is issued again with its key.
func (k *Keeper) storedDraw(value []byte, args string) render.Draw {
	if expiresSoon(string(value), k.Now) {
		args = "expired"
	}
	return render.Draw{Result: string(value), Args: args, PrivateKey: certificateOf(string(value)).Key}
}

// candidates returns the results that have had the place of a use, newest first. index is that of the use in its field.
func (k *Keeper) candidates(e *entry, u *use, index int) (found []candidate) {
	for _, stored := range slices.Backward(e.Results) {
		if stored.Path != u.Path || stored.Function != u.Function {
			continue
		}
		samePlace := slices.ContainsFunc(u.places, func(place string) bool { return slices.Contains(stored.Places, place) })
		switch {
		case slices.Contains(stored.Revisions, k.revision().tag(index)):
			found = append(found, candidate{u.ID, stored, sameRevision})
		case samePlace && k.last.uses(stored):
			found = append(found, candidate{u.ID, stored, lastRevision})
		case samePlace:
			found = append(found, candidate{u.ID, stored, earlierRevision})
		}
	}
	return found
}

// Rename is an object that gets the keys of the one that it replaces.
type Rename struct{ From, To manifest.ID }

// followRenames copies the entries of an object if a new chart alone replaces it with one that has the same random
// fields, and no other object qualifies.
func (k *Keeper) followRenames(t *trace) (renames []Rename) {
	if k.last.Chart == k.ChartDigest || k.last.Values != k.ValuesDigest {
		return nil
	}
	var known []manifest.ID // the objects that are deployed, or that a rollback brings back
	for field, e := range k.entries {
		inRevision := func(r *result) bool { return slices.Contains(r.Revisions, k.revision().tag(0)) }
		_, isDeployed := k.State.Live[field]
		if isDeployed || slices.Contains(k.last.Fields, field) || slices.ContainsFunc(e.Results, inRevision) {
			known = append(known, field.Object())
		}
	}
	removed := objectsByFields(k.last.Fields, t.first.objects.IDs())
	for fields, added := range objectsByFields(sortedFields(t.uses), known) {
		if len(added) == 1 && len(removed[fields]) == 1 {
			renames = append(renames, Rename{removed[fields][0], added[0]})
		}
	}
	slices.SortFunc(renames, func(a, b Rename) int { return manifest.CompareIDs(a.To, b.To) })
	for _, field := range sortedFields(k.entries) {
		if i := slices.IndexFunc(renames, func(r Rename) bool { return r.From == field.Object() }); i >= 0 {
			k.inherit(Field{field.Kind, renames[i].To.Name, field.Key}, k.entries[field])
		}
	}
	return renames
}

// inherit adds the results of another entry to that of a field. Those that are not in use mark the settings that had a key.
func (k *Keeper) inherit(field Field, from *entry) {
	e := cmp.Or(k.entries[field], &entry{field.Kind, field.Name, field.Key, nil, from.Substitutions})
	for _, stored := range from.Results {
		inherited := *stored
		inherited.Revisions = nil
		if k.last.uses(stored) {
			inherited.Revisions = stored.Revisions[len(stored.Revisions)-1:]
		} else if slices.ContainsFunc(e.Results, func(r *result) bool { return r.Path == stored.Path }) {
			continue
		}
		e.Results = append(e.Results, &inherited)
	}
	k.entries[field] = e
}

// objectsByFields groups the objects of sorted fields by their kind and keys.
func objectsByFields(fields []Field, except []manifest.ID) map[string][]manifest.ID {
	keys := map[manifest.ID]string{}
	for _, field := range fields {
		keys[field.Object()] += fmt.Sprintln(field.Kind, field.Key)
	}
	groups := map[string][]manifest.ID{}
	for id, all := range keys {
		if !slices.Contains(except, id) {
			groups[all] = append(groups[all], id)
		}
	}
	return groups
}

// certificateOf returns the zero value unless a result is a certificate.
func certificateOf(drawn string) (pair struct{ Cert, Key string }) {
	_ = json.Unmarshal([]byte(drawn), &pair)
	return pair
}

// expiresSoon reports whether a result is a certificate in the last third of its lifetime.
func expiresSoon(drawn string, now time.Time) bool {
	block, _ := pem.Decode([]byte(certificateOf(drawn).Cert))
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
