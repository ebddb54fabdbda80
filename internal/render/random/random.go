// Package random keeps the random fields of a chart. Public charts create keys with functions such as
// randAlphaNum, and rely on lookup to keep them.
//
// It keeps the results of the calls instead of the fields, so that whatever a template computes from a key stays
// consistent with it, and the rest of a field follows its inputs. A result is stored under the fields that depend on it,
// because their names outlast the templates of one chart version.
//
// A stored result is reused only where its place is certain (recall), and the deployed value decides whether a key
// changes (changes).
package random

import (
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/values"
)

// State is what is known about an addon's random fields before a render. The zero value is that of a new addon.
type State struct {
	Record Record
	// Live are the deployed fields. A key that is not in Record keeps the value that it has there.
	Live map[Field]string
	// Checksums are the PodChecksums of the deployed workloads.
	Checksums map[Field]string
	// SameInputs is set if Live was rendered from the same chart and values.
	SameInputs bool
}

// Outcome describes the random fields of a render. Record and Derived contain secrets.
type Outcome struct {
	// Kept are the fields that have the same value in every render with Record.
	Kept []Field
	// New are the kept fields that have a result which was not recorded.
	New []Field
	// Unkept are the fields that an upgrade replaces.
	Unkept []Unkept
	// Held are those of them that have their deployed value; see Hold.
	Held []Field
	// Changes are the deployed keys that the objects do not keep.
	Changes []Change
	Renames []Rename
	// Record has the entries of Kept. They must be stored before the objects are applied.
	Record Record
	// Derived are the strings outside Secret data that depend on a kept result.
	Derived []string
	// PrivateKeys is the number of calls in one render that create a private key or a certificate.
	PrivateKeys int
}

// Keeper renders one chart with one set of values.
type Keeper struct {
	Input render.Input
	State State
	Now   time.Time
	// ChartDigest identifies the chart, and ValuesDigest the values that the user set.
	ChartDigest, ValuesDigest string
	// OnTrace, if set, is called before the chart is rendered once more for each random call.
	OnTrace func()

	entries       map[Field]*entry // as stored
	last          snapshot
	current       map[Field]*entry // of the fields that are random in this render
	kept          map[render.CallID]render.Draw
	drawn         map[render.CallID]render.Draw // of all calls
	substitutions map[Field][]substitution
	pinned        []Field
	probes        map[string]map[Field]string // the fields of a render, by the input that was set
	readsClock    bool
	attached      bool
}

// rendering is the output of one render.
type rendering struct {
	objects manifest.Set
	fields  map[Field]string
	calls   []render.Call
}

func (r *rendering) draws() map[render.CallID]render.Draw {
	draws := map[render.CallID]render.Draw{}
	for _, call := range r.calls {
		draws[call.ID] = call.Draw
	}
	return draws
}

// Render is render.Render with the kept results.
func (k *Keeper) Render(ctx context.Context) (manifest.Set, Outcome, values.Errors) {
	objects, outcome, errs := k.keep(ctx)
	if len(errs) == 0 || !k.attached {
		return objects, outcome, errs
	}
	// Only the original templates have errors with the right column.
	objects, originalErrs := render.Render(ctx, k.Input)
	if len(originalErrs) == 0 && len(k.State.Record) > 0 {
		return nil, Outcome{}, errs // these objects would replace the keys
	}
	k.reset()
	return objects, Outcome{}, originalErrs
}

// Repeat renders the chart again, as a later reconcile would.
func (k *Keeper) Repeat(ctx context.Context) (manifest.Set, values.Errors) {
	again, errs := k.run(ctx, &render.Tape{Replay: k.kept, Avoid: k.drawn, Now: time.Now(), StandIns: true})
	if len(errs) > 0 {
		return nil, errs
	}
	return again.objects, nil
}

// Tape returns a tape with which other renders of the chart get the kept results.
func (k *Keeper) Tape() *render.Tape { return &render.Tape{Replay: k.kept, Now: k.Now} }

// ReadsClock reports whether any successful render called now, other than in a string for tpl.
func (k *Keeper) ReadsClock() bool { return k.readsClock }

