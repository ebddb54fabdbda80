package apply

import (
	"slices"
	"time"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
)

// ChangedKeys returns the sorted keys in the data of a ConfigMap or Secret that applying want adds, changes or removes. A
// key that another manager has added stays. live is the zero value if the object does not exist.
func (c *Cluster) ChangedKeys(want, live manifest.Object) (keys []string) {
	desired := object.Map(want.Tree["data"])
	current := object.Map(live.Tree["data"])
	if object.IsSecret(want.Tree) {
		desired = object.Map(digests(want.Tree))
		current = object.Map(digests(live.Tree))
	}

	for key, value := range desired {
		text, _ := value.(string)
		if current[key] != text {
			keys = append(keys, key)
		}
	}

	mine, known := ownedFields(live.Unstructured(), c.FieldManager, want.ID().APIVersion)
	for key := range current {
		owned := !known || mine.Has(fieldpath.MakePathOrDie("data", key))
		if owned && desired[key] == nil {
			keys = append(keys, key)
		}
	}

	slices.Sort(keys)
	return keys
}

// AppliedAt returns when an apply last changed a live object, to the second, or the zero time.
func (c *Cluster) AppliedAt(live manifest.Object) time.Time {
	for _, entry := range managedEntries(live.Unstructured()) {
		if at, err := time.Parse(time.RFC3339, entry.time); err == nil && c.ours(entry) {
			return at
		}
	}
	return time.Time{}
}
