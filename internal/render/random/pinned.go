package random

import (
	"context"
	"maps"

	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/values"
)

// A key in an object with a random name has no place, and so no entry. The snapshot pins it instead: it also stores
// the results of all remaining calls, which are valid for that revision only.

// pinnedDraws returns the pinned results of this revision.
func (k *Keeper) pinnedDraws() map[render.CallID]render.Draw {
	draws := map[render.CallID]render.Draw{}
	for _, call := range k.last.Calls {
		if call.Pinned && k.last.revision == k.revision() {
			draws[call.CallID] = k.storedDraw(call.Value, call.Args)
		}
	}
	return draws
}

// findPinned returns the fields of objects with random names that have a key of their own. Their Name is empty.
func (k *Keeper) findPinned(ctx context.Context, t *trace, final *rendering) ([]Field, values.Errors) {
	fields := maps.Clone(final.fields)
	maps.DeleteFunc(fields, func(f Field, _ string) bool { return t.hasFixedName(f) || f.mayBeChecksum() })
	if len(fields) == 0 {
		return nil, nil
	}
	other, errs := k.run(ctx, &render.Tape{Replay: k.kept, Avoid: final.draws(), Now: k.Now, StandIns: true})
	if len(errs) > 0 {
		return nil, errs
	}
	pinned := map[Field]bool{}
	for field, value := range fields {
		if !other.contains(value) {
			pinned[Field{Kind: field.Kind, Key: field.Key}] = true
		}
	}
	return sortedFields(pinned), nil
}
