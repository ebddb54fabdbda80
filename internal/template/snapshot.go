package template

import (
	"context"
	"encoding/base64"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/values"
)

// Snapshot is a Source that holds its objects in memory. It does not convert between API versions. Reads may run
// concurrently, but not with Add.
type Snapshot struct {
	objects    map[manifest.ID]*unstructured.Unstructured // by unversioned ID
	index      map[indexKey][]*unstructured.Unstructured
	namespaced map[schema.GroupKind]bool
	served     map[schema.GroupKind][]string // versions, if the CRD is known
}

// indexKey selects the objects of a kind: all of them, those in a namespace, or those that have or once had a label.
type indexKey struct {
	kind             schema.GroupKind
	namespace, label string
}

// NewSnapshot returns a snapshot of objects. It sets namespace on the namespaced ones that lack it.
func NewSnapshot(objects manifest.Set, namespace string) (*Snapshot, error) {
	s := &Snapshot{
		objects:    map[manifest.ID]*unstructured.Unstructured{},
		index:      map[indexKey][]*unstructured.Unstructured{},
		namespaced: map[schema.GroupKind]bool{},
		served:     map[schema.GroupKind][]string{},
	}
	for _, o := range objects {
		s.learnScope(o)
	}
	for _, o := range objects {
		namespaced, err := s.Namespaced(o.ID().GVK())
		if err != nil {
			return nil, fmt.Errorf("%s: %s: %w", o.Source, o.ID(), err)
		}
		setNamespace(o, namespaced, namespace)
		if id := o.QualifiedID(); s.objects[id.Unversioned()] != nil {
			return nil, fmt.Errorf("%s: %s is defined more than once", o.Source, id)
		}
		s.Add(o)
	}
	return s, nil
}

// Add stores an object, or merges it into an existing one. It does not modify o.
func (s *Snapshot) Add(o manifest.Object) {
	s.learnScope(o)
	id := o.QualifiedID().Unversioned()
	kind := id.GVK().GroupKind()
	var keys []indexKey
	u, exists := s.objects[id]
	if exists {
		u.Object = values.Overlay(values.CloneTree(u.Object), AsStored(o))
	} else {
		u = &unstructured.Unstructured{Object: AsStored(o)}
		s.objects[id] = u
		keys = slices.Compact([]indexKey{{kind: kind}, {kind: kind, namespace: id.Namespace}})
	}
	if kind == namespaceKind.GroupKind() { // index by label: each instance may select a few namespaces out of thousands
		for name, value := range u.GetLabels() {
			if key := (indexKey{kind: kind, label: name + "=" + value}); !exists || !slices.Contains(s.index[key], u) {
				keys = append(keys, key)
			}
		}
	}
	for _, key := range keys {
		s.index[key] = append(s.index[key], u)
	}
}

// AsStored returns o's tree with the API server conversions that parameters depend on: a Namespace gets its name
// label and a phase, and a Secret's stringData moves to data. It does not modify o.
func AsStored(o manifest.Object) map[string]any {
	switch id := o.ID(); id.GVK() {
	case namespaceKind:
		o = o.Clone()
		values.Set(o.Tree, []string{"metadata", "labels", corev1.LabelMetadataName}, id.Name)
		if o.Tree["status"] == nil {
			o.Tree["status"] = map[string]any{"phase": string(corev1.NamespaceActive)}
		}
	case secretKind:
		o = o.Clone()
		plain, _ := o.Tree["stringData"].(map[string]any)
		for key, v := range plain {
			values.Set(o.Tree, []string{"data", key}, base64.StdEncoding.EncodeToString([]byte(toText(v))))
		}
		delete(o.Tree, "stringData")
	}
	return o.Tree
}

// Get implements Source.
func (s *Snapshot) Get(_ context.Context, gvk schema.GroupVersionKind, namespace, name string) (*unstructured.Unstructured, error) {
	id := manifest.ID{APIVersion: gvk.GroupVersion().String(), Kind: gvk.Kind, Namespace: namespace, Name: name}
	if u := s.objects[id.Unversioned()]; u != nil {
		return u, nil
	}
	return nil, apierrors.NewNotFound(schema.GroupResource{Group: gvk.Group, Resource: gvk.Kind}, name)
}

// List implements Source.
func (s *Snapshot) List(_ context.Context, gvk schema.GroupVersionKind, namespace string, selector labels.Selector) ([]*unstructured.Unstructured, error) {
	found := s.index[indexKey{kind: gvk.GroupKind(), namespace: namespace}]
	requirements, _ := selector.Requirements()
	for _, r := range requirements {
		if value, ok := selector.RequiresExactMatch(r.Key()); ok && gvk == namespaceKind {
			if labeled := s.index[indexKey{kind: gvk.GroupKind(), label: r.Key() + "=" + value}]; len(labeled) < len(found) {
				found = labeled
			}
		}
	}
	return slices.DeleteFunc(slices.Clone(found), func(u *unstructured.Unstructured) bool {
		return !selector.Empty() && !selector.Matches(labels.Set(u.GetLabels()))
	}), nil
}
