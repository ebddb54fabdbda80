// Package prune decides what happens to obsolete objects, which an instance no longer renders, and why. Observe
// collects the facts, and Decide applies the Rules to them, without a client or a clock.
//
// Terms:
//   - Data is an object whose deletion destroys stored data, such as a PVC or Namespace. See manifest.Object.IsData.
//   - A grant is a role binding, or an object that is marked as a grant and has no data. Deleting it revokes access.
//   - Relatives are the root instances of one Template and all their descendants.
//   - In a handover, an obsolete object passes to its successor: a relative that renders it, or for data, any instance.
//   - An orphan stays in the cluster without an owner.
//   - A teardown removes the objects of a deleted instance.
//   - A retired child is an obsolete instance that its parent cannot delete yet. It prunes what need not wait.
//     While an approval is pending, it only ends access.
//   - A protection is a NetworkPolicy, LimitRange or quota. See template.RestrictsNamespace.
//   - A retired key is a random field of a Secret that is no longer rendered. It is saved, and then removed at once.
//
// A brake holds deletions until the user approves them. It compares them with its baseline, which is what existed
// before. It is engaged while it holds. There are three:
//   - The object brake counts all objects of an instance and its descendants. Only it can hold keys. It counts grants,
//     but holds none that a revert would restore.
//   - The data brake counts the instance's own data.
//   - The child brake counts the data of all children of a parent together. See ChildData.
package prune
