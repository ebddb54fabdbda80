package apply

import (
	"fmt"

	"zaentrum.io/zae/internal/kube/apply/object"
)

// WalkFields visits the fields that ChangedFields compares, with the same paths. A leaf is a scalar, a list of scalars
// or an empty map.
func WalkFields(tree map[string]any, visit func(path string, value any, leaf bool)) {
	w := fieldWalker(visit)
	for key, value := range tree {
		switch key {
		case "apiVersion", "kind", "status":
			continue
		case "metadata":
			metadata := object.Map(value)
			w.walk(key, key, map[string]any{
				"labels":          metadata["labels"],
				"annotations":     userAnnotations(metadata["annotations"]),
				"ownerReferences": metadata["ownerReferences"],
				"finalizers":      metadata["finalizers"],
			})
		default:
			w.walk(key, key, value)
		}
	}
}

type fieldWalker func(path string, value any, leaf bool)

// walk visits value and its descendants. name is the last element of path.
func (w fieldWalker) walk(path, name string, value any) {
	if value == nil {
		return
	}
	fields := object.Map(value)
	list, _ := value.([]any)
	leaf := len(fields) == 0 && (len(list) == 0 || !areMaps(list))
	w(path, value, leaf)
	if leaf {
		return
	}
	for key, field := range fields {
		w.walk(fieldAt(path, key), key, field)
	}
	if keyed, ok := byKey(name, list); ok {
		for key, entry := range keyed {
			w.walk(item(path, key), "", entry)
		}
		return
	}
	for i, entry := range list {
		w.walk(fmt.Sprintf("%s[%d]", path, i), "", entry)
	}
}
