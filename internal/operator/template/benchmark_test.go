package template

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/helmrelease"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/test/clustertest"
)

// BenchmarkConvergence compares the controller with kubectl apply --server-side of the same children and AppProjects.
// TENANTS sets the size, with eight namespaces each. ARGOCD=strict or ARGOCD=revert replaces the minimal templates with
// the Argo CD extension in that sync mode. Run it with -benchtime 1x.
func BenchmarkConvergence(b *testing.B) {
	f := newFixture(b)
	tenants := numbered("bench", envInt("TENANTS", 100))
	f.useTenants(tenants, 8)
	input := f.file("testdata/projects.yaml")
	if mode := os.Getenv("ARGOCD"); mode != "" {
		input, f.spawnWebhook = f.argoExtension(mode), true
	}
	cmd, _ := f.spawn(0)
	f.template("warm-up", configMaps)
	f.instance("warm-up", literal())
	f.await("warm-up", "Ready")
	f.idle()

	start := time.Now()
	f.apply(input)
	f.awaitReady(len(tenants) + 2)
	converge := time.Since(start)
	countRequests := func(output []string) float64 { return float64(strings.Count(strings.Join(output, ""), "\n")) }
	b.ReportMetric(countRequests(f.idle())/float64(len(tenants)), "requests/tenant")
	kubectl := f.kubectlApply(slices.Concat(f.list(instanceKind, client.HasLabels{templatesv1.LabelOwner}), f.list(projectKind)))
	f.idle()

	start = time.Now()
	f.addNamespace("bench-extra", tenants[0])
	f.awaitDestinations(tenants[0], 9)
	b.ReportMetric(time.Since(start).Seconds(), "change-s")
	f.idle()
	time.Sleep(10 * time.Second)
	b.ReportMetric(countRequests(f.requests.take()), "idle-requests")
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(converge.Seconds(), "converge-s")
	b.ReportMetric(kubectl.Seconds(), "kubectl-s")
	b.ReportMetric(converge.Seconds()/kubectl.Seconds(), "x-kubectl")

	status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", cmd.Process.Pid)) // Linux only
	_, peak, _ := strings.Cut(string(status), "VmHWM:")
	var kib float64
	if _, err := fmt.Sscan(peak, &kib); err == nil {
		b.ReportMetric(kib/1024, "peak-MiB")
	}
}

func (f *fixture) argoExtension(mode string) string {
	archive, err := chart.Pack("../../../extensions/argocd")
	f.must(err)
	rendered, err := helmrelease.Preview(helmrelease.Spec{
		Release: client.ObjectKey{Namespace: f.ns, Name: "zae-argocd"}, Archive: archive,
		Values: map[string]any{
			"argocd": map[string]any{"namespace": f.ns}, "scaffolding": map[string]any{"mode": "Always"}, "sync": map[string]any{"mode": mode},
		},
	})
	f.must(err)
	var out strings.Builder
	for _, o := range rendered.Objects {
		out.WriteString("---\n")
		f.must(json.NewEncoder(&out).Encode(o.Tree))
	}
	return out.String()
}

// awaitReady uses a watch, because polling would slow down the API server.
func (f *fixture) awaitReady(n int) {
	events, err := f.admin.Watch(f.Context(), &templatesv1.TemplateInstanceList{}, client.InNamespace(f.ns))
	f.must(err)
	defer events.Stop()
	for ready := sets.New[string](); ready.Len() < n; {
		instance, ok := (<-events.ResultChan()).Object.(*templatesv1.TemplateInstance)
		if !ok {
			f.Fatal("the watch ended early")
		}
		if instance.Status.Phase == templatesv1.PhaseReady {
			ready.Insert(instance.Name)
		}
	}
}

// kubectlApply times the creation of copies of the objects in a namespace that the controller ignores.
func (f *fixture) kubectlApply(objects []unstructured.Unstructured) time.Duration {
	namespace := clustertest.Namespace(f, f.admin)
	var input bytes.Buffer
	for _, u := range objects {
		object.Normalize(manifest.Object{Tree: u.Object})
		delete(u.Object, "status")
		u.SetLabels(nil)
		u.SetNamespace(namespace)
		f.must(json.NewEncoder(&input).Encode(u.Object))
	}
	start := time.Now()
	f.kubectl(input.String(), "apply", "--server-side")
	return time.Since(start)
}

