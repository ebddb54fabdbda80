package random

import (
	"context"
	"maps"
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/values"
)

var (
	digestPattern = lazy.Regexp(`[0-9a-f]{5}`)
	checksumName  = lazy.Regexp(`(?i)sum|hash|digest|sha\d`)
)

// batchSize is the number of calls that one render can rule out. Some charts draw each character of a key in a loop, and
// repeat that for a checksum.
const batchSize = 16

// trace is what each random call affects.
type trace struct {
	// first is the traced render. Its results are stand-ins. other has different ones, and a different time.
	first, other *rendering
	// varied holds the known results of vary for a single call.
	varied map[render.CallID]*rendering
	// items holds the loop items of each call.
	items map[render.CallID][]string
	// uses holds the calls that each field depends on, in order.
	uses map[Field][]*use
	// anchored are all calls in uses, in order.
	anchored []render.Call
	// echoes are calls that affect only checksums, as when a Deployment includes a Secret's template again.
	echoes []render.Call
	// idle are calls that affect nothing, such as the default of a value that is set.
	idle []render.Call
	// public is set if a call affects anything outside Secret data.
	public bool
}

// use is a token of a field that depends on a call.
type use struct {
	render.Call
	setting
	token int
	// inList is set if only its position tells the key from others on its line.
	inList bool
	// unnamedItems are the loop items of the call that neither the field nor the setting names.
	unnamedItems []string
	// places each identify the use with certainty; see locate.
	places []string
}

// influence is what one call changes.
type influence struct {
	call render.Call
	// tokens holds the indexes of the tokens, by field.
	tokens map[Field][]int
	// public are the strings outside Secret data.
	public sets.Set[string]
}

// trace changes the result of one call at a time, and compares the output. This follows a result through any function.
func (k *Keeper) trace(ctx context.Context, first *rendering) (*trace, values.Errors) {
	t := &trace{first: first, other: first, items: map[render.CallID][]string{}, uses: map[Field][]*use{}}
	if len(first.calls) == 0 {
		return t, nil
	}
	if k.OnTrace != nil {
		k.OnTrace()
	}

	other, errs := k.run(ctx, &render.Tape{Avoid: first.draws(), Now: k.Now.Add(clockShift), StandIns: true})
	if len(errs) > 0 {
		return nil, errs
	}
	t.other = other
	if reflect.DeepEqual(first.objects, other.objects) {
		t.idle = first.calls
	}
	if maps.Equal(first.fields, other.fields) {
		return t, nil
	}

	influences, errs := k.findInfluences(ctx, t)
	if len(errs) > 0 {
		return nil, errs
	}
	t.classify(influences)
	_, errs = k.run(ctx, &render.Tape{Replay: first.draws(), Now: k.Now, StandIns: true, Items: t.items})
	if len(errs) > 0 {
		return nil, errs
	}

	for field := range t.uses {
		k.locate(t, field)
	}
	return t, nil
}

func (t *trace) hasFixedName(field Field) bool {
	_, inFirst := t.first.fields[field]
	_, inOther := t.other.fields[field]
	return inFirst && inOther
}

// baseline is what stays the same if a render is repeated with the same results.
type baseline struct {
	unstable sets.Set[Field]
	public   sets.Set[string]
}

// changedFields returns the stable fields that differ from those of the traced render.
func (b baseline) changedFields(t *trace, changed *rendering) (fields []Field) {
	for field, value := range t.first.fields {
		if t.hasFixedName(field) && !b.unstable.Has(field) && changed.fields[field] != value {
			fields = append(fields, field)
		}
	}
	return fields
}

// lostPublic returns the stable strings outside Secret data that a render lacks.
func (b baseline) lostPublic(changed *rendering) sets.Set[string] {
	return b.public.Difference(publicStrings(changed.objects))
}

// findInfluences returns the influence of each call that has one, in order, and adds the others to t.idle.
func (k *Keeper) findInfluences(ctx context.Context, t *trace) (found []influence, errs values.Errors) {
	first := t.first
	same, unstable, errs := k.findUnstable(ctx, first.fields, first.draws())
	if len(errs) > 0 {
		return nil, errs
	}
	base := baseline{unstable: unstable, public: publicStrings(first.objects).Intersection(publicStrings(same.objects))}

	byCall := k.findSeparate(ctx, t, base)
	if len(byCall) == 0 {
		byCall = map[render.CallID]influence{}
		t.varied = k.varyJointly(ctx, t)
	}
	remaining := slices.DeleteFunc(slices.Clone(first.calls), func(c render.Call) bool { return len(byCall[c.ID].tokens) > 0 })
	others, errs := k.varyInBatches(ctx, t, base, remaining)
	if len(errs) > 0 {
		return nil, errs
	}
	for _, in := range others {
		byCall[in.call.ID] = in
	}

	for _, call := range first.calls {
		if in, hasInfluence := byCall[call.ID]; hasInfluence {
			found = append(found, in)
		}
	}
	return found, nil
}

// varyInBatches is findInfluences for some calls. It varies a call alone only if its batch has an influence.
func (k *Keeper) varyInBatches(ctx context.Context, t *trace, base baseline, calls []render.Call) (found []influence, _ values.Errors) {
	pending := t.batches(calls)
	for len(pending) > 0 {
		batch := pending[0]
		pending = pending[1:]
		changed, errs := k.vary(ctx, t, batch)
		if len(errs) > 0 {
			return nil, errs
		}
		if reflect.DeepEqual(t.first.objects, changed.objects) {
			t.idle = append(t.idle, batch...)
			continue
		}

		tokens := map[Field][]int{}
		for _, field := range base.changedFields(t, changed) {
			tokens[field] = changedTokens(tokensOf(t.first.fields[field]), tokensOf(changed.fields[field]))
		}

		if len(batch) > 1 && (len(tokens) > 0 || !isLoop(batch)) {
			pending = append(slices.Collect(slices.Chunk(batch, 1)), pending...)
			continue
		}

		public := base.lostPublic(changed)
		for _, call := range batch {
			found = append(found, influence{call, tokens, public})
		}
	}

	return found, nil
}

