package addon_test

import (
	"fmt"
	"net/http"
	"strings"
	"sync"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/test/wait"
)

const stoppedSecret = "zaentrum-addon-example-values-a"

// requestStop stops the example addon as a service would, and waits for the acknowledgment.
func (h *fixture) requestStop(id string) {
	h.Helper()
	request := "postgres/main:" + id
	secret := &corev1.Secret{}
	h.edit(secret, stoppedSecret, fmt.Sprintf(`{"metadata":{"annotations":{%q:%q}}}`, v1alpha1.AnnotationStop, request))
	h.waitFor("the stop is acknowledged", func() bool {
		return h.exists(secret, stoppedSecret) && secret.Annotations[v1alpha1.AnnotationStopped] == request
	})
	if got := h.replicas(); got != "0 0" {
		h.Fatalf("the stop was acknowledged with the replicas %s", got)
	}
	h.waitFor("the status reports the stop", func() bool { return h.getAddon("example").Stopped() })
}

// replicas returns the replica counts of the example's Deployments, with a star for one that awaits its resumption.
func (h *fixture) replicas() string {
	var counts []string
	for _, name := range []string{"example", "example-worker"} {
		d := &appsv1.Deployment{}
		h.must(h.Get(h.Context(), h.key(name), d))
		count := fmt.Sprint(*d.Spec.Replicas)
		if *d.Spec.Replicas > 0 && d.Annotations[v1alpha1.AnnotationResume] != "" {
			count += "*"
		}
		counts = append(counts, count)
	}
	return strings.Join(counts, " ")
}

func (h *fixture) waitReplicas(want string) {
	h.Helper()
	wait.For(h, func() error {
		if got := h.replicas(); got != want {
			return fmt.Errorf("the replicas are %s, want %s", got, want)
		}
		return nil
	})
}

func TestStop_HoldsChangesAndResumes(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.ready(h.example())
	release := fmt.Sprintf(`{"metadata":{"annotations":{%q:null}}}`, v1alpha1.AnnotationStop)

	h.requestStop("a")
	h.edit(&appsv1.Deployment{}, "example-worker", `{"spec":{"replicas":7}}`)
	h.waitReplicas("0 0")
	h.edit(&corev1.Secret{}, stoppedSecret, release)
	h.waitReplicas("1 2")
	h.waitFor("the chart is applied again", func() bool { return !h.getAddon("example").Stopped() })
	if n := h.metric("zae_drift_corrections_total"); n != 0 {
		t.Errorf("the stop counted as %v drift corrections", n)
	}

	h.requestStop("b")
	h.change("example", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Values = rawValues(`{"worker":{"replicas":3}}`) })
	h.requestStop("c") // a reconcile that began after the change
	if a := h.getAddon("example"); a.Status.ObservedGeneration == a.Generation || a.Status.Phase != v1alpha1.PhaseInstalling {
		t.Errorf("the stopped addon is %s at generation %d of %d", a.Status.Phase, a.Status.ObservedGeneration, a.Generation)
	}
	h.edit(&corev1.Secret{}, stoppedSecret, release)
	h.waitReplicas("1 3")
}

func TestStop_PrimaryServesUntilWorkersHaveExited(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.create(h.example(), v1alpha1.PhaseInstalling)
	h.addCachedPod("example-worker")
	secret := &corev1.Secret{}
	request := func(value string) {
		h.edit(secret, stoppedSecret, fmt.Sprintf(`{"metadata":{"annotations":{%q:%s}}}`, v1alpha1.AnnotationStop, value))
	}
	acknowledged := func() bool {
		return h.exists(secret, stoppedSecret) && secret.Annotations[v1alpha1.AnnotationStopped] != ""
	}
	awaitWorker := func() {
		t.Helper()
		h.waitMessage("example", v1alpha1.PhaseInstalling, "until its workers have exited: pod/example-worker-1-a")
		if got := h.replicas(); got != "1 0" || acknowledged() {
			t.Fatalf("while the worker exits, the replicas are %s, want 1 0; the stop is acknowledged: %t", got, acknowledged())
		}
	}

	request(`"backup/canceled:a"`)
	awaitWorker()
	request("null")
	h.waitReplicas("1 2")
	h.waitFor("the stop has ended", func() bool { return !h.getAddon("example").Stopped() })

	request(`"backup/nightly:b"`)
	awaitWorker()
	pod := &corev1.Pod{}
	h.must(h.Get(t.Context(), h.key("example-worker-1-a"), pod))
	h.must(h.Delete(t.Context(), pod, client.GracePeriodSeconds(0)))
	h.waitFor("the stop is acknowledged", acknowledged)
	if got := h.replicas(); got != "0 0" {
		t.Errorf("the stop was acknowledged with the replicas %s", got)
	}
}

func TestStop_NeverResumesWithTheOldConnection(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.ready(h.example())
	checksum := func() string {
		d := &appsv1.Deployment{}
		h.must(h.Get(h.Context(), h.key("example"), d))
		return d.Spec.Template.Annotations[v1alpha1.AnnotationValuesChecksum]
	}
	old := checksum()
	h.requestStop("a")
	// The addon is suspended after a reconcile has read it, which has the same effect as a cache that lags.
	suspend := sync.OnceFunc(func() { h.change("example", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Suspend = true }) })
	h.api.hook(func(r *http.Request) *http.Response {
		if resourcePath(r) == "deployments" {
			suspend()
		}
		return nil
	})
	h.edit(&corev1.Secret{}, stoppedSecret, fmt.Sprintf(`{"metadata":{"annotations":{%q:null,%q:"new"}},"stringData":{"database.url":"%s-new"}}`,
		v1alpha1.AnnotationStop, v1alpha1.AnnotationRevision, canary))
	h.waitMessage("example", v1alpha1.PhasePlanned, "stays stopped until its spec is applied")
	if got := h.replicas(); got != "0 0" {
		t.Fatalf("the suspended addon has the replicas %s", got)
	}
	h.change("example", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Suspend = false })
	h.waitReplicas("1 2")
	if checksum() == old {
		t.Error("the addon was started with the old values")
	}
}
