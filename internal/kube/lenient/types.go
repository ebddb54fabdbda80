// Package lenient reads addons and platforms so that one malformed resource, such as one stored under a different CRD
// schema, does not fail the list or watch of the others. It reports what it cannot decode in SpecError and StatusError.
package lenient

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"

	"zaentrum.io/zae/api/v1alpha1"
)

// These types add lenient decoders to the public types, which must keep returning errors to other programs.
type (
	addon        v1alpha1.ZaentrumAddon
	addonList    v1alpha1.ZaentrumAddonList
	platform     v1alpha1.Zaentrum
	platformList v1alpha1.ZaentrumList
)

func (a *addon) DeepCopyObject() runtime.Object {
	return wrap((*v1alpha1.ZaentrumAddon)(a).DeepCopy())
}

func (l *addonList) DeepCopyObject() runtime.Object {
	return wrap((*v1alpha1.ZaentrumAddonList)(l).DeepCopy())
}

func (z *platform) DeepCopyObject() runtime.Object {
	return wrap((*v1alpha1.Zaentrum)(z).DeepCopy())
}

func (l *platformList) DeepCopyObject() runtime.Object {
	return wrap((*v1alpha1.ZaentrumList)(l).DeepCopy())
}

func scheme() *runtime.Scheme {
	s, kind := runtime.NewScheme(), v1alpha1.GroupVersion.WithKind
	s.AddKnownTypeWithName(kind(v1alpha1.KindZaentrumAddon), &addon{})
	s.AddKnownTypeWithName(kind(v1alpha1.KindZaentrumAddon+"List"), &addonList{})
	s.AddKnownTypeWithName(kind(v1alpha1.KindZaentrum), &platform{})
	s.AddKnownTypeWithName(kind(v1alpha1.KindZaentrum+"List"), &platformList{})
	metav1.AddToGroupVersion(s, v1alpha1.GroupVersion)
	return s
}

// wrap converts the pointer o to its lenient type without copying the object. It returns nil if there is no such type.
func wrap(o runtime.Object) runtime.Object {
	switch o := o.(type) {
	case *v1alpha1.ZaentrumAddon:
		return (*addon)(o)
	case *v1alpha1.ZaentrumAddonList:
		return (*addonList)(o)
	case *v1alpha1.Zaentrum:
		return (*platform)(o)
	case *v1alpha1.ZaentrumList:
		return (*platformList)(o)
	}
	return nil
}

func unwrapEvent(e watch.Event) (watch.Event, bool) {
	switch o := e.Object.(type) {
	case *addon:
		e.Object = (*v1alpha1.ZaentrumAddon)(o)
	case *platform:
		e.Object = (*v1alpha1.Zaentrum)(o)
	}
	return e, true
}
