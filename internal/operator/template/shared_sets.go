package template

import (
	"sync"

	"k8s.io/apimachinery/pkg/util/sets"
)

// sharedSets holds a set of strings for each key. The passes of all instances use it.
type sharedSets struct {
	mu    sync.Mutex
	byKey map[string]sets.Set[string]
}

// add reports whether the member is new.
func (s *sharedSets) add(key, member string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.byKey == nil {
		s.byKey = map[string]sets.Set[string]{}
	}
	if s.byKey[key] == nil {
		s.byKey[key] = sets.New[string]()
	}
	known := s.byKey[key].Has(member)
	s.byKey[key].Insert(member)
	return !known
}

func (s *sharedSets) get(key string) sets.Set[string] {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.byKey[key].Clone()
}

// forget removes a set, and returns it.
func (s *sharedSets) forget(key string) sets.Set[string] {
	s.mu.Lock()
	defer s.mu.Unlock()
	members := s.byKey[key]
	delete(s.byKey, key)
	return members
}
