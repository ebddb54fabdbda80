package template

import (
	"context"
	"sync"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
)

// census is the state of every family, by template.FamilyOf.
type census map[string]familyState

type familyState struct {
	members    int
	behind     bool   // a member has not rendered its generation
	unfinished bool   // see otherInstances
	stale      string // the key of any member whose result is not current
	awaiting   string // the key of any member that awaits its children
	unrendered string // the lowest key of a member that cannot render
	unwritten  string // the lowest key of a child that a member failed to write
}

// takeCensus reads all instances. It omits the child that the instance with the UID self failed to write.
func (c instanceCache) takeCensus(ctx context.Context, self types.UID, except sets.Set[types.UID]) (census, error) {
	view, instances, err := c.snapshotView(ctx)
	if err != nil {
		return nil, err
	}

	families := census{}
	for key, instance := range instances { // in random order; see sharedCensus
		if !isActive(instance, except) {
			continue
		}

		result := view.resultOf(instance)
		family := view.familyOf(instance)
		state := families[family]
		state.members++
		state.behind = state.behind || result.generation < instance.Generation
		state.unfinished = state.unfinished || result.progress != finished

		if !view.isCurrent(instance) {
			state.stale = key
		}
		if view.awaitsChildren(result) {
			state.awaiting = key
		}
		if result.outdated {
			state.unrendered = lowestKey(state.unrendered, key)
		}
		if result.unwritten != "" && instance.UID != self {
			state.unwritten = lowestKey(state.unwritten, result.unwritten)
		}

		families[family] = state
	}

	return families, nil
}

// describe returns what a census means for one instance.
func (c census) describe(family string, instance *templatesv1.TemplateInstance) otherInstances {
	state := c[family]
	out := otherInstances{unfinished: state.unfinished}
	isAlone := state.members == 1 && state.stale == instance.Key()
	out.Unsettled = state.awaiting != "" || (state.stale != "" && !isAlone)
	out.AnyUnsettled = out.Unsettled
	for other, state := range c {
		out.AnyUnsettled = out.AnyUnsettled || (other != family && state.behind)
	}
	out.Unrendered = state.unrendered
	if state.unwritten != "" && instance.DeletionTimestamp == nil { // a deleted instance may itself be what its parent waits for
		out.Unrendered = lowestKey(out.Unrendered, state.unwritten)
	}
	return out
}

// sharedCensus saves each of a thousand tenants from reading all the others. A census is reused until something changes.
// While a family renders, that happens all the time, so an old census is also reused for as long as the member that it found
// unsettled still is. That member is a random one, so each census lasts for about half of the remaining renders.
type sharedCensus struct {
	mu      sync.Mutex
	version uint64
	last    census
}

func (s *sharedCensus) get(version uint64, family string, current instanceView, take func() (census, error)) (census, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.last != nil && (s.version >= version || s.last[family].isStillUnsettled(current)) {
		return s.last, nil
	}
	next, err := take()
	if err != nil {
		return nil, err
	}
	s.last = next
	s.version = version
	return next, nil
}

func (f familyState) isStillUnsettled(current instanceView) bool {
	if stale := current.instance(f.stale); f.members > 1 && stale != nil && isActive(stale, nil) && !current.isCurrent(stale) {
		return true
	}
	parent := current.instance(f.awaiting)
	return parent != nil && isActive(parent, nil) && current.awaitsChildren(current.resultOf(parent))
}
