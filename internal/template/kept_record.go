package template

import (
	"encoding/json"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
)

// KeptRecord outlives a pruned root instance. It names the kinds of the objects that have its LabelKept, which could
// otherwise be found only by listing every kind of the cluster. It is stored as a ControllerRevision beside the instance.
type KeptRecord struct {
	// Instance is the name of the root.
	Instance string `json:"instance"`
	// Data and Protections are sorted lists of Kind.group. The protections are the policies and quotas beside the data.
	Data        []string `json:"data"`
	Protections []string `json:"protections,omitempty"`
	// SavedKeys is true if the root or a descendant had random keys.
	SavedKeys bool `json:"savedKeys,omitempty"`
}

// Add records the kinds of the data and the protections among live objects.
func (r KeptRecord) Add(objects manifest.Set) KeptRecord {
	data := sets.New(r.Data...)
	protections := sets.New(r.Protections...)
	for _, o := range objects {
		if o.IsData() {
			data.Insert(DataKind(o.ID()))
		} else if RestrictsNamespace(o) {
			protections.Insert(DataKind(o.ID()))
		}
	}

	r.Data = sets.List(data)
	r.Protections = sets.List(protections)
	return r
}

// KeptLabel returns the value of LabelKept for the key of a root instance.
func KeptLabel(root string) string { return SavedKeyLabel(root) }

// KeptSelector selects what a pruned root has left, and no instance has adopted since.
func KeptSelector(root string) string {
	return templatesv1.LabelKept + "=" + KeptLabel(root) + ",!" + templatesv1.LabelOwner
}

// TakenBackSelector selects what a pruned root has left, and an instance has adopted since.
func TakenBackSelector(root string) string {
	return templatesv1.LabelKept + "=" + KeptLabel(root) + "," + templatesv1.LabelOwner
}

// Encode returns the object that stores the record in the instance's namespace. It has the labels of the data and of the
// saved keys, so that the command which deletes either can delete it too.
func (r KeptRecord) Encode(namespace string) *appsv1.ControllerRevision {
	label := KeptLabel(types.NamespacedName{Namespace: namespace, Name: r.Instance}.String())
	data, _ := json.Marshal(r) // it has only strings
	return &appsv1.ControllerRevision{
		Namespace: namespace,
		Name:      FieldManager + "-kept-" + label,
		Labels:    map[string]string{templatesv1.LabelKept: label, templatesv1.LabelSavedKey: label},
		Data:      runtime.RawExtension{Raw: data},
	}
}

// DecodeKeptRecord returns the zero value for an object that is not a record.
func DecodeKeptRecord(stored *appsv1.ControllerRevision) KeptRecord {
	var r KeptRecord
	if json.Unmarshal(stored.Data.Raw, &r) != nil {
		return KeptRecord{}
	}
	return r
}
