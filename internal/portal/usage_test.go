package portal_test

import (
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/kube/lenient"
	"zaentrum.io/zae/internal/portal"
)

// withMetricsAPI makes the server's client know the resource metrics API, which the test's cluster does not serve.
func (b *fixture) withMetricsAPI(o *portal.Options) {
	version := schema.GroupVersion{Group: "metrics.k8s.io", Version: "v1beta1"}
	metrics := meta.NewDefaultRESTMapper(nil)
	metrics.AddSpecific(version.WithKind("PodMetrics"), version.WithResource("pods"), version.WithResource("pod"), meta.RESTScopeNamespace)
	mapper := meta.FirstHitRESTMapper{MultiRESTMapper: meta.MultiRESTMapper{metrics, server.mapper}}
	var err error
	o.Client, err = lenient.NewClient(configOver(b.transport), client.Options{Scheme: o.Client.Scheme(), Mapper: mapper})
	b.must(err)
}

const fakePodMetrics = `{"kind":"PodMetricsList","apiVersion":"metrics.k8s.io/v1beta1","metadata":{},"items":[
{"metadata":{"name":"example-1"},"timestamp":"2026-01-01T00:00:00Z","window":"15s","containers":[{"name":"app","usage":{"cpu":"487558164n","memory":"2048Ki"}}]},
{"metadata":{"name":"example-2"},"timestamp":"2026-01-01T00:00:00Z","window":"15s","containers":[{"name":"app","usage":{"cpu":"0","memory":"1Mi"}}]}]}`

// runPods sets the phase of all pods.
func (b *fixture) runPods() {
	b.t.Helper()
	var pods corev1.PodList
	b.must(b.cluster.List(b.t.Context(), &pods, client.InNamespace(b.namespace)))
	for _, pod := range pods.Items {
		pod.Status.Phase = corev1.PodRunning
		b.must(b.cluster.Status().Update(b.t.Context(), &pod))
	}
}

func TestUsage(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	replicaSet := b.createReplicaSet(b.createExample(), "example")
	b.createPod("example-1", replicaSet, runningContainer("app"))
	b.createPod("example-2", replicaSet, runningContainer("app"))
	b.runPods()
	measured := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) {
		a.Status.VolumeClaims = []string{"data", "new"}
		a.Status.Backups = &v1alpha1.AddonBackups{Volumes: []v1alpha1.VolumeUsage{{Name: "data", UsedBytes: 3, TotalBytes: 4, MeasuredAt: metav1.NewTime(measured)}}}
	})
	path := chartPath("example") + "?usage=true"
	b.must(b.bodyContains(path, "the cluster has no metrics-server"))

	b.transport.intercept(func(r *http.Request) *http.Response {
		if !strings.HasPrefix(r.URL.Path, "/apis/metrics.k8s.io/") {
			return nil
		}
		header := http.Header{"Content-Type": {"application/json"}}
		return &http.Response{StatusCode: http.StatusOK, Header: header, Body: io.NopCloser(strings.NewReader(fakePodMetrics))}
	})
	var doc apitype.AddonChart
	b.replica(b.withMetricsAPI).expect(http.MethodGet, path, nil, http.StatusOK, &doc)
	want := []apitype.Usage{
		{Resource: "disk", Name: "data", UsedBytes: 3, LimitBytes: 4, MeasuredAt: measured},
		{Resource: "disk", Name: "new", Unknown: "the next backup measures it"},
		{Resource: "memory", Name: "example/app", UsedBytes: 2 << 20, MeasuredAt: measured},
	}
	if diff := cmp.Diff(want, doc.Usage); diff != "" {
		t.Error(diff)
	}
}

func TestExec_IsAuditedAndRefusedDuringACopy(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	addon, path := b.createExample(), chartPath("example")+"/exec"
	var got apitype.ExecTarget
	b.expect(http.MethodPost, path, `{}`, http.StatusOK, &got)
	if want := (apitype.ExecTarget{Namespace: b.namespace, AddonUID: string(addon.UID), Component: "example"}); got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
	b.must(b.bodyContains(apitype.PathAudit, "execInAddon"))
	b.expectRejected(http.MethodPost, path, `{"component":"zae-dex"}`, http.StatusBadRequest, "invalid")
	b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) {
		meta.SetStatusCondition(&a.Status.Conditions, metav1.Condition{Type: v1alpha1.ConditionReady, Status: metav1.ConditionFalse, Reason: v1alpha1.ReasonStopped})
	})
	b.expectRejected(http.MethodPost, path, `{}`, http.StatusConflict, "conflict")
}
