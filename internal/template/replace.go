package template

import (
	"slices"
	"strings"

	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/fieldset"
	"zaentrum.io/zae/internal/kube/manifest"
)

// FieldManager is the field manager of the objects that the controller applies.
const FieldManager = v1alpha1.TemplateFieldManager

// Replaceable reports whether an object may be deleted and recreated to change an immutable field, which is the case if
// that loses nothing. zae cannot know what a custom resource holds, so it needs the deletion policy Delete.
func Replaceable(want, live manifest.Object, ignoreFields []string) bool {
	id := want.ID()
	if id.GVK().Group == rbacv1.GroupName { // failing instead would leave the previous access in place
		return true
	}
	for _, o := range []manifest.Object{want, live} {
		if orphaned, err := Orphaned(o.Unstructured().GetAnnotations()); orphaned || err != nil {
			return false
		}
	}
	switch {
	case live.IsData(), want.IsData(), HoldsKeys(live), HoldsKeys(want):
		return false
	case id.GVK() == secretKind, id.GVK() == configMapKind:
		return !ignoresKeys(ignoreFields) && !slices.ContainsFunc(live.Unstructured().GetManagedFields(), otherManagerOfKeys)
	case clientgoscheme.Scheme.Recognizes(id.GVK()):
		return true
	default:
		return HasDeletionPolicy(want.Unstructured())
	}
}

func ignoresKeys(ignoreFields []string) bool {
	return slices.ContainsFunc(ignoreFields, func(path string) bool { return within(path, "data", "binaryData") })
}

// otherManagerOfKeys reports whether an entry shows that another client has set keys of a Secret or ConfigMap. An
// unreadable entry counts as well, because recreating the object could lose those keys.
func otherManagerOfKeys(entry metav1.ManagedFieldsEntry) bool {
	if entry.Manager == FieldManager || entry.FieldsV1 == nil {
		return false
	}
	fields := fieldset.Of(entry)
	_, readable := fields.Set()
	return !readable || fields.Owns("data") || fields.Owns("binaryData")
}

// immutableFields lists the common immutable fields by kind and group, so that a replacement can be predicted without a
// dry run.
var immutableFields = map[string][]string{
	"RoleBinding.rbac.authorization.k8s.io":        {"roleRef"},
	"ClusterRoleBinding.rbac.authorization.k8s.io": {"roleRef"},
	"Secret":                          {"type"},
	"PersistentVolumeClaim":           {"spec.accessModes", "spec.volumeMode"},
	"ResourceQuota":                   {"spec.scopes"},
	"Deployment.apps":                 {"spec.selector"},
	"DaemonSet.apps":                  {"spec.selector"},
	"StatefulSet.apps":                {"spec.selector", "spec.serviceName", "spec.volumeClaimTemplates"},
	"Job.batch":                       {"spec.selector", "spec.template"},
	"StorageClass.storage.k8s.io":     {"provisioner", "parameters", "reclaimPolicy", "volumeBindingMode"},
	"PriorityClass.scheduling.k8s.io": {"value"},
}

// ImmutableChanges returns the changed fields of a live object that are known to be immutable.
func ImmutableChanges(live manifest.Object, changed []string) []string {
	kind := live.ID().GVK()
	immutable := immutableFields[kind.GroupKind().String()]
	if (kind == secretKind || kind == configMapKind) && live.Tree["immutable"] == true {
		immutable = slices.Concat(immutable, []string{"data", "binaryData"})
	}
	return slices.DeleteFunc(slices.Clone(changed), func(path string) bool { return !within(path, immutable...) })
}

// within reports whether path is one of the fields or beneath one.
func within(path string, fields ...string) bool {
	return slices.ContainsFunc(fields, func(field string) bool {
		return path == field || strings.HasPrefix(path, field+".") || strings.HasPrefix(path, field+"[")
	})
}
