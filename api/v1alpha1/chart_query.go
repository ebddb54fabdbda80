package v1alpha1

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"
)

// hiddenQuery starts the query that stands for a chart URL's real one.
const hiddenQuery = "zae-query="

// HideQuery replaces the query of a chart URL, which may be a credential, with an identifier. A status holds only such
// references. The operator stores the full URL in a Secret, so the result is also valid in the same addon's spec.
func HideQuery(ref string) string {
	base, query, _ := strings.Cut(ref, "?")
	if query == "" || HiddenQueryID(ref) != "" {
		return ref
	}
	sum := sha256.Sum256([]byte(ref))
	return fmt.Sprintf("%s?%s%x", base, hiddenQuery, sum[:12])
}

// HiddenQueryID returns the identifier in a reference that HideQuery changed, or "".
func HiddenQueryID(ref string) string {
	_, query, _ := strings.Cut(ref, "?")
	if id, found := strings.CutPrefix(query, hiddenQuery); found && strings.Trim(id, "0123456789abcdef") == "" {
		return id
	}
	return ""
}

// SameRef reports whether two chart references are equal, even if the query of one is hidden.
func SameRef(a, b string) bool { return a == b || HideQuery(a) == HideQuery(b) }

// Charts returns pointers to all chart references in the status.
func (s *ZaentrumAddonStatus) Charts() []*AppliedChart {
	all := []*AppliedChart{s.LastAppliedChart, s.Reviewed}
	if s.Plan != nil {
		all = append(all, s.Plan.Chart.Requested)
	}
	for i := range s.History {
		all = append(all, &s.History[i].Chart)
	}
	return slices.DeleteFunc(all, func(c *AppliedChart) bool { return c == nil })
}
