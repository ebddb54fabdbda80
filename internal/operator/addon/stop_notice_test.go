package addon_test

import (
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/object"
)

func TestStopNotice_PrecedesTheChangeOfTheDeployment(t *testing.T) {
	t.Parallel()
	restart := func(deployment string) func(*fixture) {
		return func(h *fixture) {
			h.change("example", func(a *v1alpha1.ZaentrumAddon) {
				metav1.SetMetaDataAnnotation(&a.ObjectMeta, v1alpha1.AnnotationRestartPrefix+deployment, firstRequest)
			})
		}
	}
	stop := func(h *fixture) { h.requestStop("a") }
	direct := func(h *fixture) { h.directProxy = h.namespace }

	for name, tc := range map[string]struct {
		proxy  func(*fixture)
		change func(*fixture)
		want   string
		// hasWorker adds a pod of the worker, for which a stop would wait.
		hasWorker bool
	}{
		"Recreate":       {direct, restart("example"), "example-1-a", true},
		"rolling update": {direct, restart("example-worker"), "", true},
		"stop":           {direct, stop, "example-1-a", false},
		"another proxy":  {func(*fixture) {}, stop, "", false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h := newFixture(t, tc.proxy)
			h.create(h.example(), v1alpha1.PhaseInstalling)
			h.addCachedPod("example")
			if tc.hasWorker {
				h.addCachedPod("example-worker")
			}

			announced := h.watchAnnouncement()
			tc.change(h)
			h.waitFor("a Deployment is changed", func() bool { return announced.Load() != nil })
			if got := *announced.Load(); got != tc.want {
				t.Errorf("the Service announced %q, want %q", got, tc.want)
			}
		})
	}
}

func TestStopNotice_RefusalDelaysNoStop(t *testing.T) {
	t.Parallel()
	h := newFixture(t, func(h *fixture) { h.directProxy = h.namespace })
	h.create(h.example(), v1alpha1.PhaseInstalling)
	h.addCachedPod("example")
	h.api.hook(func(r *http.Request) *http.Response {
		if r.Method == http.MethodPatch && resourcePath(r) == "services/example" {
			return &http.Response{StatusCode: http.StatusForbidden, Body: http.NoBody}
		}
		return nil
	})
	h.requestStop("a")
}

// addCachedPod creates a pod of a Deployment, and waits until the status shows that the operator has seen it.
func (h *fixture) addCachedPod(deployment string) {
	h.Helper()
	d := h.startRollout(deployment)
	p := h.pod(deployment+"-1-a", "ReplicaSet", deployment+"-1", "u", d.Spec.Template)
	h.setWaiting(p, "ErrImagePull", "not found")
	h.waitComponent(deployment, v1alpha1.PhaseDegraded, strings.Replace(notFound, "example:", deployment+":", 1))
}

// watchAnnouncement stores what the example's Service announces when the operator next writes a Deployment.
func (h *fixture) watchAnnouncement() *atomic.Pointer[string] {
	var announced atomic.Pointer[string]
	h.api.hook(func(r *http.Request) *http.Response {
		isWrite := r.Method == http.MethodPatch && !r.URL.Query().Has("dryRun")
		service := &corev1.Service{}
		if isWrite && strings.HasPrefix(resourcePath(r), "deployments/") && h.exists(service, "example") {
			announced.CompareAndSwap(nil, new(service.Annotations[object.AnnotationStoppingPods]))
		}
		return nil
	})
	return &announced
}