func (k *Keeper) run(ctx context.Context, tape *render.Tape) (*rendering, values.Errors) {
	in := k.Input
	in.Tape = tape
	objects, errs := render.Render(ctx, in)
	if ctx.Err() == nil { // otherwise the templates may still be running
		k.attached = k.attached || tape.Attached
	}
	if len(errs) > 0 {
		return nil, errs
	}
	k.readsClock = k.readsClock || tape.ReadsClock
	substitute(objects, k.substitutions)
	return &rendering{objects: objects, fields: Fields(objects), calls: tape.Calls}, nil
}

func (k *Keeper) reset() {
	k.pinned = nil
	k.probes = map[string]map[Field]string{}
	k.current = map[Field]*entry{}
	k.kept = map[render.CallID]render.Draw{}
	k.substitutions = map[Field][]substitution{}
}

func (k *Keeper) keep(ctx context.Context) (_ manifest.Set, _ Outcome, errs values.Errors) {
	k.entries = k.State.Record.entries()
	k.last = k.State.Record.snapshot()
	k.reset()
	final, outcome := k.replaySnapshot(ctx)
	if final == nil {
		k.reset()
		final, outcome, errs = k.traceAndRender(ctx)
		if len(errs) > 0 {
			return nil, Outcome{}, errs
		}
	}
	k.drawn = final.draws()
	if k.last.revision == k.revision() {
		outcome.Held = k.last.Pinned
	}
	for _, call := range final.calls {
		if strings.HasPrefix(call.Function, "gen") {
			outcome.PrivateKeys++
		}
	}
	outcome.Changes = k.changes(ctx, final, outcome.New)
	return final.objects, outcome, nil
}

func (k *Keeper) traceAndRender(ctx context.Context) (*rendering, Outcome, values.Errors) {
	first, errs := k.run(ctx, &render.Tape{Now: k.Now, StandIns: true})
	if len(errs) > 0 {
		return nil, Outcome{}, errs
	}

	t, errs := k.trace(ctx, first)
	if len(errs) > 0 {
		return nil, Outcome{}, errs
	}

	outcome := Outcome{Kept: sortedFields(t.uses), Renames: k.followRenames(t)}
	recalled, errs := k.recall(t)
	if len(errs) > 0 {
		return nil, Outcome{}, errs
	}
	outcome.New = t.fieldsWithout(k.kept)

	final, errs := k.complete(ctx, t)
	if len(errs) > 0 {
		return nil, Outcome{}, errs
	}
	k.adoptChecksums(final, outcome.New)
	k.pinned, errs = k.findPinned(ctx, t, final)
	if len(errs) > 0 {
		return nil, Outcome{}, errs
	}

	if t.public && len(t.uses) > 0 {
		outcome.Derived, errs = k.derivedStrings(ctx, final)
		if len(errs) > 0 {
			return nil, Outcome{}, errs
		}
	}

	k.current = k.updatedEntries(t, final, recalled)
	outcome.Record = k.record(final, outcome)
	if len(k.pinned) > 0 {
		k.kept = final.draws()
	}
	return final, outcome, nil
}

// complete renders with the recalled results. It adopts the missing ones from the deployed fields, or else draws them.
func (k *Keeper) complete(ctx context.Context, t *trace) (*rendering, values.Errors) {
	if len(t.idle) == len(t.first.calls) {
		k.kept = standIns(t.idle)
		return t.first, nil
	}
	draws := k.pinnedDraws()
	maps.Copy(draws, standIns(slices.Concat(t.idle, t.echoes)))
	final, errs := k.runOver(ctx, draws)
	if len(errs) > 0 {
		return nil, errs
	}
	if k.adoptResults(t, final) {
		final, errs = k.runOver(ctx, final.draws())
		if len(errs) > 0 {
			return nil, errs
		}
	}
	substituted := k.adoptOutput(t, final)
	k.kept = t.keptDraws(final)
	if substituted || len(t.echoes) > 0 {
		return k.runOver(ctx, final.draws())
	}
	return final, nil
}

// runOver renders with the kept results, and with draws for the other calls.
func (k *Keeper) runOver(ctx context.Context, draws map[render.CallID]render.Draw) (*rendering, values.Errors) {
	maps.Copy(draws, k.kept)
	return k.run(ctx, &render.Tape{Replay: draws, Now: k.Now})
}
