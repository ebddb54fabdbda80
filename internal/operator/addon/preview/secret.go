package preview

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/chart"
)

var secretKind = corev1.SchemeGroupVersion.WithKind("Secret")

var errForeignSecret = errors.New("spec.secret refused: the Secret must be named zaentrum-addon-<addon>-preview-… and owned by the preview")

// clientFor returns the Planner's client for p.
func (r *reconciler) clientFor(ctx context.Context, p *v1alpha1.ZaentrumAddonPreview) (client.Client, error) {
	c := client.NewDryRunClient(r.shard.Manager.GetClient())
	if p.Spec.Secret == "" {
		return c, nil
	}
	// Check the metadata first, so that the data of a foreign Secret is never read.
	secret := &unstructured.Unstructured{}
	err := r.getSecret(ctx, p, &metav1.PartialObjectMetadata{})
	if err == nil {
		err = r.getSecret(ctx, p, secret)
	}
	switch {
	case apierrors.IsNotFound(err) && r.now().Sub(p.CreationTimestamp.Time) < 2*time.Second:
		return nil, &engine.Waiting{After: 10 * time.Millisecond} // the Secret needs the preview's UID, so it is created later
	case apierrors.IsNotFound(err):
		return nil, &engine.Waiting{Reason: "waiting for Secret " + p.Spec.Secret, After: time.Second}
	case err != nil:
		return nil, err
	}
	return withSecret(withArchive(c, p, secret), p, secret), nil
}

// withSecret presents a preview's Secret as a kept values Secret. The stored one has no addon label, so the addon itself
// never reads, lists or keeps it.
func withSecret(c client.Client, p *v1alpha1.ZaentrumAddonPreview, secret *unstructured.Unstructured) client.Client {
	secret.SetLabels(map[string]string{v1alpha1.LabelAddon: p.Spec.Addon, v1alpha1.LabelKeep: "true"})
	return overlay{c, secret}
}

// withArchive takes the archive, if any, out of a preview's Secret, and presents it as the stored chart of the proposal.
func withArchive(c client.Client, p *v1alpha1.ZaentrumAddonPreview, secret *unstructured.Unstructured) client.Client {
	encoded, found, _ := unstructured.NestedString(secret.Object, "data", v1alpha1.PreviewArchiveKey)
	unstructured.RemoveNestedField(secret.Object, "data", v1alpha1.PreviewArchiveKey)
	if !found || !chart.IsLocal(p.Spec.Proposed.Chart.Ref) {
		return c
	}
	stored := &unstructured.Unstructured{Object: map[string]any{"binaryData": map[string]any{chart.StoredKey: encoded}}}
	stored.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("ConfigMap"))
	stored.SetNamespace(p.Namespace)
	stored.SetName(chart.StoredName(p.Spec.Addon, p.Spec.Proposed.Chart))
	return overlay{c, stored}
}

// overlay adds one object to those that a client can get.
type overlay struct {
	client.Client
	object *unstructured.Unstructured
}

func (c overlay) Get(ctx context.Context, key client.ObjectKey, into client.Object, opts ...client.GetOption) error {
	if u, ok := into.(*unstructured.Unstructured); ok && u.GroupVersionKind() == c.object.GroupVersionKind() && key == client.ObjectKeyFromObject(c.object) {
		c.object.DeepCopyInto(u)
		return nil
	}
	return c.Client.Get(ctx, key, into, opts...)
}

func (r *reconciler) getSecret(ctx context.Context, p *v1alpha1.ZaentrumAddonPreview, into client.Object) error {
	if !strings.HasPrefix(p.Spec.Secret, v1alpha1.PreviewSecretPrefix(p.Spec.Addon)) {
		return errForeignSecret
	}
	into.GetObjectKind().SetGroupVersionKind(secretKind)
	if err := r.live.Get(ctx, client.ObjectKey{Namespace: p.Namespace, Name: p.Spec.Secret}, into); err != nil {
		return err
	}
	if !slices.ContainsFunc(into.GetOwnerReferences(), func(ref metav1.OwnerReference) bool { return ref.UID == p.UID }) {
		return errForeignSecret
	}
	return nil
}

// deleteSecret deletes the preview's Secret, if it has one, without waiting for garbage collection.
func (r *reconciler) deleteSecret(ctx context.Context, p *v1alpha1.ZaentrumAddonPreview) error {
	secret := &metav1.PartialObjectMetadata{}
	err := r.getSecret(ctx, p, secret)
	if errors.Is(err, errForeignSecret) {
		return nil
	} else if err == nil {
		err = r.live.Delete(ctx, secret, client.Preconditions{UID: &secret.UID})
	}
	return client.IgnoreNotFound(err)
}
