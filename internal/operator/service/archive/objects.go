package archive

import (
	"bytes"
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/pending"
	"zaentrum.io/zae/internal/operator/service/upstream"
	"zaentrum.io/zae/internal/service/pgarchive"
	"zaentrum.io/zae/internal/service/serviceplan"
	"zaentrum.io/zae/internal/values"
)

// labelBackupOf names the Cluster that zae created an ObjectStore or ScheduledBackup for. These objects hold no data.
// The Cluster owns them, so they follow it whether it is deleted or handed over.
const labelBackupOf = "zaentrum.io/backup-of"

// endpointKeys are where the AWS CLI finds an endpoint. The plugin takes it only from the spec.
var endpointKeys = []string{"AWS_ENDPOINT_URL", "AWS_ENDPOINT_URL_S3"}

// ObjectStoreSpec checks the credentials' Secret and returns the spec of an ObjectStore that refers to it.
func (p Manager) ObjectStoreSpec(ctx context.Context, storage servicesv1.ObjectStorage) (upstream.Tree, error) {
	secret, err := p.GetSecret(ctx, storage.SecretName)
	if err != nil {
		return nil, err
	}
	if secret == nil {
		return nil, pending.Blocked("SecretNotFound", "Secret %s not found; create it with the keys %s and %s", storage.SecretName, pgarchive.KeyAccessKeyID, pgarchive.KeySecretAccessKey)
	}

	credentials, err := credentialRefs(secret, storage)
	if err != nil {
		return nil, pending.Blocked(pending.ReasonInvalidSecret, "%v", err)
	}

	configuration := upstream.Tree{
		"destinationPath": storage.Destination,
		"s3Credentials":   credentials,
		"wal":             upstream.Tree{"compression": "gzip"},
		"data":            upstream.Tree{"compression": "gzip", "immediateCheckpoint": true},
	}

	if len(secret.Data[pgarchive.KeyCA]) > 0 {
		configuration["endpointCA"] = upstream.Tree{"name": secret.Name, "key": pgarchive.KeyCA}
	}

	spec := upstream.Tree{"configuration": configuration}
	if storage.Endpoint != "" {
		configuration["endpointURL"] = storage.Endpoint
		// Many S3-compatible servers reject the checksums that boto3 sends by default.
		spec["instanceSidecarConfiguration"] = upstream.Tree{"env": []any{
			upstream.Tree{"name": "AWS_REQUEST_CHECKSUM_CALCULATION", "value": "when_required"},
			upstream.Tree{"name": "AWS_RESPONSE_CHECKSUM_VALIDATION", "value": "when_required"},
		}}
	}

	return spec, nil
}

func credentialRefs(secret *corev1.Secret, storage servicesv1.ObjectStorage) (upstream.Tree, error) {
	for _, key := range endpointKeys {
		if len(secret.Data[key]) > 0 && storage.Endpoint == "" {
			return nil, fmt.Errorf("key %s of Secret %s is not used; set the service's endpoint with --backup-endpoint or --restore-endpoint", key, secret.Name)
		}
	}

	refs := upstream.Tree{}
	for _, k := range []struct {
		key, field string
		required   bool
	}{
		{pgarchive.KeyAccessKeyID, "accessKeyId", true}, {pgarchive.KeySecretAccessKey, "secretAccessKey", true}, {pgarchive.KeySessionToken, "sessionToken", false},
		{pgarchive.KeyDefaultRegion, "region", false}, {pgarchive.KeyRegion, "region", false},
	} {
		// The plugin would use each value as it is.
		switch value := secret.Data[k.key]; {
		case len(value) == 0 && k.required:
			return nil, fmt.Errorf("the Secret %s has no key %s", secret.Name, k.key)
		case len(value) == 0:
			continue
		case bytes.ContainsAny(value, "\r\n\ufeff"):
			return nil, fmt.Errorf("key %s of Secret %s contains a line break or byte order mark; remove it", k.key, secret.Name)
		case len(bytes.Trim(value, " \t")) != len(value), bytes.ContainsAny(value[:1], `"'`) && value[0] == value[len(value)-1]:
			return nil, fmt.Errorf("key %s of Secret %s has quotes or spaces around its value; remove them", k.key, secret.Name)
		default:
			refs[k.field] = upstream.Tree{"name": secret.Name, "key": k.key}
		}
	}

	return refs, nil
}

// backupSpec returns the fields that a Backup and a ScheduledBackup share. Only a backup of the primary waits until its
// WAL is archived, and so can be restored as soon as it has completed.
func backupSpec(cluster string) upstream.Tree {
	return upstream.Tree{"cluster": upstream.Tree{"name": cluster}, "target": "primary", "method": "plugin", "pluginConfiguration": upstream.Tree{"name": Plugin}}
}

// newDependent builds an object that is garbage-collected with its owner.
func newDependent(owner *unstructured.Unstructured, kind, name string, spec upstream.Tree) *unstructured.Unstructured {
	u := upstream.New(kind, name, spec)
	u.SetOwnerReferences([]metav1.OwnerReference{{
		APIVersion: owner.GetAPIVersion(),
		Kind:       owner.GetKind(),
		Name:       owner.GetName(),
		UID:        owner.GetUID(),
		Controller: new(true),
	}})
	return u
}

// Apply applies an ObjectStore or ScheduledBackup unless it is up to date, and returns it.
func (p Manager) Apply(ctx context.Context, cluster *unstructured.Unstructured, kind, name string, spec upstream.Tree) (*unstructured.Unstructured, error) {
	o := servicesv1.ObjectReference{Kind: kind, Name: name}
	desired := newDependent(cluster, kind, name, spec)
	desired.SetLabels(map[string]string{labelBackupOf: cluster.GetName()})
	upstream.Annotate(desired, v1alpha1.AnnotationApplied, values.Checksum(desired.Object))
	live, err := p.GetObject(ctx, o)
	switch {
	case err != nil:
		return nil, err
	case live != nil && live.GetLabels()[labelBackupOf] != cluster.GetName():
		return nil, pending.Blocked(servicesv1.ReasonNameConflict, "%s exists and does not belong to this service; delete it or use another name", o)
	case live != nil && upstream.IsSubset(desired.Object, live.Object):
		return live, nil
	}
	return p.ApplyObject(ctx, desired)
}

// Prune deletes a Cluster's schedules and ObjectStores, except for the named ones, and closes their archives.
func (p Manager) Prune(ctx context.Context, cluster string, keep ...string) error {
	for _, kind := range []string{serviceplan.KindScheduledBackup, serviceplan.KindObjectStore} {
		list, err := p.Resource(kind).List(ctx, metav1.ListOptions{LabelSelector: labelBackupOf + "=" + cluster})
		if err != nil {
			if client.IgnoreNotFound(err) == nil { // the CRD was never installed
				continue
			}
			return err
		}
		for _, item := range list.Items {
			if slices.Contains(keep, item.GetName()) {
				continue
			}
			if err := p.closeArchive(ctx, item.GetName()); err != nil {
				return err
			}
			if err := p.Resource(kind).Delete(ctx, item.GetName(), metav1.DeleteOptions{}); client.IgnoreNotFound(err) != nil {
				return err
			}
		}
	}
	return nil
}
