package addon_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/test/tier"
)

const (
	zaeImage = "registry.example.org/zae:1"
	// waitingJob has a label that changes with the chart's version, which does not rerun it.
	waitingJob = `apiVersion: batch/v1
kind: Job
metadata:
  name: setup
  labels: {note: "{{ .Chart.Version }}"}
spec:
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: setup
          image: example/setup:1
          resources: {requests: {cpu: 0.1, memory: 64Mi}, limits: {memory: 128Mi, example.org/gpu: 1}}
---
`
)

func withImage(h *fixture) { h.image = zaeImage }

// isolatedJobAddon returns an isolated addon with a Job and a Deployment.
func (h *fixture) isolatedJobAddon() *v1alpha1.ZaentrumAddon {
	h.Helper()
	h.pushChart("jobs", "1.0.0", waitingJob+deployment("jobs", "jobs", "1"))
	h.pushChart("jobs", "1.0.1", waitingJob+deployment("jobs", "jobs", "1"))
	a := h.addon("jobs", "jobs", "1.0.0")
	a.Spec.Route = &v1alpha1.Route{Mode: v1alpha1.RouteIsolated}
	return a
}

// nextJob waits for a running Job that is not previous, which may be nil, and checks whether it has zae's init container.
func (h *fixture) nextJob(previous *batchv1.Job, wantWait bool) *batchv1.Job {
	h.Helper()
	if previous == nil {
		previous = &batchv1.Job{}
	}
	h.waitNewJob(string(previous.UID))
	job := h.getJob()
	if init := job.Spec.Template.Spec.InitContainers; (len(init) > 0) != wantWait {
		h.Fatalf("the Job has the init containers %v, want zae's: %t", init, wantWait)
	}
	return job
}

func (h *fixture) getJob() *batchv1.Job {
	h.Helper()
	job := &batchv1.Job{}
	h.must(h.Get(h.Context(), h.key("setup"), job))
	return job
}

// wantWaitSkipped waits for the event, and checks that the addon was never reported as broken.
func (h *fixture) wantWaitSkipped(cause string) {
	h.Helper()
	h.waitFor("the event", func() bool { return len(h.eventsOf("jobs", "NetworkWaitSkipped")) > 0 })
	if note := h.eventsOf("jobs", "NetworkWaitSkipped")[0].Note; !strings.Contains(note, "Job/setup") || !strings.Contains(note, cause) {
		h.Errorf("the event is %q, want the Job and %q", note, cause)
	}
	for _, reason := range []string{"Degraded", "Failed", "DriftCorrected"} {
		for _, event := range h.eventsOf("jobs", reason) {
			h.Errorf("event %s: %s", reason, event.Note)
		}
	}
}

