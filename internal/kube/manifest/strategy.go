package manifest

import "k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

// UsesRecreate reports whether o is a Deployment that stops all of its pods before it starts new ones.
func (o Object) UsesRecreate() bool {
	strategy, _, _ := unstructured.NestedString(o.Tree, "spec", "strategy", "type")
	return strategy == "Recreate"
}
