package template

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/manifest"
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
func (s *instanceStore) storeInventory(ctx context.Context, scopes inventory, objects ...manifest.Set) error {
	s.status.Kinds = statusKinds(scopes)
	return s.saveCheckpoint(ctx, scopes, objects...)
}

func (ob *observer) recorded() (inventory, error) {
	return ob.scopesOf(slices.Concat(ob.store.status.Kinds, ob.store.checkpoint.Kinds))
}

// scopesOf returns the inventory of stored kinds. A version that is no longer served is replaced by one that is.
func (ob *observer) scopesOf(kinds []templatesv1.RenderedKind) (inventory, error) {
	out := inventory{}
	for _, k := range kinds {
		s := scope{kind: schema.FromAPIVersionAndKind(k.APIVersion, k.Kind), owned: !k.Partial}
		mapping, err := ob.watches.mapping(s.kind.GroupKind(), s.kind.Version)
		if meta.IsNoMatchError(err) {
			mapping, err = ob.watches.mapping(s.kind.GroupKind())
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

// shrinkInventory forgets the scopes that are no longer rendered, once the API server confirms that they are empty.
func (p *pass) shrinkInventory(ctx context.Context, desired *render, scopes inventory) error {
	if unused := scopes.Difference(desired.scopes()); len(unused) > 0 {
		occupied, err := p.observer.findOccupied(ctx, desired, unused)
		if err != nil {
			return err
		}
		scopes = scopes.Difference(unused).Union(occupied)
		p.status.Kinds = statusKinds(scopes)
	}
	return p.store.rememberApplied(ctx, desired.template.Spec.Sync, scopes)
}
