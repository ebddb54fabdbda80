package resources

import (
	"context"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
)

// Snapshot reads the objects of many addons in one namespace, with one request for each kind. It lists the metadata of
// a kind from the API server when that is first needed, and takes the rest from the cache if that has the same version.
type Snapshot struct {
	live      client.Reader
	cache     client.Client
	namespace string
	kinds     map[schema.GroupVersionKind]*listedKind
}

type listedKind struct {
	byName  map[string]*metav1.PartialObjectMetadata
	byAddon map[string][]metav1.PartialObjectMetadata
}

// NewSnapshot returns a snapshot that has not read anything yet. It is not safe for concurrent use.
func NewSnapshot(live client.Reader, cache client.Client, namespace string) *Snapshot {
	return &Snapshot{live: live, cache: cache, namespace: namespace, kinds: map[schema.GroupVersionKind]*listedKind{}}
}

// Get implements client.Reader.
func (s *Snapshot) Get(ctx context.Context, key client.ObjectKey, into client.Object, opts ...client.GetOption) error {
	if key.Namespace != s.namespace {
		return s.live.Get(ctx, key, into, opts...)
	}
	gvk, err := s.cache.GroupVersionKindFor(into)
	if err != nil {
		return err
	}
	kind, err := s.list(ctx, gvk)
	if err != nil {
		return err
	}
	listed := kind.byName[key.Name]
	if listed == nil {
		return apierrors.NewNotFound(schema.GroupResource{Group: gvk.Group, Resource: gvk.Kind}, key.Name)
	}
	if metadata, ok := into.(*metav1.PartialObjectMetadata); ok {
		listed.DeepCopyInto(metadata)
		return nil
	}

	cached, _ := into.DeepCopyObject().(client.Object) // a later read would not clear the fields of an outdated object
	if s.cache.Get(ctx, key, cached, opts...) != nil || cached.GetResourceVersion() != listed.ResourceVersion {
		return s.live.Get(ctx, key, into, opts...)
	}
	return s.cache.Get(ctx, key, into, opts...)
}

// List implements client.Reader. Any list but that of ListLive is a request of its own.
func (s *Snapshot) List(ctx context.Context, into client.ObjectList, opts ...client.ListOption) error {
	list, isMetadata := into.(*metav1.PartialObjectMetadataList)
	options := new(client.ListOptions).ApplyOptions(opts)
	addon, isOfAddon := selectedAddon(options)
	if !isMetadata || !isOfAddon || options.Namespace != s.namespace {
		return s.live.List(ctx, into, opts...)
	}

	gvk := list.GroupVersionKind()
	gvk.Kind = strings.TrimSuffix(gvk.Kind, "List")
	kind, err := s.list(ctx, gvk)
	if err != nil {
		return err
	}
	list.Items = slices.Clone(kind.byAddon[addon])
	return nil
}

// selectedAddon returns the name of an addon if its label is all that the options select.
func selectedAddon(options *client.ListOptions) (string, bool) {
	if options.LabelSelector == nil || options.FieldSelector != nil {
		return "", false
	}
	requirements, _ := options.LabelSelector.Requirements()
	addon, found := options.LabelSelector.RequiresExactMatch(v1alpha1.LabelAddon)
	return addon, found && len(requirements) == 1
}

func (s *Snapshot) list(ctx context.Context, gvk schema.GroupVersionKind) (*listedKind, error) {
	if kind := s.kinds[gvk]; kind != nil {
		return kind, nil
	}
	var list metav1.PartialObjectMetadataList
	list.SetGroupVersionKind(gvk.GroupVersion().WithKind(gvk.Kind + "List"))
	if err := s.live.List(ctx, &list, client.InNamespace(s.namespace)); err != nil {
		return nil, fmt.Errorf("list %s objects: %w", gvk.Kind, err)
	}

	kind := &listedKind{byName: map[string]*metav1.PartialObjectMetadata{}, byAddon: map[string][]metav1.PartialObjectMetadata{}}
	for _, object := range list.Items {
		object.SetGroupVersionKind(gvk)
		addon := object.Labels[v1alpha1.LabelAddon]
		kind.byName[object.Name] = &object
		kind.byAddon[addon] = append(kind.byAddon[addon], object)
	}
	s.kinds[gvk] = kind
	return kind, nil
}
