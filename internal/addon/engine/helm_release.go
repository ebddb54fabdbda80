package engine

import (
	"cmp"
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/base/compress"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/manifest"
)

// helm uninstall deletes every object that a release's newest record lists, and ignores the owners and
// annotations of the live objects. If that record is already marked as uninstalled, Helm deletes only the records.
// An adoption therefore marks it, as helm uninstall --keep-history would, which also keeps the release's values.

const helmUninstalled = "uninstalled"

// helmRecord is the newest record of a Helm release.
type helmRecord struct {
	secret *corev1.Secret
	fields map[string]json.RawMessage // undecoded, so that those of any Helm version survive
	info   map[string]any
}

// newestHelmRecord returns nil if the newest record cannot be decoded. With another storage driver, Helm has no records.
func newestHelmRecord(records []corev1.Secret) *helmRecord {
	if len(records) == 0 {
		return nil
	}
	newest := slices.MaxFunc(records, func(a, b corev1.Secret) int { return cmp.Compare(helmRevision(a), helmRevision(b)) })
	return decodeHelmRecord(&newest)
}

func helmRevision(record corev1.Secret) int {
	revision, _ := strconv.Atoi(record.Labels["version"]) // a malformed revision sorts first
	return revision
}

// decodeHelmRecord returns nil for a malformed record.
func decodeHelmRecord(secret *corev1.Secret) *helmRecord {
	record := &helmRecord{secret: secret}
	if apply.DecodeHelmRecord(secret.Data["release"], &record.fields) != nil {
		return nil
	}
	if json.Unmarshal(record.fields["info"], &record.info) != nil || record.info == nil {
		return nil
	}
	return record
}

func (r *helmRecord) uninstalled() bool { return r != nil && r.info["status"] == helmUninstalled }

func (r *helmRecord) encode() (_ []byte, err error) {
	r.fields["info"], err = json.Marshal(r.info)
	if err != nil {
		return nil, err
	}

	zipped, err := compress.JSON(r.fields)
	if err != nil {
		return nil, err
	}
	return base64.StdEncoding.AppendEncode(nil, zipped), nil
}

// marksHelmRelease reports whether applying the plan marks a release as uninstalled. An annotation that outlives its
// adoption must not affect a later release of the same name.
func (p *Previewed) marksHelmRelease(owner apply.Owner) bool {
	if p.helmRecord == nil || p.helmRecord.uninstalled() {
		return false
	}
	return slices.ContainsFunc(p.Observed.Adopted, func(id manifest.ID) bool {
		o, found := p.Observed.Owned.Find(id)
		return found && !owner.OriginOf(id, o.Unstructured()).Kept
	})
}

// markUninstalled stores the record as uninstalled, unless it has changed since it was read.
func (e *Engine) markUninstalled(ctx context.Context, addon string, record *helmRecord) error {
	record.info["status"] = helmUninstalled
	record.info["deleted"] = time.Now().UTC()
	record.info["description"] = "Adopted by the zae addon " + addon
	encoded, err := record.encode()
	if err != nil {
		return fmt.Errorf("encode the Helm record %s: %w", record.secret.Name, err)
	}

	marked := record.secret.DeepCopy()
	marked.Labels["status"] = helmUninstalled
	marked.Data["release"] = encoded
	id := manifest.ID{APIVersion: "v1", Kind: "Secret", Name: marked.Name}
	err = e.Cluster.Client.Patch(ctx, marked, client.MergeFromWithOptions(record.secret, client.MergeFromWithOptimisticLock{}))
	if apierrors.IsConflict(err) || apierrors.IsNotFound(err) {
		return fault.New(fault.Conflict, "%s was modified concurrently", id)
	}
	if err != nil {
		return apply.RequestError(err, "mark the Helm record %s as uninstalled", id)
	}
	return nil
}