func TestNetworkWait_Container(t *testing.T) {
	t.Parallel()
	h := newFixture(t, withApps, withImage)
	a := h.isolatedJobAddon()
	for service, host := range map[servicesv1.Ref]string{
		{Kind: servicesv1.KindPostgres, Name: "main"}:     "main-rw." + h.namespace + ".svc",
		{Kind: servicesv1.KindPostgres, Name: "external"}: "db.example.org",
		{Kind: servicesv1.KindRedis, Name: "cache"}:       "cache." + h.namespace + ".svc",
	} {
		h.secret(service.BindingSecretName("jobs"), "jobs",
			map[string]string{servicesv1.KeyURI: canary, servicesv1.KeyHost: host, servicesv1.KeyPort: "1234"})
		a.Spec.ValuesFrom = append(a.Spec.ValuesFrom, servicesv1.Binding{Path: service.Name, Service: service, Key: servicesv1.KeyURI}.ValuesSource("jobs"))
	}
	h.create(a, v1alpha1.PhaseInstalling)

	job := h.nextJob(nil, true)
	spec := job.Spec.Template.Spec
	wait := spec.InitContainers[0]
	for _, want := range []string{"30s=main-rw." + h.namespace + ".svc:1234", "30s=cache." + h.namespace + ".svc:1234", "5s=jobs:80"} {
		if len(wait.Args) != 4 || !strings.Contains(fmt.Sprint(wait.Args), want) || wait.Image != zaeImage {
			t.Errorf("the container runs %s with %q, want three addresses with %s", wait.Image, wait.Args, want)
		}
	}
	text, err := json.Marshal(job)
	h.must(err)
	if strings.Contains(string(text), canary) || strings.Contains(string(text), "db.example.org") || len(spec.ImagePullSecrets) > 0 {
		t.Errorf("the Job has a credential or an external address: %s", text)
	}

	// A pod is charged for the larger of its init container and its containers.
	want := spec.Containers[0].Resources.DeepCopy()
	delete(want.Limits, "example.org/gpu")
	if !equality.Semantic.DeepEqual(wait.Resources, *want) {
		t.Errorf("the container has the resources %v, want %v", wait.Resources, *want)
	}
	h.must(h.Patch(t.Context(), &corev1.Namespace{Name: h.namespace},
		client.RawPatch(client.Merge.Type(), []byte(`{"metadata":{"labels":{"pod-security.kubernetes.io/enforce":"restricted"}}}`))))
	h.waitFor("the level is enforced", func() bool {
		unsafe := &corev1.Pod{Namespace: h.namespace, Name: "unsafe", Spec: *spec.DeepCopy()}
		unsafe.Spec.InitContainers[0].SecurityContext = nil
		return strings.Contains(fmt.Sprint(h.Create(t.Context(), unsafe, client.DryRunAll)), "violates PodSecurity")
	})
	h.pod("setup-a", "Job", "setup", job.UID, job.Spec.Template)

	if init := h.startRollout("jobs").Spec.Template.Spec.InitContainers; len(init) > 0 {
		t.Errorf("the Deployment has the init containers %v", init)
	}
}

func TestNetworkWait_IsNeverAChange(t *testing.T) {
	t.Parallel()
	h := newFixture(t, withApps)
	h.create(h.isolatedJobAddon(), v1alpha1.PhaseInstalling)
	job := h.nextJob(nil, false)
	upgradeZae := func(image string) {
		t.Helper()
		before := h.getJob().ResourceVersion
		h.stop()
		h.image = image
		h.start()
		h.waitReconciled("jobs")
		if h.getJob().ResourceVersion != before {
			t.Errorf("an operator with the image %q wrote the Job", image)
		}
	}
	upgradeZae(zaeImage)

	h.setTitle("two")
	job = h.nextJob(job, true)
	h.finishJob(batchv1.JobComplete)
	upgradeZae("registry.example.org/zae:2")
	upgradeZae("")

	proposed := h.getAddon("jobs")
	proposed.Spec.Values = rawValues(`{"title":"three"}`)
	preview, err := json.Marshal(h.waitPreview(h.createPreview(proposed, ""), v1alpha1.PhasePlanned))
	h.must(err)
	if text := string(preview); !strings.Contains(text, "Job/setup") || strings.Contains(text, "zae-wait") || strings.Contains(text, "initContainers") {
		t.Errorf("the plan must rerun the Job and omit the container: %s", text)
	}

	h.change("jobs", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Chart.Version = "1.0.1" })
	h.waitFor("the label changes", func() bool { return h.getJob().Labels["note"] == "1.0.1" })
	if h.getJob().UID != job.UID {
		t.Error("a changed label reran the Job")
	}
}