// kubectl runs a command as an admin, with input as its file.
func (f *fixture) kubectl(input string, args ...string) {
	dir, config := f.TempDir(), f.options.Config
	args = append(args, "-f", "-", "--kubeconfig", os.DevNull, "--cache-dir", dir, "--server", config.Host)
	for flag, data := range map[string][]byte{"certificate-authority": config.CAData, "client-certificate": config.CertData, "client-key": config.KeyData} {
		f.must(os.WriteFile(filepath.Join(dir, flag), data, 0o600))
		args = append(args, "--"+flag, filepath.Join(dir, flag))
	}
	cmd := exec.Command(filepath.Join(os.Getenv("KUBEBUILDER_ASSETS"), "kubectl"), args...)
	cmd.Stdin = strings.NewReader(input)
	if output, err := cmd.CombinedOutput(); err != nil {
		f.Fatalf("kubectl: %v\n%s", err, output)
	}
}

// BenchmarkPruning measures the CPU time that the controller's process needs to create TENANTS children, to update
// their objects, and then to prune one object in each. All should grow in proportion to their number. Run it on Linux with -benchtime 1x.
func BenchmarkPruning(b *testing.B) {
	f := newFixture(b)
	tenants := numbered("bench", envInt("TENANTS", 100))
	cmd, _ := f.spawn(0)
	f.template("warm-up", configMaps)
	f.instance("warm-up", literal("warm-up"))
	f.await("warm-up", "Ready")
	f.template("child", configMaps)
	f.template("x", childInstances)
	total := 0.0
	measure := func(step string, change func()) {
		f.idle()
		before := f.cpuSeconds(cmd.Process.Pid)
		start := time.Now()
		change()
		f.awaitChildren(len(tenants), f.field(templateKind, "child", "metadata", "generation"))
		b.ReportMetric(time.Since(start).Seconds(), step+"-s")
		requests := strings.Count(strings.Join(f.idle(), ""), "\n")
		cpu := f.cpuSeconds(cmd.Process.Pid) - before
		total += cpu
		b.ReportMetric(cpu, step+"-cpu-s")
		b.ReportMetric(float64(requests)/float64(len(tenants)), step+"-requests/tenant")
	}
	measure("converge", func() { f.instance("x", literal(tenants...)) })
	updated := strings.Replace(configMaps, "value", "other", 1)
	measure("update", func() { f.template("child", updated) })
	measure("prune", func() { f.template("child", strings.Replace(updated, "range ", "range rest ", 1)) })
	b.ReportMetric(total, "total-cpu-s")
	f.equal(len(f.owned(configMapKind)), 2*len(tenants)+1)
	b.ReportMetric(0, "ns/op")
}

// awaitChildren waits until n children have applied a generation of their Template, and have nothing left to prune.
func (f *fixture) awaitChildren(n int, generation any) {
	for done := sets.New[string](); done.Len() < n; { // the API server ends a watch that falls behind
		events, err := f.admin.Watch(f.Context(), &templatesv1.TemplateInstanceList{}, client.InNamespace(f.ns), client.HasLabels{templatesv1.LabelOwner})
		f.must(err)

		for e := range events.ResultChan() {
			instance, ok := e.Object.(*templatesv1.TemplateInstance)
			if ok && instance.Status.MessageRoutine && instance.Status.ObservedTemplate.Generation == generation {
				done.Insert(instance.Name)
			}
			if done.Len() == n {
				break
			}
		}
		events.Stop()
	}
}

// cpuSeconds returns the user and system time of a process, without that of its render workers.
func (f *fixture) cpuSeconds(pid int) float64 {
	_, rest, _ := strings.Cut(f.file(fmt.Sprintf("/proc/%d/stat", pid)), ") ")
	fields := strings.Fields(rest)
	var user, system float64
	_, err := fmt.Sscan(fields[11]+" "+fields[12], &user, &system)
	f.must(err)
	const ticksPerSecond = 100
	return (user + system) / ticksPerSecond
}
