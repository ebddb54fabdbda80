package apply

import (
	"crypto/sha256"
	"encoding/base64"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/fieldset"
)

// lastApplied is kubectl's copy of an object. For a Secret it includes the data.
const lastApplied = corev1.LastAppliedConfigAnnotation

// Compact returns a cache transform that shrinks unstructured objects in place. It stores managed fields as JSON (a
// fifth of the memory), drops kubectl's last-applied annotation, and replaces a Secret's data with digests unless its
// name starts with keep.
func Compact(keep string) func(any) (any, error) {
	return func(o any) (any, error) {
		u, ok := o.(*unstructured.Unstructured)
		if !ok {
			return o, nil
		}
		// The transform can run again on an object that is already cached and shared, so skip writes that change
		// nothing.
		metadata := object.Map(u.Object["metadata"])
		if annotations := object.Map(metadata["annotations"]); annotations[lastApplied] != nil {
			delete(annotations, lastApplied)
		}
		if object.IsSecret(u.Object) && !strings.HasPrefix(u.GetName(), keep) && !digested(u.Object) {
			u.Object["data"] = digests(u.Object)
		}
		list, _ := metadata["managedFields"].([]any)
		for _, e := range list {
			fieldset.Compact(object.Map(e))
		}
		return o, nil
	}
}

// digestPrefix cannot occur in base64 data.
const digestPrefix = "sha256:"

// digests returns a Secret's data with each base64 value replaced by its digest. It is idempotent.
func digests(secret map[string]any) any {
	data := object.Map(secret["data"])
	if data == nil {
		return secret["data"]
	}
	out := make(map[string]any, len(data))
	for key, value := range data {
		out[key] = value
		text, ok := value.(string)
		if !ok || strings.HasPrefix(text, digestPrefix) {
			continue
		}
		plain, err := base64.StdEncoding.DecodeString(text)
		if err != nil {
			continue
		}
		out[key] = valueDigest(plain)
	}
	return out
}

func valueDigest(plain []byte) string {
	sum := sha256.Sum256(plain)
	return digestPrefix + base64.StdEncoding.EncodeToString(sum[:])
}

// HasSecretValue reports whether a key of a Secret, which may have passed through Compact, is set and not empty.
func HasSecretValue(secret map[string]any, key string) bool {
	value, _ := object.Map(secret["data"])[key].(string)
	return value != "" && value != valueDigest(nil)
}

// SecretValueIs reports whether a key of a Secret, which may have passed through Compact, has a value.
func SecretValueIs(secret map[string]any, key, value string) bool {
	stored := object.Map(secret["data"])[key]
	return stored == base64.StdEncoding.EncodeToString([]byte(value)) || stored == valueDigest([]byte(value))
}

func digested(secret map[string]any) bool {
	for _, value := range object.Map(secret["data"]) {
		if text, ok := value.(string); ok && !strings.HasPrefix(text, digestPrefix) {
			return false
		}
	}
	return true
}
