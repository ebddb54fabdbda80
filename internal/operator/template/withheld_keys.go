package template

import (
	"context"
	"encoding/json"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/template"
)

// withheldKeys is the Secret that holds the keys of the namespaces' former tenants, as one pass sees it. Each key is a field
// of its own, so that the patches of different instances do not conflict.
type withheldKeys struct {
	client    client.Client
	live      client.Reader
	namespace string // the controller's
	now       func() time.Time

	loaded bool
	keys   []template.SavedKey
	uid    types.UID
	// unusable is set if an admin who maintains the controller's role has not added the Secret, or the permission.
	unusable error
}

func (w *withheldKeys) secret() *corev1.Secret {
	return &corev1.Secret{Namespace: w.namespace, Name: template.WithheldKeysSecret}
}

// list reads the Secret at most once.
func (w *withheldKeys) list(ctx context.Context) ([]template.SavedKey, error) {
	if w.loaded {
		return w.keys, nil
	}

	secret := w.secret()
	err := w.live.Get(ctx, client.ObjectKeyFromObject(secret), secret)
	if apierrors.IsForbidden(err) || apierrors.IsNotFound(err) {
		w.unusable = apply.RequestError(err, "get Secret %s", template.WithheldKeysSecret)
	} else if err != nil {
		return nil, apply.RequestError(err, "get Secret %s", template.WithheldKeysSecret)
	}

	w.loaded = true
	w.uid = secret.UID
	w.keys = template.WithheldKeys(secret.Data)
	return w.keys, nil
}

// salt returns that of SavedKey.Sealed.
func (w *withheldKeys) salt(ctx context.Context) (types.UID, error) {
	_, err := w.list(ctx)
	return w.uid, err
}

// add stores keys. If the Secret is full, they replace the keys that are too old to return.
func (w *withheldKeys) add(ctx context.Context, keys ...template.SavedKey) error {
	fields := map[string][]byte{}
	for _, key := range keys {
		name, value := key.EncodeWithheld()
		fields[name] = value
	}
	err := w.patch(ctx, fields)
	if !apierrors.IsInvalid(err) {
		return err
	}

	for _, key := range w.keys {
		if _, added := fields[key.Name]; !added && w.now().Sub(key.Time).Abs() > template.KeyReturnPeriod {
			fields[key.Name] = nil
		}
	}
	err = w.patch(ctx, fields)
	if apierrors.IsInvalid(err) {
		return fault.New(fault.Cluster, "cannot withhold the former tenant's key %s: Secret %s is full", keys[0], template.WithheldKeysSecret).
			WithHint("if that tenant no longer needs the key, delete %s", keys[0].Location())
	}
	return err
}

func (w *withheldKeys) delete(ctx context.Context, key template.SavedKey) error {
	return w.patch(ctx, map[string][]byte{key.Name: nil})
}

// patch deletes the fields that are nil.
func (w *withheldKeys) patch(ctx context.Context, fields map[string][]byte) error {
	patch, err := json.Marshal(map[string]any{"data": fields})
	if err != nil {
		return err
	}
	if err := w.client.Patch(ctx, w.secret(), client.RawPatch(types.MergePatchType, patch)); err != nil {
		return apply.RequestError(err, "update Secret %s", template.WithheldKeysSecret)
	}
	return nil
}
