package template

import (
	"context"
	"fmt"
	"slices"
	"sync"

	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
	"zaentrum.io/zae/internal/template/prune"
)

// Deleting a root instance deletes its keys and saved keys, so that a new root gets new ones. Data that outlives the root
// may need them, so they are saved and stay in the namespaces in which the root or a descendant has left data. A pruned
// root saves and leaves them everywhere.

const maxLeftNamespaces = 500 // in the checkpoint

// namespacesByRoot collects namespaces by root instance, for the root's checkpoint.
type namespacesByRoot struct {
	mu     sync.Mutex
	byRoot map[string]sets.Set[string]
}

// add reports whether the namespace is new.
func (s *namespacesByRoot) add(root, namespace string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.byRoot == nil {
		s.byRoot = map[string]sets.Set[string]{}
	}
	if s.byRoot[root] == nil {
		s.byRoot[root] = sets.New[string]()
	}
	known := s.byRoot[root].Has(namespace)
	s.byRoot[root].Insert(namespace)
	return !known
}

func (s *namespacesByRoot) get(root string) sets.Set[string] {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.byRoot[root].Clone()
}

func (s *namespacesByRoot) forget(root string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.byRoot, root)
}

// namespaces returns those in which a root instance and its descendants are known to have saved keys. A crash just after a
// key was saved can lose an entry.
func (k *keyStore) namespaces() []string {
	p := k.pass
	return sets.List(p.savedIn.get(p.instance.Key()).Insert(p.checkpoint.SavedKeysIn...))
}

// deleteAll deletes the keys that a root instance and its descendants have saved, except beside left data. It searches
// all namespaces if it may, because the recorded ones can be incomplete. A missing permission does not block the teardown.
func (k *keyStore) deleteAll(ctx context.Context) error {
	p := k.pass
	namespaces := k.namespaces()
	mayHaveKeys := len(namespaces) > 0 || p.checkpoint.CascadeMarker
	if p.instance.Parent() != "" || !mayHaveKeys || p.family.KeepsData {
		return nil
	}
	review := &authorizationv1.SelfSubjectAccessReview{}
	review.Spec.ResourceAttributes = &authorizationv1.ResourceAttributes{Verb: "list", Resource: "secrets"}
	if err := p.client.Create(ctx, review); err != nil {
		return apply.RequestError(err, "check the permission to list Secrets")
	}
	if review.Status.Allowed {
		namespaces = []string{metav1.NamespaceAll}
	}
	for _, namespace := range namespaces {
		err := k.deleteIn(ctx, namespace)
		if !apierrors.IsForbidden(err) && err != nil {
			return err
		}
		if err != nil && !p.deletedWithNamespace(ctx, scope{namespace: namespace}, err) {
			p.event(corev1.EventTypeWarning, "SavedKeysRemain", err.Error())
		}
	}
	return nil
}

func (k *keyStore) deleteIn(ctx context.Context, namespace string) error {
	family := client.MatchingLabels{templatesv1.LabelSavedKey: template.SavedKeyLabel(k.pass.instance.Key())}
	saved, err := k.list(ctx, client.InNamespace(namespace), family)
	if err != nil {
		return err
	}

	left := k.pass.leftData(ctx)
	var kept []string
	for _, key := range saved {
		if left.HasAny(key.Secret.Namespace, template.AnyNamespace) {
			kept = append(kept, describeSaved(key))
			continue
		}
		if err := k.delete(ctx, key); err != nil {
			return err
		}
	}
	k.announce(corev1.EventTypeNormal, "SavedKeysRemain", "the remaining data may need the key ", kept)
	return nil
}

// noteLeftData records where p.pruned leaves data. A deleted root first stores that for all its descendants, because
// their teardowns run in any order, and no instance sees an orphan after a restart.
func (p *pass) noteLeftData(ctx context.Context) error {
	left := p.pruned.Select(func(d prune.Decision) bool {
		return d.Action == prune.Orphan || (p.family.RootDeleted && d.Orphan && !d.Fields)
	})
	isDeletedRoot := p.family.RootDeleted && p.instance.Parent() == ""
	if isDeletedRoot {
		beneath, _ := p.family.Kept(p.instance, p.observed.Owned) // after an error, the plan deletes no child with data
		left = append(left, beneath...)
	}

	for _, o := range template.DataIn(left) {
		namespace := template.NamespaceOf(o.QualifiedID())
		if namespace != "" && p.dataLeftIn.add(p.root(), namespace) {
			p.wake(p.root())
		}
	}

	if !isDeletedRoot || slices.Equal(p.listLeftData(), template.CheckpointOf(p.instance).DataLeftIn) {
		return nil
	}
	return p.writeCheckpoint(ctx)
}

// listLeftData returns the value of Checkpoint.DataLeftIn.
func (p *pass) listLeftData() []string {
	namespaces := p.dataLeftIn.get(p.instance.Key()).Insert(p.checkpoint.DataLeftIn...)
	if len(namespaces) > maxLeftNamespaces || namespaces.Has(template.AnyNamespace) {
		return []string{template.AnyNamespace}
	}
	return sets.List(namespaces)
}

// leftData returns the namespaces in which the instance's root or a descendant leaves data.
func (p *pass) leftData(ctx context.Context) sets.Set[string] {
	root := p.cachedInstance(ctx, p.root())
	if root == nil {
		return sets.New(template.AnyNamespace)
	}
	return p.dataLeftIn.get(root.Key()).Insert(template.CheckpointOf(root).DataLeftIn...)
}

// discards reports whether the keys in a namespace are deleted without being saved.
func (k *keyStore) discards(ctx context.Context, namespace string) bool {
	p := k.pass
	deletesKeys := p.family.RootDeleted && !p.family.KeepsData && !p.pruned.Incomplete()
	return deletesKeys && !p.leftData(ctx).HasAny(namespace, template.AnyNamespace)
}

// orphanUnsaved leaves a Secret of a deleted root beside the data that may need it. Waiting would keep the grants of its
// instance's ancestors, for all tenants.
func (k *keyStore) orphanUnsaved(ctx context.Context, secret manifest.Object, policy orphaning, cause error) error {
	p := k.pass
	policy.all = true

	orphaned, err := p.cluster.DeleteOrOrphan(ctx, p.owner, secret, policy.release)
	if orphaned {
		p.event(corev1.EventTypeWarning, "Orphaned", fmt.Sprintf("orphaned %s: %s", secret.QualifiedID(), cause))
	}
	return err
}
