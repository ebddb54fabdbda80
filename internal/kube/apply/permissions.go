package apply

import (
	"cmp"
	"errors"
	"fmt"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"zaentrum.io/zae/internal/base/lazy"
)

// Permission is an RBAC permission.
type Permission struct {
	Verb string
	// Resource is in kubectl's form, such as deployments.apps or zaentrumaddons.zaentrum.io/status.
	Resource string
	// Namespace is AllNamespaces for cluster scope, and empty if unknown.
	Namespace string
}

// AllNamespaces is the namespace of a cluster-wide permission.
const AllNamespaces = "*"

// String returns, for example, "patch deployments.apps in namespace zaentrum".
func (r Permission) String() string {
	switch r.Namespace {
	case "":
		return r.Verb + " " + r.Resource
	case AllNamespaces:
		return fmt.Sprintf("%s %s in all namespaces", r.Verb, r.Resource)
	default:
		return fmt.Sprintf("%s %s in namespace %s", r.Verb, r.Resource, r.Namespace)
	}
}

// rbacDenial matches the API server's authorization error. It is anchored so that an admission plugin quoting its input
// cannot match.
var rbacDenial = lazy.Regexp(`^[a-z0-9.-]+(?: "[^"]*")? is forbidden: User "(?:[^"\\]|\\.)*" ` +
	`cannot ([a-z]+) resource "([a-z0-9.-]+(?:/[a-z]+)?)" in API group "([a-z0-9.-]*)"` +
	`(?: in the namespace "([a-z0-9-]+)"| at the cluster scope)`)

// Errors of the OwnerReferencesPermissionEnforcement admission plugin, which requires extra permissions.
const (
	noDelete     = "cannot set an ownerRef on a resource you can't delete"
	noFinalizers = "cannot set blockOwnerDeletion if an ownerReference refers to a resource you can't set finalizers on"
)

// OwnerFinalizers is a placeholder for Permission.Resource. It stands for the finalizers subresource of the resource
// that owns the written object.
const OwnerFinalizers = "the owner's finalizers"

// MissingPermission returns the permission whose absence caused err. It returns false for other errors, including admission and
// quota rejections.
func MissingPermission(err error) (Permission, bool) {
	var status apierrors.APIStatus
	if !errors.As(err, &status) || !apierrors.IsForbidden(err) {
		return Permission{}, false
	}
	s := status.Status()
	if m := rbacDenial().FindStringSubmatch(s.Message); m != nil {
		return Permission{Verb: m[1], Resource: ResourceName(m[3], m[2]), Namespace: cmp.Or(m[4], AllNamespaces)}, true
	}
	switch {
	case strings.Contains(s.Message, noDelete) && s.Details != nil:
		return Permission{Verb: "delete", Resource: ResourceName(s.Details.Group, s.Details.Kind)}, true
	case strings.Contains(s.Message, noFinalizers):
		return Permission{Verb: "update", Resource: OwnerFinalizers}, true
	}
	return Permission{}, false
}

func denied(err error) bool {
	_, ok := MissingPermission(err)
	return ok
}

// ResourceName formats a group and resource[/subresource] as kubectl does.
func ResourceName(group, name string) string {
	if group == "" {
		return name
	}
	name, sub, ok := strings.Cut(name, "/")
	name += "." + group
	if ok {
		name += "/" + sub
	}
	return name
}
