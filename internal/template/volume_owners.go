package template

import (
	"context"
	"sync"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/manifest"
)

// maxNamespacedLists is the number of namespaces after which one list of all PVCs is cheaper.
const maxNamespacedLists = 3

// MayOwnVolume reports whether an object is a custom resource whose kind does not show whether it is data.
func MayOwnVolume(id manifest.ID) bool {
	_, builtIn := clusterScoped[id.GVK().Group]
	return !builtIn && !id.IsData()
}

// VolumeOwners finds the custom resources that a PVC names as its owner. It lists the PVCs of a namespace at most once, so it
// serves one pass or command. It is safe for concurrent use.
type VolumeOwners struct {
	reader client.Reader

	mu     sync.Mutex
	listed map[string]bool // whether the request succeeded, by namespace; "" stands for all
	owners sets.Set[types.UID]
	denied bool
	err    error
}

// NewVolumeOwners sends no request yet.
func NewVolumeOwners(reader client.Reader) *VolumeOwners {
	return &VolumeOwners{reader: reader, listed: map[string]bool{}, owners: sets.New[types.UID]()}
}

// Mark sets OwnsVolume on live objects, in place. It skips those whose PVCs it cannot list; see Denied and Err.
func (v *VolumeOwners) Mark(ctx context.Context, objects manifest.Set) {
	v.mu.Lock()
	defer v.mu.Unlock()
	for i, o := range objects {
		if id := o.QualifiedID(); MayOwnVolume(id) {
			v.load(ctx, id.Namespace)
			objects[i].OwnsVolume = v.owners.Has(o.Unstructured().GetUID())
		}
	}
}

// Denied reports whether a missing permission may have hidden an owner.
func (v *VolumeOwners) Denied() bool {
	v.mu.Lock()
	defer v.mu.Unlock()
	return v.denied
}

// Err returns any other failure of a request.
func (v *VolumeOwners) Err() error {
	v.mu.Lock()
	defer v.mu.Unlock()
	return v.err
}

// load reads the owners of the PVCs in a namespace. A cluster-scoped resource can own those of any.
func (v *VolumeOwners) load(ctx context.Context, namespace string) {
	if len(v.listed) >= maxNamespacedLists && !v.listed[namespace] {
		v.list(ctx, metav1.NamespaceAll)
	}
	if v.listed[metav1.NamespaceAll] {
		return
	}

	keepsFailing := len(v.listed) > maxNamespacedLists && v.denied // a request for each tenant would delay revocations
	if !keepsFailing {
		v.list(ctx, namespace)
	}
	v.denied = v.denied || !v.listed[namespace]
}

// list sends the request for a namespace, unless it was sent before or another has failed.
func (v *VolumeOwners) list(ctx context.Context, namespace string) {
	if _, sent := v.listed[namespace]; sent || v.err != nil {
		return
	}

	var claims metav1.PartialObjectMetadataList
	claims.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("PersistentVolumeClaimList"))
	err := v.reader.List(ctx, &claims, client.InNamespace(namespace))
	v.listed[namespace] = err == nil
	if err != nil && !apierrors.IsForbidden(err) {
		v.err = apply.RequestError(err, "list PersistentVolumeClaims to find their owners")
	}

	for _, claim := range claims.Items {
		for _, owner := range claim.OwnerReferences {
			v.owners.Insert(owner.UID)
		}
	}
}
