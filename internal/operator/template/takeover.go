package template

import (
	"context"
	"slices"
	"sync"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/apply/ignore"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// takeover is the successor's side of a handover. It extends an instance's ownership to the objects that a relative still
// owns but no longer renders.
type takeover struct {
	template.Ownership
	instance  *templatesv1.TemplateInstance
	ignored   ignore.Fields
	view      func() (instanceView, error) // the same throughout the pass
	managers  *sync.Map                    // manifest.ID to string
	namespace func(name string) (*corev1.Namespace, error)
}

func newTakeover(ctx context.Context, instance *templatesv1.TemplateInstance, ignored ignore.Fields, instances instanceCache, namespaces *namespaceReader) takeover {
	familyOf := func(root string) string { return template.FamilyOf(root, instances.get(ctx, root)) }
	inFamily := func(root string) bool { return familyOf(root) == familyOf(instances.lineage(ctx, instance)[0]) }
	return takeover{
		InFamily:  inFamily,
		instance:  instance,
		ignored:   ignored,
		managers:  new(sync.Map),
		namespace: func(name string) (*corev1.Namespace, error) { return namespaces.get(ctx, name) },
		view: sync.OnceValues(func() (instanceView, error) {
			instances.results.subscribe(instance.Key())
			view, _, err := instances.snapshotView(ctx)
			return view, err
		}),
	}
}

func (t takeover) Adopts(owner apply.Owner, m metav1.Object) bool {
	if t.Ownership.Adopts(owner, m) {
		return true
	}
	tree, err := runtime.DefaultUnstructuredConverter.ToUnstructured(m)
	if err != nil {
		return false
	}
	o := manifest.Object{Tree: tree}
	id := o.QualifiedID()
	manager := template.ManagerOf(id, m)
	t.managers.Store(id, manager)
	mayKeepAccess := len(t.ignored) > 0 && template.GrantsAccess(o) // in an ignored field
	if o.IsData() || mayKeepAccess {
		return false
	}
	if t.claimOf(manager, id) != claimReleased {
		return false
	}
	return !template.HoldsKeys(o) || !t.awaitsNamespace(manager, id.Namespace)
}

// awaitsNamespace reports whether the former owner of a key, or the parent that drops it, must first orphan the key's
// Namespace. After the takeover, it would no longer see the key, and delete the Namespace with it.
func (t takeover) awaitsNamespace(formerKey, name string) bool {
	namespace, err := t.namespace(name)
	if err != nil { // without the permission, no instance can own a Namespace
		return !apierrors.IsForbidden(err)
	}
	if namespace.DeletionTimestamp != nil || template.HasDeletionPolicy(namespace) {
		return false
	}

	view, _ := t.view() // claimOf has loaded it, and found the former owner
	former := view.instance(formerKey)
	id := manifest.ID{APIVersion: namespaceKind.Version, Kind: namespaceKind.Kind, Name: name}
	manager := template.ManagerOf(id, namespace)
	seesKey := manager == formerKey || (manager == former.Parent() && former.Retired())
	return seesKey && t.claimOf(manager, id) != claimKept
}

// claim is an instance's interest in an object that it owns.
type claim int

const (
	claimKept      claim = iota // also for any instance outside the family
	claimUndecided              // it is about to render again, or to be retired
	claimReleased
)

func (t takeover) claimOf(ownerKey string, id manifest.ID) claim {
	if ownerKey == "" {
		return claimKept
	}

	view, err := t.view()
	if err != nil { // only on shutdown
		return claimKept
	}

	owner := view.instance(ownerKey)
	if owner == nil || view.familyOf(owner) != view.familyOf(t.instance) {
		return claimKept
	}
	if owner.Retired() || owner.DeletionTimestamp != nil {
		return claimReleased
	}

	result := view.resultOf(owner)
	id = id.Unversioned()
	if result.prunes && !slices.ContainsFunc(result.ids, func(other manifest.ID) bool { return other.Unversioned() == id }) {
		return claimReleased
	}
	if !view.isCurrent(owner) {
		return claimUndecided
	}

	parent := view.instance(owner.Parent())
	if parent == nil {
		return claimKept
	}

	wanted := view.resultOf(parent)
	dropped := wanted.prunes && !slices.ContainsFunc(wanted.ids, func(id manifest.ID) bool { return template.IsInstance(id) && id.Key() == ownerKey })
	if dropped || wanted.writesChildren() || view.awaitsChild(wanted, ownerKey) {
		return claimUndecided
	}
	return claimKept
}

// managerOf returns the key of the instance that managed a foreign object when the applier read it, or "".
func (t takeover) managerOf(id manifest.ID) string {
	manager, _ := t.managers.Load(id)
	key, _ := manager.(string)
	return key
}
