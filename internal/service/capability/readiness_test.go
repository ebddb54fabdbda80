package capability

import (
	"strings"
	"testing"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"zaentrum.io/zae/internal/kube/helmrelease"
	"zaentrum.io/zae/internal/test/upstreamtest"
)

func TestDetect_ReadinessOfAdoptedController(t *testing.T) {
	t.Parallel()
	d := builtin(t, CloudNativePG)
	d.ScopeHints.Flags = []string{"--namespace"}
	type state struct {
		*appsv1.Deployment
		container *corev1.Container
		crd       liveCRD
	}
	scope := func(value, field string) func(*state) {
		return func(s *state) {
			s.Spec.Template.Annotations = map[string]string{"olm.targetNamespaces": "other"}
			s.container.Env = []corev1.EnvVar{{Name: "WATCH_NAMESPACE", Value: value}}
			if field != "" {
				s.container.Env[0].ValueFrom = &corev1.EnvVarSource{FieldRef: &corev1.ObjectFieldSelector{FieldPath: field}}
			}
		}
	}
	for name, tc := range map[string]struct {
		change func(*state)
		want   string
	}{
		"scaled to zero":      {func(s *state) { s.Spec.Replicas = new(int32(0)) }, ReasonWorkloadNotReady},
		"unavailable":         {func(s *state) { s.Status.AvailableReplicas = 0 }, ReasonWorkloadNotReady},
		"old pod remains":     {func(s *state) { s.Status.Replicas = 2 }, ReasonWorkloadNotReady},
		"new generation":      {func(s *state) { s.Generation++ }, ReasonWorkloadNotReady},
		"being deleted":       {func(s *state) { s.DeletionTimestamp = &metav1.Time{} }, ReasonNotInstalled},
		"CRD not established": {func(s *state) { s.crd.established = false }, ReasonCRDsNotEstablished},
		"old CRD":             {func(s *state) { s.crd.lacks = "version v1" }, ReasonAdoptedTooOld},
		"empty scope":         {scope("", ""), ReasonReady},
		"in scope":            {scope("other, team", ""), ReasonReady},
		"out of scope":        {scope("other", ""), ReasonAdoptedScopeMismatch},
		"own namespace":       {scope("", "metadata.namespace"), ReasonAdoptedScopeMismatch},
		"OLM scope":           {scope("", "metadata.annotations['olm.targetNamespaces']"), ReasonAdoptedScopeMismatch},
		"scope flag":          {func(s *state) { s.container.Args = []string{"--namespace", "other"} }, ReasonAdoptedScopeMismatch},
	} {
		s := &state{Deployment: deployment("operators", "pg", d.ID, "pg:1.25"), crd: liveCRD{name: d.CRDsRequired[0], established: true}}
		s.Status = appsv1.DeploymentStatus{Replicas: 1, UpdatedReplicas: 1, AvailableReplicas: 1}
		s.container = &s.Spec.Template.Spec.Containers[0]
		tc.change(s)
		o := &observation{crds: []liveCRD{s.crd}, workloads: []*liveWorkload{newLiveWorkload(s.Deployment)}}
		if got := detect(d, o).For("team"); got.Reason != tc.want || got.Ready != (tc.want == ReasonReady) {
			t.Errorf("%s: got %+v, want %s", name, got, tc.want)
		}
	}
}

func TestDetect_ReleaseWithoutWorkloads(t *testing.T) {
	t.Parallel()
	o := &observation{record: &helmrelease.Record{Status: "deployed", Labeled: true, Annotated: true}}
	for allow, want := range map[bool]string{false: ReasonNoWorkloads, true: ReasonReady} {
		if got := detect(&Descriptor{Readiness: Readiness{AllowNoWorkloads: allow}}, o); got.Reason != want {
			t.Errorf("got %+v, want %s", got, want)
		}
	}
}

