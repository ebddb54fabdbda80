package capability

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/cache"

	"zaentrum.io/zae/internal/kube/helmrelease"
	"zaentrum.io/zae/internal/kube/informer"
)

const (
	byCapability = "capability"
	kindCRD      = "CustomResourceDefinition"
)

// trigger is all that an informer keeps of an object: its name, and the observations that a change invalidates.
type trigger struct {
	metav1.PartialObjectMetadata

	capabilities []string
	release      types.NamespacedName
}

// addInformers sets up the watches on release records, CRDs and workloads.
func (m *Manager) addInformers() {
	secrets := m.metadata.Resource(corev1.SchemeGroupVersion.WithResource("secrets"))
	m.addInformer("Secret", informer.Select(secrets, helmrelease.RecordSelector, ""), func(o metav1.Object, t *trigger) {
		t.release = helmrelease.RecordKey(o)
	})
	crds := m.metadata.Resource(apiextensionsv1.SchemeGroupVersion.WithResource("customresourcedefinitions"))
	m.addInformer(kindCRD, informer.Select(crds, "", ""), func(o metav1.Object, t *trigger) {
		for _, d := range m.opts.Catalog.Capabilities {
			if slices.Contains(d.CRDs, o.GetName()) {
				t.capabilities = append(t.capabilities, d.ID)
			}
		}
	})
	for _, kind := range workloadKinds {
		m.addInformer(kind, m.listWatch(kind), func(o metav1.Object, t *trigger) {
			w := newLiveWorkload(o)
			t.capabilities, t.release = identifyAll(m.opts.Catalog.Capabilities, w), w.release
		})
	}
}

func (m *Manager) addInformer(kind string, source *cache.ListWatch, classify func(metav1.Object, *trigger)) {
	m.informers[kind] = informer.New(source, informer.Options[*trigger]{
		Name:        kind,
		OnChange:    m.changed,
		SkipInitial: true,
		Indexers:    cache.Indexers{byCapability: func(item any) ([]string, error) { return item.(*trigger).capabilities, nil }},
		Transform: func(item any) (any, error) {
			object, err := meta.Accessor(item)
			if _, transformed := item.(*trigger); transformed || err != nil {
				return item, err
			}
			t := &trigger{}
			t.Namespace, t.Name, t.ResourceVersion = object.GetNamespace(), object.GetName(), object.GetResourceVersion()
			classify(object, t)
			return t, nil
		},
	})
}

func (m *Manager) changed(before, after *trigger) {
	if before == nil || after == nil || before.ResourceVersion != after.ResourceVersion {
		m.handle(before)
		m.handle(after)
	}
}

func (m *Manager) handle(t *trigger) {
	if t == nil {
		return
	}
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
		for _, t := range m.informers[kind].ByIndex(byCapability, id) {
			refs = append(refs, helmrelease.ObjectRef{Kind: kind, Namespace: t.Namespace, Name: t.Name})
		}
	}
	return refs
}

// unchangedCRDs returns the CRDs of the last observation that the watch confirms. The caller holds state.mu.
func (m *Manager) unchangedCRDs(d *Descriptor, state *releaseState) knownCRDs {
	if !state.reuseCRDs {
		return nil
	}
	known := knownCRDs{}
	for _, name := range d.CRDs {
		switch observed, watched := state.observed.crd(name), m.informers[kindCRD].Get("", name); {
		case observed == nil && watched == nil:
			known[name] = nil
		case observed != nil && watched != nil && observed.resourceVersion == watched.ResourceVersion:
			known[name] = new(*observed)
		}
	}
	return known
}
