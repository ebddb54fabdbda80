package templates

import (
	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
)

// childIndex holds instances by the name of their parent.
type childIndex map[string][]apitype.TemplateInstanceSummary

func (index childIndex) add(doc apitype.TemplateInstance) {
	index[doc.Parent] = append(index[doc.Parent], doc.TemplateInstanceSummary)
}

// count sets the numbers of failed and held children. depth ends the recursion if edited annotations form a cycle.
func (index childIndex) count(s *apitype.TemplateInstanceSummary, depth int) {
	if depth == 0 {
		return
	}
	for _, child := range index[s.Name] {
		index.count(&child, depth-1)
		switch {
		case child.Phase == string(templatesv1.PhaseFailed), child.FailedChildren > 0:
			s.FailedChildren++
		case child.HeldDeletions > 0, child.HeldChildren > 0:
			s.HeldChildren++
		}
	}
}
