package random

import (
	"context"
	"reflect"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	"zaentrum.io/zae/internal/render"
)

// A trace needs the output with each single call varied. Calls that affect different objects can share that render: a
// chart often repeats all calls of its Secrets for the checksum of each workload. This file only saves renders. Any call
// that it cannot attribute is varied alone.

// Each group costs one render, which these limits keep worthwhile.
const (
	minGroupSize = 3
	maxGroups    = 8
)

// group is a sequence of calls, and the indexes of the objects that they affect.
type group struct {
	calls   []render.Call
	objects sets.Set[int]
}

// varyJointly returns the result of vary for each call that can share its render.
func (k *Keeper) varyJointly(ctx context.Context, t *trace) map[render.CallID]*rendering {
	varied := map[render.CallID]*rendering{}
	for _, groups := range disjointGroups(k.findGroups(ctx, t)) {
		for i := 0; ; i++ {
			groups = slices.DeleteFunc(groups, func(g group) bool { return i >= len(g.calls) })
			if len(groups) < 2 {
				break
			}
			var calls []render.Call
			expected := sets.New[int]()
			for _, g := range groups {
				calls = append(calls, g.calls[i])
				expected = expected.Union(g.objects)
			}
			joint, changed := k.varyObjects(ctx, t, calls)
			if joint == nil || !expected.IsSuperset(changed) {
				return nil
			}
			for _, g := range groups {
				varied[g.calls[i].ID] = t.first.withObjectsOf(joint, g.objects)
			}
		}
	}
	return varied
}

// findGroups starts a new group wherever a site repeats.
func (k *Keeper) findGroups(ctx context.Context, t *trace) (groups []group) {
	var sequences [][]render.Call
	var current []render.Call
	for _, call := range t.first.calls {
		if slices.ContainsFunc(current, func(c render.Call) bool { return c.ID.Site == call.ID.Site }) {
			sequences = append(sequences, current)
			current = nil
		}
		current = append(current, call)
	}
	sequences = append(sequences, current)
	sequences = slices.DeleteFunc(sequences, func(calls []render.Call) bool { return len(calls) < minGroupSize })
	if len(sequences) < 2 || len(sequences) > maxGroups {
		return nil
	}
	for _, calls := range sequences {
		if _, changed := k.varyObjects(ctx, t, calls); len(changed) > 0 {
			groups = append(groups, group{calls, changed})
		}
	}
	return groups
}

// disjointGroups divides groups into lists in which no two affect the same object.
func disjointGroups(groups []group) (lists [][]group) {
	for _, g := range groups {
		overlaps := func(other group) bool { return len(g.objects.Intersection(other.objects)) > 0 }
		i := slices.IndexFunc(lists, func(list []group) bool { return !slices.ContainsFunc(list, overlaps) })
		if i < 0 {
			lists = append(lists, []group{g})
			continue
		}
		lists[i] = append(lists[i], g)
	}
	return lists
}

// varyObjects is vary with the indexes of the changed objects. It returns nil if the render fails, or has other calls or
// another number of objects.
func (k *Keeper) varyObjects(ctx context.Context, t *trace, calls []render.Call) (*rendering, sets.Set[int]) {
	varied, errs := k.vary(ctx, t, calls)
	if len(errs) > 0 {
		return nil, nil
	}
	sameCalls := slices.EqualFunc(t.first.calls, varied.calls, func(a, b render.Call) bool { return a.ID == b.ID })
	if !sameCalls || len(varied.objects) != len(t.first.objects) {
		return nil, nil
	}
	changed := sets.New[int]()
	for i, o := range varied.objects {
		if !reflect.DeepEqual(o, t.first.objects[i]) {
			changed.Insert(i)
		}
	}
	return varied, changed
}

// withObjectsOf returns the output of r with some objects of another rendering.
func (r *rendering) withObjectsOf(other *rendering, indexes sets.Set[int]) *rendering {
	objects := slices.Clone(r.objects)
	for i := range indexes {
		objects[i] = other.objects[i]
	}
	return &rendering{objects: objects, fields: Fields(objects)}
}
