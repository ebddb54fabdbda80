package e2e

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// familySubject models this rule: a PVC that moves between the children of an instance keeps its UID, also if its previous
// child is removed or the next one is new.
type familySubject struct {
	*actor
	instance string
	pvcs     []store
	owners   []string // the child that renders each PVC
}

func newFamilySubject(a *actor) subject { return &familySubject{actor: a} }

func (s *familySubject) operations(bool) []operation {
	if s.instance == "" {
		return []operation{{"create", 1, func() {
			s.instance, s.owners = s.newName(), slices.Repeat([]string{s.newName(), s.newName()}, 2)
			for range s.owners {
				s.pvcs = append(s.pvcs, store{Kind: kindPVC, Name: s.newName()})
			}
			s.reapply()
		}}}
	}
	i := s.random.IntN(len(s.owners))
	return []operation{
		{"relabel", 2, func() { s.owners[i] = oneOf(s.random, s.owners...); s.reapply() }},
		{"relabel to a new child", 2, func() { s.owners[i] = s.newName(); s.reapply() }},
		{"swap", 1, func() { s.owners = append(s.owners[1:], s.owners[0]); s.reapply() }},
		{"rename a child", 1, func() {
			previous, next := s.owners[i], s.newName()
			for j, owner := range s.owners {
				if owner == previous {
					s.owners[j] = next
				}
			}
			s.reapply()
		}},
	}
}

func (s *familySubject) reapply() {
	var children []store
	for _, owner := range slices.Compact(slices.Sorted(slices.Values(s.owners))) {
		child := store{Kind: kindInstance, Name: owner}
		for i, pvc := range s.pvcs {
			if s.owners[i] == owner {
				child.Entries = append(child.Entries, pvc)
			}
		}
		children = append(children, child)
	}
	s.apply(storesInstance(s.instance, children))
}

// settle approves the removal of children if the brake holds it. That must not delete a PVC either.
func (s *familySubject) settle() {
	if s.instance == "" {
		return
	}
	s.await(store{Kind: kindInstance, Name: s.instance}.object(), "has removed its previous children", func(o *unstructured.Unstructured) bool {
		if isHeld(o) {
			s.tryZae("template approve %s --yes --kubeconfig %s -n %s", s.instance, bed.Kubeconfig, s.h.Namespace)
		}
		return observed(o) && fieldOf(o, "status.phase") == "Ready" && fieldOf(o, "status.pendingPrune") == ""
	})
	for i, pvc := range s.pvcs {
		child := store{Kind: kindInstance, Name: s.owners[i]}.object()
		s.awaitReady(child)
		s.await(pvc.object(), "belongs to "+child, func(o *unstructured.Unstructured) bool {
			return o != nil && o.GetLabels()["templates.zaentrum.io/owner"] == fieldOf(s.get(child), "metadata.uid")
		})
	}
	s.protect(dataOf(s.pvcs...)...)
}

// cascadeSubject models this rule: an object whose deletion garbage collects a PVC is protected like the PVC. As the
// last data of its kind, it is deleted only after an approval.
type cascadeSubject struct {
	*actor
	instance, pvc    string
	owner            store
	removed, deleted bool
	held             bool
}

func newCascadeSubject(a *actor) subject { return &cascadeSubject{actor: a} }

func (s *cascadeSubject) operations(bool) []operation {
	if s.instance == "" {
		return []operation{{"create", 3, func() {
			*s = cascadeSubject{actor: s.actor, instance: s.newName(), owner: store{Kind: oneOf(s.random, kindStatefulSet, kindAnnotated), Name: s.newName()}}
			s.apply(storesInstance(s.instance, []store{s.owner}))
		}}}
	}
	return append(when(!s.removed, operation{"remove", 3, func() {
		s.removed = true
		s.held = true
		s.apply(storesInstance(s.instance, nil))
	}}), operation{"kubectl delete", 1, func() {
		cascade := s.cascade()
		if s.deleted = true; cascade != "orphan" {
			s.removed = true
			s.allow(s.pvc)
		}
		s.delete(store{Kind: kindInstance, Name: s.instance}.object(), cascade)
	}})
}

func (s *cascadeSubject) settle() {
	instance := store{Kind: kindInstance, Name: s.instance}.object()
	switch {
	case s.instance == "":
		return
	case s.pvc == "": // create the PVC as the owner's controller would
		s.awaitReady(instance)
		owner := s.get(s.owner.object())
		s.pvc = store{Kind: kindPVC, Name: s.owner.Name}.object()
		s.apply(fmt.Sprintf(`apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: %s, ownerReferences: [{apiVersion: %s, kind: %s, name: %[1]s, uid: %[4]s}]}
spec: {accessModes: [ReadWriteOnce], storageClassName: unprovisioned, resources: {requests: {storage: 1Gi}}}`,
			owner.GetName(), owner.GetAPIVersion(), owner.GetKind(), owner.GetUID()))
		s.protect(s.pvc)
	case s.held:
		s.await(instance, "holds the deletion", isHeld)
		s.held = false
		s.allow(s.pvc)
		s.zae("template approve %s --yes --kubeconfig %s -n %s", s.instance, bed.Kubeconfig, s.h.Namespace)
		s.awaitDeleted(s.pvc)
	case s.removed:
		s.awaitDeleted(s.pvc)
	case s.deleted:
		s.leftovers = append(s.leftovers, leftover{s.owner.object(), []string{s.pvc}})
	}
	if s.deleted {
		s.awaitGone(instance)
		s.instance = ""
	}
}
