package random

import (
	"context"
	"math/bits"

	"zaentrum.io/zae/internal/render"
)

// A chart can render hundreds of Secrets, each with keys of its own. Varying each call alone would take a render of all
// Secrets for each of them. Instead, every call is varied in a different half of a few renders. A field that depends on one
// call changes in exactly that half, and one that depends on several changes in more. This file only saves renders.

// minSeparateCalls is the number of calls from which the attempt is worth its renders.
const minSeparateCalls = 2 * batchSize

// renderSet has a bit for each of those renders.
type renderSet uint

// halves returns a number of renders, and a different half of them for each call.
func halves(calls int) (renders int, sets []renderSet) {
	for len(sets) < calls {
		renders++
		sets = nil
		for set := range renderSet(1) << renders {
			if bits.OnesCount(uint(set)) == (renders+1)/2 {
				sets = append(sets, set)
			}
		}
	}
	return renders, sets[:calls]
}

// fieldVariation is the other value of a field, and the renders that have it.
type fieldVariation struct {
	value   string
	renders renderSet
}

// findSeparate returns the influence of each call that changes a field. It returns nil unless each field depends on at
// most one call, and no call changes a string outside Secret data.
func (k *Keeper) findSeparate(ctx context.Context, t *trace, base baseline) map[render.CallID]influence {
	calls := t.first.calls
	if len(calls) < minSeparateCalls {
		return nil
	}
	renders, sets := halves(len(calls))
	callOf := map[renderSet]render.Call{}
	for i, call := range calls {
		callOf[sets[i]] = call
	}

	found := map[render.CallID]influence{}
	for field, variation := range k.varyHalves(ctx, t, base, renders, sets) {
		call, isOneCall := callOf[variation.renders]
		if !isOneCall {
			return nil
		}
		if _, known := found[call.ID]; !known {
			found[call.ID] = influence{call: call, tokens: map[Field][]int{}}
		}
		found[call.ID].tokens[field] = changedTokens(tokensOf(t.first.fields[field]), tokensOf(variation.value))
	}
	return found
}

// varyHalves varies each call in its set of renders, and returns the fields that change. It returns nil as soon as a render
// shows that the calls are not separate.
func (k *Keeper) varyHalves(ctx context.Context, t *trace, base baseline, renders int, sets []renderSet) map[Field]fieldVariation {
	variations := map[Field]fieldVariation{}
	for i := range renders {
		current := renderSet(1) << i
		var calls []render.Call
		for j, call := range t.first.calls {
			if sets[j]&current != 0 {
				calls = append(calls, call)
			}
		}
		if len(calls) == 0 {
			continue
		}

		changed, _ := k.varyObjects(ctx, t, calls)
		if changed == nil || len(base.lostPublic(changed)) > 0 {
			return nil
		}
		for _, field := range base.changedFields(t, changed) {
			earlier, isKnown := variations[field]
			if isKnown && earlier.value != changed.fields[field] {
				return nil
			}
			variations[field] = fieldVariation{value: changed.fields[field], renders: earlier.renders | current}
		}
	}
	return variations
}
