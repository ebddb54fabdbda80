package fieldset

import (
	"encoding/json"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Tree decodes the fields into nested maps with the keys of the FieldsV1 format, for a caller that edits an entry or
// walks it alongside an object. The result is a copy and is never nil.
func (f Fields) Tree() map[string]any {
	var tree map[string]any
	if json.Unmarshal([]byte(f.JSON()), &tree) != nil || tree == nil {
		return map[string]any{}
	}
	return tree
}

// EncodeTree converts a result of [Fields.Tree] back to the fields of a typed entry.
func EncodeTree(tree map[string]any) *metav1.FieldsV1 {
	return metav1.NewFieldsV1(Fields{tree: tree}.JSON())
}
