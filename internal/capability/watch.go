package capability

import (
	"context"
	"errors"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/tools/cache"

	"zaentrum.io/zae/internal/helmrelease"
)

const byCapability = "capability"

// trigger is all that an informer keeps of an object: its name, and the observations that a change invalidates.
type trigger struct {
	metav1.PartialObjectMetadata

	capabilities []string
	release      types.NamespacedName
}

// addInformers sets up the watches on release records, CRDs and workloads.
func (m *Manager) addInformers() error {
	secrets := m.metadataListWatch(corev1.SchemeGroupVersion.WithResource("secrets"), helmrelease.RecordSelector)
	crds := m.metadataListWatch(apiextensionsv1.SchemeGroupVersion.WithResource("customresourcedefinitions"), "")
	err := errors.Join(
		m.addInformer("Secret", secrets, func(o metav1.Object, t *trigger) { t.release = helmrelease.RecordKey(o) }),
		m.addInformer("CustomResourceDefinition", crds, func(o metav1.Object, t *trigger) {
			for _, d := range m.opts.Catalog.Capabilities {
				if slices.Contains(d.CRDs, o.GetName()) {
					t.capabilities = append(t.capabilities, d.ID)
				}
			}
		}),
	)
	for _, kind := range workloadKinds {
		err = errors.Join(err, m.addInformer(kind, m.listWatch(kind), func(o metav1.Object, t *trigger) {
			w := newLiveWorkload(o)
			t.capabilities, t.release = identifyAll(m.opts.Catalog.Capabilities, w), w.release
		}))
	}
	return err
}

func (m *Manager) addInformer(kind string, source *cache.ListWatch, classify func(metav1.Object, *trigger)) error {
	informer := cache.NewSharedIndexInformerWithOptions(source, nil, cache.SharedIndexInformerOptions{
		ObjectDescription: kind,
		Indexers:          cache.Indexers{byCapability: func(item any) ([]string, error) { return asTrigger(item).capabilities, nil }},
	})
	m.informers[kind] = informer
	_, err := informer.AddEventHandler(cache.ResourceEventHandlerDetailedFuncs{
		AddFunc: func(item any, initial bool) {
			if !initial {
				m.handle(item)
			}
		},
		UpdateFunc: func(before, after any) {
			if asTrigger(before).ResourceVersion != asTrigger(after).ResourceVersion {
				m.handle(before)
				m.handle(after)
			}
		},
		DeleteFunc: m.handle,
	})
	return errors.Join(err, informer.SetTransform(func(item any) (any, error) {
		object, err := meta.Accessor(item)
		if _, transformed := item.(*trigger); transformed || err != nil {
			return item, err
		}
		t := &trigger{}
		t.Namespace, t.Name, t.ResourceVersion = object.GetNamespace(), object.GetName(), object.GetResourceVersion()
		classify(object, t)
		return t, nil
	}))
}

func asTrigger(item any) *trigger {
	switch item := item.(type) {
	case *trigger:
		return item
	case cache.DeletedFinalStateUnknown:
		return asTrigger(item.Obj)
	}
	return &trigger{}
}

func (m *Manager) handle(item any) {
	t := asTrigger(item)
	for _, id := range t.capabilities {
		m.capabilities[id].invalidate()
	}
	m.mu.Lock()
	state := m.releases[t.release]
	m.mu.Unlock()
	if state != nil {
		state.invalidate()
	}
}

// cachedControllers is the cached equivalent of findControllers.
func (m *Manager) cachedControllers(id string) (refs []helmrelease.ObjectRef) {
	for _, kind := range workloadKinds {
		items, _ := m.informers[kind].GetIndexer().ByIndex(byCapability, id) // fails only for an unknown index
		for _, item := range items {
			t := asTrigger(item)
			refs = append(refs, helmrelease.ObjectRef{Kind: kind, Namespace: t.Namespace, Name: t.Name})
		}
	}
	return refs
}

func (c *cluster) metadataListWatch(resource schema.GroupVersionResource, selector string) *cache.ListWatch {
	return &cache.ListWatch{
		ListWithContextFunc: func(ctx context.Context, opts metav1.ListOptions) (runtime.Object, error) {
			opts.LabelSelector = selector
			return c.metadata.Resource(resource).List(ctx, opts)
		},
		WatchFuncWithContext: func(ctx context.Context, opts metav1.ListOptions) (watch.Interface, error) {
			opts.LabelSelector = selector
			return c.metadata.Resource(resource).Watch(ctx, opts)
		},
	}
}
