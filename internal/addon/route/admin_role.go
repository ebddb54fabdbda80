package route

import (
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
)

const (
	// AdminPlaceholder stands for the installation's admin role among the roles that a chart suggests.
	AdminPlaceholder = "zaentrum-admin"
	// AnnotationAdminRole passes the name of that role to a preview, because only the API server knows it.
	AnnotationAdminRole = "zaentrum.io/admin-role"
)

// ResolveAdminRole replaces AdminPlaceholder in a route, which may be nil.
func ResolveAdminRole(r *v1alpha1.Route, adminRole string) {
	if r == nil || adminRole == "" {
		return
	}
	if i := slices.Index(r.Roles, AdminPlaceholder); i >= 0 {
		r.Roles[i] = adminRole
	}
}
