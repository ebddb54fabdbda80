package portal_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal"
)

// failAtomically starts an atomic install whose Job fails, and returns the Job's pod.
func (b *fixture) failAtomically() *corev1.Pod {
	b.t.Helper()
	b.installExample()
	b.installAtomically()
	pod := b.createPod("migrate-1", b.createWorkload("Job", "migrate", b.addon("example")), corev1.ContainerStatus{Name: "sql", State: exited(1)})
	b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) {
		a.Status.ObservedGeneration = a.Generation
		a.Status.Phase = v1alpha1.PhaseDegraded
		a.Status.Jobs = []v1alpha1.JobRun{{Name: "migrate", State: v1alpha1.JobFailed}}
	})
	return pod
}

// waitRollback advances the clock until the server has restored the previous spec.
func (b *fixture) waitRollback() {
	b.t.Helper()
	b.eventually("the install is rolled back", func() error {
		if request := b.addon("example").AtomicRequest(); !request.IsRollback() {
			b.skew.Add(int64(time.Second))
			return fmt.Errorf("the request is %+v", request)
		}
		return nil
	})
}

func (k *fakeKubelet) reads() int {
	k.mu.Lock()
	defer k.mu.Unlock()
	return len(k.queries)
}

func TestLogs_OutliveARollbackOnEveryReplica(t *testing.T) {
	t.Parallel()
	var options *portal.Options
	b, kubelet := newLogsFixture(t, func(o *portal.Options) { options = o })
	other := b.replica(func(o *portal.Options) { o.Pods = options.Pods })
	kubelet.set("migrate-1/sql", logLine(1, "first"), logLine(2, "printed-by-the-addon"))
	pod := b.failAtomically()
	b.run()
	other.run()
	b.eventually("both replicas have read the log", func() error {
		if n := kubelet.reads(); n < 2 {
			return fmt.Errorf("got %d reads", n)
		}
		return nil
	})
	if query := kubelet.lastQuery(); !strings.Contains(query, "tailLines=50") {
		t.Errorf("the log was read with %s", query)
	}
	b.waitRollback()
	b.must(b.cluster.Delete(t.Context(), pod, client.GracePeriodSeconds(0)))
	b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) { a.Status.Jobs = nil })

	const (
		first = "migrate migrate-1/sql first"
		last  = "migrate migrate-1/sql printed-by-the-addon"
		note  = "pod migrate-1 belonged to the change that was rolled back"
		none  = "addon example has no pods"
	)
	b.expectLogs("previous=true", first, last, note)
	other.expectLogs("previous=true", first, last, note)
	b.expectLogs("previous=true&workload=migrate&tail=1", last, note)
	b.expectLogs("previous=true&since=2026-01-01T00:00:02Z", last, note)
	b.expectLogs("", none)

	user := b.issuer.token(map[string]any{"realm_access": map[string]any{"roles": []string{}}})
	asUser := func(r *http.Request) { r.Header.Set("Authorization", "Bearer "+user) }
	b.expectProblem(b.do("GET", chartPath("example")+"/logs?previous=true", nil, asUser), 403, "forbidden")
	var audit apitype.Audit
	b.expect("GET", apitype.PathAudit, nil, 200, &audit)
	var events corev1.EventList
	b.must(b.cluster.List(t.Context(), &events, client.InNamespace(b.namespace)))
	if strings.Contains(fmt.Sprint(audit, b.log, events, b.addon("example")), "printed-by-the-addon") {
		t.Error("a log line is in the audit log, the server's log, an event or the addon")
	}

	b.patchExample(`{"values":{"replicas":4}}`)
	b.expectLogs("previous=true", none)
}

func TestLogs_HangingNodeDoesNotPreventARollback(t *testing.T) {
	t.Parallel()
	b, kubelet := newLogsFixture(t)
	kubelet.hangs = true
	b.failAtomically()
	b.run()
	b.waitRollback()
}
