package template

import (
	"context"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// planKeys collects what the controller would read about the keys of an instance, and decides as it does. writable holds the
// objects that the instance may write.
func (p *predictor) planKeys(ctx context.Context, live *templatesv1.TemplateInstance, root string, writable map[manifest.ID]manifest.Object, after template.Result) (template.KeyPlan, error) {
	instance := after.Instance.DeepCopy()
	instance.UID = live.UID
	instance.CreationTimestamp = live.CreationTimestamp
	return after.Random.PlanKeys(template.KeyInventory{
		Instance: instance,
		Rendered: template.QualifiedIDs(after.Objects),
		Live:     writable,
		Saved:    p.findSavedKeys(ctx, root, writable, after),
		Claims:   func(namespace string) (manifest.Set, error) { return p.source.claims(ctx, namespace) },
		Renders: func(key string, matches func(manifest.ID) bool) (bool, error) {
			return p.stillRenders(ctx, key, matches), nil
		},
		Now: p.now,
	})
}

// findSavedKeys returns KeyInventory.Saved, if a key is missing.
func (p *predictor) findSavedKeys(ctx context.Context, root string, live map[manifest.ID]manifest.Object, after template.Result) (saved []template.SavedKey) {
	namespaces := sets.New[string]()
	for id, fields := range after.Random {
		if fields.MayNeedSavedKeys(after.Instance.Key(), live[id.Unversioned()]) {
			namespaces.Insert(id.Namespace)
		}
	}
	if len(namespaces) == 0 {
		return nil
	}

	for _, namespace := range sets.List(namespaces) {
		saved = append(saved, p.source.savedKeys(ctx, namespace)...)
	}
	if p.live[root] != nil {
		for _, namespace := range template.CheckpointOf(p.live[root]).SavedKeysIn {
			for _, key := range p.source.savedKeys(ctx, namespace) {
				if key.Shared && key.Instance == after.Instance.Key() && !namespaces.Has(namespace) {
					saved = append(saved, key)
				}
			}
		}
	}

	store := p.source.withheldSecret(ctx, after.Instance.Namespace)
	template.CheckSeals(saved, store.UID)
	withheld, _ := template.WithheldFor(after.Instance.Key(), template.WithheldKeys(store.Data), func(name string) (types.UID, error) { // it never fails
		if namespace := p.source.namespace(ctx, name); namespace != nil {
			return namespace.GetUID(), nil
		}
		return "", nil
	})
	return append(saved, withheld...)
}

// stillRenders reports whether the edit leaves a matching object to the instance with this key.
func (p *predictor) stillRenders(ctx context.Context, key string, matches func(manifest.ID) bool) bool {
	instance := p.live[key]
	if instance == nil || instance.Retired() {
		return false
	}
	return slices.ContainsFunc(slices.Collect(maps.Values(p.source.owned(ctx, instance))), func(o manifest.Object) bool {
		return matches(o.QualifiedID()) && !p.dropped.Has(o.QualifiedID())
	})
}

// claims implements KeyInventory.Claims.
func (s *liveSource) claims(ctx context.Context, namespace string) (claims manifest.Set, _ error) {
	found, err := s.selectObjects(ctx, corev1.SchemeGroupVersion.WithKind("PersistentVolumeClaim"), namespace, labels.Everything())
	if apierrors.IsForbidden(err) {
		s.claimsDenied = true
		return nil, template.ErrKeysStay
	}
	if err != nil {
		return nil, s.record(err)
	}
	for _, u := range found {
		claims = append(claims, manifest.Object{Tree: u.Object})
	}
	return claims, nil
}

// savedKeys returns the saved keys of a namespace. It ignores errors, because a plan already counts a Secret that the caller
// cannot read as not checked.
func (s *liveSource) savedKeys(ctx context.Context, namespace string) []template.SavedKey {
	list := func(namespace string) (map[string][]template.SavedKey, error) {
		return s.saved.get(namespace, func() (map[string][]template.SavedKey, error) {
			secrets, err := s.listSecrets(ctx, namespace, client.HasLabels{templatesv1.LabelSavedKey})
			byNamespace := map[string][]template.SavedKey{}
			for _, key := range template.SavedKeys(secrets) {
				byNamespace[key.Secret.Namespace] = append(byNamespace[key.Secret.Namespace], key)
			}
			return byNamespace, err
		})
	}
	saved, err := list(metav1.NamespaceAll)
	if apierrors.IsForbidden(err) {
		saved, _ = list(namespace)
	}
	return saved[namespace]
}

// withheldSecret returns WithheldKeysSecret, or an empty Secret if the caller cannot read it. The controller's namespace is
// not known, but is usually that of the instance.
func (s *liveSource) withheldSecret(ctx context.Context, namespace string) corev1.Secret {
	secret, _ := s.stored.get(namespace, func() (corev1.Secret, error) {
		for _, searched := range []string{namespace, metav1.NamespaceAll} {
			secrets, err := s.listSecrets(ctx, searched, client.MatchingFields{"metadata.name": template.WithheldKeysSecret})
			if err == nil && len(secrets) > 0 {
				return secrets[0], nil
			}
		}
		return corev1.Secret{}, nil
	})
	return secret
}

func (s *liveSource) listSecrets(ctx context.Context, namespace string, selector client.ListOption) ([]corev1.Secret, error) {
	set, err := s.list(ctx, readKey{gvk: corev1.SchemeGroupVersion.WithKind("Secret"), namespace: namespace}, selector)
	if err != nil {
		return nil, err
	}
	secrets := make([]corev1.Secret, len(set))
	for i, o := range set {
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(o.Tree, &secrets[i]); err != nil {
			return nil, err
		}
	}
	return secrets, nil
}
