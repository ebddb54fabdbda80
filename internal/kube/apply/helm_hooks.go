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

// HelmHooks returns the hooks of a Helm release, of all its revisions. Helm puts no release marks on hooks, so its
// release records are the only evidence that a hook belongs to the release. Records that cannot be decoded are skipped.
func (c *Cluster) HelmHooks(ctx context.Context, namespace, release string) ([]manifest.ID, error) {
	var records corev1.SecretList
	if err := c.Live.List(ctx, &records, client.InNamespace(namespace), client.MatchingLabels{"owner": "helm", "name": release}); err != nil {
		return nil, RequestError(err, "list the records of Helm release %s", release)
	}
	var ids []manifest.ID
	for i := range records.Items {
		for _, hook := range decodeHooks(records.Items[i].Data["release"]) {
			for _, gvk := range c.Kinds {
				if gvk.Kind == hook.Kind {
					ids = append(ids, manifest.ID{APIVersion: gvk.GroupVersion().String(), Kind: hook.Kind, Name: hook.Name})
				}
			}
		}
	}
	return ids, nil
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
