package addon_test

import (
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/test/tier"
	"zaentrum.io/zae/internal/test/wait"
)

// pod creates a pod as a ReplicaSet or Job controller would.
func (h *fixture) pod(name, kind, controller string, uid types.UID, template corev1.PodTemplateSpec) *corev1.Pod {
	h.Helper()
	p := &corev1.Pod{
		Namespace: h.namespace, Name: name, Labels: template.Labels, Annotations: template.Annotations,
		OwnerReferences: []metav1.OwnerReference{{APIVersion: "v1", Kind: kind, Name: controller, UID: uid, Controller: new(true)}},
		Spec:            template.Spec,
	}
	// No service account controller runs here.
	p.Spec.ServiceAccountName = "default"
	account := &corev1.ServiceAccount{Namespace: h.namespace, Name: "default"}
	h.must(client.IgnoreAlreadyExists(h.Create(h.Context(), account)))
	h.must(h.Create(h.Context(), p))
	return p
}

// setWaiting sets the container's waiting reason as the kubelet would. An empty reason means running.
func (h *fixture) setWaiting(p *corev1.Pod, reason, message string) {
	h.Helper()
	c := corev1.ContainerStatus{Name: p.Spec.Containers[0].Name, Image: p.Spec.Containers[0].Image}
	p.Status.Phase = corev1.PodPending
	if reason != "" {
		c.State.Waiting = &corev1.ContainerStateWaiting{Reason: reason, Message: message}
	} else {
		p.Status.Phase = corev1.PodRunning
		c.State.Running = &corev1.ContainerStateRunning{}
	}
	p.Status.ContainerStatuses = []corev1.ContainerStatus{c}
	h.must(h.Status().Update(h.Context(), p))
}

// startRollout sets the status of a first rollout in progress.
func (h *fixture) startRollout(name string) *appsv1.Deployment {
	h.Helper()
	d := &appsv1.Deployment{}
	h.must(h.Get(h.Context(), h.key(name), d))
	d.Status = appsv1.DeploymentStatus{
		ObservedGeneration: d.Generation, Replicas: 1, UpdatedReplicas: 1, UnavailableReplicas: 1,
		Conditions: []appsv1.DeploymentCondition{{
			Type: appsv1.DeploymentProgressing, Status: corev1.ConditionTrue, Reason: "ReplicaSetUpdated", Message: fmt.Sprintf("ReplicaSet %q is progressing.", name+"-1"),
		}},
	}
	h.must(h.Status().Update(h.Context(), d))
	return d
}

func (h *fixture) waitComponent(name string, phase v1alpha1.Phase, reason string) {
	h.Helper()
	wait.For(h, func() error {
		a := &v1alpha1.ZaentrumAddon{}
		h.must(h.Get(h.Context(), h.key("example"), a))
		if a.Status.Phase == phase && slices.ContainsFunc(a.Status.Components, func(c v1alpha1.Component) bool { return c.Name == name && c.Reason == reason }) {
			return nil
		}
		return fmt.Errorf("%s is not %s because of %q: %s, %+v", name, phase, reason, a.Status.Phase, a.Status.Components)
	})
}

const notFound = "ImagePullBackOff: image ghcr.io/example/example:4.1.0 not found: check its name and tag"

func TestPodWatch_ReportsPodFailures(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.create(h.example(), v1alpha1.PhaseInstalling)
	d := h.startRollout("example")
	h.waitComponent("example", v1alpha1.PhaseInstalling, "0 of 1 pods available")
	h.waitSteady("example-worker")
	before := h.counting.renders.Load()

	p := h.pod("example-1-a", "ReplicaSet", "example-1", "u", d.Spec.Template)
	h.setWaiting(p, "ErrImagePull", `failed to pull "`+canary+`": not found`)
	h.waitComponent("example", v1alpha1.PhaseDegraded, notFound)
	h.setWaiting(p, "CreateContainerConfigError", "container has runAsNonRoot and image will run as root (pod: x, container: y)")
	h.waitComponent("example", v1alpha1.PhaseDegraded, "CreateContainerConfigError: container primary: the image runs as root: build it with a non-root USER, or set runAsUser")

	h.setWaiting(p, "", "")
	h.waitComponent("example", v1alpha1.PhaseInstalling, "0 of 1 pods available")
	h.setWaiting(p, "ErrImagePull", "not found")
	h.waitComponent("example", v1alpha1.PhaseDegraded, notFound)
	h.must(h.Delete(t.Context(), p, client.GracePeriodSeconds(0)))
	h.waitComponent("example", v1alpha1.PhaseInstalling, "0 of 1 pods available")
	if n := h.counting.renders.Load() - before; n > 0 {
		t.Errorf("rendered %d times for pods", n)
	}

	// After a restart, pods are synced before the first reconcile, so the phase does not flap.
	p = h.pod("example-1-b", "ReplicaSet", "example-1", "u", d.Spec.Template)
	h.setWaiting(p, "ErrImagePull", "not found")
	h.waitComponent("example", v1alpha1.PhaseDegraded, notFound)
	const transitions = 6
	wait.For(h, func() error { // an event comes a moment after the status
		if n := h.phaseEvents(); n != transitions {
			return fmt.Errorf("%d phase events", n)
		}
		return nil
	})
	h.stop()
	h.api.hook(func(r *http.Request) *http.Response {
		if strings.HasSuffix(r.URL.Path, "/pods") { // make pods sync last
			time.Sleep(time.Second)
		}
		return nil
	})
	h.start()
	h.waitSteady("example-worker")
	h.waitComponent("example", v1alpha1.PhaseDegraded, notFound)
	if now := h.phaseEvents(); now != transitions {
		t.Errorf("%d new phase events after a restart", now-transitions)
	}
}

