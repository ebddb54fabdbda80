package template

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

var (
	secretKind    = corev1.SchemeGroupVersion.WithKind("Secret")
	namespaceKind = corev1.SchemeGroupVersion.WithKind("Namespace")
	instanceKind  = templatesv1.GroupVersion.WithKind(templatesv1.KindTemplateInstance)
)

// inventory is the set of scopes in which an instance may own objects. It is stored in status.kinds and in the
// checkpoint. A scope that is not limited to owned objects holds partial objects.
type inventory = sets.Set[scope]

func inventoryOf(ids []manifest.ID) inventory {
	out := inventory{}
	for _, id := range ids {
		out.Insert(scopeOf(id))
	}
	return out
}

func scopeOf(id manifest.ID) scope {
	s := scope{kind: id.GVK(), owned: true}
	if s.kind == secretKind {
		s.namespace = id.Namespace
	}
	return s
}

func partialInventoryOf(objects manifest.Set) inventory {
	out := inventory{}
	for _, o := range objects {
		out.Insert(scope{kind: o.ID().GVK()})
	}
	return out
}

func partialScopes(scopes inventory) inventory {
	out := scopes.Clone()
	maps.DeleteFunc(out, func(s scope, _ sets.Empty) bool { return s.owned })
	return out
}

func ownedScopes(scopes inventory) inventory { return scopes.Difference(partialScopes(scopes)) }

func (p *pass) renderedScopes() inventory {
	return inventoryOf(p.ids).Union(partialInventoryOf(p.partial.desired))
}

func sorted(scopes inventory) []scope {
	return slices.SortedFunc(maps.Keys(scopes), func(a, b scope) int {
		if a.kind != b.kind {
			return cmp.Compare(a.kind.String(), b.kind.String())
		}
		return cmp.Or(cmp.Compare(strconv.FormatBool(a.owned), strconv.FormatBool(b.owned)), cmp.Compare(a.namespace, b.namespace))
	})
}

func statusKinds(scopes inventory) (kinds []templatesv1.RenderedKind) {
	var previous scope
	for _, s := range sorted(scopes) {
		if s.kind != previous.kind || s.owned != previous.owned {
			kinds = append(kinds, templatesv1.RenderedKind{APIVersion: s.kind.GroupVersion().String(), Kind: s.kind.Kind, Partial: !s.owned})
			previous = s
		}
		if last := &kinds[len(kinds)-1]; s.namespace != "" {
			last.Namespaces = append(last.Namespaces, s.namespace)
		}
	}
	return kinds
}

// storeInventory saves the checkpoint now, and sets the status for the next write.
func (p *pass) storeInventory(ctx context.Context, scopes inventory) error {
	p.status.Kinds = statusKinds(scopes)
	return p.saveCheckpoint(ctx, scopes)
}

func (p *pass) recorded() (inventory, error) {
	return p.scopesOf(slices.Concat(p.status.Kinds, p.checkpoint.Kinds))
}

// scopesOf returns the inventory of stored kinds. A version that is no longer served is replaced by one that is.
func (p *pass) scopesOf(kinds []templatesv1.RenderedKind) (inventory, error) {
	out := inventory{}
	for _, k := range kinds {
		s := scope{kind: schema.FromAPIVersionAndKind(k.APIVersion, k.Kind), owned: !k.Partial}
		mapping, err := p.watches.mapping(s.kind.GroupKind(), s.kind.Version)
		if meta.IsNoMatchError(err) {
			mapping, err = p.watches.mapping(s.kind.GroupKind())
		}
		served := !meta.IsNoMatchError(err)
		if err != nil && served {
			return nil, apply.RequestError(err, "discover %s", k.Kind)
		}
		if served {
			s.kind = mapping.GroupVersionKind
		}
		if s.kind != secretKind {
			out.Insert(s)
		}
		for _, s.namespace = range k.Namespaces {
			out.Insert(s)
		}
	}
	return out, nil
}

// lister returns the instance's objects in one scope.
type lister func(context.Context, scope) ([]unstructured.Unstructured, error)

// listCached lists the instance's objects from the cache and subscribes to their changes. The objects are shared with
// the cache and must not be modified.
func (p *pass) listCached(ctx context.Context, s scope) ([]unstructured.Unstructured, error) {
	readsStatus := slices.ContainsFunc(p.template.Spec.Outputs, func(o templatesv1.Output) bool {
		return o.Kind == s.kind.Kind && !strings.HasPrefix(o.JSONPath, ".metadata.annotations.")
	})
	if s.kind == instanceKind {
		p.watchChildren(s)
	}
	return p.listOwned(ctx, s, p.instance, readsStatus)
}

// listOwned includes the objects of the owner's predecessors.
func (p *pass) listOwned(ctx context.Context, s scope, owner *templatesv1.TemplateInstance, watchStatus bool) (out []unstructured.Unstructured, _ error) {
	uid := string(owner.UID)
	key := owner.Key()
	affects := func(e *event) bool { return watchStatus || !e.statusOnly }
	if _, err := p.state.subscriber.subscribe(topic{s, key}, affects); err != nil {
		return nil, err
	}
	store, err := p.state.subscriber.readTopic(ctx, topic{s, uid}, affects)
	if err != nil {
		return nil, err
	}
	// An object that is relabeled between the two reads is in both.
	inherited := sets.New[types.UID]()
	for _, u := range store.ByIndex(indexLabel, templatesv1.AnnotationOwner+"="+key) {
		if ownerUID(u) != uid {
			inherited.Insert(u.GetUID())
			out = append(out, *u)
		}
	}
	for _, u := range store.ByIndex(indexLabel, templatesv1.LabelOwner+"="+uid) {
		if !inherited.Has(u.GetUID()) {
			out = append(out, *u)
		}
	}
	return out, nil
}

