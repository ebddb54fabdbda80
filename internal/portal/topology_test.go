package portal_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
)

func (b *fixture) topology(as ...func(*http.Request)) apitype.Topology {
	b.t.Helper()
	r := b.do(http.MethodGet, chartPath("example")+"/topology", nil, as...)
	if r.status != http.StatusOK {
		b.t.Fatalf("GET topology: %s", r)
	}
	var topology apitype.Topology
	b.must(json.Unmarshal(r.body, &topology))
	return topology
}

// createOwnedPod creates a pod whose controller reference has the controller's kind.
func (b *fixture) createOwnedPod(name string, controller client.Object, container corev1.ContainerStatus) {
	b.t.Helper()
	pod := b.createPod(name, controller, container)
	pod.OwnerReferences[0].Kind = controller.GetObjectKind().GroupVersionKind().Kind
	b.must(b.cluster.Update(b.t.Context(), pod))
}

func (b *fixture) setRevision(replicaSet client.Object, revision string) {
	b.t.Helper()
	replicaSet.SetAnnotations(map[string]string{"deployment.kubernetes.io/revision": revision})
	b.must(b.cluster.Update(b.t.Context(), replicaSet))
}

func TestTopology_OldAndNewPods(t *testing.T) {
	t.Parallel()
	b := newFixture(t, withViewerRole)
	addon := b.createExample()
	deployment := b.createWorkload("Deployment", "example", addon)
	first := b.createWorkload("ReplicaSet", "example-first", deployment)
	second := b.createWorkload("ReplicaSet", "example-second", deployment)
	b.createOwnedPod("first", first, runningContainer("app"))
	b.createOwnedPod("second", second, waitingContainer("app", "ImagePullBackOff"))
	b.createOwnedPod("redacted", b.createReplicaSet(addon, "not-in-the-status"), runningContainer("app"))
	b.createPod("label-only", nil, runningContainer("app"))
	expectPods := func(when string, want ...string) {
		t.Helper()
		var got []string
		for _, workload := range b.topology(b.tokenWithRoles("zae", "reader")).Workloads {
			for _, p := range workload.Pods {
				got = append(got, fmt.Sprint(workload.Name, " ", p.Name, " ", p.Rollout, " ", p.State))
			}
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("a viewer's pods %s (-want +got):\n%s", when, diff)
		}
	}

	b.setRevision(first, "9")
	b.setRevision(second, "10")
	expectPods("during a rollout", "example second New Failing", "example first Old NotReady")
	b.setRevision(first, "11")
	expectPods("during its rollback", "example second Old Failing", "example first New NotReady")
}

func TestTopology_WithoutPermissionForPods(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.createOwnedPod("web", b.createReplicaSet(b.createExample(), "example"), runningContainer("app"))
	b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) { a.Status.VolumeClaims = []string{"data"} })
	b.setRole(slices.DeleteFunc(shippedRole(t), func(r rbacv1.PolicyRule) bool { return slices.Contains(r.Resources, "pods") }))
	want := apitype.Topology{
		Name:        "example",
		Workloads:   []apitype.TopologyWorkload{},
		PodsUnknown: "the API server may not read pods (chart value api.logs)",
		Volumes:     []apitype.TopologyVolume{{Name: "data", State: apitype.VolumeDeployed}},
		Services:    []apitype.TopologyService{},
	}
	b.eventually("the topology has no pods", func() error {
		if diff := cmp.Diff(want, b.topology()); diff != "" {
			return fmt.Errorf("topology (-want +got):\n%s", diff)
		}
		return nil
	})
}

func TestTopology_Services(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.grant("api-services.yaml", apitype.PathServices)
	spec := v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()}
	for i, source := range []string{"postgres/main:host", "postgres/main:port", "redis/gone"} {
		binding, err := servicesv1.ParseBinding(fmt.Sprint("input", i), source)
		b.must(err)
		spec.ValuesFrom = append(spec.ValuesFrom, binding.ValuesSource("example"))
	}
	b.createAddon("example", spec)
	service := &unstructured.Unstructured{Object: map[string]any{"metadata": map[string]any{"namespace": b.namespace, "name": "main"}, "spec": map[string]any{}}}
	service.SetGroupVersionKind(servicesv1.KindPostgres.GVK())
	b.must(b.cluster.Create(t.Context(), service))

	got := b.topology()
	want := []apitype.TopologyService{
		{Kind: "postgres", Name: "main", State: "Progressing", Engine: "PostgreSQL"},
		{Kind: "redis", Name: "gone", State: apitype.ServiceMissing},
	}
	if diff := cmp.Diff(want, got.Services); diff != "" || !got.Changing {
		t.Errorf("changing: %t; services (-want +got):\n%s", got.Changing, diff)
	}
}