// phaseEvents counts the events for phase changes.
func (h *fixture) phaseEvents() int32 {
	h.Helper()
	var events corev1.EventList
	h.must(h.List(h.Context(), &events, client.InNamespace(h.namespace)))
	var n int32
	for _, e := range events.Items {
		if e.InvolvedObject.Kind == v1alpha1.KindZaentrumAddon && (e.Reason == "Degraded" || e.Reason == "Installing" || e.Reason == "Ready") {
			n += max(e.Count, 1)
		}
	}
	return n
}

func TestPodWatch_CoversSuspendedAddon(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.create(h.example(), v1alpha1.PhaseInstalling)
	h.change("example", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Suspend = true })
	h.waitPhase("example", v1alpha1.PhasePlanned)
	d := h.startRollout("example")
	p := h.pod("example-1-a", "ReplicaSet", "example-1", "u", d.Spec.Template)
	h.setWaiting(p, "ErrImagePull", "not found")
	h.waitComponent("example", v1alpha1.PhasePlanned, notFound)
	h.setWaiting(p, "", "")
	h.waitComponent("example", v1alpha1.PhasePlanned, "0 of 1 pods available")
}

func TestPodWatch_DelaysNextJob(t *testing.T) {
	t.Parallel()
	for name, end := range map[string]func(*fixture, *corev1.Pod){
		"gone": func(h *fixture, p *corev1.Pod) { h.must(h.Delete(h.Context(), p, client.GracePeriodSeconds(0))) },
		"done": func(h *fixture, p *corev1.Pod) {
			p.Status.Phase = corev1.PodSucceeded
			h.must(h.Status().Update(h.Context(), p))
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h := newFixture(t)
			values := h.jobAddon()
			j := &batchv1.Job{}
			h.must(h.Get(t.Context(), h.key("setup"), j))
			p := h.pod("setup-a", "Job", "setup", j.UID, j.Spec.Template)
			// The pod watch can lag, and the operator only waits for pods it has seen. A reported failure proves that
			// it has seen this one.
			h.setWaiting(p, "ErrImagePull", "")
			wait.For(h, func() error {
				if h.waitJob(v1alpha1.JobRunning, false).Reason == "" {
					return errors.New("the pod is not seen")
				}
				return nil
			})
			h.setWaiting(p, "", "")
			values(`{"job":true,"tag":2}`)
			h.waitJob(v1alpha1.JobWaiting, false)
			h.waitMessage("jobs", v1alpha1.PhaseInstalling, "waiting for the previous Job/setup to terminate")
			h.waitReconciled("jobs")
			if h.jobUID() != "" {
				t.Error("two at once")
			}
			end(h, p)
			h.waitNewJob(string(j.UID))
		})
	}
}

func TestPodWatch_OptionalPermission(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	h := newFixture(t)
	h.stop()
	rules := inFile[rbacv1.Role](t, "operator.yaml", "Role")[0].Rules
	h.grant(withoutOwner(rules, granted{"watch", "pods"}))
	h.bind(h.namespace)
	h.as = "system:serviceaccount:" + h.namespace + ":zae-operator"
	h.start()
	h.create(h.example(), v1alpha1.PhaseInstalling)
	d := h.startRollout("example")
	p := h.pod("example-1-a", "ReplicaSet", "example-1", "u", d.Spec.Template)
	h.setWaiting(p, "ErrImagePull", "not found")
	h.waitComponent("example", v1alpha1.PhaseInstalling, "0 of 1 pods available")
	d.Status.Conditions[0].Status, d.Status.Conditions[0].Reason = corev1.ConditionFalse, "ProgressDeadlineExceeded"
	h.must(h.Status().Update(t.Context(), d))
	h.waitComponent("example", v1alpha1.PhaseDegraded, "ProgressDeadlineExceeded: 0 of 1 pods available")
	const lacks = "missing RBAC permission"
	if n := strings.Count(h.log.String(), lacks); n != 1 || !h.logged("watch pods in namespace "+h.namespace) {
		t.Errorf("logged %d times", n)
	}

	h.grant(rules)
	h.waitComponent("example", v1alpha1.PhaseDegraded, notFound)
	if n := strings.Count(h.log.String(), lacks); n != 1 {
		t.Errorf("logged %d times", n)
	}
}

func TestPodWatch_ReportsAnUnreadyPodOnce(t *testing.T) {
	t.Parallel()
	const reason = "the new pod is running but not ready"
	h := newFixture(t)
	h.create(h.example(), v1alpha1.PhaseInstalling)
	d := h.startRollout("example")
	h.waitComponent("example", v1alpha1.PhaseInstalling, "0 of 1 pods available")

	h.clock.step(time.Minute)
	p := h.pod("example-1-a", "ReplicaSet", "example-1", "u", d.Spec.Template)
	started := &corev1.ContainerStateRunning{StartedAt: metav1.NewTime(p.CreationTimestamp.Add(time.Minute))}
	p.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: p.Spec.Containers[0].Name, State: corev1.ContainerState{Running: started}}}
	h.must(h.Status().Update(t.Context(), p))
	h.waitMessage("example", v1alpha1.PhaseInstalling, "Deployment/example: "+reason)
	h.waitFor("the event", func() bool { return len(h.eventsOf("example", "NotReady")) == 1 })

	writes := len(h.api.of("zaentrumaddons/example/status"))
	h.clock.step(time.Minute)
	h.waitReconciled("example")
	if n := len(h.api.of("zaentrumaddons/example/status")) - writes; n > 0 {
		t.Errorf("got %d more status writes for the same wait", n)
	}
}
