package random

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/values"
)

// clockShift changes every part of a formatted time.
const clockShift = 400*24*time.Hour + time.Hour + time.Minute + time.Second

// timePattern matches the parts of a formatted time that change.
var timePattern = lazy.Regexp(`(?:[\d ]|\b(?:Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec|Mon|Tue|Wed|Thu|Fri|Sat|Sun)[a-z]*|[AP]M\b|\b[A-Z]{2,3}T\b)+`)

var fullDigestPattern = lazy.Regexp(`[0-9a-f]{32}`)

// Unkept is a key that an upgrade replaces, because it derives from the clock or from a random call inside tpl, or
// because its object has a random name. Name is empty in the last case.
type Unkept struct {
	Field
	// Input is the path of the value that probably sets the field, or "".
	Input string
	// AtResync is set if a resync replaces it too, because neither the key nor the name of its object can be stored.
	AtResync bool
}

func (u Unkept) String() string {
	problem := u.Field.String() + " cannot be kept, and is replaced at every upgrade; "
	if u.AtResync {
		problem = u.Field.String() + " cannot be kept, and is replaced every few minutes; "
	}
	if u.Input == "" {
		return problem + "the chart must take it from a generated input"
	}
	return problem + "declare " + u.Input + " as a generated input, or set it with --set-secret"
}

// Covers reports whether a variation is about the same field.
func (u Unkept) Covers(v render.Variation) bool { return v.IsAboutKey(u.Object(), u.Key) }

// Hold sets unkept fields of objects to their deployed values.
func (o *Outcome) Hold(objects manifest.Set, live map[Field]string) {
	o.Held = append(o.Held, sortedFields(live)...)
	editFields(objects, func(field Field, value string) string {
		if deployed, isDeployed := live[field]; isDeployed {
			return deployed
		}
		return value
	})
}

// findUnstable repeats a render with draws. It also returns the fields that still differ, now or later, by more than a
// timestamp.
func (k *Keeper) findUnstable(ctx context.Context, fields map[Field]string, draws map[render.CallID]render.Draw) (*rendering, sets.Set[Field], values.Errors) {
	same, errs := k.run(ctx, &render.Tape{Replay: draws, Now: k.Now, StandIns: true})
	if len(errs) > 0 {
		return nil, nil, errs
	}
	later := same
	if k.readsClock {
		later, errs = k.run(ctx, &render.Tape{Replay: draws, Now: k.Now.Add(clockShift), StandIns: true})
		if len(errs) > 0 {
			return nil, nil, errs
		}
	}
	withoutTime := func(text string) string { return timePattern().ReplaceAllString(text, "0") }
	unstable := sets.New[Field]()
	for field, value := range fields {
		laterValue, hasFixedName := later.fields[field]
		derivesFromClock := hasFixedName && laterValue != value && withoutTime(laterValue) != withoutTime(value)
		if same.fields[field] != value || derivesFromClock {
			unstable.Insert(field)
		}
	}
	return same, unstable, nil
}

// FindUnkept compares the results of Render and Repeat.
func (k *Keeper) FindUnkept(ctx context.Context, objects, again manifest.Set) (unkept []Unkept) {
	for _, field := range k.pinned {
		unkept = append(unkept, Unkept{Field: field, Input: cmp.Or(k.likelyInputs(field)...)})
	}

	fields := Fields(objects)
	if !k.readsClock && maps.Equal(fields, Fields(again)) {
		return unkept
	}

	same, unstable, errs := k.findUnstable(ctx, fields, k.kept)
	if len(errs) > 0 {
		return unkept // the differences remain among the render's warnings
	}

	for _, field := range sortedFields(unstable) {
		value, hasFixedName := same.fields[field]
		onlyRenamed := !hasFixedName && same.contains(fields[field])
		isChecksum := field.mayBeChecksum() && fullDigestPattern().MatchString(value)
		if onlyRenamed || isChecksum || isReordered(fields[field], value) {
			continue
		}

		found := Unkept{Field: field}
		if len(unkept) < maxProbes {
			found.Input = cmp.Or(k.likelyInputs(field)...)
		}
		if !hasFixedName {
			found.Name = ""
			found.AtResync = true
		}

		unkept = append(unkept, found)
	}

	return unkept
}

// isReordered reports whether two values have the same words in another order, as when a template ranges over the result of values.
func isReordered(a, b string) bool {
	words := func(text string) []string { return slices.Sorted(slices.Values(wordPattern().FindAllString(text, -1))) }
	return a != b && len(words(a)) > 1 && slices.Equal(words(a), words(b))
}
