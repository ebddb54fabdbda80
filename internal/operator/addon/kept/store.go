package kept

import (
	"context"
	"errors"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/operator"
	"zaentrum.io/zae/internal/operator/addon/resources"
)

const dataKey = "record.json"

var configMapKind = corev1.SchemeGroupVersion.WithKind("ConfigMap")

// Store accesses the record of one addon name. A write fails with a conflict if it overlaps with Retain.
type Store struct {
	Client client.Client // reads from the cache
	Live   client.Reader
	Addon  client.ObjectKey
	Now    func() time.Time
}

// Cached returns the record's ConfigMap, or nil.
func (s Store) Cached(ctx context.Context) (*unstructured.Unstructured, error) {
	return getConfigMap(ctx, s.Client, s.Addon)
}

// Update passes the record to edit, and stores the result. A missing or damaged record is passed as an empty one, and one
// of a newer format is an InvalidError. Update sends no request if edit leaves the cached record unchanged.
func (s Store) Update(ctx context.Context, edit func(*Record)) error {
	cached, err := s.Cached(ctx)
	if err != nil {
		return err
	}
	record, err := editable(cached)
	if err != nil {
		return err
	}
	if !record.apply(edit) {
		return nil
	}
	return s.UpdateLive(ctx, edit)
}

// UpdateLive is Update without the cache.
func (s Store) UpdateLive(ctx context.Context, edit func(*Record)) error {
	object, err := getConfigMap(ctx, s.Live, s.Addon)
	if err != nil {
		return err
	}
	record, err := editable(object)
	if err != nil {
		return err
	}
	if !record.apply(edit) {
		return nil
	}
	record.FormatVersion = formatVersion
	record.UpdatedAt = metav1.NewTime(s.Now())
	if object == nil {
		object = resources.New(configMapKind)
		s.fill(object, record)
		return s.Client.Create(ctx, object, client.FieldOwner(v1alpha1.FieldManager))
	}
	before := operator.OptimisticPatch(object)
	s.fill(object, record)
	return s.Client.Patch(ctx, object, before, client.FieldOwner(v1alpha1.FieldManager))
}

func (s Store) fill(object *unstructured.Unstructured, record *Record) {
	object.SetNamespace(s.Addon.Namespace)
	object.SetName(v1alpha1.RecordName(s.Addon.Name))
	object.SetLabels(map[string]string{v1alpha1.LabelAddon: s.Addon.Name})
	object.SetOwnerReferences(nil) // those that Release set
	setRecord(object, record)
}

func setRecord(object *unstructured.Unstructured, record *Record) {
	object.Object["data"] = map[string]any{dataKey: record.encode()}
}

// editable returns the record that an update starts from. object may be nil.
func editable(object *unstructured.Unstructured) (*Record, error) {
	if object == nil {
		return &Record{}, nil
	}
	record, err := recordIn(object)
	if invalid, ok := errors.AsType[*InvalidError](err); ok && !invalid.newer {
		return &Record{}, nil
	}
	return record, err
}

// apply runs edit, and reports whether it changed the record.
func (r *Record) apply(edit func(*Record)) bool {
	before := r.encode()
	edit(r)
	return r.encode() != before
}

func getConfigMap(ctx context.Context, from client.Reader, addon client.ObjectKey) (*unstructured.Unstructured, error) {
	object := resources.New(configMapKind)
	key := client.ObjectKey{Namespace: addon.Namespace, Name: v1alpha1.RecordName(addon.Name)}
	if err := from.Get(ctx, key, object); err != nil {
		return nil, client.IgnoreNotFound(err)
	}
	return object, nil
}

func recordIn(object *unstructured.Unstructured) (*Record, error) {
	text, _ := resources.DataValue(object, dataKey)
	return decode(object.GetName(), text)
}
