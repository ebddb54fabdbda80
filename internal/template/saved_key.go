package template

import (
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
)

// The format of a Secret that holds a saved key.
const (
	savedKeyType  = corev1.SecretType(templatesv1.LabelSavedKey)
	savedKeyField = "zae-saved-value"

	annotationSavedSecret    = "templates.zaentrum.io/saved-secret"
	annotationSavedField     = "templates.zaentrum.io/saved-field"
	annotationSavedBy        = "templates.zaentrum.io/saved-by"
	annotationSavedInherited = "templates.zaentrum.io/saved-inherited-from"
	annotationSavedAt        = "templates.zaentrum.io/saved-at"
	annotationSavedSeal      = "templates.zaentrum.io/saved-seal"

	// LabelSharedBy is on a saved key that may return to another namespace. Its value is SavedKeyLabel of its instance.
	LabelSharedBy = "templates.zaentrum.io/shared-by"

	// AnnotationSuperseded is "true" on a saved key whose field has had another value since. It never returns, so that
	// deleting or emptying the new key does not bring back the old one.
	AnnotationSuperseded = "templates.zaentrum.io/superseded"
)

// SavedKey is the value of a retired key. Each has a Secret of its own in the namespace that it came from, unless it is
// withheld from that namespace.
type SavedKey struct {
	// Name is that of the Secret that holds the value, once it is stored. For a withheld key, it is that of its field.
	Name string

	Secret manifest.ID
	Field  string
	Value  string

	// Instance retired the key, which it may have inherited from another one.
	Instance, InheritedFrom string
	// Tenancy is that of Instance. It is empty if an earlier version wrote the key's Secret.
	Tenancy Tenancy
	// Root is the value of LabelSavedKey, once the key is stored.
	Root string

	Time       time.Time
	Superseded bool
	// Shared is true if the key may return to the other namespaces of Instance.
	Shared bool
	// Seal proves that the controller has saved a shared key. See Sealed.
	Seal string
	// WithheldFrom is the UID of the Namespace of a key that is stored in WithheldKeysSecret.
	WithheldFrom types.UID
}

// NewSavedKey returns a key of a Secret that was read from the API server.
func NewSavedKey(secret manifest.Object, field string, now time.Time) SavedKey {
	annotations := secret.Unstructured().GetAnnotations()
	return SavedKey{
		Secret:        secret.QualifiedID(),
		Field:         field,
		Value:         decodedKey(secret.Tree, field),
		Time:          now,
		Instance:      annotations[templatesv1.AnnotationOwner],
		InheritedFrom: annotations[templatesv1.AnnotationInherited],
		Tenancy:       Tenancy(annotations[AnnotationTenancy]),
		Shared:        isRecorded(secret, AnnotationSharedKeys, field),
	}
}

// SavedKeys decodes Secrets that have LabelSavedKey. It skips those without a value or a time.
func SavedKeys(secrets []corev1.Secret) (keys []SavedKey) {
	for _, s := range secrets {
		key, valid := SavedKeyFromMetadata(s.ObjectMeta)
		key.Value = string(s.Data[savedKeyField])
		if valid && key.Value != "" {
			keys = append(keys, key)
		}
	}
	return keys
}

// SavedKeyFromMetadata decodes a saved key without its value. It reports false if the key has no time.
func SavedKeyFromMetadata(secret metav1.ObjectMeta) (SavedKey, bool) {
	at, err := time.Parse(time.RFC3339Nano, secret.Annotations[annotationSavedAt])
	if err != nil {
		return SavedKey{}, false
	}

	return SavedKey{
		Name:          secret.Name,
		Secret:        secretID(secret.Namespace, secret.Annotations[annotationSavedSecret]),
		Field:         secret.Annotations[annotationSavedField],
		Instance:      secret.Annotations[annotationSavedBy],
		InheritedFrom: secret.Annotations[annotationSavedInherited],
		Tenancy:       Tenancy(secret.Annotations[AnnotationTenancy]),
		Root:          secret.Labels[templatesv1.LabelSavedKey],
		Shared:        secret.Labels[LabelSharedBy] != "",
		Seal:          secret.Annotations[annotationSavedSeal],
		Time:          at,
		Superseded:    secret.Annotations[AnnotationSuperseded] == "true",
	}, true
}

func secretID(namespace, name string) manifest.ID {
	return manifest.ID{APIVersion: secretKind.Version, Kind: secretKind.Kind, Namespace: namespace, Name: name}
}

// SavedKeyLabel returns the value of LabelSavedKey for a root instance and its descendants.
func SavedKeyLabel(root string) string { return object.Hash(root)[:20] }

// Encode returns the Secret that stores the key. It has nothing of the original by which it could be selected or mounted.
func (k SavedKey) Encode(root string) *corev1.Secret {
	const maxNameLength = 40
	name := strings.TrimRight(k.Secret.Name[:min(len(k.Secret.Name), maxNameLength)], "-.")
	annotations := map[string]string{
		annotationSavedSecret: k.Secret.Name,
		annotationSavedField:  k.Field,
		annotationSavedBy:     k.Instance,
		AnnotationTenancy:     string(k.Tenancy),
		annotationSavedAt:     k.Time.UTC().Format(time.RFC3339Nano),
	}
	if k.InheritedFrom != "" {
		annotations[annotationSavedInherited] = k.InheritedFrom
	}
	if k.Superseded {
		annotations[AnnotationSuperseded] = "true"
	}

	labels := map[string]string{templatesv1.LabelSavedKey: SavedKeyLabel(root)}
	if k.Shared {
		labels[LabelSharedBy] = SavedKeyLabel(k.Instance)
		annotations[annotationSavedSeal] = k.Seal
	}
	return &corev1.Secret{
		Namespace:    k.Secret.Namespace,
		GenerateName: "zae-saved-" + name + "-",
		Labels:       labels,
		Annotations:  annotations,
		Type:         savedKeyType,
		Data:         map[string][]byte{savedKeyField: []byte(k.Value)},
	}
}

// String names the key, without its value.
func (k SavedKey) String() string { return k.Field + " of " + k.Secret.String() }

// Location returns the Secret that holds the value. That of a withheld key has no namespace.
func (k SavedKey) Location() manifest.ID {
	if k.IsWithheld() {
		return secretID("", WithheldKeysSecret)
	}
	return secretID(k.Secret.Namespace, k.Name)
}

// IsLive reports whether the key is still in its own Secret.
func (k SavedKey) IsLive() bool { return k.Location() == k.Secret }

// MayReturn reports whether rendering the key again restores this value.
func (k SavedKey) MayReturn(now time.Time) bool {
	return !k.Superseded && now.Sub(k.Time) <= KeyReturnPeriod
}

// IsIn reports whether a Secret that was read from the API server has the saved value.
func (k SavedKey) IsIn(secret manifest.Object) bool {
	return decodedKey(secret.Tree, k.Field) == k.Value
}

// FormerOwner returns the other instance that had the key before the one with this key, or "".
func (k SavedKey) FormerOwner(instance string) string {
	return FormerOwner(instance, map[string]string{templatesv1.AnnotationOwner: k.Instance, templatesv1.AnnotationInherited: k.InheritedFrom})
}

// Restore writes the value to a Secret of an instance, which must have no stringData.
func (k SavedKey) Restore(instance string, secret manifest.Object) {
	object.Child(secret.Tree, "data")[k.Field] = base64Of(k.Value)
	if former := k.FormerOwner(instance); former != "" {
		object.Child(secret.Tree, "metadata", "annotations")[templatesv1.AnnotationInherited] = former
	}
}
