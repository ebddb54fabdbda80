package object

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
)

// The annotations by which Helm recognizes the objects of a release.
const (
	HelmReleaseName      = "meta.helm.sh/release-name"
	HelmReleaseNamespace = "meta.helm.sh/release-namespace"
)

// fluxRelease labels the objects of a release that Flux keeps reconciling.
const fluxRelease = "helm.toolkit.fluxcd.io/name"

// Origin is where an ownerless object comes from. The zero value means that the object cannot be adopted.
type Origin struct {
	Kept        bool   // it is data that a removed addon of the same name kept
	Restored    bool   // it has the addon's labels, as after a restore from a backup
	HelmRelease string // the release that installed it
	HelmHook    bool   // it is a hook of an unknown release
}

// OriginOf returns the origin under which the owner could adopt an object.
func (o Owner) OriginOf(id manifest.ID, m metav1.Object) Origin {
	labels := m.GetLabels()
	annotations := m.GetAnnotations()
	addon := labels[v1alpha1.LabelAddon]
	hasOwner := len(m.GetOwnerReferences()) > 0 || o.Controls(id, m)
	managedElsewhere := labels[fluxRelease] != "" || (addon != "" && addon != o.Name)
	if hasOwner || managedElsewhere || m.GetDeletionTimestamp() != nil {
		return Origin{}
	}
	switch {
	case addon != "" && labels[v1alpha1.LabelManagedBy] == v1alpha1.ManagedBy:
		kept := id.IsDataKind() && annotations[v1alpha1.AnnotationOwner] == v1alpha1.OwnerKept
		return Origin{Kept: kept, Restored: !kept}
	case labels[v1alpha1.LabelManagedBy] == "Helm" && annotations[HelmReleaseNamespace] == o.Namespace:
		return Origin{HelmRelease: annotations[HelmReleaseName]}
	case annotations[manifest.AnnotationHook] != "" && slices.Contains(o.Hooks, id):
		return Origin{HelmRelease: o.Adopt.HelmRelease}
	case annotations[manifest.AnnotationHook] != "":
		return Origin{HelmHook: true}
	}
	return Origin{}
}

// KeptBy returns the addon that would take an object back as its kept data, or "".
func KeptBy(id manifest.ID, m metav1.Object) string {
	addon := Owner{Name: m.GetLabels()[v1alpha1.LabelAddon]}
	if !addon.OriginOf(id, m).Kept {
		return ""
	}
	return addon.Name
}

// Adopts reports whether an object is the owner's kept data, or has the origin that the user asked to adopt.
func (o Owner) Adopts(id manifest.ID, m metav1.Object) bool {
	origin := o.OriginOf(id, m)
	return origin.Kept || (origin != Origin{} && origin == o.Adopt)
}