func TestReadiness_RequiresCRDVersionAndFields(t *testing.T) {
	t.Parallel()
	crd := upstreamtest.Schemaless(schema.FromAPIVersionAndKind("test.example/v1", "Widget"))
	crd.Spec.Versions[0].Schema.OpenAPIV3Schema.XPreserveUnknownFields = nil
	for want, r := range map[string]Readiness{"": {CRDVersion: "v1"}, "version v2": {CRDVersion: "v2"}, "field spec.a": {CRDFields: []string{"spec.a"}}} {
		if got := r.missingFrom(crd); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestEnsure_WaitsForPodsAndWebhook(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	name := f.d.ID + ".webhook.example"
	f.d.Readiness.Webhooks = []string{name}
	theirs := deployment(f.namespace(), "theirs", f.d.ID, "custom")
	f.createCRDs("Widget", "Gadget")
	f.create(theirs)
	f.start()
	waitFor := func(message string) {
		t.Helper()
		f.ensureUntil(func(s Status) bool { return !s.Ready && strings.Contains(s.Message, message) })
	}

	metadata := metav1.ObjectMeta{Namespace: theirs.Namespace, Name: "theirs", Labels: theirs.Spec.Template.Labels}
	pod := &corev1.Pod{ObjectMeta: metadata, Spec: theirs.Spec.Template.Spec}
	pod.Spec.NodeName = "worker-2"
	f.create(pod)
	pod.Status.ContainerStatuses = []corev1.ContainerStatus{{
		Name: "main", State: corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "ContainerCreating"}},
	}}
	f.check(f.admin.kube.Status().Update(t.Context(), pod))
	f.create(&corev1.Event{
		ObjectMeta: metadata, InvolvedObject: corev1.ObjectReference{Namespace: pod.Namespace, UID: pod.UID},
		Reason: "FailedMount", Message: `MountVolume.SetUp failed for volume "webhook-cert" : secret "tls" not found`,
	})
	waitFor("FailedMount webhook-cert")
	pod.Status.Phase = corev1.PodRunning
	pod.Status.ContainerStatuses = nil
	pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: "False"}, {Type: corev1.ContainersReady, Status: "True"}}
	f.check(f.admin.kube.Status().Update(t.Context(), pod))
	waitFor("node worker-2 is not responding: run kubectl get nodes")

	upstreamtest.FakeRollouts(t, f.config, theirs.Namespace)
	waitFor("is not registered")
	f.create(&admissionv1.ValidatingWebhookConfiguration{
		Name: name,
		Webhooks: []admissionv1.ValidatingWebhook{{ // has no rules, so it is never called
			Name: name, SideEffects: new(admissionv1.SideEffectClassNone), AdmissionReviewVersions: []string{"v1"},
			ClientConfig: admissionv1.WebhookClientConfig{Service: &admissionv1.ServiceReference{Namespace: theirs.Namespace, Name: "webhook"}},
		}},
	})
	waitFor("no CA bundle")
	f.fakeCAInjection(name)
	waitFor("no ready endpoints")
	metadata.Labels = map[string]string{discoveryv1.LabelServiceName: "webhook"}
	f.create(&discoveryv1.EndpointSlice{
		ObjectMeta: metadata, AddressType: discoveryv1.AddressTypeIPv4, Endpoints: []discoveryv1.Endpoint{{Addresses: []string{"192.0.2.1"}}},
	})
	f.ensure(ReasonReady)
}

// fakeCAInjection stands in for cert-manager's cainjector.
func (f *fixture) fakeCAInjection(webhook string) {
	var list admissionv1.ValidatingWebhookConfigurationList
	f.check(f.admin.kube.List(f.Context(), &list))
	for _, item := range list.Items {
		if len(item.Webhooks) > 0 && item.Webhooks[0].Name == webhook {
			item.Webhooks[0].ClientConfig.CABundle = []byte("fake")
			f.check(f.admin.kube.Update(f.Context(), &item))
		}
	}
}
