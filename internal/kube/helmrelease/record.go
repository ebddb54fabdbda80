package helmrelease

import (
	"cmp"
	"context"
	"encoding/base32"
	"encoding/hex"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"helm.sh/helm/v3/pkg/release"
	"helm.sh/helm/v3/pkg/storage/driver"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/values"
)

// RecordSelector selects the Secrets in which Helm stores release records.
const RecordSelector = "owner=helm"

// Labels on release records. Helm copies them to later revisions.
const (
	checksumLabel = "zaentrum.io/values-checksum"
	digestLabel   = "zaentrum.io/chart-digest"
	claimedLabel  = "zaentrum.io/claimed"

	lastReadyLabel = "zaentrum.io/last-ready-revision"
)

// Record is the newest revision of a release.
type Record struct {
	Revision int
	// Status is Helm's status, such as deployed or pending-install.
	Status string
	// Labeled and Annotated report which marks the record has.
	Labeled, Annotated bool
	// Checksum identifies the values that zae last applied. It is empty if zae never applied the release.
	Checksum string
	// ChartDigest identifies the archive that zae last applied. Earlier releases did not record it.
	ChartDigest string
	// LastReady is the latest earlier revision whose workloads were seen ready, or zero.
	LastReady int
	Content

	secret        *metav1.PartialObjectMetadata
	labelSuffices bool
}

// Content summarizes the chart and manifest of a revision.
type Content struct {
	Chart, Version string
	// Workloads are the Deployments, StatefulSets and DaemonSets, excluding hooks.
	Workloads []ObjectRef
	// CRDs are the names of the templated CRDs and those in the crds directory.
	CRDs []string
	// Values are set only for an owned release, because those of others can hold credentials.
	Values map[string]any
}

// ObjectRef identifies a workload.
type ObjectRef struct{ Kind, Namespace, Name string }

func (r ObjectRef) String() string { return r.Kind + " " + r.Namespace + "/" + r.Name }

// Owned reports whether the record has the marks that its Client requires.
func (r *Record) Owned() bool { return r.Labeled && (r.Annotated || r.labelSuffices) }

// Deployed reports whether the last operation on the release succeeded.
func (r *Record) Deployed() bool { return r.Status == release.StatusDeployed.String() }

// Uninstalling reports whether an uninstall is in progress or was interrupted.
func (r *Record) Uninstalling() bool { return r.Status == release.StatusUninstalling.String() }

// Checksum returns the Record.Checksum of a release that was applied with these values.
func Checksum(vals map[string]any) string {
	return fmt.Sprintf("%.32s", values.Checksum(values.CloneTree(vals)))
}

// RecordKey returns the release that a record Secret belongs to.
func RecordKey(secret metav1.Object) types.NamespacedName {
	return types.NamespacedName{Namespace: secret.GetNamespace(), Name: secret.GetLabels()["name"]}
}

// Exists reports whether a release exists and is not uninstalled.
func (c *Client) Exists(ctx context.Context, key types.NamespacedName) (bool, error) {
	record, err := c.newest(ctx, key)
	return record != nil, err
}

// Get returns the newest record of a release, or nil if there is none or it is uninstalled. previous is an optional
// earlier result, which saves decoding the same revision again.
func (c *Client) Get(ctx context.Context, key types.NamespacedName, previous *Record) (*Record, error) {
	record, err := c.newest(ctx, key)
	if record == nil {
		return nil, err
	}
	if previous != nil && previous.secret.UID == record.secret.UID {
		record.Content = previous.Content
		return record, nil
	}

	secrets, err := c.secrets(c.restConfig(ctx, key.Namespace), key.Namespace)
	if err != nil {
		return nil, err
	}

	// The driver's Get panics on a corrupt record, while Query skips it.
	found, err := driver.NewSecrets(secrets).Query(map[string]string{
		"owner":   "helm",
		"name":    key.Name,
		"version": strconv.Itoa(record.Revision),
	})
	if err != nil {
		return nil, fmt.Errorf("read Helm release %s: %w", key, err)
	}
	if len(found) == 0 || found[0].Chart == nil || found[0].Chart.Metadata == nil {
		return nil, fmt.Errorf("read Helm release %s: Secret %s is corrupt", key, record.secret.Name)
	}

	record.Content, err = summarize(found[0])
	if record.Owned() {
		record.Values = found[0].Config
	}
	return record, err
}