// liveSelector selects the objects of the instance and its predecessors, whose UIDs only the cache can find.
func (p *pass) liveSelector(ctx context.Context, s scope) (string, error) {
	if !s.owned {
		return p.fieldOwner().Key(), nil
	}
	cached, err := p.listOwned(ctx, s, p.instance, false)
	if _, loading := errors.AsType[loadingError](err); loading {
		return "", err
	}
	if err != nil { // list the objects of all instances; the applier ignores those of others
		return templatesv1.LabelOwner, nil //nolint:nilerr // the list reports a lasting error
	}
	uids := sets.New(string(p.instance.UID))
	for i := range cached {
		uids.Insert(ownerUID(&cached[i]))
	}
	return templatesv1.LabelOwner + " in (" + strings.Join(sets.List(uids), ",") + ")", nil
}

func (p *pass) listLive(ctx context.Context, s scope) ([]unstructured.Unstructured, error) {
	mapping, err := p.watches.mapping(s.kind.GroupKind(), s.kind.Version)
	if err != nil {
		return nil, err
	}
	selector, err := p.liveSelector(ctx, s)
	if err != nil {
		return nil, err
	}
	list, err := p.watches.client.Resource(mapping.Resource).Namespace(s.namespace).List(ctx, metav1.ListOptions{LabelSelector: selector})
	if err != nil {
		return nil, p.watches.listError(s.kind, err)
	}
	return list.Items, nil
}

// namespaceDeleted reports whether a namespace is known to be terminating or gone.
func (r *reconciler) namespaceDeleted(ctx context.Context, name string) bool {
	var namespace corev1.Namespace
	if err := r.live.Get(ctx, client.ObjectKey{Name: name}, &namespace); err != nil {
		return apierrors.IsNotFound(err)
	}
	return namespace.DeletionTimestamp != nil
}

// deletedWithNamespace reports whether a list failed because the RoleBinding was deleted with the scope's namespace. The
// objects are then deleted with it too.
func (p *pass) deletedWithNamespace(ctx context.Context, s scope, err error) bool {
	return apierrors.IsForbidden(err) && s.namespace != "" && p.namespaceDeleted(ctx, s.namespace)
}

// snapshot is the applier's cache: the objects of one instance, by kind.
type snapshot map[schema.GroupVersionKind][]unstructured.Unstructured

func (s snapshot) List(_ context.Context, list client.ObjectList, _ ...client.ListOption) error {
	kind := list.GetObjectKind().GroupVersionKind()
	kind.Kind = strings.TrimSuffix(kind.Kind, "List")
	list.(*unstructured.UnstructuredList).Items = s[kind]
	return nil
}

// observeRendered loads the objects in the recorded and the rendered scopes from the caches, and returns those scopes.
func (p *pass) observeRendered(ctx context.Context, recorded inventory) (inventory, error) {
	scopes := recorded.Union(p.renderedScopes())
	p.state.subscriber.prefetch(scopes.UnsortedList()...)
	if err := p.observe(ctx, scopes, p.listCached); err != nil {
		return nil, err
	}
	// Nothing is written to a scope that cannot be listed, and recording it would block the teardown.
	unreadable := inventoryOf(slices.Collect(maps.Keys(p.failures)))
	return scopes.Difference(unreadable.Difference(recorded)), p.observePartial(ctx, scopes)
}

// observe loads the objects that the instance owns into p.observed. A kind that is not served has none.
func (p *pass) observe(ctx context.Context, scopes inventory, list lister) (err error) {
	objects := snapshot{}
	for _, s := range sorted(ownedScopes(scopes)) {
		items, err := list(ctx, s)
		switch {
		case meta.IsNoMatchError(err):
			p.unwatched = true
		case err != nil && !p.deletedWithNamespace(ctx, s, err) && !p.isolateScope(s, err):
			return err
		}
		objects[s.kind] = append(objects[s.kind], items...)
	}
	p.cluster.Cache = objects
	p.cluster.Kinds = slices.Collect(maps.Keys(objects))
	p.observed, err = p.cluster.Observe(ctx, p.owner, nil)
	return err
}

// observeListable is like observe, but skips the scopes that cannot be listed, and returns the first such error as listErr.
func (p *pass) observeListable(ctx context.Context, scopes inventory, list lister) (listErr, err error) {
	err = p.observe(ctx, scopes, func(ctx context.Context, s scope) ([]unstructured.Unstructured, error) {
		items, err := list(ctx, s)
		failed := err != nil && !meta.IsNoMatchError(err) && !p.deletedWithNamespace(ctx, s, err)
		if failed && listErr == nil {
			listErr = err
		}
		return items, nil
	})
	p.unlisted = listErr != nil
	return listErr, err
}

// shrinkInventory forgets the scopes that are no longer rendered, once the API server confirms that they are empty.
func (p *pass) shrinkInventory(ctx context.Context, scopes inventory) error {
	if unused := scopes.Difference(p.renderedScopes()); len(unused) > 0 {
		if err := p.observe(ctx, unused, p.listLive); err != nil {
			return err
		}
		partial, err := p.listPartial(ctx, unused)
		if err != nil {
			return err
		}
		scopes = scopes.Difference(unused).Union(inventoryOf(template.QualifiedIDs(p.obsolete()))).Union(partialInventoryOf(partial))
		p.status.Kinds = statusKinds(scopes)
	}
	return p.rememberApplied(ctx, scopes)
}
