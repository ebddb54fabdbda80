package addon

import (
	"encoding/json"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/operator/addon/resources"
)

// trackSources compares the valuesFrom objects of each revision with the content that it read. If applied is set, the
// newest revision has just read them. The API server cannot read these objects, so it relies on the result to report what
// a rollback cannot restore.
func trackSources(history []v1alpha1.Installation, objects valuesObjects, applied bool) {
	if applied && len(history) > 0 {
		history[0].Sources = nil
		for _, from := range history[0].ValuesFrom {
			source := v1alpha1.RevisionSource{Kind: from.Kind, Name: from.Name}
			if !slices.ContainsFunc(history[0].Sources, func(s v1alpha1.RevisionSource) bool {
				return s.Kind == from.Kind && s.Name == from.Name
			}) {
				source.Digest = objects.contentDigest(source, history[0].ValuesFrom)
				history[0].Sources = append(history[0].Sources, source)
			}
		}
	}
	for _, revision := range history {
		for i := range revision.Sources {
			source := &revision.Sources[i]
			switch objects.contentDigest(*source, revision.ValuesFrom) {
			case source.Digest:
				source.State = ""
			case "":
				source.State = v1alpha1.SourceDeleted
			default:
				source.State = v1alpha1.SourceChanged
			}
		}
	}
}

// contentDigest identifies the keys of a source that entries read. It is empty if the object does not exist. A Secret's
// digest is keyed with its UID, which only those who can read the Secret know.
func (all valuesObjects) contentDigest(source v1alpha1.RevisionSource, entries []v1alpha1.ValuesSource) string {
	u := all[valuesObjectID{source.Kind, source.Name}]
	if u == nil {
		return ""
	}
	var content []any
	for _, from := range entries {
		if from.Kind == source.Kind && from.Name == source.Name {
			text, _, _ := unstructured.NestedFieldNoCopy(u.Object, "data", from.Key())
			binary, _, _ := unstructured.NestedFieldNoCopy(u.Object, "binaryData", from.Key())
			content = append(content, text, binary)
		}
	}
	encoded, _ := json.Marshal(content) // decoded from JSON, so it cannot fail
	if source.Kind == v1alpha1.ValuesFromSecret {
		return resources.KeyedDigest(string(u.GetUID()), string(encoded))
	}
	return resources.KeyedDigest("", string(encoded))
}
