package random

import (
	"context"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/values"
)

var (
	// wordPattern matches a name, or a key in one of the usual encodings.
	wordPattern   = lazy.Regexp(`[A-Za-z0-9+/_-]+`)
	digestPattern = lazy.Regexp(`[0-9a-f]{5}`)
)

// minLabel is the length of the shortest label. A shorter word can be in two random strings by chance.
const minLabel = 3

// batchSize is the number of calls that one render can rule out. Some charts draw each character of a key in a loop, and
// repeat that for a checksum.
const batchSize = 16

// trace is what each random call affects.
type trace struct {
	// uses holds the calls that each field depends on, in order.
	uses map[Field][]use
	// anchored are all calls in uses, in order.
	anchored []render.Call
	// echoes are calls that affect only checksums, as when a Deployment includes a Secret's template again.
	echoes []render.Call
	// public is set if one of these calls affects anything outside Secret data.
	public bool
}

// use is a call that a field depends on.
type use struct {
	render.Call
	// label is the word before the result, such as the name of a setting. It tells the keys of one file apart.
	label string
	// slot is the index of the call's result in the field's entry, or -1.
	slot int
}

// trace changes the result of one call at a time, and compares the output. This follows a result through any function.
func (k *Keeper) trace(ctx context.Context, first *rendering) (*trace, values.Errors) {
	found := &trace{uses: map[Field][]use{}}
	if len(first.calls) == 0 || len(first.fields) == 0 {
		return found, nil
	}
	if k.OnTrace != nil {
		k.OnTrace()
	}
	other, errs := k.run(ctx, &render.Tape{Avoid: first.draws(), Now: k.Now})
	if len(errs) > 0 || maps.Equal(first.fields, other.fields) {
		return found, errs
	}
	same, errs := k.run(ctx, &render.Tape{Replay: first.draws(), Now: k.Now.Add(clockShift)})
	if len(errs) > 0 {
		return nil, errs
	}
	// What differs although every call is replayed has another cause, such as the clock, and cannot be kept.
	repeatable := publicStrings(first.objects).Intersection(publicStrings(same.objects))
	pending := slices.Collect(slices.Chunk(first.calls, batchSize))
	for len(pending) > 0 {
		batch := pending[0]
		pending = pending[1:]
		changed, errs := k.vary(ctx, first, other, batch)
		if len(errs) > 0 {
			return nil, errs
		}
		fields := slices.DeleteFunc(sortedFields(first.fields), func(f Field) bool {
			_, hasFixedName := other.fields[f]
			return !hasFixedName || same.fields[f] != first.fields[f] || changed.fields[f] == first.fields[f]
		})
		if len(batch) > 1 && (len(fields) > 0 || !isLoop(batch)) {
			pending = append(slices.Collect(slices.Chunk(batch, 1)), pending...)
			continue
		}
		for _, field := range fields {
			label := labelOf(first.fields[field], changed.fields[field], other.fields[field])
			found.uses[field] = append(found.uses[field], use{Call: batch[0], label: label, slot: -1})
		}
		affected := repeatable.Difference(publicStrings(changed.objects))
		for _, call := range batch {
			found.classify(call, len(fields) > 0, affected)
		}
	}
	return found, nil
}

// isLoop reports whether a full batch of calls comes from one site.
func isLoop(batch []render.Call) bool {
	return len(batch) == batchSize && !slices.ContainsFunc(batch, func(c render.Call) bool { return c.ID.Site != batch[0].ID.Site })
}

// vary repeats first with the results that some calls have in other. Reusing them saves the generation of RSA keys.
func (k *Keeper) vary(ctx context.Context, first, other *rendering, calls []render.Call) (*rendering, values.Errors) {
	draws := first.draws()
	otherDraws := other.draws()
	for _, call := range calls {
		delete(draws, call.ID)
		if draw, found := otherDraws[call.ID]; found {
			draws[call.ID] = render.Draw{Result: draw.Result}
		}
	}
	return k.run(ctx, &render.Tape{Replay: draws, Avoid: first.draws(), Now: k.Now})
}

// classify records a call that affects these strings outside Secret data.
func (t *trace) classify(call render.Call, anchored bool, affected sets.Set[string]) {
	if anchored {
		t.anchored = append(t.anchored, call)
		t.public = t.public || len(affected) > 0
		return
	}
	// An echo gets the result of another call, so it must not reveal it.
	for text := range affected {
		revealed := strings.Contains(strings.ToLower(text), strings.ToLower(call.Result)) && len(call.Result) >= minLiteral
		if revealed || findLiteral(text, call.Result) != nil || !digestPattern().MatchString(text) {
			return
		}
	}
	if len(affected) > 0 {
		t.echoes = append(t.echoes, call)
		t.public = true
	}
}

// labelOf returns the last word of value before it differs from changed. Words that other lacks are random, and skipped.
func labelOf(value, changed, other string) string {
	common := 0
	for common < min(len(value), len(changed)) && value[common] == changed[common] {
		common++
	}
	fixed := sets.New(wordPattern().FindAllString(other, -1)...)
	for _, span := range slices.Backward(wordPattern().FindAllStringIndex(value[:common], -1)) {
		word := value[span[0]:span[1]]
		if span[1] < common && len(word) >= minLabel && fixed.Has(word) {
			return word
		}
	}
	return ""
}

// fieldsWithout returns the fields that depend on a call which is not in draws.
func (t *trace) fieldsWithout(draws map[render.CallID]render.Draw) (fields []Field) {
	isMissing := func(u use) bool {
		_, found := draws[u.ID]
		return !found
	}
	for _, field := range sortedFields(t.uses) {
		if slices.ContainsFunc(t.uses[field], isMissing) {
			fields = append(fields, field)
		}
	}
	return fields
}

// keptDraws returns the results of the anchored calls in r. The echoes of a site repeat its results in turn.
func (t *trace) keptDraws(r *rendering) map[render.CallID]render.Draw {
	all := r.draws()
	kept := map[render.CallID]render.Draw{}
	bySite := map[string][]string{}
	for _, call := range t.anchored {
		kept[call.ID] = all[call.ID]
		bySite[call.ID.Site] = append(bySite[call.ID.Site], all[call.ID].Result)
	}
	turns := map[string]int{}
	for _, echo := range t.echoes {
		site := echo.ID.Site
		if results := bySite[site]; len(results) > 0 {
			kept[echo.ID] = render.Draw{Result: results[turns[site]%len(results)]}
			turns[site]++
		}
	}
	return kept
}

// derivedStrings returns the strings outside Secret data that depend on a kept result.
func (k *Keeper) derivedStrings(ctx context.Context, t *trace, final *rendering) ([]string, values.Errors) {
	if !t.public {
		return nil, nil
	}
	draws := final.draws()
	for id := range k.kept {
		delete(draws, id)
	}
	other, errs := k.run(ctx, &render.Tape{Replay: draws, Avoid: k.kept, Now: k.Now})
	if len(errs) > 0 {
		return nil, errs
	}
	return sets.List(publicStrings(final.objects).Difference(publicStrings(other.objects))), nil
}
