package random

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/values"
)

const snapshotKey = recordPrefix + "last-render"

// revision identifies a chart and the values that the user set.
type revision struct {
	Chart  string `json:"chart"`
	Values string `json:"values"`
}

func (k *Keeper) revision() revision { return revision{k.ChartDigest, k.ValuesDigest} }

// tag identifies a use in a revision by its index in its field.
func (r revision) tag(index int) string { return fmt.Sprint(digest(r.Chart, r.Values), index) }

// uses reports whether r is the last revision that used a result.
func (r revision) uses(stored *result) bool {
	n := len(stored.Revisions)
	return n > 0 && strings.HasPrefix(stored.Revisions[n-1], digest(r.Chart, r.Values))
}

// snapshot repeats a render without tracing it. The entries have all keys but the pinned ones.
type snapshot struct {
	revision
	// Seal is the digest of the inputs, the entries of Fields, and Calls.
	Seal   string         `json:"seal"`
	Fields []Field        `json:"fields"`
	Calls  []replayedCall `json:"calls"`
	// Pinned are the fields with a key in objects with random names.
	Pinned []Field `json:"pinned,omitempty"`
	// Derived are the digests of Outcome.Derived.
	Derived []string `json:"derived,omitempty"`
}

type replayedCall struct {
	render.CallID
	Pinned bool   `json:"pinned,omitempty"`
	Args   string `json:"args,omitempty"`
	Value  []byte `json:"value"`
}

// snapshot returns the zero value if the record has no valid one.
func (r Record) snapshot() (s snapshot) {
	if json.Unmarshal([]byte(r[snapshotKey]), &s) != nil {
		return snapshot{}
	}
	return s
}

func (k *Keeper) seal(s snapshot, record Record) string {
	in := k.Input
	parts := []string{k.ChartDigest, k.ValuesDigest, values.Checksum(in.Values), in.Name, in.Namespace, fmt.Sprint(in.Legacy, s.Derived), encode(s.Calls)}
	for _, field := range s.Fields {
		parts = append(parts, record[recordKey(field)])
	}
	return digest(parts...)
}

func encode(v any) string {
	text, _ := json.Marshal(v) // cannot fail
	return string(text)
}

// record returns the current and renamed entries with a snapshot, or nil if the addon never had a random field.
func (k *Keeper) record(final *rendering, outcome Outcome) Record {
	hasPinned := len(k.pinned) > 0 || len(k.last.Pinned) > 0
	if len(k.current) == 0 && len(k.entries) == 0 && !hasPinned {
		return nil
	}
	record := Record{}
	for field, e := range k.entries {
		if slices.ContainsFunc(outcome.Renames, func(r Rename) bool { return r.To == field.Object() }) {
			record[recordKey(field)] = encode(e)
		}
	}
	for field, e := range k.current {
		record[recordKey(field)] = encode(e)
	}
	s := snapshot{revision: k.revision(), Fields: sortedFields(k.current), Pinned: k.pinned}
	for _, call := range final.calls {
		if draw, isKept := k.kept[call.ID]; isKept {
			s.Calls = append(s.Calls, replayedCall{CallID: call.ID, Args: draw.Args, Value: []byte(call.Result)})
		} else if len(k.pinned) > 0 {
			s.Calls = append(s.Calls, replayedCall{CallID: call.ID, Args: call.Args, Value: []byte(call.Result), Pinned: true})
		}
	}
	for _, text := range outcome.Derived {
		s.Derived = append(s.Derived, digest(text))
	}
	s.Seal = k.seal(s, record)
	record[snapshotKey] = encode(s)
	return record
}

// replaySnapshot renders once with the results of the last render. It returns nil if anything has changed since.
func (k *Keeper) replaySnapshot(ctx context.Context) (*rendering, Outcome) {
	if k.last.Seal == "" || k.last.Seal != k.seal(k.last, k.State.Record) {
		return nil, Outcome{}
	}

	for _, call := range k.last.Calls {
		if expiresSoon(string(call.Value), k.Now) {
			return nil, Outcome{}
		}
		k.kept[call.CallID] = render.Draw{Result: string(call.Value), Args: call.Args}
	}

	k.pinned = k.last.Pinned
	outcome := Outcome{Kept: k.last.Fields, Record: Record{snapshotKey: k.State.Record[snapshotKey]}}
	for _, field := range k.last.Fields {
		e := k.entries[field]
		if e == nil {
			return nil, Outcome{}
		}
		k.current[field] = e
		k.substitutions[field] = e.Substitutions
		outcome.Record[recordKey(field)] = k.State.Record[recordKey(field)]
	}

	final, errs := k.run(ctx, k.Tape())
	if len(errs) > 0 || !k.isReplayedIn(final) {
		return nil, Outcome{}
	}
	if len(k.last.Derived) == 0 {
		return final, outcome
	}

	derived := sets.New(k.last.Derived...)
	outcome.Derived = slices.DeleteFunc(sets.List(publicStrings(final.objects)), func(text string) bool { return !derived.Has(digest(text)) })
	if len(outcome.Derived) < len(derived) { // one of them also depends on the clock
		outcome.Derived, errs = k.derivedStrings(ctx, final)
		if len(errs) > 0 {
			return nil, Outcome{}
		}
	}

	return final, outcome
}

// isReplayedIn guards against another version of Helm, which may make the calls in another order.
func (k *Keeper) isReplayedIn(final *rendering) bool {
	draws := final.draws()
	for id, draw := range k.kept {
		if draws[id].Result != draw.Result {
			return false
		}
	}
	for field := range k.current {
		for _, key := range k.currentKeys(field) {
			if !key.isIn(final.fields[field]) && !k.readsClock { // a key may share its token with a timestamp
				return false
			}
		}
	}
	return true
}