func TestNetworkWait_OmittedIfItCannotRun(t *testing.T) {
	t.Parallel()
	for cause, state := range map[string]corev1.ContainerState{
		"ImagePullBackOff": {Waiting: &corev1.ContainerStateWaiting{Reason: "ErrImagePull", Message: "pull access denied"}},
		"PodFailed":        {Terminated: &corev1.ContainerStateTerminated{ExitCode: 137, Reason: "OOMKilled"}},
	} {
		t.Run(cause, func(t *testing.T) {
			t.Parallel()
			h := newFixture(t, withApps, withImage)
			h.create(h.isolatedJobAddon(), v1alpha1.PhaseInstalling)
			job := h.nextJob(nil, true)
			h.waitReconciled("jobs")
			pod := h.pod("setup-a", "Job", "setup", job.UID, job.Spec.Template)
			pod.Status.InitContainerStatuses = []corev1.ContainerStatus{{Name: "zae-wait", Image: zaeImage, State: state}}
			h.must(h.Status().Update(t.Context(), pod))
			h.waitJob(v1alpha1.JobWaiting, false)
			h.must(h.Delete(t.Context(), pod, client.GracePeriodSeconds(0)))

			job = h.nextJob(job, false)
			h.wantWaitSkipped(cause)
			h.setTitle("two") // the next run tries again
			h.nextJob(job, true)
		})
	}
}

// The Job controller reports a rejected pod only in an event.
func TestNetworkWait_OmittedIfNoPodIsAdmitted(t *testing.T) {
	t.Parallel()
	h := newFixture(t, withApps, withImage)
	h.create(h.isolatedJobAddon(), v1alpha1.PhaseInstalling)
	job := h.nextJob(nil, true)
	job.Status.StartTime = new(metav1.NewTime(h.clock.now().Add(-8 * time.Second)))
	h.must(h.Status().Update(t.Context(), job))
	h.nextJob(job, false)
	h.wantWaitSkipped("FailedCreate")
}

func TestNetworkWait_OmittedIfTheJobIsRejected(t *testing.T) {
	t.Parallel()
	h := newFixture(t, withApps, withImage)
	h.create(h.isolatedJobAddon(), v1alpha1.PhaseInstalling)
	job := h.nextJob(nil, true)

	policy := &admissionv1.ValidatingAdmissionPolicy{}
	h.must(yaml.UnmarshalStrict([]byte(`spec:
  matchConstraints:
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: `+h.namespace+`}}
    resourceRules: [{apiGroups: [batch], apiVersions: [v1], resources: [jobs], operations: [CREATE, UPDATE]}]
  validations:
    - expression: "object.spec.template.spec.?initContainers.orValue([]).all(c, c.image.startsWith('example/'))"
`), policy))
	binding := &admissionv1.ValidatingAdmissionPolicyBinding{
		Spec: admissionv1.ValidatingAdmissionPolicyBindingSpec{PolicyName: h.namespace, ValidationActions: []admissionv1.ValidationAction{admissionv1.Deny}},
	}
	for _, o := range []client.Object{policy, binding} {
		o.SetName(h.namespace)
		h.must(h.Create(t.Context(), o))
	}
	h.waitFor("the policy is enforced", func() bool {
		relabeled := h.getJob()
		relabeled.Labels["probe"] = "true"
		return strings.Contains(fmt.Sprint(h.Update(t.Context(), relabeled, client.DryRunAll)), "ValidatingAdmissionPolicy")
	})

	h.setTitle("two") // replaces a Job that has the container
	job = h.nextJob(job, false)
	h.wantWaitSkipped("rejected by the cluster")
	h.setTitle("three") // replaces one that has none
	h.nextJob(job, false)
	h.wantWaitSkipped("rejected by the cluster")
}

func TestNetworkWait_NeedsThePodWatch(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	h := newFixture(t, withApps, withImage)
	h.stop()
	h.grant(withoutOwner(inFile[rbacv1.Role](t, "operator.yaml", "Role")[0].Rules, granted{"watch", "pods"}))
	h.bind(h.namespace)
	h.as = "system:serviceaccount:" + h.namespace + ":zae-operator"
	h.start()
	h.waitFor("the permission is reported", func() bool { return h.logged("watch pods in namespace " + h.namespace) })
	h.create(h.isolatedJobAddon(), v1alpha1.PhaseInstalling)
	h.nextJob(nil, false)
}
