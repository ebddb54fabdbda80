package service

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	services "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/serviceplan"
)

const kindStorageClass = "StorageClass"

// listVolumes returns the data volumes of a managed datastore, sorted by name.
func (p *pass) listVolumes(ctx context.Context, name string) ([]corev1.PersistentVolumeClaim, error) {
	var list corev1.PersistentVolumeClaimList
	err := p.live.List(ctx, &list, client.InNamespace(p.svc.Namespace), client.MatchingLabels(p.driver.volumes(name)))
	return slices.DeleteFunc(list.Items, func(pvc corev1.PersistentVolumeClaim) bool { return pvc.DeletionTimestamp != nil }), err
}

// requestedStorage returns what a spec, or the values of a release, request for the data volumes.
func (p *pass) requestedStorage(spec tree) (request serviceplan.Storage) {
	if p.driver.storage != nil {
		request.Size, request.Class = p.driver.storage(spec)
	}
	return request
}

// checkStorage records the existing volumes in the status, and rejects a spec that they cannot satisfy. Operators accept
// such a spec, and then either ignore it or stop reconciling the datastore.
func (p *pass) checkStorage(ctx context.Context, name string, deployed, desired tree) error {
	request, status := p.requestedStorage(desired), p.svc.Status.Datastore
	if request.Size == "" {
		status.Storage = nil
		return nil
	}
	volumes, err := p.describeVolumes(ctx, name, request.Class)
	if err != nil {
		return err
	}
	status.Storage = volumes
	return rejected(serviceplan.CheckStorage(volumes, p.requestedStorage(deployed).Size, request))
}

// describeVolumes describes the volume that is furthest from a request: one of another class, or else the smallest. It
// returns nil if there is none.
func (p *pass) describeVolumes(ctx context.Context, name, requestedClass string) (*services.Volumes, error) {
	pvcs, err := p.listVolumes(ctx, name)
	if len(pvcs) == 0 {
		return nil, err
	}
	classOf := func(pvc corev1.PersistentVolumeClaim) string { return ptr.Deref(pvc.Spec.StorageClassName, "") }
	pvc := slices.MinFunc(pvcs, func(a, b corev1.PersistentVolumeClaim) int {
		return a.Spec.Resources.Requests.Storage().Cmp(*b.Spec.Resources.Requests.Storage())
	})
	for _, other := range pvcs {
		if requestedClass != "" && classOf(other) != requestedClass {
			pvc = other
		}
	}
	volumes := &services.Volumes{Size: pvc.Spec.Resources.Requests.Storage().String(), Class: classOf(pvc)}
	if volumes.Class == "" {
		return volumes, nil
	}
	var class storagev1.StorageClass
	p.tracker.track(p.key, key{Kind: kindStorageClass, Name: volumes.Class})
	err = p.live.Get(ctx, client.ObjectKey{Name: volumes.Class}, &class)
	volumes.Expandable = ptr.Deref(class.AllowVolumeExpansion, false)
	return volumes, client.IgnoreNotFound(err)
}

// explainMissingClass names a storage class that does not exist as the reason why a datastore is not ready. Such a class
// is not rejected, because a volume that was created by hand can have it.
func (p *pass) explainMissingClass(ctx context.Context, d *datastore) error {
	volumes := cmp.Or(p.svc.Status.Datastore, &services.Datastore{}).Storage
	if volumes == nil || volumes.Class == "" || volumes.Expandable {
		return nil
	}
	pvcs, err := p.listVolumes(ctx, d.Name)
	unbound := slices.IndexFunc(pvcs, func(pvc corev1.PersistentVolumeClaim) bool { return pvc.Status.Phase == corev1.ClaimPending })
	if unbound < 0 {
		return err
	}
	if err = p.live.Get(ctx, client.ObjectKey{Name: volumes.Class}, &storagev1.StorageClass{}); apierrors.IsNotFound(err) {
		d.notReady = waiting("DatastoreNotReady", "PersistentVolumeClaim %s is not bound, and its storage class %q does not exist; "+
			"create the class, or delete this service and create it with another", pvcs[unbound].Name, volumes.Class)
	}
	return client.IgnoreNotFound(err)
}

// awaitCapacity marks a datastore as not ready while a volume that is in use is smaller than requested. Volumes that
// remain from removed instances are never expanded.
func (p *pass) awaitCapacity(ctx context.Context, d *datastore) error {
	size := p.requestedStorage(d.spec).Size
	if size == "" {
		return nil
	}
	pvcs, err := p.listVolumes(ctx, d.Name)
	pvcs = slices.DeleteFunc(pvcs, func(pvc corev1.PersistentVolumeClaim) bool {
		return !serviceplan.Smaller(pvc.Status.Capacity.Storage().String(), size)
	})
	if len(pvcs) == 0 {
		return err
	}
	pods, err := p.podsOf(ctx, d.ObjectReference)
	for _, pvc := range pvcs {
		if slices.ContainsFunc(pods, func(pod corev1.Pod) bool { return mounts(&pod, pvc.Name) }) {
			d.waitFor(notReady(d.ObjectReference, fmt.Sprintf("PersistentVolumeClaim %s has %s of %s; %s",
				pvc.Name, pvc.Status.Capacity.Storage(), size, cmp.Or(resizeHint(&pvc), "if this persists, see its events"))))
		}
	}
	return err
}

func mounts(pod *corev1.Pod, pvc string) bool {
	return slices.ContainsFunc(pod.Spec.Volumes, func(v corev1.Volume) bool {
		return v.PersistentVolumeClaim != nil && v.PersistentVolumeClaim.ClaimName == pvc
	})
}

func resizeHint(pvc *corev1.PersistentVolumeClaim) string {
	for _, c := range pvc.Status.Conditions {
		if c.Type == corev1.PersistentVolumeClaimFileSystemResizePending && c.Status == corev1.ConditionTrue {
			return "if this persists, restart its pod to resize the file system"
		}
	}
	return ""
}
