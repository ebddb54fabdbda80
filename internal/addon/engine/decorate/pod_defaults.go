package decorate

import (
	"reflect"
	"slices"

	"zaentrum.io/zae/internal/kube/apply/object"
)

// podDefaults fills in the platform's security defaults and removes duplicate list items, which server-side apply
// rejects. Defaults go on the pod where possible, so that the chart can override them at either level.
func podDefaults(spec map[string]any) {
	setDefault(spec, "automountServiceAccountToken", false)
	security := object.Child(spec, "securityContext")
	setDefault(security, "runAsNonRoot", true)
	setDefault(security, "seccompProfile", map[string]any{"type": "RuntimeDefault"})

	for _, list := range []string{"initContainers", "containers"} {
		for _, c := range object.Items(spec[list]) {
			security := object.Child(c, "securityContext")
			setDefault(security, "allowPrivilegeEscalation", false)
			capabilities := object.Child(security, "capabilities")
			// An empty list counts as unset.
			if drop, ok := capabilities["drop"].([]any); ok && len(drop) == 0 {
				delete(capabilities, "drop")
			}
			setDefault(capabilities, "drop", []any{"ALL"})

			lastOfEach(c, "env", "name")
			withoutRepeats(c, "ports")
		}
	}
	withoutRepeats(spec, "imagePullSecrets")
}

func setDefault(tree map[string]any, key string, value any) {
	if _, ok := tree[key]; !ok {
		tree[key] = value
	}
}

// lastOfEach keeps only the last item for each key, which is the one that takes effect in Kubernetes.
func lastOfEach(tree map[string]any, list, key string) {
	items, ok := tree[list].([]any)
	if !ok {
		return
	}
	last := map[string]int{}
	for i, item := range items {
		if name, ok := keyOf(item, key); ok {
			last[name] = i
		}
	}
	kept := make([]any, 0, len(items))
	for i, item := range items {
		if name, ok := keyOf(item, key); !ok || last[name] == i {
			kept = append(kept, item)
		}
	}
	tree[list] = kept
}

func keyOf(item any, key string) (string, bool) {
	m, _ := item.(map[string]any)
	name, ok := m[key].(string)
	return name, ok
}

// withoutRepeats drops exact duplicates. Different items with the same key are left for the API server to reject.
func withoutRepeats(tree map[string]any, list string) {
	items, ok := tree[list].([]any)
	if !ok {
		return
	}
	kept := make([]any, 0, len(items))
	for _, item := range items {
		if !slices.ContainsFunc(kept, func(k any) bool { return reflect.DeepEqual(item, k) }) {
			kept = append(kept, item)
		}
	}
	tree[list] = kept
}
