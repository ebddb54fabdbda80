package podwatch

import (
	"context"
	"sync"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/watch"
	toolscache "k8s.io/client-go/tools/cache"

	"zaentrum.io/zae/internal/operator/addon/resources"
)

// Mounts knows which new PVCs no ready pod has mounted. Nothing in the cluster records that, so it knows only about those
// that this process has created, and only while it has seen every change of a pod since.
type Mounts struct {
	// watching reports whether changes of pods are being delivered.
	watching func() bool

	mu     sync.Mutex
	unused map[types.NamespacedName]sets.Set[string] // the names of PVCs, by addon
}

// Track starts to follow a PVC that does not exist yet.
func (m *Mounts) Track(addon types.NamespacedName, claim string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if !m.watching() {
		return
	}

	if m.unused == nil {
		m.unused = map[types.NamespacedName]sets.Set[string]{}
	}
	if m.unused[addon] == nil {
		m.unused[addon] = sets.New[string]()
	}
	m.unused[addon].Insert(claim)
}

// NeverUsed reports whether it is certain that no ready pod of an addon has mounted a PVC.
func (m *Mounts) NeverUsed(addon types.NamespacedName, claim string) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.watching() && m.unused[addon].Has(claim)
}

// Forget drops the PVCs of a deleted addon.
func (m *Mounts) Forget(addon types.NamespacedName) {
	m.mu.Lock()
	defer m.mu.Unlock()
	delete(m.unused, addon)
}

// observe notes the PVCs of a pod that is ready. A Job's pod can succeed before it is reported as ready.
func (m *Mounts) observe(pod *corev1.Pod) {
	if !isReady(pod) && pod.Status.Phase != corev1.PodSucceeded {
		return
	}

	m.mu.Lock()
	defer m.mu.Unlock()
	for _, volume := range pod.Spec.Volumes {
		if claim := volume.PersistentVolumeClaim; claim != nil {
			delete(m.unused[resources.AddonOf(pod)], claim.ClaimName)
		}
	}
}

func isReady(pod *corev1.Pod) bool {
	for _, condition := range pod.Status.Conditions {
		if condition.Type == corev1.PodReady {
			return condition.Status == corev1.ConditionTrue
		}
	}
	return false
}

// resetOnGaps returns source, but forgets every PVC whenever changes may be missed: a list shows only the current pods.
func (m *Mounts) resetOnGaps(source toolscache.ListerWatcherWithContext) *toolscache.ListWatch {
	return &toolscache.ListWatch{
		ListWithContextFunc: func(ctx context.Context, o metav1.ListOptions) (runtime.Object, error) {
			m.reset()
			return source.ListWithContext(ctx, o)
		},
		WatchFuncWithContext: func(ctx context.Context, o metav1.ListOptions) (watch.Interface, error) {
			events, err := source.WatchWithContext(ctx, o)
			if err != nil || o.SendInitialEvents != nil {
				m.reset()
			}
			return events, err
		},
	}
}

func (m *Mounts) reset() {
	m.mu.Lock()
	defer m.mu.Unlock()
	clear(m.unused)
}

// claimVolumes returns the volumes of a pod that are PVCs.
func claimVolumes(pod *corev1.Pod) (volumes []corev1.Volume) {
	for _, volume := range pod.Spec.Volumes {
		if volume.PersistentVolumeClaim != nil {
			volumes = append(volumes, volume)
		}
	}
	return volumes
}
