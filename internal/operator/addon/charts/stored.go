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

// fetchingAddon is the addon that a fetch is for.
type fetchingAddon struct {
	types.NamespacedName
	deployed v1alpha1.AppliedChart // zero if it is not installed
}

func addonIn(ctx context.Context) fetchingAddon {
	addon, _ := ctx.Value(addonKey{}).(fetchingAddon)
	return addon
}

// ForAddon makes the fetches in ctx use an addon's stored archives, and the trust rules of its repositories.
func ForAddon(ctx context.Context, addon *v1alpha1.ZaentrumAddon) context.Context {
	fetching := fetchingAddon{NamespacedName: client.ObjectKeyFromObject(addon)}
	if deployed := addon.Status.LastAppliedChart; deployed != nil {
		fetching.deployed = *deployed
	}
	return context.WithValue(chart.WithOrigins(ctx, chart.OriginsOf(addon)), addonKey{}, fetching)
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

// HasStored reports whether the cache has the addon's archive for src, which must have a digest.
func HasStored(ctx context.Context, cache client.Reader, addon types.NamespacedName, src v1alpha1.ChartSource) (bool, error) {
	all, err := ListStored(ctx, cache, addon)
	if err != nil {
		return false, err
	}
	name := chart.StoredName(addon.Name, src)
	return slices.ContainsFunc(all, func(u unstructured.Unstructured) bool { return u.GetName() == name }), nil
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
	addon := addonIn(ctx).NamespacedName
	stored, err := s.read(ctx, addon, src)
	if err != nil {
		return nil, err
	}
	archive, err := s.Next.Fetch(chart.WithStored(ctx, stored), src)
	if err != nil {
		return s.fallBack(ctx, src, s.Next.Fetch, err)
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
	addon := addonIn(ctx).NamespacedName
	stored, err := s.read(ctx, addon, src)
	if err != nil {
		return nil, err
	}
	archive, err := s.Next.Resolve(chart.WithStored(ctx, stored), src)
	if err != nil {
		return s.fallBack(ctx, src, s.Next.Resolve, err)
	}
	return archive, nil
}

type fetchFunc func(context.Context, v1alpha1.ChartSource) (*chart.Archive, error)

// fallBack returns the stored archive of a version that its registry does not serve, marked as stale. Only a restore or an
// applied export stores such an archive. Without one, it returns cause, the error of the fetch.
func (s Stored) fallBack(ctx context.Context, src v1alpha1.ChartSource, fetch fetchFunc, cause error) (*chart.Archive, error) {
	code := fault.CodeOf(cause)
	if code != fault.ChartMissing && code != fault.Registry {
		return nil, cause
	}
	stored, err := s.readVersion(ctx, src)
	if err != nil {
		return nil, err
	}
	if stored == "" {
		return nil, cause
	}

	archive, err := fetch(chart.WithStored(ctx, stored), src) // this applies the trust policy
	if err != nil {
		return nil, err
	}
	stale := *archive // the callers of one fetch share its result
	stale.Stale = fault.From(cause).Message
	return &stale, nil
}

// readVersion returns the only stored archive of a registry's version, or "". If that version is deployed, only the deployed
// archive counts, because even the plan of a restore may store another one.
func (s Stored) readVersion(ctx context.Context, src v1alpha1.ChartSource) (string, error) {
	addon := addonIn(ctx)
	hasQuery := queryID(src.Ref) != "" // it may select the version, and the archive's name omits it
	if addon.Name == "" || src.Digest != "" || chart.IsInternal(src.Ref) || hasQuery {
		return "", nil
	}
	if addon.deployed.SameVersion(src) {
		src.Digest = addon.deployed.Digest
	}

	all, err := ListStored(ctx, s.Client, addon.NamespacedName)
	if err != nil {
		return "", err
	}
	prefix := chart.StoredName(addon.Name, src)
	matching := slices.DeleteFunc(all, func(u unstructured.Unstructured) bool { return !strings.HasPrefix(u.GetName(), prefix) })
	if len(matching) != 1 {
		return "", nil
	}
	archive, _ := resources.DataValue(&matching[0], chart.StoredKey)
	return archive, nil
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
