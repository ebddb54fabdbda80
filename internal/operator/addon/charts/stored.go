package charts

import (
	"context"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/operator/addon/resources"
)

// StoredKind is the kind of the objects that hold chart archives.
var StoredKind = corev1.SchemeGroupVersion.WithKind("ConfigMap")

type addonKey struct{}

// ForAddon makes the fetches in ctx use an addon's stored archives, and the trust rules of its repositories.
func ForAddon(ctx context.Context, addon *v1alpha1.ZaentrumAddon) context.Context {
	return context.WithValue(chart.WithOrigins(ctx, chart.OriginsOf(addon)), addonKey{}, client.ObjectKeyFromObject(addon))
}

// Store stores an archive in the cluster, so that fetching src for the addon needs no registry. src must have the archive's
// digest. The addon need not exist yet, but the archive expires like a values Secret until the addon refers to it.
func Store(ctx context.Context, c client.Writer, addon types.NamespacedName, src v1alpha1.ChartSource, archive []byte) error {
	object, err := chart.StoredObject(addon.Namespace, addon.Name, src, archive)
	if err != nil {
		return err
	}
	err = client.IgnoreAlreadyExists(c.Create(ctx, object, client.FieldOwner(v1alpha1.FieldManager)))
	if _, denied := apply.MissingPermission(err); denied {
		return err
	}
	if err != nil {
		return fault.New(fault.Cluster, "cannot store chart %s in a ConfigMap: %s", DisplayRef(src), err).WithCause(err)
	}
	return nil
}

// ListStored returns an addon's cached archives, oldest first. They must not be modified.
func ListStored(ctx context.Context, cache client.Reader, addon types.NamespacedName) ([]unstructured.Unstructured, error) {
	all, err := resources.ListCached(ctx, cache, addon, StoredKind, client.UnsafeDisableDeepCopy)
	if err != nil {
		return nil, err
	}
	all = slices.DeleteFunc(all, func(u unstructured.Unstructured) bool { return !IsStored(&u) })
	order := func(u unstructured.Unstructured) string { return u.GetCreationTimestamp().UTC().String() + u.GetName() }
	slices.SortFunc(all, func(a, b unstructured.Unstructured) int { return strings.Compare(order(a), order(b)) })
	return all, nil
}

// IsStored reports whether a ConfigMap holds an archive. Charts cannot render an object with such a name.
func IsStored(o client.Object) bool {
	return strings.HasPrefix(o.GetName(), v1alpha1.ReservedPrefix) && o.GetLabels()[chart.LabelStored] == "true"
}

// Needs reports whether the spec, the plan or a revision of an addon uses the stored archive with this name.
func Needs(addon *v1alpha1.ZaentrumAddon, name string) bool {
	used := append(addon.Status.Charts(), new(v1alpha1.AppliedChart(addon.Spec.Chart)))
	return addon.Undecodable() || slices.ContainsFunc(used, func(c *v1alpha1.AppliedChart) bool {
		return strings.HasPrefix(name, chart.StoredName(addon.Name, v1alpha1.ChartSource(*c)))
	})
}

// Stored is a Fetcher that prefers the stored archives of the addon in ctx. It stores each built-in chart before it
// returns it, so that another release of zae changes no installed addon.
type Stored struct {
	Next   Fetcher
	Client client.Client // reads from the cache
	Live   client.Reader
}

// Fetch implements Fetcher.
func (s Stored) Fetch(ctx context.Context, src v1alpha1.ChartSource) (*chart.Archive, error) {
	addon, _ := ctx.Value(addonKey{}).(types.NamespacedName)
	stored, err := s.read(ctx, addon, src)
	if err != nil {
		return nil, err
	}
	archive, err := s.Next.Fetch(chart.WithStored(ctx, stored), src)
	if err != nil {
		return archive, err
	}
	needsStoring := stored == "" && chart.IsBuiltin(src.Ref) && addon.Name != ""
	if !needsStoring {
		return archive, nil
	}
	src.Digest = archive.Digest
	return archive, Store(ctx, s.Client, addon, src, archive.Bytes)
}

// Resolve implements Fetcher.
func (s Stored) Resolve(ctx context.Context, src v1alpha1.ChartSource) (*chart.Archive, error) {
	addon, _ := ctx.Value(addonKey{}).(types.NamespacedName)
	stored, err := s.read(ctx, addon, src)
	if err != nil {
		return nil, err
	}
	return s.Next.Resolve(chart.WithStored(ctx, stored), src)
}

// read returns the stored archive for src, or "". Only a built-in chart is found without a digest: a registry decides
// what its tags mean, and uploads often share a version.
func (s Stored) read(ctx context.Context, addon types.NamespacedName, src v1alpha1.ChartSource) (string, error) {
	if addon.Name == "" || (src.Digest == "" && !chart.IsBuiltin(src.Ref)) {
		return "", nil
	}
	all, err := ListStored(ctx, s.Client, addon)
	if err != nil {
		return "", err
	}
	name := chart.StoredName(addon.Name, src)
	object := resources.New(StoredKind)
	if i := slices.IndexFunc(all, func(u unstructured.Unstructured) bool { return strings.HasPrefix(u.GetName(), name) }); i >= 0 {
		object = &all[i]
	} else if src.Digest != "" && chart.IsInternal(src.Ref) {
		key := client.ObjectKey{Namespace: addon.Namespace, Name: name}
		err := s.Client.Get(ctx, key, object) // a preview's archive is not listed
		if apierrors.IsNotFound(err) {        // the cache may not have a new archive yet
			err = s.Live.Get(ctx, key, object)
		}
		if err != nil && !apierrors.IsNotFound(err) {
			return "", err
		}
	}
	archive, _ := resources.DataValue(object, chart.StoredKey)
	return archive, nil
}
