package service

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/pending"
	"zaentrum.io/zae/internal/operator/service/scope"
	"zaentrum.io/zae/internal/service/serviceplan"
)

const kindStorageClass = "StorageClass"

// dataVolumes are the volumes of a managed datastore.
type dataVolumes struct {
	claims []corev1.PersistentVolumeClaim // sorted by name
	// summary describes the volume that is furthest from the request: one of another class, or else the smallest. It is
	// nil if there is none.
	summary      *servicesv1.Volumes
	classMissing bool // the class in summary does not exist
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
	request := p.requestedStorage(desired)
	status := p.Service.Status.Datastore
	if request.Size == "" {
		status.Storage = nil
		return nil
	}
	volumes, err := describeVolumes(ctx, p.Scope, p.driver.volumes(name), request.Class)
	if err != nil {
		return err
	}
	p.volumes = volumes
	status.Storage = volumes.summary
	return pending.Rejected(serviceplan.CheckStorage(volumes.summary, p.requestedStorage(deployed).Size, request))
}

// describeVolumes reads the volumes of a managed datastore and their storage class.
func describeVolumes(ctx context.Context, p *scope.Scope, selector labels.Set, requestedClass string) (v dataVolumes, _ error) {
	pvcs, err := p.ListVolumes(ctx, selector)
	if err != nil {
		return v, err
	}
	v.claims = slices.DeleteFunc(pvcs, func(pvc corev1.PersistentVolumeClaim) bool { return pvc.DeletionTimestamp != nil })
	if len(v.claims) == 0 {
		return v, nil
	}

	classOf := func(pvc corev1.PersistentVolumeClaim) string { return ptr.Deref(pvc.Spec.StorageClassName, "") }
	pvc := slices.MinFunc(v.claims, func(a, b corev1.PersistentVolumeClaim) int {
		return a.Spec.Resources.Requests.Storage().Cmp(*b.Spec.Resources.Requests.Storage())
	})
	for _, other := range v.claims {
		if requestedClass != "" && classOf(other) != requestedClass {
			pvc = other
		}
	}

	v.summary = &servicesv1.Volumes{Size: pvc.Spec.Resources.Requests.Storage().String(), Class: classOf(pvc)}
	if v.summary.Class == "" {
		return v, nil
	}

	var class storagev1.StorageClass
	p.Tracker.Track(p.Key, key{Kind: kindStorageClass, Name: v.summary.Class})
	err = p.Live.Get(ctx, client.ObjectKey{Name: v.summary.Class}, &class)
	if client.IgnoreNotFound(err) != nil {
		return v, err
	}
	v.summary.Expandable = ptr.Deref(class.AllowVolumeExpansion, false)
	v.classMissing = apierrors.IsNotFound(err)

	return v, nil
}

// explainMissingClass returns an error if a volume waits for a storage class that does not exist. Such a class is not
// rejected, because a volume that was created by hand can have it.
func (v dataVolumes) explainMissingClass() error {
	for _, pvc := range v.claims {
		if v.classMissing && pvc.Status.Phase == corev1.ClaimPending {
			return pending.Waiting("DatastoreNotReady", "PersistentVolumeClaim %s is not bound, and its storage class %q does not exist; "+
				"create the class, or delete this service and create it with another", pvc.Name, v.summary.Class)
		}
	}
	return nil
}

// awaitCapacity marks a datastore as not ready while a volume that is in use is smaller than requested. Volumes that
// remain from removed instances are never expanded.
func (p *pass) awaitCapacity(ctx context.Context, d *datastore) error {
	size := p.requestedStorage(d.spec).Size
	pvcs := slices.DeleteFunc(slices.Clone(p.volumes.claims), func(pvc corev1.PersistentVolumeClaim) bool {
		return !serviceplan.Smaller(pvc.Status.Capacity.Storage().String(), size)
	})
	if len(pvcs) == 0 {
		return nil
	}
	pods, err := p.podsOf(ctx, d.ObjectReference)
	if err != nil {
		return err
	}
	for _, pvc := range pvcs {
		if slices.ContainsFunc(pods, func(pod corev1.Pod) bool { return mounts(&pod, pvc.Name) }) {
			d.waitFor(notReady(d.ObjectReference, fmt.Sprintf("PersistentVolumeClaim %s has %s of %s; %s",
				pvc.Name, pvc.Status.Capacity.Storage(), size, cmp.Or(resizeHint(&pvc), "if this persists, see its events"))))
		}
	}
	return nil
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
