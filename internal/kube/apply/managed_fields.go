package apply

import (
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/managedfields"
	"k8s.io/client-go/applyconfigurations"
	"k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/fieldset"
	"zaentrum.io/zae/internal/kube/manifest"
)

// managedEntry is an entry of metadata.managedFields.
type managedEntry struct {
	manager, operation, apiVersion, subresource string

	time   string // RFC 3339 in UTC; may be empty
	fields string // JSON; may be empty
}

// managedEntries reads the managed fields of an object, compacted or not.
func managedEntries(u *unstructured.Unstructured) []managedEntry {
	var out []managedEntry
	for _, m := range object.Items(object.Map(u.Object["metadata"])["managedFields"]) {
		get := func(key string) string {
			s, _ := m[key].(string)
			return s
		}
		fields := fieldset.OfUnstructured(m).JSON()
		out = append(out, managedEntry{get("manager"), get("operation"), get("apiVersion"), get("subresource"), get("time"), fields})
	}
	return out
}

func (e managedEntry) appliedBy(manager string) bool {
	return e.manager == manager && e.operation == string(metav1.ManagedFieldsOperationApply) && e.subresource == ""
}

func (e managedEntry) set() (*fieldpath.Set, bool) {
	return fieldset.FromJSON(e.fields).Set()
}

// upToDate reports whether applying want would be a no-op: the digest and any Secret data match, and we own exactly the
// desired fields. An edit by another manager always removes our ownership of the field, so there are no false
// positives. A false negative costs one redundant write.
func (c *Cluster) upToDate(want manifest.Object, live *unstructured.Unstructured) bool {
	if !sameDigest(want, live) {
		return false
	}
	if object.IsSecret(want.Tree) && !sameData(want.Tree, live.Object) {
		return false
	}
	mine, ok := ownedFields(live, c.FieldManager, want.ID().APIVersion)
	if !ok {
		return false
	}
	if c.Types == nil && isCustomResource(want.ID()) {
		covered := mine.Union(c.satisfiedEmptyLists(want, live, mine))
		return intact(want.Tree, live.Object, covered) && !c.needsTakeover(live, mine)
	}
	fields, err := c.fieldSet(want)
	if err != nil {
		return false
	}
	return fields.Equals(mine) && !c.needsTakeover(live, mine)
}

// sameDigest reports whether want was the last object applied, apart from a Secret's values.
func sameDigest(want manifest.Object, live *unstructured.Unstructured) bool {
	digest := want.Unstructured().GetAnnotations()[v1alpha1.AnnotationApplied]
	return digest != "" && digest == live.GetAnnotations()[v1alpha1.AnnotationApplied]
}

// sameData compares a Secret's values for the keys in want, ignoring keys that others added.
func sameData(want, live map[string]any) bool {
	have := object.Map(digests(live))
	for key, value := range object.Map(digests(want)) {
		text, _ := value.(string)
		if !strings.HasPrefix(text, digestPrefix) || have[key] != value {
			return false
		}
	}
	return true
}

// ownedFields returns the fields that manager has applied. It returns false if they are recorded under another API
// version; the next apply migrates them.
func ownedFields(live *unstructured.Unstructured, manager, apiVersion string) (*fieldpath.Set, bool) {
	var set *fieldpath.Set
	for _, e := range managedEntries(live) {
		if !e.appliedBy(manager) {
			continue
		}
		if set != nil || e.apiVersion != apiVersion {
			return nil, false
		}
		fields, ok := e.set()
		if !ok {
			return nil, false
		}
		set = fields
	}
	return set, set != nil
}

// fieldSet returns the fields that applying o would own.
func (c *Cluster) fieldSet(o manifest.Object) (*fieldpath.Set, error) {
	typed, err := c.types().ObjectToTyped(o.Unstructured())
	if err != nil {
		return nil, err
	}
	set, err := typed.ToFieldSet()
	if err != nil {
		return nil, err
	}
	return set.Difference(neverOwned), nil
}

func (c *Cluster) types() managedfields.TypeConverter {
	if c.Types != nil {
		return c.Types
	}
	return applyconfigurations.NewTypeConverter(scheme.Scheme)
}

// neverOwned holds the fields that the API server omits from managedFields.
var neverOwned = fieldpath.NewSet(
	fieldpath.MakePathOrDie("apiVersion"),
	fieldpath.MakePathOrDie("kind"),
	fieldpath.MakePathOrDie("metadata"),
	fieldpath.MakePathOrDie("metadata", "name"),
	fieldpath.MakePathOrDie("metadata", "namespace"),
	fieldpath.MakePathOrDie("metadata", "creationTimestamp"),
	fieldpath.MakePathOrDie("metadata", "selfLink"),
	fieldpath.MakePathOrDie("metadata", "uid"),
	fieldpath.MakePathOrDie("metadata", "clusterName"),
	fieldpath.MakePathOrDie("metadata", "generation"),
	fieldpath.MakePathOrDie("metadata", "managedFields"),
	fieldpath.MakePathOrDie("metadata", "resourceVersion"),
)