// batches divides calls. A batch saves nothing if each of its calls has already been varied.
func (t *trace) batches(calls []render.Call) (batches [][]render.Call) {
	for batch := range slices.Chunk(calls, batchSize) {
		if slices.ContainsFunc(batch, func(c render.Call) bool { return t.varied[c.ID] == nil }) {
			batches = append(batches, batch)
		} else {
			batches = slices.AppendSeq(batches, slices.Chunk(batch, 1))
		}
	}
	return batches
}

// changedTokens returns the indexes of the tokens that differ in other. If they cannot be paired, or only delimiters
// differ, it returns one index, which may be past the last token.
func changedTokens(tokens, other []string) (indexes []int) {
	common := min(len(tokens), len(other))
	for i := range common {
		if tokens[i] != other[i] {
			indexes = append(indexes, i)
		}
	}
	if len(tokens) != len(other) || len(indexes) == 0 {
		return append(indexes, common)[:1]
	}
	return indexes
}

// isLoop reports whether a full batch of calls comes from one site.
func isLoop(batch []render.Call) bool {
	return len(batch) == batchSize && !slices.ContainsFunc(batch, func(c render.Call) bool { return c.ID.Site != batch[0].ID.Site })
}

// vary repeats a render with other results for some calls. Their stand-ins are reused, because a password hash is slow.
func (k *Keeper) vary(ctx context.Context, t *trace, calls []render.Call) (*rendering, values.Errors) {
	if known := t.varied[calls[0].ID]; known != nil && len(calls) == 1 {
		return known, nil
	}
	draws := t.first.draws()
	otherDraws := standIns(t.other.calls)
	for _, call := range calls {
		delete(draws, call.ID)
		if draw, found := otherDraws[call.ID]; found {
			draws[call.ID] = draw
		}
	}
	return k.run(ctx, &render.Tape{Replay: draws, Avoid: t.first.draws(), Now: k.Now, StandIns: true})
}

// classify divides the calls into echoes, anchored ones, and those that stay random.
func (t *trace) classify(influences []influence) {
	keySites := sets.New[string]()
	for _, in := range influences {
		if len(in.tokens) > 0 && !in.isOnlyOnChecksums() {
			keySites.Insert(in.call.ID.Site)
		}
	}
	for _, in := range influences {
		t.public = t.public || len(in.public) > 0
		if keySites.Has(in.call.ID.Site) && in.isOnlyOnChecksums() {
			t.echoes = append(t.echoes, in.call)
			continue
		}
		if len(in.tokens) > 0 {
			t.anchored = append(t.anchored, in.call)
		}
		for field, tokens := range in.tokens {
			for _, token := range tokens {
				t.uses[field] = append(t.uses[field], &use{Call: in.call, token: token})
			}
		}
	}
}

func (f Field) mayBeChecksum() bool { return f.Kind != "Secret" && checksumName().MatchString(f.Key) }

// isOnlyOnChecksums reports whether a call can get the result of another without revealing it.
func (in influence) isOnlyOnChecksums() bool {
	for field := range in.tokens {
		if !field.mayBeChecksum() {
			return false
		}
	}
	drawn := in.call.Result
	for text := range in.public {
		revealed := strings.Contains(strings.ToLower(text), strings.ToLower(drawn)) && len(drawn) >= minLiteral
		if revealed || findLiteral(text, drawn) != nil || !digestPattern().MatchString(text) {
			return false
		}
	}
	return len(in.public) > 0
}

// fieldsWithout returns the fields that depend on a call which is not in draws.
func (t *trace) fieldsWithout(draws map[render.CallID]render.Draw) (fields []Field) {
	isMissing := func(u *use) bool {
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

// standIns returns the results of calls as valid for any arguments.
func standIns(calls []render.Call) map[render.CallID]render.Draw {
	draws := map[render.CallID]render.Draw{}
	for _, call := range calls {
		draws[call.ID] = render.Draw{Result: call.Result}
	}
	return draws
}

// keptDraws returns the results of the idle and anchored calls in r. The echoes of a site repeat its results in turn.
func (t *trace) keptDraws(r *rendering) map[render.CallID]render.Draw {
	all := r.draws()
	kept := standIns(t.idle)
	bySite := map[string][]string{}
	for _, call := range t.anchored {
		kept[call.ID] = all[call.ID]
		bySite[call.ID.Site] = append(bySite[call.ID.Site], all[call.ID].Result)
	}
	turns := map[string]int{}
	for _, echo := range t.echoes {
		site := echo.ID.Site
		results := bySite[site]
		kept[echo.ID] = render.Draw{Result: results[turns[site]%len(results)]}
		turns[site]++
	}
	return kept
}

// derivedStrings returns the strings outside Secret data that depend on a kept result.
func (k *Keeper) derivedStrings(ctx context.Context, final *rendering) ([]string, values.Errors) {
	draws := final.draws()
	for id := range k.kept {
		delete(draws, id)
	}
	other, errs := k.run(ctx, &render.Tape{Replay: draws, Avoid: k.kept, Now: k.Now, StandIns: true})
	if len(errs) > 0 {
		return nil, errs
	}
	return sets.List(publicStrings(final.objects).Difference(publicStrings(other.objects))), nil
}
