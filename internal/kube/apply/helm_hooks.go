package apply

import (
	"bytes"
	"compress/gzip"
	"context"
	"encoding/base64"
	"encoding/json"
	"io"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/kube/manifest"
)

// maxReleaseRecord limits the decompressed size of a Helm release record.
const maxReleaseRecord = 32 << 20

// HelmRecords returns the records of all revisions of the Helm release that the owner adopts, if it adopts one.
func (c *Cluster) HelmRecords(ctx context.Context, owner Owner) ([]corev1.Secret, error) {
	release := owner.Adopt.HelmRelease
	if release == "" {
		return nil, nil
	}

	var records corev1.SecretList
	err := c.Live.List(ctx, &records, client.InNamespace(owner.Namespace), client.MatchingLabels{"owner": "helm", "name": release})
	if err != nil {
		return nil, RequestError(err, "list the records of Helm release %s", release)
	}
	return records.Items, nil
}

// HelmHooks returns the hooks in a release's records. Helm puts no release marks on hooks, so the records are the only
// evidence that a hook belongs to the release. Records that cannot be decoded are skipped.
func (c *Cluster) HelmHooks(records []corev1.Secret) []manifest.ID {
	var ids []manifest.ID
	for i := range records {
		for _, hook := range decodeHooks(records[i].Data["release"]) {
			for _, gvk := range c.Kinds {
				if gvk.Kind == hook.Kind {
					ids = append(ids, manifest.ID{APIVersion: gvk.GroupVersion().String(), Kind: hook.Kind, Name: hook.Name})
				}
			}
		}
	}
	return ids
}

type helmHook struct {
	Kind string `json:"kind"`
	Name string `json:"name"`
}

func decodeHooks(record []byte) []helmHook {
	var release struct {
		Hooks []helmHook `json:"hooks"`
	}
	if err := DecodeHelmRecord(record, &release); err != nil {
		return nil
	}
	return release.Hooks
}

// DecodeHelmRecord reads a release record, which is base64 of gzipped JSON. Helm's own decoder has no size limit.
func DecodeHelmRecord(record []byte, into any) error {
	unzipped, err := gzip.NewReader(base64.NewDecoder(base64.StdEncoding, bytes.NewReader(record)))
	if err != nil {
		return err
	}
	return json.NewDecoder(io.LimitReader(unzipped, maxReleaseRecord)).Decode(into)
}
