// Package fieldset reads the fields that an entry of metadata.managedFields owns.
//
// The API server returns those fields as a JSON object. The controllers' caches store the same JSON as a string, which
// needs a fifth of the memory. Every function here accepts both forms.
package fieldset

import (
	"encoding/json"
	"encoding/json/jsontext"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
)

const (
	// fieldsKey is the key of an unstructured entry that holds its fields.
	fieldsKey = "fieldsV1"
	// namePrefix marks a key as the name of a field, as opposed to the key or index of a list item.
	namePrefix = "f:"
)

// Fields holds the fields of one entry without decoding them. The zero value owns nothing.
type Fields struct {
	text string
	tree map[string]any // set instead of text for an unstructured entry that is not compacted
}

// Of returns the fields of a typed entry.
func Of(entry metav1.ManagedFieldsEntry) Fields {
	if entry.FieldsV1 == nil {
		return Fields{}
	}
	raw, err := entry.FieldsV1.MarshalJSON() // converts CBOR to JSON
	if err != nil {
		return Fields{}
	}
	var compacted string
	if jsontext.Value(raw).Kind() == '"' && json.Unmarshal(raw, &compacted) == nil {
		return FromJSON(compacted)
	}
	return FromJSON(string(raw))
}

// OfUnstructured returns the fields of an entry of an unstructured object.
func OfUnstructured(entry map[string]any) Fields {
	text, _ := entry[fieldsKey].(string)
	tree, _ := entry[fieldsKey].(map[string]any)
	return Fields{text: text, tree: tree}
}

// FromJSON returns the fields that [Fields.JSON] has encoded.
func FromJSON(text string) Fields { return Fields{text: text} }

// Compact replaces the fields of an unstructured entry with their JSON. It does not write to an entry that is already
// compacted, because a cache may be sharing that entry with its readers.
func Compact(entry map[string]any) {
	fields := OfUnstructured(entry)
	if fields.tree == nil {
		return
	}
	if text := fields.JSON(); text != "" {
		entry[fieldsKey] = text
	}
}

// JSON returns the encoded fields, or "" if the entry has none.
func (f Fields) JSON() string {
	if f.tree == nil {
		return f.text
	}
	encoded, err := json.Marshal(f.tree)
	if err != nil {
		return ""
	}
	return string(encoded)
}

// Set decodes the fields. If the entry has none, or they are invalid, it returns an empty set and false.
func (f Fields) Set() (*fieldpath.Set, bool) {
	text := f.JSON()
	set := fieldpath.NewSet()
	if text == "" || set.FromJSON(strings.NewReader(text)) != nil {
		return fieldpath.NewSet(), false
	}
	return set, true
}

// Owns reports whether the entry owns the field at path, or any field below it. The path consists of field names and
// starts at the root of the object.
//
// Cache transforms and health checks call Owns for every object, so it follows only that path instead of building a Set.
func (f Fields) Owns(path ...string) bool {
	if len(path) == 0 {
		return false
	}
	if f.tree != nil {
		return treeHas(f.tree, path)
	}
	decoder := jsontext.NewDecoder(strings.NewReader(f.text), jsontext.AllowDuplicateNames(true))
	for _, name := range path {
		if !seek(decoder, namePrefix+name) {
			return false
		}
	}
	return true
}

func treeHas(tree map[string]any, path []string) bool {
	for _, name := range path {
		child, found := tree[namePrefix+name].(map[string]any)
		if !found {
			return false
		}
		tree = child
	}
	return true
}

// seek advances a decoder from the start of an object to the value of one of its keys, and reports whether it exists.
func seek(decoder *jsontext.Decoder, key string) bool {
	start, err := decoder.ReadToken()
	if err != nil || start.Kind() != '{' {
		return false
	}
	for {
		name, err := decoder.ReadToken()
		if err != nil || name.Kind() != '"' {
			return false
		}
		if name.String() == key {
			return true
		}
		if decoder.SkipValue() != nil {
			return false
		}
	}
}
