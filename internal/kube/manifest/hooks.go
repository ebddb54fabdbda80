package manifest

import (
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// AnnotationHook makes an object a Helm hook.
const AnnotationHook = "helm.sh/hook"

// Hooks returns the Helm hooks of an object, in lower case.
func (o Object) Hooks() (hooks []string) {
	list, _, _ := unstructured.NestedString(o.Tree, "metadata", "annotations", AnnotationHook)
	for hook := range strings.SplitSeq(list, ",") {
		hooks = append(hooks, strings.ToLower(strings.TrimSpace(hook)))
	}
	return hooks
}
