package e2e

import (
	"slices"
	"strconv"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

const (
	gracePeriod = 2 * time.Second
	// brakeLimit is the number of deletions beyond which the brake counts objects of any kind.
	brakeLimit = 10
	// brakeWindow is shorter than the controller's ten minutes, so that the model expects a hold only when it is certain.
	brakeWindow = 7 * time.Minute
)

func (s store) object() string {
	return map[string]string{
		kindPVC: "persistentvolumeclaims/", kindNamespace: "namespaces/", kindInstance: "templateinstances.templates.zaentrum.io/",
		kindStatefulSet: "statefulsets.apps/", kindAnnotated: "configmaps/",
	}[s.Kind] + s.Name
}

// dataOf returns the objects that hold the data of the entries.
func dataOf(entries ...store) (objects []string) {
	for _, e := range entries {
		if e.Kind == kindInstance {
			objects = append(objects, dataOf(e.Entries...)...)
		} else {
			objects = append(objects, e.object())
		}
	}
	return objects
}

// kept reports whether the entry's data outlives the entry.
func (s store) kept() bool { return s.adopted || s.HoldsOrphan }

// weight counts the objects of the entries, including those beneath a child.
func weight(entries []store) int {
	n := len(entries)
	for _, e := range entries {
		n += len(e.Entries)
		if e.HoldsOrphan {
			n++
		}
	}
	return n
}

// instanceSubject models these rules:
//   - Data that an instance no longer renders may be deleted after the grace period.
//   - If that makes more than 10 recent deletions and more than half of the objects, none is deleted without an approval.
//   - Fewer deletions of data may need an approval too, even the last or a replaced one of its kind.
//   - An approval covers one exact set. If the controller is killed after deleting a part, the rest may need another.
//   - Deleting the instance deletes its data, unless the cascade mode is orphan. A prune by any tool keeps it.
//   - Data that existed before the instance adopted it is never deleted, nor is a Namespace with an orphaned PVC.
type instanceSubject struct {
	*actor
	instance string
	created  time.Time
	entries  []store
	// dropped are no longer rendered, and released are the kept entries that are no longer rendered.
	dropped, released []store
	// braked is true if the deletion of dropped must wait for an approval.
	braked, deleting bool
	// The number of deletions in the brake's window is in this range.
	fewestRecent, mostRecent int
}

func newInstanceSubject(a *actor) subject { return &instanceSubject{actor: a} }

func (s *instanceSubject) object() string {
	return store{Kind: kindInstance, Name: s.instance}.object()
}
func (s *instanceSubject) reapply() { s.apply(storesInstance(s.instance, s.entries)) }

func (s *instanceSubject) operations(stopped bool) []operation {
	if s.instance == "" {
		return []operation{{"create", 6, s.create}}
	}
	common := []operation{{"re-apply", 1, s.reapply}, {"kubectl delete", 3, s.kubectlDelete}, {"prune", 2, s.prune}}
	if s.braked {
		return slices.Concat(common,
			[]operation{{"restore", 4, s.restore}, {"wait", 2, func() { time.Sleep(gracePeriod) }}},
			when(len(s.dropped) > 2, operation{"restore all but two", 3, s.restoreMost}),
			when(!stopped, operation{"approve", 3, s.approve}),
		)
	}
	return slices.Concat(common,
		[]operation{{"wipe the status", 1, s.wipeStatus}},
		// A running controller would restore the status first.
		when(stopped, operation{"wipe the status and delete", 5, func() { s.wipeStatus(); s.kubectlDelete() }}),
		when(weight(s.entries) < 8, operation{"add", 5, func() { s.add(2 + s.random.IntN(10)); s.reapply() }}),
		when(len(s.entries) > 0,
			operation{"remove some", 7, func() { s.remove(min(len(s.entries), 1+s.random.IntN(7))); s.reapply() }},
			operation{"remove all in a loop", 3, s.removeInLoop},
		),
		when(len(s.entries) > 0 && s.entries[0].Kind == kindPVC && !s.entries[0].adopted,
			operation{"remove by mistake", 2, func() { s.remove(1); s.reapply(); s.pause(); s.mostRecent++; s.restore() }},
		),
	)
}

// pause separates the commands of a shell loop, so that the controller sees each of them.
func (s *instanceSubject) pause() { time.Sleep(gracePeriod / 8) }

func (s *instanceSubject) create() {
	*s = instanceSubject{actor: s.actor, instance: s.newName(), created: time.Now()}
	if s.chance(30) {
		child := store{Kind: kindInstance, Name: s.newName()}
		for range brakeLimit + 1 {
			child.Entries = append(child.Entries, store{Kind: kindPVC, Name: s.newName()})
		}
		s.add(2)
		s.entries = append(s.entries, child)
	} else {
		s.add(brakeLimit + 3)
	}
	s.reapply()
}

// add puts new entries first, so that a child is removed last.
func (s *instanceSubject) add(count int) {
	for range count {
		e := store{Kind: kindPVC, Name: s.newName(), adopted: s.chance(8)}
		if s.chance(6) || (e.adopted && s.chance(25)) {
			e.Kind, e.Name, e.HoldsOrphan = kindNamespace, s.h.Namespace+"-"+e.Name, !e.adopted && s.chance(50)
		}
		e.OwnerGone = e.Kind == kindPVC && s.chance(10)
		if e.adopted {
			s.apply(e.adoptable(s.h.Namespace, s.instance))
			s.protect(e.object())
		}
		s.entries = slices.Insert(s.entries, 0, e)
	}
}

// remove drops the first entries.
func (s *instanceSubject) remove(count int) {
	var removed []store
	for _, e := range s.entries[:count] {
		if e.kept() {
			s.released = append(s.released, e)
		} else {
			removed = append(removed, e)
		}
	}
	s.entries, s.dropped = s.entries[count:], append(s.dropped, removed...)
	deletions := len(dataOf(s.dropped...))
	if time.Since(s.created) < brakeWindow {
		deletions += s.fewestRecent
	}
	objects := weight(slices.Concat(s.entries, s.dropped, s.released)) + s.mostRecent
	if s.braked = len(s.dropped) > 0 && deletions > brakeLimit && 2*deletions > objects; !s.braked {
		s.allowAfter(gracePeriod, dataOf(removed...)...)
	}
}

func (s *instanceSubject) removeInLoop() {
	for len(s.entries) > 0 {
		s.remove(min(len(s.entries), 4))
		s.reapply()
		s.pause()
	}
}

func (s *instanceSubject) restore() {
	s.entries, s.dropped, s.braked = slices.Concat(s.entries, s.dropped), nil, false
	slices.SortStableFunc(s.entries, func(a, b store) int { return len(a.Entries) - len(b.Entries) })
	s.reapply()
}

// restoreMost is a restore in progress. The deletion of the entries that are still missing is not approved.
func (s *instanceSubject) restoreMost() {
	missing := s.dropped[:2]
	s.dropped = s.dropped[2:]
	s.restore()
	s.dropped, s.braked = missing, true
}

func (s *instanceSubject) approve() {
	s.allow(dataOf(s.dropped...)...)
	approve := func() {
		s.zae("template approve %s --yes --kubeconfig %s -n %s", s.instance, bed.Kubeconfig, s.h.Namespace)
	}
	approved := heldCount(s.get(s.object()))
	approve()
	if s.killing {
		s.await(s.object(), "has acted on the approval", func(o *unstructured.Unstructured) bool { return heldCount(o) < approved })
		if rest := heldCount(s.get(s.object())); rest > 0 {
			s.h.Logf("%s holds %d of %d approved deletions again", s.instance, rest, approved)
			approve()
		}
	}
	s.mostRecent += weight(s.dropped)
	s.awaitDeleted(dataOf(s.dropped...)...)
	s.braked, s.dropped, s.fewestRecent = false, nil, 0
}

func (s *instanceSubject) wipeStatus() {
	s.fewestRecent = 0
	s.kubectl("patch", s.object(), "--subresource=status", "--type=json", "-p", `[{"op": "remove", "path": "/status"}]`)
}

func (s *instanceSubject) kubectlDelete() {
	cascade, all := s.cascade(), slices.Concat(s.entries, s.dropped)
	s.entries, s.dropped, s.braked, s.deleting = nil, nil, false, true
	for _, e := range all {
		if e.kept() || cascade == "orphan" {
			s.released = append(s.released, e)
		} else {
			s.dropped = append(s.dropped, e)
		}
	}
	s.allow(dataOf(s.dropped...)...)
	s.delete(s.object(), cascade)
}

// prune deletes the children too, so what remains of each is its PVCs.
func (s *instanceSubject) prune() {
	s.markAsManaged(s.object(), storesInstance(s.instance, s.entries))
	for _, e := range slices.Concat(s.entries, s.dropped) {
		if e.Kind == kindInstance {
			s.released = append(s.released, e.Entries...)
		} else {
			s.released = append(s.released, e)
		}
	}

	s.entries = nil
	s.dropped = nil
	s.braked = false
	s.deleting = true
	s.delete(s.object(), oneOf(s.random, "background", "foreground"))
}

func isHeld(o *unstructured.Unstructured) bool {
	return observed(o) && fieldOf(o, "status.heldPrune") != ""
}

func heldCount(o *unstructured.Unstructured) int {
	count, _ := strconv.Atoi(fieldOf(o, "status.heldPrune.count")) // missing if nothing is held
	return count
}

func (s *instanceSubject) settle() {
	switch {
	case s.instance == "":
		return
	case s.deleting:
		s.awaitGone(s.object())
		s.awaitDeleted(dataOf(s.dropped...)...)
		s.instance = ""
	case s.braked:
		s.settleBraked()
		return
	default:
		s.settlePruned()
	}
	for _, e := range s.released {
		s.await(e.object(), "is orphaned", func(o *unstructured.Unstructured) bool {
			return o == nil || o.GetLabels()["templates.zaentrum.io/owner"] == ""
		})
		s.leftovers = append(s.leftovers, leftover{e.object(), dataOf(e)})
	}
	s.dropped, s.released = nil, nil
}

// settleBraked protects the entries that the first commands of a loop removed, unless their grace period had ended.
func (s *instanceSubject) settleBraked() {
	s.await(s.object(), "holds its deletions", isHeld)
	s.dropped = slices.DeleteFunc(s.dropped, func(e store) bool {
		lost := !intact(s.get(e.object()))
		if lost {
			s.mostRecent++
		}
		return lost
	})
	s.protect(dataOf(s.dropped...)...)
}

// settlePruned waits for the deletions. Near the threshold the rule leaves open whether they need an approval.
func (s *instanceSubject) settlePruned() {
	mayHold := len(s.dropped) > 0
	held := false
	s.await(s.object(), "is Ready and has pruned its data", func(o *unstructured.Unstructured) bool {
		held = mayHold && isHeld(o)
		return held || (observed(o) && fieldOf(o, "status.phase") == "Ready" && fieldOf(o, "status.pendingPrune") == "")
	})
	if held {
		s.approve()
		s.awaitReady(s.object())
	}
	s.awaitDeleted(dataOf(s.dropped...)...)
	s.fewestRecent += len(dataOf(s.dropped...))
	s.mostRecent += weight(s.dropped) + weight(s.released)
	s.protect(dataOf(s.entries...)...)
}
