package template

import templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"

// FromAnotherInstance reports whether the live Secret with these annotations may hold the keys of another instance than
// the one with this key.
func FromAnotherInstance(key string, annotations map[string]string) bool {
	return FormerOwner(key, annotations) != ""
}

// FormerOwner returns the value of AnnotationInherited for a live Secret that the instance with this key manages or
// takes over. It is "" if the Secret has had no other owner.
func FormerOwner(key string, annotations map[string]string) string {
	first := annotations[templatesv1.AnnotationInherited]
	owner := annotations[templatesv1.AnnotationOwner]
	if owner != key && (first == "" || first == key) { // a Secret that comes back is still known to its last owner
		return owner
	}
	return first
}

// AnnotationRenamed is "true" on an inherited Secret whose former owners had the same Tenancy as its instance.
const AnnotationRenamed = "templates.zaentrum.io/renamed"

// HasOneTenancy returns the value of AnnotationRenamed for a live Secret that an instance manages or takes over.
func HasOneTenancy(instance *templatesv1.TemplateInstance, annotations map[string]string) bool {
	soFar := annotations[templatesv1.AnnotationInherited] == "" || annotations[AnnotationRenamed] != ""
	if annotations[templatesv1.AnnotationOwner] == instance.Key() {
		return soFar
	}
	former := Tenancy(annotations[AnnotationTenancy])
	return soFar && former != "" && former == TenancyOf(instance)
}
