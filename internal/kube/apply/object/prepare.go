package object

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/types"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
)

// Owner is the resource that controls a set of objects.
type Owner struct {
	APIVersion string
	Kind       string
	Namespace  string // of the owner and its objects
	Name       string
	UID        types.UID
	// Adopt, if set, lets the owner take over desired objects of this origin.
	Adopt Origin
	// Hooks are the hooks of the Helm release in Adopt. Helm does not mark them as part of the release.
	Hooks []manifest.ID
}

// serverSetMetadata must not come from a template: some of these fields act as preconditions.
var serverSetMetadata = []string{
	"uid", "resourceVersion", "generation", "creationTimestamp", "deletionTimestamp", "deletionGracePeriodSeconds", "selfLink", "managedFields",
}

// Normalize removes the fields that server-side apply mishandles.
func Normalize(o manifest.Object) {
	dropNulls(o.Tree)
	if !strings.Contains(o.ID().GVK().Group, ".") { // a custom resource may have no status subresource
		delete(o.Tree, "status")
	}
	if IsSecret(o.Tree) {
		foldStringData(o.Tree)
	}
	metadata := Child(o.Tree, "metadata")
	for _, field := range serverSetMetadata {
		delete(metadata, field)
	}
}

// Prepare normalizes o and sets its namespace and sole owner. Data gets annotations instead of an owner reference, so
// that garbage collection never deletes it.
func Prepare(o manifest.Object, owner Owner) {
	Normalize(o)
	metadata := Child(o.Tree, "metadata")
	metadata["namespace"] = owner.Namespace
	if id := o.ID(); id.IsDataKind() {
		delete(metadata, "ownerReferences")
		annotations := Child(metadata, "annotations")
		delete(annotations, v1alpha1.AnnotationKept)
		rendered := func(key string) string {
			value, _ := annotations[key].(string)
			return value
		}
		for key, value := range DataMarks(owner.Mark(id.Name), rendered) {
			annotations[key] = value
		}
		return
	}
	metadata["ownerReferences"] = []any{map[string]any{
		"apiVersion":         owner.APIVersion,
		"kind":               owner.Kind,
		"name":               owner.Name,
		"uid":                string(owner.UID),
		"controller":         true,
		"blockOwnerDeletion": true,
	}}
}

// Stamp annotates o with its own digest, by which the applier recognizes an unchanged object. Call it last. Secret
// values are left out; otherwise anyone who can read metadata could test guesses against the digest.
func Stamp(o manifest.Object) {
	annotations := Child(o.Tree, "metadata", "annotations")
	delete(annotations, v1alpha1.AnnotationApplied)
	tree := maps.Clone(o.Tree)
	if IsSecret(tree) {
		for _, field := range []string{"data", "stringData"} {
			delete(tree, field)
			if data := Map(o.Tree[field]); data != nil {
				tree[field] = slices.Sorted(maps.Keys(data))
			}
		}
	}
	annotations[v1alpha1.AnnotationApplied] = Hash(tree)
}

// Hash returns the hex SHA-256 of v's JSON encoding, or "" if v cannot be encoded.
func Hash(v any) string {
	text, err := json.Marshal(v)
	if err != nil {
		return ""
	}
	return fmt.Sprintf("%x", sha256.Sum256(text))
}

// dropNulls removes null fields, which we would own but the API server would not store.
func dropNulls(node any) {
	switch n := node.(type) {
	case map[string]any:
		for k, v := range n {
			if v == nil {
				delete(n, k)
			}
			dropNulls(v)
		}
	case []any:
		for _, v := range n {
			dropNulls(v)
		}
	}
}

// foldStringData merges stringData into data. Otherwise a key removed from stringData would stay in data forever.
func foldStringData(secret map[string]any) {
	plain := Map(secret["stringData"])
	if plain == nil {
		return
	}
	for _, v := range plain {
		if _, ok := v.(string); !ok {
			return
		}
	}
	delete(secret, "stringData")
	for k, v := range plain {
		Child(secret, "data")[k] = base64.StdEncoding.EncodeToString([]byte(v.(string)))
	}
}
