// Package random keeps the random fields of a chart's Secrets. Public charts create keys with functions such as
// randAlphaNum, and rely on lookup to keep them.
//
// It keeps the results of the calls instead of the fields, so that whatever a template computes from a key stays
// consistent with it, and the rest of a field follows its inputs. A result is stored under the fields that depend on it,
// because their names outlast the templates of one chart version.
package random

import (
	"context"
	"maps"
	"time"

	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/values"
)

// State is what is known about an addon's random fields before a render. The zero value is that of a new addon.
type State struct {
	Record Record
	// Live are the deployed Secrets. A field that is not in Record keeps the value that it has there.
	Live manifest.Set
	// SameInputs is set if Live was rendered from the same chart and values.
	SameInputs bool
}

// Outcome describes the random fields of a render. Only Kept, New and Unkept are free of secrets.
type Outcome struct {
	// Kept are the fields that have the same value in every render with Record.
	Kept []Field
	// New are the kept fields that have a newly drawn result.
	New []Field
	// Unkept are the fields that still differ between renders.
	Unkept []Unkept
	// Dropped are recorded keys that the chart replaces.
	Dropped []Dropped
	// Record has the entries of Kept. They must be stored before the objects are applied.
	Record Record
	// Derived are the strings outside Secret data that depend on a kept result.
	Derived []string
}

// Keeper renders one chart with one set of values.
type Keeper struct {
	Input render.Input
	State State
	Now   time.Time
	// OnTrace, if set, is called before the chart is rendered once more for each random call.
	OnTrace func()

	kept          map[render.CallID]render.Draw
	substitutions map[Field][]substitution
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
	k.kept = nil
	k.substitutions = nil
	return objects, Outcome{}, originalErrs
}

// Repeat renders the chart again, as a later reconcile would.
func (k *Keeper) Repeat(ctx context.Context) (manifest.Set, values.Errors) {
	again, errs := k.run(ctx, &render.Tape{Replay: k.kept, Now: time.Now()})
	if len(errs) > 0 {
		return nil, errs
	}
	return again.objects, nil
}

// Tape returns a tape with which other renders of the chart get the kept results.
func (k *Keeper) Tape() *render.Tape { return &render.Tape{Replay: k.kept, Now: k.Now} }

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

// replay renders with the kept results, and with those of previous for the other calls.
func (k *Keeper) replay(ctx context.Context, previous *rendering) (*rendering, values.Errors) {
	draws := previous.draws()
	maps.Copy(draws, k.kept)
	return k.run(ctx, &render.Tape{Replay: draws, Now: k.Now})
}

func (k *Keeper) keep(ctx context.Context) (manifest.Set, Outcome, values.Errors) {
	first, errs := k.run(ctx, k.Tape())
	if len(errs) > 0 {
		return nil, Outcome{}, errs
	}
	found, errs := k.trace(ctx, first)
	if len(errs) > 0 {
		return nil, Outcome{}, errs
	}
	if len(found.uses) == 0 {
		return first.objects, Outcome{}, nil
	}
	entries, errs := k.recall(found, first)
	if len(errs) > 0 {
		return nil, Outcome{}, errs
	}
	k.adoptResults(found, first)
	fresh := found.fieldsWithout(k.kept)
	final, errs := k.replay(ctx, first)
	if len(errs) > 0 {
		return nil, Outcome{}, errs
	}
	k.kept = found.keptDraws(final)
	adopted := k.adoptOutput(found, final, entries, fresh)
	if adopted || len(found.echoes) > 0 {
		final, errs = k.replay(ctx, final)
		if len(errs) > 0 {
			return nil, Outcome{}, errs
		}
	}
	derived, errs := k.derivedStrings(ctx, found, final)
	if len(errs) > 0 {
		return nil, Outcome{}, errs
	}
	outcome := Outcome{Kept: sortedFields(found.uses), New: fresh, Derived: derived}
	outcome.Dropped = k.dropped(found, final, fresh)
	outcome.Record = k.record(found, final, entries)
	return final.objects, outcome, nil
}
