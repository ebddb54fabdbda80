package apply

import (
	"strings"

	"github.com/klauspost/compress/s2"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	cbor "k8s.io/apimachinery/pkg/runtime/serializer/cbor/direct"

	"zaentrum.io/zae/internal/kube/apply/object"
)

// packedField holds the encoding of a packed object. It is part of the metadata, from which the API server drops
// unknown fields, so that no stored object can have it.
const packedField = "packed"

// Pack is like Compact, but also stores each object encoded and compressed, which takes far less memory than nested maps.
// Only its identity and the label ownerLabel stay readable; a Cluster unpacks what it reads. Objects whose name starts
// with keep are not packed.
func Pack(keep, ownerLabel string) func(any) (any, error) {
	compact := Compact(keep)
	return func(o any) (any, error) {
		u, ok := o.(*unstructured.Unstructured)
		if !ok || object.Map(u.Object["metadata"])[packedField] != nil {
			return o, nil
		}
		if _, err := compact(u); err != nil {
			return u, err
		}
		if strings.HasPrefix(u.GetName(), keep) {
			return u, nil
		}
		encoded, err := encode(u.Object)
		if err != nil {
			return u, nil //nolint:nilerr // the object is cached unpacked
		}
		metadata := object.Map(u.Object["metadata"])
		head := pick(metadata, "name", "namespace", "uid", "resourceVersion", "deletionTimestamp")
		head["labels"] = pick(object.Map(metadata["labels"]), ownerLabel)
		head[packedField] = encoded
		u.Object = map[string]any{"apiVersion": u.Object["apiVersion"], "kind": u.Object["kind"], "metadata": head}
		return u, nil
	}
}

func encode(tree map[string]any) (string, error) {
	encoded, err := cbor.Marshal(tree)
	if err != nil {
		return "", err
	}
	return string(s2.EncodeBetter(nil, encoded)), nil //nolint:staticcheck // its successor is another module, and the result is never stored
}

// decode reverses encode. It returns nil for any other input.
func decode(compressed string) (tree map[string]any) {
	encoded, err := s2.Decode(nil, []byte(compressed))
	if err != nil {
		return nil
	}
	if err := cbor.Unmarshal(encoded, &tree); err != nil {
		return nil
	}
	return tree
}

func pick(from map[string]any, keys ...string) map[string]any {
	out := map[string]any{}
	for _, key := range keys {
		if value, ok := from[key]; ok {
			out[key] = value
		}
	}
	return out
}

// Unpack decodes a packed object into a new tree. It returns other objects as they are.
func Unpack(tree map[string]any) map[string]any {
	if compressed, ok := object.Map(tree["metadata"])[packedField].(string); ok {
		if out := decode(compressed); out != nil {
			return out
		}
	}
	return tree
}
