package template

import (
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
)

// Orphaned reports whether the annotations set the deletion policy Orphan. If the two deletion policy annotations
// disagree, Orphan wins.
func Orphaned(annotations map[string]string) (bool, error) {
	orphan := false
	for _, key := range []string{templatesv1.AnnotationDeletionPolicy, templatesv1.AnnotationDeletionPolicyCompat} {
		switch policy, ok := annotations[key]; {
		case policy == templatesv1.DeletionPolicyOrphan:
			orphan = true
		case ok && policy != templatesv1.DeletionPolicyDelete:
			return false, fmt.Errorf("annotation %s must be Orphan or Delete", key)
		}
	}
	return orphan, nil
}

// HasDeletionPolicy reports whether an object has either deletion policy annotation.
func HasDeletionPolicy(o metav1.Object) bool {
	annotations := o.GetAnnotations()
	_, native := annotations[templatesv1.AnnotationDeletionPolicy]
	_, compat := annotations[templatesv1.AnnotationDeletionPolicyCompat]
	return native || compat
}

// CheckNesting refuses an instance that is its own ancestor or is nested too deeply. Ancestors start with the root.
func CheckNesting(ancestors []string, key string) error {
	chain := strings.Join(ancestors, " > ") + " > " + key
	if slices.Contains(ancestors, key) {
		return fmt.Errorf("instances form a cycle: %s", chain)
	}
	if len(ancestors) >= templatesv1.MaxDepth {
		return fmt.Errorf("instances are nested deeper than %d levels: %s", templatesv1.MaxDepth, chain)
	}
	return nil
}

// FamilyOf identifies the family of a root instance and its descendants. Roots of the same Template form one family,
// because tenants move between them as they do between the children of a parent. root is nil if it does not exist.
func FamilyOf(key string, root *templatesv1.TemplateInstance) string {
	if root == nil {
		return key
	}
	return templatesv1.KindTemplate + "/" + root.TemplateKey().String()
}
