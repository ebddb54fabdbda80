package addons

import (
	"bytes"
	"encoding/json"

	"k8s.io/apimachinery/pkg/runtime"

	"zaentrum.io/zae/internal/portal/audit"
)

// maxTrimDepth limits withoutCommonFields, which copies the text once for each level.
const maxTrimDepth = 4

// changedValuePaths returns the paths at which two revisions' values differ. Either may be nil.
func changedValuePaths(name string, from, to *runtime.RawExtension) []string {
	if from != nil && to != nil {
		before, after := withoutCommonFields(from.Raw, to.Raw, maxTrimDepth)
		from = &runtime.RawExtension{Raw: before}
		to = &runtime.RawExtension{Raw: after}
	}
	old, _ := apiValues(name, from) // the cluster stores only JSON
	updated, _ := apiValues(name, to)
	return audit.ChangedPaths(old, updated)
}

// withoutCommonFields removes the fields that have the same text in two JSON objects. Decoding and comparing all of
// them takes longer than a client waits, if there are fifty large revisions.
func withoutCommonFields(before, after json.RawMessage, depth int) (json.RawMessage, json.RawMessage) {
	var old, updated map[string]json.RawMessage
	if depth == 0 || json.Unmarshal(before, &old) != nil || json.Unmarshal(after, &updated) != nil {
		return before, after
	}

	for key, oldField := range old {
		updatedField, isInBoth := updated[key]
		if !isInBoth {
			continue
		}
		switch {
		case !bytes.Equal(oldField, updatedField):
			old[key], updated[key] = withoutCommonFields(oldField, updatedField, depth-1)
		case len(old) > 1 && len(updated) > 1:
			delete(old, key)
			delete(updated, key)
		default: // an object that became empty would count as changed
			old[key] = json.RawMessage("0")
			updated[key] = old[key]
		}
	}

	before, _ = json.Marshal(old) // decoded from JSON, so it cannot fail
	after, _ = json.Marshal(updated)
	return before, after
}
