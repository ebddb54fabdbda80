package resources

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
)

// ValuesSecrets lists an addon's cached values Secrets, including generated and unreferenced ones.
func ValuesSecrets(ctx context.Context, c client.Reader, addon types.NamespacedName, opts ...client.ListOption) ([]unstructured.Unstructured, error) {
	secrets, err := ListCached(ctx, c, addon, SecretKind, opts...)
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(secrets, func(u unstructured.Unstructured) bool { return !IsValuesSecret(&u, addon.Name) }), nil
}

// IsValuesSecret distinguishes values Secrets from rendered ones, which cannot use the reserved prefix.
func IsValuesSecret(o client.Object, addon string) bool {
	return o.GetLabels()[v1alpha1.LabelAddon] == addon && strings.HasPrefix(o.GetName(), v1alpha1.ValuesObjectPrefix(addon))
}

// IsKept reports whether an object has the keep label.
func IsKept(o client.Object) bool { return o.GetLabels()[v1alpha1.LabelKeep] == "true" }

// IsHeldByRecord reports whether a Secret has the generated values of a removed addon, and stays for its datastores.
func IsHeldByRecord(secret client.Object) bool {
	return slices.ContainsFunc(secret.GetOwnerReferences(), IsRecordOf(secret.GetLabels()[v1alpha1.LabelAddon]))
}

// IsRecordOf matches an owner reference to an addon's record.
func IsRecordOf(addon string) func(metav1.OwnerReference) bool {
	return func(owner metav1.OwnerReference) bool {
		return owner.Kind == "ConfigMap" && owner.Name == v1alpha1.RecordName(addon)
	}
}

// DataValue returns the decoded value of a key in a Secret or ConfigMap.
func DataValue(u *unstructured.Unstructured, key string) (string, bool) {
	if s, ok, _ := unstructured.NestedString(u.Object, "data", key); ok {
		if u.GetKind() != string(v1alpha1.ValuesFromSecret) {
			return s, true
		}
		plain, err := base64.StdEncoding.DecodeString(s)
		return string(plain), err == nil
	}
	if s, ok, _ := unstructured.NestedString(u.Object, "binaryData", key); ok {
		plain, err := base64.StdEncoding.DecodeString(s)
		return string(plain), err == nil
	}
	return "", false
}

// KeyedDigest returns a short HMAC of content.
func KeyedDigest(key, content string) string {
	mac := hmac.New(sha256.New, []byte(key))
	mac.Write([]byte(content))
	return hex.EncodeToString(mac.Sum(nil)[:8])
}
