package v1alpha1

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
)

// The names of the tools that zae recognizes by a label or an annotation.
const (
	Flux     = "Flux"
	ArgoCD   = "Argo CD"
	Fleet    = "Fleet"
	Kapp     = "kapp"
	Helm     = "Helm"
	Kubectl  = "kubectl"
	ApplySet = "an ApplySet"
)

// TemplateFieldManager is the field manager of the objects that the templates controller applies.
const TemplateFieldManager = "zae-templates"

// nonPruningManagers are the field managers of kubectl and zae that can apply a spec. They delete a resource only on
// request. The names are exact, because a pipeline may have chosen one with the same prefix.
var nonPruningManagers = []string{
	"kubectl", "kubectl-client-side-apply", "kubectl-last-applied",
	"zae", "zae-services", "portal-api", FieldManager, RestoreFieldManager, TemplateFieldManager,
}

// Manager is whatever applies a resource from a manifest.
// +kubebuilder:object:generate=false
type Manager struct {
	// Name is a tool or a field manager. It is empty if nothing applies the resource.
	Name string
	// Prunes is true if the manager may delete the resource because a file or a value is merely missing.
	Prunes bool
}

// ManagerOf returns the manager of an addon, a service or a template instance. A field manager can be the only mark, so a
// cache must keep the ManagerEntries.
func ManagerOf(o metav1.Object) Manager {
	if tool := gitOpsTool(o); tool != "" {
		return Manager{Name: tool, Prunes: true}
	}

	var applier, pruner string
	appliers := specAppliers(o)
	for _, name := range appliers {
		applier = cmp.Or(applier, name)
		if !slices.Contains(nonPruningManagers, name) {
			pruner = cmp.Or(pruner, name)
		}
	}
	if o.GetAnnotations()[corev1.LastAppliedConfigAnnotation] != "" {
		applier = cmp.Or(applier, Kubectl)
	}

	pruner = cmp.Or(markingTool(o), pruner)
	if o.GetLabels()["applyset.kubernetes.io/part-of"] != "" {
		pruner = cmp.Or(pruner, applier, ApplySet)
	}

	// A template can copy any mark to the objects that it creates, and has its own rules for their data.
	followsTemplate := slices.Contains(appliers, TemplateFieldManager) && createdByTemplate(o)
	return Manager{Name: cmp.Or(pruner, applier), Prunes: pruner != "" && !followsTemplate}
}

// ManagerEntries reduces the managed fields of o to what ManagerOf reads. The API server ignores the result in a write,
// because it has no apiVersion.
func ManagerEntries(o metav1.Object) (entries []metav1.ManagedFieldsEntry) {
	for _, entry := range o.GetManagedFields() {
		switch {
		case AppliesSpec(entry):
			entries = append(entries, metav1.ManagedFieldsEntry{
				Manager:   entry.Manager,
				Operation: entry.Operation,
				FieldsV1:  metav1.NewFieldsV1(`{"f:spec":{}}`),
			})
		case IsGitOpsManager(entry):
			entries = append(entries, metav1.ManagedFieldsEntry{Manager: entry.Manager})
		}
	}
	return entries
}

// AppliesSpec reports whether an entry is a server-side apply of the spec.
func AppliesSpec(entry metav1.ManagedFieldsEntry) bool {
	if entry.Operation != metav1.ManagedFieldsOperationApply || entry.FieldsV1 == nil {
		return false
	}
	var fields struct {
		Spec *struct{} `json:"f:spec"`
	}
	return json.Unmarshal(entry.FieldsV1.GetRawBytes(), &fields) == nil && fields.Spec != nil
}

func specAppliers(o metav1.Object) (managers []string) {
	for _, entry := range o.GetManagedFields() {
		if AppliesSpec(entry) {
			managers = append(managers, entry.Manager)
		}
	}
	return managers
}

// createdByTemplate reports whether a template instance owns o, and has not adopted it.
func createdByTemplate(o metav1.Object) bool {
	annotations := o.GetAnnotations()
	adopted := annotations[templatesv1.AnnotationAdopted] != "" || annotations[templatesv1.AnnotationAdopt] != ""
	return o.GetLabels()[templatesv1.LabelOwner] != "" && !adopted
}

// markingTool returns the tool whose label or annotation o has, or "". Helm comes last, because others deploy through it.
func markingTool(o metav1.Object) string {
	labels := o.GetLabels()
	switch {
	case labels["resourceset.fluxcd.controlplane.io/name"] != "":
		return Flux
	case labels["objectset.rio.cattle.io/hash"] != "":
		return Fleet
	case labels["kapp.k14s.io/app"] != "":
		return Kapp
	case o.GetAnnotations()["meta.helm.sh/release-name"] != "":
		return Helm
	}
	return ""
}

// gitOpsTool returns Flux, ArgoCD or "". With Argo CD's tracking by the label app.kubernetes.io/instance, the field manager
// is the only mark.
func gitOpsTool(o metav1.Object) string {
	tool := GitOpsTracker(o)
	for _, entry := range o.GetManagedFields() {
		tool = cmp.Or(tool, toolOfManager(entry.Manager))
	}
	return tool
}

// GitOpsTracker returns Flux or ArgoCD if o has that tool's tracking label or annotation, or "". Unlike a field manager, a
// user can remove those to take an object over.
func GitOpsTracker(o metav1.Object) string {
	labels := o.GetLabels()
	switch {
	case labels["kustomize.toolkit.fluxcd.io/name"] != "", labels["helm.toolkit.fluxcd.io/name"] != "":
		return Flux
	case o.GetAnnotations()["argocd.argoproj.io/tracking-id"] != "", labels["argocd.argoproj.io/instance"] != "":
		return ArgoCD
	}
	return ""
}

// IsGitOpsManager reports whether Flux or Argo CD wrote the fields of an entry.
func IsGitOpsManager(entry metav1.ManagedFieldsEntry) bool { return toolOfManager(entry.Manager) != "" }

func toolOfManager(manager string) string {
	switch {
	case manager == "kustomize-controller":
		return Flux
	case strings.HasPrefix(manager, "argocd-"):
		return ArgoCD
	}
	return ""
}
