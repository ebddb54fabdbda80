package template

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/template"
)

// supersededKeys describes the superseded keys that an instance or its descendants have saved.
func (c *cluster) supersededKeys(ctx context.Context, root summary) (lines []string, _ error) {
	secrets, err := c.visibleSavedKeys(ctx, root)
	if err != nil {
		return nil, err
	}

	members := map[string]summary{}
	for _, member := range root.members() {
		members[member.key()] = member
	}

	for _, secret := range secrets {
		key, valid := template.SavedKeyFromMetadata(secret.ObjectMeta)
		saver, isMember := members[key.Instance]
		if valid && key.Superseded && isMember {
			lines = append(lines, describeSuperseded(key, saver))
		}
	}
	slices.Sort(lines)
	return lines, nil
}

// visibleSavedKeys lists the saved keys cluster-wide. If that is forbidden, it lists those that the caller may see in
// the namespaces of the instance's own random keys.
func (c *cluster) visibleSavedKeys(ctx context.Context, s summary) ([]metav1.PartialObjectMetadata, error) {
	all, err := c.savedKeyMetadata(ctx, metav1.NamespaceAll)
	if !apierrors.IsForbidden(err) {
		return all, err
	}

	namespaces := sets.New[string]()
	for _, secret := range s.Random {
		if len(secret.Kept) > 0 {
			namespaces.Insert(secret.Namespace)
		}
	}

	var visible []metav1.PartialObjectMetadata
	for namespace := range namespaces {
		found, err := c.savedKeyMetadata(ctx, namespace)
		if err != nil && !apierrors.IsForbidden(err) {
			return nil, err
		}
		visible = append(visible, found...)
	}
	return visible, nil
}

// savedKeyMetadata requests only metadata, so that no value leaves the cluster.
func (c *cluster) savedKeyMetadata(ctx context.Context, namespace string) ([]metav1.PartialObjectMetadata, error) {
	var list metav1.PartialObjectMetadataList
	list.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("SecretList"))
	err := c.client.List(ctx, &list, client.InNamespace(namespace), client.HasLabels{templatesv1.LabelSavedKey})
	return list.Items, err
}

// describeSuperseded names the field only if the redacted status does, because that name can come from a secret.
func describeSuperseded(key template.SavedKey, saver summary) string {
	isListed := slices.ContainsFunc(saver.Random, func(f templatesv1.RandomFields) bool {
		return f.Namespace == key.Secret.Namespace && f.Name == key.Secret.Name && slices.Contains(f.Kept, key.Field)
	})

	what := "a key of " + key.Secret.String()
	if isListed {
		what = key.String()
	}
	return key.Location().String() + ": " + what
}

func (v statusView) printSupersededKeys(lines []string) {
	if len(lines) == 0 {
		return
	}

	const hint = "restore a key only if the data still uses it; otherwise delete the Secret in which it is saved"
	v.Printf("\n")
	printRandomSection(v.Printer, "Saved keys that another value has replaced", lines, hint, v.all)
}
