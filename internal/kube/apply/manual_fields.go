package apply

import (
	"slices"
	"strings"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"zaentrum.io/zae/internal/kube/manifest"
)

var (
	podTemplate = fieldpath.MakePathOrDie("spec", "template")
	// restartedAt is set by kubectl rollout restart, and changes nothing about the pods.
	restartedAt = fieldpath.MakePathOrDie("spec", "template", "metadata", "annotations", "kubectl.kubernetes.io/restartedAt")
)

// ManualFields returns the sorted paths that kubectl has set in a live pod template, and that applying want leaves in
// place. An added list item, such as a container, has one path.
func (c *Cluster) ManualFields(want, live manifest.Object) []string {
	manual := fieldpath.NewSet()
	applied := false
	for _, e := range managedEntries(live.Unstructured()) {
		applied = applied || c.ours(e)
		if !strings.HasPrefix(e.manager, "kubectl") {
			continue
		}
		if set, ok := e.set(); ok {
			manual = manual.Union(set)
		}
	}
	if !applied || fieldsBelow(manual, podTemplate).Empty() { // until an object is adopted, kubectl may own all of it
		return nil
	}

	desired, err := c.fieldSet(want)
	if err != nil { // the dry run reports that
		return nil
	}
	added := manual.Difference(desired)
	isItem := func(path fieldpath.Path) bool { return path[len(path)-1].Key != nil }
	items := fieldpath.NewSet()
	for path := range added.All() {
		if isItem(path) {
			items.Insert(path.Copy())
		}
	}

	var paths []string
	for path := range added.All() {
		inTemplate := len(path) > len(podTemplate) && path[:len(podTemplate)].Equals(podTemplate)
		isLeaf := fieldsBelow(manual, path).Empty() && fieldsBelow(desired, path).Empty()
		if inTemplate && (isLeaf || isItem(path)) && !hasAncestor(items, path) && !path.Equals(restartedAt) {
			paths = append(paths, pathOf(path))
		}
	}
	slices.Sort(paths)
	return slices.Compact(paths)
}
