package template

import (
	"cmp"
	"reflect"
	"slices"
	"strings"

	rbacv1 "k8s.io/api/rbac/v1"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
)

// Some grants cannot be deleted to end their access. They are updated instead, in a way that the next apply undoes.

// IsProject reports whether an object is an Argo CD AppProject.
func IsProject(o manifest.Object) bool { return object.Is(o, "argoproj.io", "AppProject") }

// IsTenantProject reports whether an object is a project that is marked as a grant, or whose instance is.
func IsTenantProject(instance *templatesv1.TemplateInstance, o manifest.Object) bool {
	return IsProject(o) && (GrantsAccess(o) || IsGrantInstance(instance))
}

// WithoutMembers returns a copy of a project whose roles have no members or policies. The roles stay for their tokens,
// which cannot be restored, and which can do nothing without policies. The destinations stay, so that Applications sync.
func WithoutMembers(project manifest.Object) manifest.Object {
	stripped := project.Clone()
	narrowRoles(object.Map(stripped.Tree["spec"]), nil)
	return stripped
}

// NarrowProject returns a copy of a live project with only the destinations, members and policies that want has too.
func NarrowProject(live, want manifest.Object) manifest.Object {
	narrowed := live.Clone()
	spec := object.Map(narrowed.Tree["spec"])
	wanted := object.Map(want.Tree["spec"])
	intersect(spec, wanted, "destinations")
	narrowRoles(spec, object.Items(wanted["roles"]))
	return narrowed
}

// Destinations returns those of a project.
func Destinations(project manifest.Object) []map[string]any {
	return object.Items(object.Map(project.Tree["spec"])["destinations"])
}

// WithoutDestinations returns a copy of a project without the destinations that another project has.
func WithoutDestinations(project, other manifest.Object) manifest.Object {
	narrowed := project.Clone()
	removeItems(object.Map(narrowed.Tree["spec"]), "destinations", func(item any) bool {
		return hasItem(object.Map(other.Tree["spec"]), "destinations", item)
	})
	return narrowed
}

func narrowRoles(spec map[string]any, wanted []map[string]any) {
	for _, role := range object.Items(spec["roles"]) {
		var want map[string]any
		if i := slices.IndexFunc(wanted, func(other map[string]any) bool { return other["name"] == role["name"] }); i >= 0 {
			want = wanted[i]
		}
		intersect(role, want, "groups")
		intersect(role, want, "policies")
	}
}

// intersect removes the items of a list that the same field of want lacks.
func intersect(have, want map[string]any, field string) {
	removeItems(have, field, func(item any) bool { return !hasItem(want, field, item) })
}

func removeItems(parent map[string]any, field string, matches func(any) bool) {
	items, _ := parent[field].([]any)
	if kept := slices.DeleteFunc(slices.Clone(items), matches); len(kept) < len(items) {
		parent[field] = kept
	}
}

func hasItem(parent map[string]any, field string, item any) bool {
	items, _ := parent[field].([]any)
	return slices.ContainsFunc(items, func(other any) bool { return reflect.DeepEqual(item, other) })
}

// SubjectsIn returns the subjects of a binding that stand for the ServiceAccounts of the namespaces. It returns none for any
// other object.
func SubjectsIn(binding manifest.Object, namespaces ...string) (subjects []any) {
	if !IsBinding(binding.ID()) {
		return nil
	}
	for _, subject := range Subjects(binding) {
		namespace := namespaceOfSubject(subject, binding.QualifiedID().Namespace)
		if namespace != "" && slices.Contains(namespaces, namespace) {
			subjects = append(subjects, subject)
		}
	}
	return subjects
}

// namespaceOfSubject returns the namespace of a ServiceAccount, of its username, or of the group of a namespace's accounts.
func namespaceOfSubject(subject map[string]any, bindingNamespace string) string {
	if subject["kind"] == rbacv1.ServiceAccountKind {
		namespace, _ := subject["namespace"].(string)
		return cmp.Or(namespace, bindingNamespace)
	}

	name, _ := subject["name"].(string)
	for _, prefix := range []string{"system:serviceaccount:", "system:serviceaccounts:"} {
		if rest, found := strings.CutPrefix(name, prefix); found {
			namespace, _, _ := strings.Cut(rest, ":")
			return namespace
		}
	}
	return ""
}