// newest is like Get, but leaves Content empty.
func (c *Client) newest(ctx context.Context, key types.NamespacedName) (*Record, error) {
	list := &metav1.PartialObjectMetadataList{}
	list.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("SecretList"))
	err := c.kube.List(ctx, list, client.InNamespace(key.Namespace), client.MatchingLabels{"owner": "helm", "name": key.Name})
	if err != nil {
		return nil, fmt.Errorf("read Helm release %s: %w", key, err)
	}
	if len(list.Items) == 0 {
		return nil, nil
	}
	secret := slices.MaxFunc(list.Items, func(a, b metav1.PartialObjectMetadata) int { return cmp.Compare(revision(&a), revision(&b)) })
	if secret.Labels["status"] == release.StatusUninstalled.String() {
		return nil, nil
	}
	secret.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("Secret"))
	lastReady, _ := strconv.Atoi(secret.Labels[lastReadyLabel]) // zero without the label
	return &Record{
		Revision:    revision(&secret),
		Status:      secret.Labels["status"],
		Labeled:     c.marks.labeled(&secret),
		Annotated:   c.marks.annotated(&secret),
		Checksum:    secret.Labels[checksumLabel],
		ChartDigest: decodeDigest(secret.Labels[digestLabel]),
		LastReady:   lastReady,
		secret:      &secret,

		labelSuffices: c.labelSuffices,
	}, nil
}

func revision(secret metav1.Object) int {
	n, _ := strconv.Atoi(secret.GetLabels()["version"]) // a malformed revision sorts first
	return n
}

func summarize(rel *release.Release) (Content, error) {
	content := Content{Chart: rel.Chart.Name(), Version: rel.Chart.Metadata.Version}
	docs, err := parse(rel.Manifest + separator + crdManifest(rel.Chart))
	for _, doc := range docs {
		switch kind := doc.GetKind(); {
		case kind == crdKind:
			content.CRDs = append(content.CRDs, doc.GetName())
		case doc.GetAPIVersion() == "apps/v1" && (kind == "Deployment" || kind == "StatefulSet" || kind == "DaemonSet"):
			content.Workloads = append(content.Workloads, ObjectRef{kind, cmp.Or(doc.GetNamespace(), rel.Namespace), doc.GetName()})
		}
	}
	return content, err
}

// Claim marks a release as owned, unless its record changed since Get. Later upgrades keep the user's values.
func (c *Client) Claim(ctx context.Context, record *Record) error {
	return c.patchRecord(ctx, record, func(secret metav1.Object) {
		c.marks.Stamp(secret)
		secret.GetLabels()[claimedLabel] = "true"
	})
}

// HandOver removes the marks from an owned release and leaves it running. It ignores other releases.
func (c *Client) HandOver(ctx context.Context, key types.NamespacedName) error {
	record, err := c.newest(ctx, key)
	if record == nil || !record.Owned() {
		return err
	}
	return c.patchRecord(ctx, record, c.marks.Strip)
}

func (c *Client) patchRecord(ctx context.Context, record *Record, change func(metav1.Object)) error {
	secret := record.secret.DeepCopy()
	change(secret)
	return c.kube.Patch(ctx, secret, client.MergeFromWithOptions(record.secret, client.MergeFromWithOptimisticLock{}))
}

// ownedRecord is like newest, but fails if the release is not owned.
func (c *Client) ownedRecord(ctx context.Context, key types.NamespacedName) (*Record, error) {
	record, err := c.newest(ctx, key)
	if record != nil && !record.Owned() {
		return nil, fault.New(fault.NameTaken, "Helm release %s is not owned by zae", key)
	}
	return record, err
}

// digestEncoding shortens a digest, which in hex is too long for a label value.
var digestEncoding = base32.StdEncoding.WithPadding(base32.NoPadding)

func encodeDigest(digest string) string {
	sum, _ := hex.DecodeString(strings.TrimPrefix(digest, "sha256:"))
	return digestEncoding.EncodeToString(sum)
}

func decodeDigest(label string) string {
	sum, err := digestEncoding.DecodeString(label)
	if err != nil || label == "" {
		return ""
	}
	return "sha256:" + hex.EncodeToString(sum)
}
