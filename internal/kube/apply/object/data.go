package object

import (
	"maps"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
)

// Argo CD's label tracking claims every object that has no owner reference and whose app.kubernetes.io/instance label
// names an Application. These options stop it from deleting such data, or reporting it as out of sync.
var argoOptions = map[string][]string{
	"argocd.argoproj.io/sync-options":    {"Prune=false", "Delete=false"},
	"argocd.argoproj.io/compare-options": {"IgnoreExtraneous"},
}

// DataMarks returns the annotations that replace the owner reference of a data object. current returns the value of
// one of the object's annotations, so that its other Argo CD options are preserved.
func DataMarks(owner string, current func(key string) string) map[string]string {
	marks := map[string]string{v1alpha1.AnnotationOwner: owner}
	for key, ours := range argoOptions {
		marks[key] = mergeOptions(current(key), ours)
	}
	return marks
}

// IsDataMark reports whether an annotation is one that DataMarks added, and not one that the chart rendered.
func IsDataMark(key string, value any) bool {
	ours, ok := argoOptions[key]
	return key == v1alpha1.AnnotationOwner || (ok && value == strings.Join(ours, ","))
}

// mergeOptions appends ours to a comma-separated list of NAME[=VALUE], replacing options of the same name.
func mergeOptions(list string, ours []string) string {
	name := func(option string) string {
		before, _, _ := strings.Cut(option, "=")
		return before
	}
	var merged []string
	for option := range strings.SplitSeq(list, ",") {
		option = strings.TrimSpace(option)
		if option != "" && !slices.ContainsFunc(ours, func(o string) bool { return name(o) == name(option) }) {
			merged = append(merged, option)
		}
	}
	return strings.Join(append(merged, ours...), ",")
}

// MarkData sets the annotations of DataMarks on a live object. owner is a Mark, or v1alpha1.OwnerKept.
func MarkData(m metav1.Object, owner string) {
	annotations := m.GetAnnotations()
	if annotations == nil {
		annotations = map[string]string{}
	}
	maps.Copy(annotations, DataMarks(owner, func(key string) string { return annotations[key] }))
	if owner == v1alpha1.OwnerKept {
		annotations[v1alpha1.AnnotationKept] = "true"
	}
	m.SetAnnotations(annotations)
}

// WasKept reports whether the object is data that a removed addon kept, and no healthy revision has used it since.
func WasKept(id manifest.ID, m metav1.Object) bool {
	return id.IsDataKind() && m.GetAnnotations()[v1alpha1.AnnotationKept] == "true"
}
