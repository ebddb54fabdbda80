package extension

import (
	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/values"
)

// dataDeletionPolicy returns the policy that a release's parent Template has, or "". It reads the rendered Template,
// because a tenant source can override the value dataDeletionPolicy.
func dataDeletionPolicy(objects manifest.Set) string {
	for _, o := range objects {
		if !object.Is(o, templatesv1.GroupVersion.Group, templatesv1.KindTemplate) {
			continue
		}
		for _, parameter := range object.Items(values.Lookup(o.Tree, "spec.parameters")) {
			policy := values.At[string](parameter, "value", "deletionPolicy")
			if parameter["name"] == "settings" && policy != "" {
				return policy
			}
		}
	}
	return ""
}

// describeSecretDeletion states what an uninstall does to the tenants' secrets. listsData is set if its plan deletes data.
func describeSecretDeletion(policy string, listsData bool) string {
	switch {
	case policy == templatesv1.DeletionPolicyDelete:
		return "dataDeletionPolicy is Delete, so their secrets are deleted, unless the operator's Vault policy denies it."
	case policy == templatesv1.DeletionPolicyOrphan && listsData:
		return "The deletion policy is Orphan, but the data that the plan lists is still deleted."
	case policy == templatesv1.DeletionPolicyOrphan:
		return "The deletion policy is Orphan, so their secrets are kept."
	}
	return "Their secrets are deleted, unless dataDeletionPolicy is Orphan or the operator's Vault policy denies it."
}
