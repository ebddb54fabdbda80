package addonbackup

import (
	"bytes"
	"context"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// A task keeps what is secret or too large for its status in blobs. Each is split over Secrets of the task.
const (
	blobDraft       = "draft.json"  // the record from before the addon was stopped
	blobCurrent     = "record.json" // the record that the task saves
	blobTarget      = "target.json" // the record that it restores
	blobChart       = "chart.tgz"
	blobExpired     = "expired" // the snapshots to delete
	blobKey         = "key"     // encrypts the results of Jobs
	blobTargetChart = "target.tgz"
	blobUsers       = "users"
	blobDigest      = "digest"    // of what a Sync saves
	blobPassword    = "password-" // followed by the name of a service
	blobPasswd      = "passwd"

	chunkSize = 900 << 10
	chunkKey  = "data"
)

func (r *run) chunkName(blob string, i int) string {
	return r.objectMeta(fmt.Sprintf("%s.%03d", blob, i)).Name
}

// putBlob replaces a blob, but not atomically. An interrupted step runs again, so it must not read a blob that it writes.
func (r *run) putBlob(ctx context.Context, blob string, data []byte) error {
	for i := 0; i <= len(data)/chunkSize; i++ {
		s := &corev1.Secret{ObjectMeta: r.objectMeta(""), Data: map[string][]byte{chunkKey: data[i*chunkSize : min(len(data), (i+1)*chunkSize)]}}
		s.Name = r.chunkName(blob, i)
		if r.restores() { // a restore that is deleted in the foreground needs them to switch back
			s.OwnerReferences = nil
		}
		if err := r.live.Delete(ctx, s); client.IgnoreNotFound(err) != nil {
			return err
		}
		if err := r.live.Create(ctx, s); err != nil {
			return err
		}
	}
	return nil
}

// getChunks returns the chunks of a blob, or nil if it does not exist. Only the last one is short.
func (r *run) getChunks(ctx context.Context, blob string) (chunks [][]byte, _ error) {
	for len(chunks) == 0 || len(chunks[len(chunks)-1]) == chunkSize {
		s := &corev1.Secret{}
		if found, err := r.get(ctx, r.chunkName(blob, len(chunks)), s); !found {
			return nil, err
		}
		chunks = append(chunks, s.Data[chunkKey])
	}
	return chunks, nil
}

func (r *run) getBlob(ctx context.Context, blob string) ([]byte, error) {
	chunks, err := r.getChunks(ctx, blob)
	return bytes.Join(chunks, nil), err
}

// mountBlobs mounts the files BLOB.NNN, and skips blobs that do not exist.
func (r *run) mountBlobs(ctx context.Context, pod *corev1.PodSpec, blobs ...string) error {
	volume := &corev1.ProjectedVolumeSource{}
	for _, blob := range blobs {
		chunks, err := r.getChunks(ctx, blob)
		if err != nil {
			return err
		}
		for i := range chunks {
			name := r.chunkName(blob, i)
			volume.Sources = append(volume.Sources, corev1.VolumeProjection{Secret: &corev1.SecretProjection{
				LocalObjectReference: corev1.LocalObjectReference{Name: name},
				Items:                []corev1.KeyToPath{{Key: chunkKey, Path: strings.TrimPrefix(name, r.objectMeta("").Name)}},
			}})
		}
	}
	mount(pod, &pod.Containers[0], "IN", "/in", corev1.VolumeSource{Projected: volume})
	return nil
}

// fromBlob returns a variable with the content of a short blob.
func (r *run) fromBlob(name, blob string) corev1.EnvVar {
	return fromSecret(name, r.chunkName(blob, 0), chunkKey)
}

func fromSecret(name, secret, key string) corev1.EnvVar {
	return corev1.EnvVar{Name: name, ValueFrom: &corev1.EnvVarSource{SecretKeyRef: &corev1.SecretKeySelector{
		LocalObjectReference: corev1.LocalObjectReference{Name: secret}, Key: key,
	}}}
}

func (r *run) deleteBlobs(ctx context.Context) error {
	var secrets corev1.SecretList
	err := r.list(ctx, &secrets, r.labels())
	for i := 0; err == nil && i < len(secrets.Items); i++ {
		err = client.IgnoreNotFound(r.live.Delete(ctx, &secrets.Items[i]))
	}
	return err
}
