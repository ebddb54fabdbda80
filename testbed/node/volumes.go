package node

import (
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
)

const (
	provisioner = "testbed.zaentrum.io/directory"
	// classBlock has local volumes that belong to root and need an fsGroup, like cloud disks. The default class has
	// hostPath volumes that everyone can write, as in kind. Those of k3s are local, so classBlock is closer to them.
	classDefault, classBlock = "standard", "block"

	annotationProvisionedBy = "pv.kubernetes.io/provisioned-by"
)

func (n *Node) createStorageClasses(ctx context.Context) error {
	for _, name := range []string{classDefault, classBlock} {
		_, err := n.client.StorageV1().StorageClasses().Create(ctx, &storagev1.StorageClass{
			Name: name, Annotations: map[string]string{"storageclass.kubernetes.io/is-default-class": fmt.Sprint(name == classDefault)},
			Provisioner: provisioner, VolumeBindingMode: new(storagev1.VolumeBindingWaitForFirstConsumer),
		}, metav1.CreateOptions{})
		if err != nil && !apierrors.IsAlreadyExists(err) {
			return err
		}
	}
	return nil
}

// provisionVolumes creates a directory for each PVC that has a pod, and deletes it with the PVC.
func (n *Node) provisionVolumes(ctx context.Context) {
	wait.UntilWithContext(ctx, func(ctx context.Context) {
		if err := errors.Join(n.createVolumes(ctx), n.deleteVolumes(ctx)); err != nil && ctx.Err() == nil {
			n.edge.proxy.ErrorLog.Print("provisioner: ", err)
		}
	}, 500*time.Millisecond)
}

func (n *Node) createVolumes(ctx context.Context) error {
	claims, err := n.client.CoreV1().PersistentVolumeClaims("").List(ctx, metav1.ListOptions{ResourceVersion: "0"})
	if err != nil {
		return err
	}
	for _, claim := range claims.Items {
		ours := claim.Annotations["volume.kubernetes.io/storage-provisioner"] == provisioner
		if ours && claim.Spec.VolumeName == "" && claim.DeletionTimestamp == nil {
			err = errors.Join(err, n.createVolume(ctx, &claim))
		}
	}
	return err
}

func (n *Node) createVolume(ctx context.Context, claim *corev1.PersistentVolumeClaim) error {
	name := "pvc-" + string(claim.UID)
	dir, mode := n.path("volumes", name), os.FileMode(0o777)
	source := corev1.PersistentVolumeSource{HostPath: &corev1.HostPathVolumeSource{Path: dir}}
	if *claim.Spec.StorageClassName == classBlock {
		source, mode = corev1.PersistentVolumeSource{Local: &corev1.LocalVolumeSource{Path: dir}}, 0o755
	}
	if err := os.Mkdir(dir, mode); err == nil {
		if err := os.Chmod(dir, mode); err != nil {
			return err
		}
	} else if !os.IsExist(err) {
		return err
	}
	selected := claim.Annotations["volume.kubernetes.io/selected-node"]
	onNode := corev1.NodeSelectorRequirement{Key: corev1.LabelHostname, Operator: corev1.NodeSelectorOpIn, Values: []string{selected}}
	_, err := n.client.CoreV1().PersistentVolumes().Create(ctx, &corev1.PersistentVolume{
		Name: name, Annotations: map[string]string{annotationProvisionedBy: provisioner},
		Spec: corev1.PersistentVolumeSpec{
			PersistentVolumeSource:        source,
			Capacity:                      claim.Spec.Resources.Requests,
			AccessModes:                   claim.Spec.AccessModes,
			StorageClassName:              *claim.Spec.StorageClassName,
			PersistentVolumeReclaimPolicy: corev1.PersistentVolumeReclaimDelete,
			ClaimRef:                      &corev1.ObjectReference{Namespace: claim.Namespace, Name: claim.Name, UID: claim.UID},
			NodeAffinity: &corev1.VolumeNodeAffinity{Required: &corev1.NodeSelector{
				NodeSelectorTerms: []corev1.NodeSelectorTerm{{MatchExpressions: []corev1.NodeSelectorRequirement{onNode}}},
			}},
		},
	}, metav1.CreateOptions{})
	if apierrors.IsAlreadyExists(err) {
		return nil
	}
	return err
}

func (n *Node) deleteVolumes(ctx context.Context) error {
	client := n.client.CoreV1().PersistentVolumes()
	volumes, err := client.List(ctx, metav1.ListOptions{ResourceVersion: "0"})
	if err != nil {
		return err
	}
	for _, v := range volumes.Items {
		unwanted := v.Status.Phase == corev1.VolumeReleased && v.Spec.PersistentVolumeReclaimPolicy == corev1.PersistentVolumeReclaimDelete
		if unwanted && v.Annotations[annotationProvisionedBy] == provisioner && v.DeletionTimestamp == nil {
			err = errors.Join(err, os.RemoveAll(n.path("volumes", v.Name)), client.Delete(ctx, v.Name, metav1.DeleteOptions{}))
		}
	}
	return err
}
