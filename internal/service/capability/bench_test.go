package capability

import (
	"fmt"
	"runtime"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Measures Ensure for a ready capability, and the heap that the Manager retains.
func BenchmarkEnsure_Idle(b *testing.B) {
	heap := func() float64 {
		var stats runtime.MemStats
		runtime.GC()
		runtime.GC() // empties sync.Pools
		runtime.ReadMemStats(&stats)
		return float64(stats.HeapAlloc) / (1 << 20)
	}
	for _, unrelated := range []int{2000, 20000} {
		b.Run(fmt.Sprint("deployments=", unrelated), func(b *testing.B) {
			f := newFixture(b)
			f.install()
			f.stop()
			namespace := f.namespace()
			for i := range unrelated {
				f.create(deployment(namespace, fmt.Sprint("web", i), "web", "nginx"))
			}
			before := heap()
			f.install()
			retained, requests := heap()-before, f.requests.Load()
			for b.Loop() {
				if !f.ensureStep() {
					b.Fatal("not ready")
				}
			}
			b.ReportMetric(retained, "heap-MiB")
			b.ReportMetric(float64(f.requests.Load()-requests), "requests")
			f.check(f.admin.kube.DeleteAllOf(b.Context(), &appsv1.Deployment{}, client.InNamespace(namespace)))
		})
	}
}
