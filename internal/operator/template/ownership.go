package template

import (
	"maps"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"zaentrum.io/zae/api/templates/v1alpha1"
	addonv1alpha1 "zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// A restored instance inherits all that its predecessor still owned, of the kinds that it renders or has recorded, and
// treats it as adopted.

const (
	markPrefix = "templates.zaentrum.io/"

	finalizerTeardown = markPrefix + "teardown"
	finalizerInUse    = markPrefix + "in-use"

	// labelStrict selects the objects that the webhook protects.
	labelStrict = markPrefix + "strict"
	// annotationIgnore holds ignoreFields, one per line, so that the webhook needs no Template.
	annotationIgnore = markPrefix + "ignore-fields"
	// annotationObject holds the object's own ID. Many controllers copy labels and annotations to the objects that they
	// create, and those copies must be neither pruned nor protected.
	annotationObject = markPrefix + "object"
	// annotationRandom is a digest of an object's random fields, and of the inputs and keys that they were written for.
	annotationRandom = markPrefix + "random"
)

// ownerAnnotations describe an object that an instance owns as a whole.
var ownerAnnotations = []string{
	v1alpha1.AnnotationOwner, v1alpha1.AnnotationOwnership, v1alpha1.AnnotationAdopted, v1alpha1.AnnotationFamily,
	addonv1alpha1.AnnotationApplied, annotationObject, annotationIgnore, annotationRandom,
}

// ownership implements apply.Ownership.
type ownership struct {
	root func() string // returns the key of the root of the instance's family
}

func ownerOf(instance *v1alpha1.TemplateInstance) apply.Owner {
	return apply.Owner{Namespace: instance.Namespace, Name: instance.Name, UID: instance.UID}
}

// Controls also accepts what a predecessor of the same namespace and name still owned, as after the restore of a
// cluster. An orphan has no owner label.
func (ownership) Controls(o apply.Owner, id manifest.ID, m metav1.Object) bool {
	owner := m.GetLabels()[v1alpha1.LabelOwner]
	annotations := m.GetAnnotations()
	if owner == "" || annotations[annotationObject] != id.String() {
		return false
	}
	return owner == string(o.UID) || annotations[v1alpha1.AnnotationOwner] == o.Namespace+"/"+o.Name
}

func (w ownership) Adopts(o apply.Owner, m metav1.Object) bool {
	key := o.Namespace + "/" + o.Name
	annotations := m.GetAnnotations()
	if family := annotations[v1alpha1.AnnotationFamily]; family != "" && m.GetLabels()[v1alpha1.LabelOwner] == "" && family == w.root() {
		return true
	}
	return annotations[v1alpha1.AnnotationOwner] == key || annotations[v1alpha1.AnnotationAdopt] == key ||
		m.GetLabels()[v1alpha1.LabelOwner] == string(o.UID) || template.FieldOwner(key).IsFormerOwner(annotations)
}

// orphaning decides which removed objects are orphaned instead of deleted.
type orphaning struct {
	all      bool
	instance metav1.Object // unless all is set, the objects that it keeps are orphaned
	siblings manifest.Set  // the instance's other objects
	root     func() string // see ownership
}

// release removes the owner and strict labels if the object is to be orphaned. It keeps the annotations, so that an
// instance with the same name can adopt the object again, unless the record of its fields now serves that purpose. Data
// can also be adopted by the rest of the family, and loses its owner references to the instance's other objects, whose
// deletion would otherwise garbage collect it.
func (w orphaning) release(m metav1.Object) (bool, error) {
	tree, err := runtime.DefaultUnstructuredConverter.ToUnstructured(m) // after a conflict, m has only metadata
	if err != nil {
		return false, err
	}
	o := manifest.Object{Tree: tree}
	if !w.all { // the object may have changed since it was classified
		keep, err := template.Keeps(w.instance, o)
		if err != nil {
			return false, err
		}
		if !keep {
			return false, nil
		}
	}
	set := m.GetLabels()
	delete(set, v1alpha1.LabelOwner)
	delete(set, labelStrict)
	m.SetLabels(set)
	annotations := m.GetAnnotations()
	if template.FieldOwner(annotations[v1alpha1.AnnotationOwner]).IsFormerOwner(annotations) {
		for _, key := range ownerAnnotations {
			delete(annotations, key)
		}
	} else if o.IsData() {
		annotations[v1alpha1.AnnotationFamily] = w.root()
	}
	m.SetAnnotations(annotations)
	if owners := m.GetOwnerReferences(); o.IsData() && len(owners) > 0 {
		m.SetOwnerReferences(slices.DeleteFunc(owners, func(owner metav1.OwnerReference) bool {
			return slices.ContainsFunc(w.siblings, func(o manifest.Object) bool { return o.Unstructured().GetUID() == owner.UID })
		}))
	}
	return true, nil
}

// mark prepares a rendered object for the applier.
func (p *pass) mark(o manifest.Object, random template.Random) {
	object.Normalize(o)
	id := o.QualifiedID()
	set := object.Child(o.Tree, "metadata", "labels")
	annotations := object.Child(o.Tree, "metadata", "annotations")
	set[v1alpha1.LabelOwner] = string(p.instance.UID)
	annotations[v1alpha1.AnnotationOwner] = p.instance.Key()
	annotations[annotationObject] = id.String()
	delete(set, labelStrict) // these may have been copied from a source object
	delete(annotations, v1alpha1.AnnotationAdopted)
	delete(annotations, v1alpha1.AnnotationFamily)
	delete(annotations, v1alpha1.AnnotationCheckpoint)
	if mayHoldData(o) && !deletesExplicitly(o) { // garbage collection would bypass the brake and the grace period
		o.Unstructured().SetOwnerReferences(nil)
	}
	if p.template.Spec.Sync == v1alpha1.SyncStrict {
		set[labelStrict] = "true"
		annotations[annotationIgnore] = strings.Join(slices.Concat(p.template.Spec.IgnoreFields, keptPaths(random[id].RandomFields)), "\n")
	}
	if id.GVK() == instanceKind { // saves one write per child
		controllerutil.AddFinalizer(o.Unstructured(), finalizerTeardown)
	}
	object.Stamp(o)
}

func deletesExplicitly(o manifest.Object) bool {
	orphaned, _ := template.Orphaned(o.Unstructured().GetAnnotations()) // validated by the renderer
	return template.HasDeletionPolicy(o.Unstructured()) && !orphaned
}

// markAdopted annotates the desired data that existed before the instance managed it. The write that adopts an object
// therefore also protects it.
func (p *pass) markAdopted() {
	adopted := map[manifest.ID]bool{}
	for _, o := range p.observed.Owned {
		if o.IsData() {
			id := o.QualifiedID()
			live := o.Unstructured()
			adopted[id.Unversioned()] = !(ownership{}).Controls(p.owner, id, live) || template.Adopted(p.instance, live)
		}
	}
	for _, o := range p.desired {
		if adopted[o.QualifiedID().Unversioned()] {
			object.Child(o.Tree, "metadata", "annotations")[v1alpha1.AnnotationAdopted] = "true"
			object.Stamp(o)
		}
	}
}

// marks returns zae's own labels or annotations, to which ignoreFields never applies.
func marks(tree map[string]any, field string) map[string]any {
	out := map[string]any{}
	for key, value := range object.Map(object.Map(tree["metadata"])[field]) {
		if strings.HasPrefix(key, markPrefix) || key == v1alpha1.AnnotationDeletionPolicyCompat || key == addonv1alpha1.AnnotationApplied {
			out[key] = value
		}
	}
	return out
}

// exceptMarks wraps a function that copies fields to dst, so that it leaves zae's marks as they are.
func exceptMarks(copyFields func(dst, src map[string]any)) func(dst, src map[string]any) {
	return func(dst, src map[string]any) {
		saved := map[string]map[string]any{"labels": marks(dst, "labels"), "annotations": marks(dst, "annotations")}
		copyFields(dst, src)
		for field, before := range saved {
			entries := object.Child(dst, "metadata", field)
			for key := range marks(dst, field) {
				delete(entries, key)
			}
			maps.Copy(entries, before)
		}
	}
}
