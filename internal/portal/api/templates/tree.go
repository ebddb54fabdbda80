package templates

import (
	"cmp"
	"slices"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
)

// maxNestedChildren is how many children a tree lists below one instance, so that a large family does not hide the next.
const maxNestedChildren = 10

// tree lists instances depth first, and siblings by how much attention they need.
type tree struct {
	// all has every instance, and found has those that match the search.
	all, found childIndex
	// nestedLeft is how many more instances fit below the top level.
	nestedLeft int
	rows       []apitype.TemplateInstanceSummary
}

// topLevel returns the instances whose parent is not among them.
func topLevel(instances []apitype.TemplateInstanceSummary) (top []apitype.TemplateInstanceSummary) {
	names := map[string]bool{}
	for _, s := range instances {
		names[s.Name] = true
	}
	for _, s := range instances {
		if !names[s.Parent] {
			top = append(top, s)
		}
	}
	return top
}

// add appends at most limit siblings with their descendants, and returns the number of siblings that it omits.
func (t *tree) add(siblings []apitype.TemplateInstanceSummary, depth, limit int) (omitted int) {
	siblings = slices.Clone(siblings)
	for i := range siblings {
		t.all.count(&siblings[i], templatesv1.MaxDepth)
	}
	slices.SortFunc(siblings, func(a, b apitype.TemplateInstanceSummary) int {
		return cmp.Or(cmp.Compare(familyRank(a), familyRank(b)), cmp.Compare(a.Name, b.Name))
	})

	shown := min(len(siblings), limit)
	if depth > 0 {
		t.nestedLeft -= shown
	}
	for _, s := range siblings[:shown] {
		s.Depth = depth
		row := len(t.rows)
		t.rows = append(t.rows, s)
		omittedChildren := t.add(t.found[s.Name], depth+1, min(maxNestedChildren, t.nestedLeft))
		t.rows[row].ChildrenOmitted = omittedChildren
	}
	return len(siblings) - shown
}

// familyRank orders instances by how much attention they or their descendants need.
func familyRank(s apitype.TemplateInstanceSummary) int {
	switch {
	case s.Phase == string(templatesv1.PhaseFailed) || s.FailedChildren > 0:
		return 0
	case s.HeldDeletions+s.DataDeletions+s.HeldChildren > 0:
		return 1
	default:
		return 2
	}
}
