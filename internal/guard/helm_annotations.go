package guard

import "strings"

// deleteHook warns about hooks that Helm would run only on uninstall or rollback.
func deleteHook(_ *scope, o *object) []hit {
	hook := o.root.at("metadata", "annotations", "helm.sh/hook")
	if o.neverRuns {
		return hook.hitIf(true, "this delete or rollback hook of a wrapped chart never runs")
	}
	has := func(event string) bool { return strings.Contains(strings.ToLower(hook.text()), event) }
	isCleanup := has("-delete") || has("-rollback")
	return hook.hitIf(isCleanup && !has("-install"),
		"this delete or rollback hook runs at install, because hooks are applied as ordinary objects")
}

func resourcePolicyKeep(_ *scope, o *object) []hit {
	policy := o.root.at("metadata", "annotations", "helm.sh/resource-policy")
	return policy.hitIf(strings.EqualFold(strings.TrimSpace(policy.text()), "keep"),
		"helm.sh/resource-policy: keep is ignored; the object is deleted with the addon")
}
