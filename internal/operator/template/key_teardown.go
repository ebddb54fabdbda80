package template

import (
	"context"
	"fmt"
	"slices"

	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// Deleting a root instance deletes its keys and saved keys, so that a new root gets new ones. Data that outlives the root
// may need them, so they are saved and stay in the namespaces in which the root or a descendant has left data. A pruned
// root saves and leaves them everywhere.

const maxLeftNamespaces = 500 // in the checkpoint

// deleteAll deletes the keys that a root instance and its descendants have saved, except beside left data. It searches
// all namespaces if it may, because the recorded ones can be incomplete. A missing permission does not block the teardown.
func (k *keyStore) deleteAll(ctx context.Context, family template.Family) error {
	namespaces := k.store.savedKeyNamespaces()
	mayHaveKeys := len(namespaces) > 0 || k.store.checkpoint.CascadeMarker
	if k.instance.Parent() != "" || !mayHaveKeys || family.KeepsData {
		return nil
	}
	namespaces, err := k.widen(ctx, namespaces)
	if err != nil {
		return err
	}
	for _, namespace := range namespaces {
		err := k.deleteIn(ctx, namespace)
		if !apierrors.IsForbidden(err) && err != nil {
			return err
		}
		if err != nil && !k.namespaces.deletedWith(ctx, scope{namespace: namespace}, err) {
			k.events.record(corev1.EventTypeWarning, "SavedKeysRemain", err.Error())
		}
	}

	withheld, err := k.withheld.list(ctx)
	if err != nil {
		return err
	}
	label := template.SavedKeyLabel(k.instance.Key())
	return k.deleteUnneeded(ctx, slices.DeleteFunc(slices.Clone(withheld), func(key template.SavedKey) bool { return key.Root != label }))
}

// widen replaces the namespaces to search for saved keys with all, if the controller may list Secrets there.
func (k *keyStore) widen(ctx context.Context, namespaces []string) ([]string, error) {
	review := &authorizationv1.SelfSubjectAccessReview{}
	review.Spec.ResourceAttributes = &authorizationv1.ResourceAttributes{Verb: "list", Resource: "secrets"}
	if err := k.client.Create(ctx, review); err != nil {
		return nil, apply.RequestError(err, "check the permission to list Secrets")
	}
	if review.Status.Allowed {
		return []string{metav1.NamespaceAll}, nil
	}
	return namespaces, nil
}

func (k *keyStore) deleteIn(ctx context.Context, namespace string) error {
	family := client.MatchingLabels{templatesv1.LabelSavedKey: template.SavedKeyLabel(k.instance.Key())}
	saved, err := k.list(ctx, client.InNamespace(namespace), family)
	if err != nil {
		return err
	}
	return k.deleteUnneeded(ctx, saved)
}

// deleteUnneeded deletes saved keys, except those of the namespaces with left data.
func (k *keyStore) deleteUnneeded(ctx context.Context, saved []template.SavedKey) error {
	left := k.left.namespaces(ctx)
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
	k.events.announceKeys(corev1.EventTypeNormal, "SavedKeysRemain", "the remaining data may need the key ", kept)
	return nil
}

// discards reports whether the keys in a namespace are deleted without being saved.
func (k *keyStore) discards(ctx context.Context, pruned pruning, namespace string) bool {
	deletesKeys := pruned.family.RootDeleted && !pruned.family.KeepsData && !pruned.Incomplete()
	return deletesKeys && !k.left.namespaces(ctx).HasAny(namespace, template.AnyNamespace)
}

// orphanUnsaved leaves a Secret of a deleted root beside the data that may need it. Waiting would keep the grants of its
// instance's ancestors, for all tenants.
func (k *keyStore) orphanUnsaved(ctx context.Context, observed observation, secret manifest.Object, policy orphaning, cause error) error {
	policy.all = true

	orphaned, err := k.applier.deleteOrOrphan(ctx, observed, secret, policy.release)
	if orphaned {
		k.events.record(corev1.EventTypeWarning, "Orphaned", fmt.Sprintf("orphaned %s: %s", secret.QualifiedID(), cause))
	}
	return err
}
