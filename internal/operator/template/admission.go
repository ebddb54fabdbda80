package template

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"

	admissionv1 "k8s.io/api/admission/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/apply/ignore"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// admit allows or denies an update or delete of an object managed with sync: strict. The webhook's match conditions
// exempt the controller itself.
func (r *reconciler) admit(ctx context.Context, req admission.Request) admission.Response {
	var before, after unstructured.Unstructured
	undecodable := errors.New("cannot decode the object")
	if err := before.UnmarshalJSON(req.OldObject.Raw); err != nil {
		return admission.Errored(http.StatusBadRequest, undecodable)
	}
	if req.Operation == admissionv1.Update {
		if err := after.UnmarshalJSON(req.Object.Raw); err != nil {
			return admission.Errored(http.StatusBadRequest, undecodable)
		}
	}
	problem := violation(&before, &after)
	if problem == "" {
		return admission.Allowed("")
	}
	if namespace := before.GetNamespace(); namespace != "" && namespaceDeleted(ctx, r.live, namespace) {
		return admission.Allowed("")
	}
	owner := before.GetAnnotations()[templatesv1.AnnotationOwner]
	if r.exempt(ctx, owner, &before, req.Operation) {
		return admission.Allowed("")
	}
	r.Telemetry.Denied()
	return admission.Denied(fmt.Sprintf("%s: the object is managed by TemplateInstance %s with sync: strict; change the instance or its Template instead", problem, owner))
}

// exempt reports whether an object's strict label is out of date, or deleting it is the only way to update it. A failed
// instance changes nothing, so without this it would lock its objects forever.
func (r *reconciler) exempt(ctx context.Context, owner string, o *unstructured.Unstructured, operation admissionv1.Operation) bool {
	var instance templatesv1.TemplateInstance
	if err := r.live.Get(ctx, parseKey(owner), &instance); err != nil {
		return apierrors.IsNotFound(err) // deleted without a teardown
	}
	id := manifest.Object{Tree: o.Object}.QualifiedID()
	if operation == admissionv1.Delete && needsDeletion(instance.Status, id) {
		return true
	}
	var tmpl templatesv1.Template
	return r.live.Get(ctx, instance.TemplateKey(), &tmpl) == nil && tmpl.Spec.Sync != templatesv1.SyncStrict
}

// needsDeletion includes a Secret whose random keys cannot be replaced in any other way.
func needsDeletion(status templatesv1.TemplateInstanceStatus, id manifest.ID) bool {
	return slices.Contains(status.NeedsDeletion, id.String()) || slices.ContainsFunc(status.Random, func(f templatesv1.RandomFields) bool {
		sameObject := f.Kind == id.Kind && f.Namespace == id.Namespace && f.Name == id.Name
		return sameObject && f.Recreate && len(f.Kept) > 0
	})
}

// violation describes why strict sync forbids a change, or returns "" if it is allowed. For a delete, after is empty.
// For an update, violation modifies after.
func violation(before, after *unstructured.Unstructured) string {
	annotations := before.GetAnnotations()
	if before.GetLabels()[template.LabelStrict] == "" || annotations[template.AnnotationObject] != (manifest.Object{Tree: before.Object}).QualifiedID().String() {
		return ""
	}

	terminating := before.GetDeletionTimestamp() != nil
	if after.Object == nil {
		if terminating {
			return ""
		}
		return "cannot delete"
	}

	if terminating { // allow finalizer removal; the API server already rejects additions
		after.SetFinalizers(before.GetFinalizers())
	}

	ignored, _ := ignore.Parse(strings.Split(annotations[annotationIgnore], "\n")) // if empty, nothing is ignored
	exceptMarks(ignored.Copy)(after.Object, before.Object)

	restoreEmptyLists(after.Object, before.Object)

	annotation := func(key string) string { return "metadata.annotations[" + key + "]" }
	changed := slices.DeleteFunc(apply.ChangedFields(before.Object, after.Object), func(path string) bool {
		return before.GroupVersionKind() == instanceKind && path == annotation(templatesv1.AnnotationApprovePrune)
	})
	if key := v1alpha1.AnnotationApplied; annotations[key] != after.GetAnnotations()[key] { // ChangedFields omits it
		changed = append(changed, annotation(key))
	}
	if len(changed) == 0 {
		return ""
	}

	return "cannot change " + fault.JoinFirst(changed)
}

// restoreEmptyLists adds the empty lists of before that after omits. Most Go clients drop them when they write an object.
func restoreEmptyLists(after, before map[string]any) {
	if after == nil {
		return
	}
	for key, value := range before {
		if list, ok := value.([]any); ok && len(list) == 0 && after[key] == nil {
			after[key] = list
		} else if fields, ok := value.(map[string]any); ok {
			restoreEmptyLists(object.Map(after[key]), fields)
		}
	}
}
