package random

import (
	"cmp"
	"encoding/base64"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"

	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/values"
)

// Field is a key of a Secret.
type Field struct{ Secret, Key string }

func (f Field) String() string { return "Secret/" + display.Name(f.Secret) + " " + display.Name(f.Key) }

// Fields returns the decoded data of the Secrets among objects.
func Fields(objects manifest.Set) map[Field]string {
	fields := map[Field]string{}
	for _, o := range objects {
		editData(o, func(f Field, value string) string {
			fields[f] = value
			return value
		})
	}
	return fields
}

// editData replaces each decoded value of a Secret. It writes only the values that change. stringData comes last,
// because it takes precedence.
func editData(o manifest.Object, edit func(Field, string) string) {
	id := o.ID()
	if id.Kind != "Secret" {
		return
	}
	data, _ := o.Tree["data"].(map[string]any)
	for key, value := range data {
		text, _ := value.(string)
		decoded, err := base64.StdEncoding.DecodeString(text)
		if err != nil {
			continue // a guardrail refuses it
		}
		if edited := edit(Field{id.Name, key}, string(decoded)); edited != string(decoded) {
			data[key] = base64.StdEncoding.EncodeToString([]byte(edited))
		}
	}
	stringData, _ := o.Tree["stringData"].(map[string]any)
	for key, value := range stringData {
		text, _ := value.(string)
		if edited := edit(Field{id.Name, key}, text); edited != text {
			stringData[key] = edited
		}
	}
}

// publicPart returns an object without Secret data.
func publicPart(o manifest.Object) map[string]any {
	tree := maps.Clone(o.Tree)
	if o.ID().Kind == "Secret" {
		delete(tree, "data")
		delete(tree, "stringData")
	}
	return tree
}

// publicStrings returns the keys and strings outside Secret data.
func publicStrings(objects manifest.Set) sets.Set[string] {
	found := sets.New[string]()
	for _, o := range objects {
		for key, value := range values.All(publicPart(o)) {
			text, _ := value.(string)
			found.Insert(key, text)
		}
	}
	return found
}

func sortedFields[V any](m map[Field]V) []Field {
	return slices.SortedFunc(maps.Keys(m), func(a, b Field) int {
		return cmp.Or(cmp.Compare(a.Secret, b.Secret), cmp.Compare(a.Key, b.Key))
	})
}
