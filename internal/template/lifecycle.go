package template

import (
	"fmt"
	"slices"
	"strings"

	templates "zaentrum.io/zae/api/templates/v1alpha1"
)

// Orphaned reports whether an object with these annotations is left in the cluster instead of deleted. If the two
// deletion policy annotations disagree, Orphan wins.
func Orphaned(annotations map[string]string) (bool, error) {
	orphan := false
	for _, key := range []string{templates.AnnotationDeletionPolicy, templates.AnnotationDeletionPolicyCompat} {
		switch policy, ok := annotations[key]; {
		case policy == templates.DeletionPolicyOrphan:
			orphan = true
		case ok && policy != templates.DeletionPolicyDelete:
			return false, fmt.Errorf("annotation %s must be Orphan or Delete", key)
		}
	}
	return orphan, nil
}

// HoldsPrune reports whether deleting this many of an instance's objects needs approval.
func HoldsPrune(deletes, total int) bool { return deletes > 10 && 2*deletes > total }

// CheckNesting refuses an instance that is its own ancestor or is nested too deeply. Ancestors start with the root.
func CheckNesting(ancestors []string, key string) error {
	chain := strings.Join(ancestors, " > ") + " > " + key
	if slices.Contains(ancestors, key) {
		return fmt.Errorf("instances form a cycle: %s", chain)
	}
	if len(ancestors) >= templates.MaxDepth {
		return fmt.Errorf("instances are nested deeper than %d levels: %s", templates.MaxDepth, chain)
	}
	return nil
}
