package service_test

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	kstatus "sigs.k8s.io/cli-utils/pkg/kstatus/status"
	"sigs.k8s.io/yaml"

	"zaentrum.io/zae/internal/operator/template"
	"zaentrum.io/zae/internal/render/worker"
	"zaentrum.io/zae/internal/telemetry"
	"zaentrum.io/zae/internal/test/clustertest"
	"zaentrum.io/zae/internal/test/wait"
	"zaentrum.io/zae/internal/test/workertest"
)

const argoSettings = root + "examples/gitops/argocd-cm.yaml"

// kindsWithoutHealth has the reason why GitOps tools need not wait for a kind.
var kindsWithoutHealth = map[string]string{
	"Zaentrum": "only read", "Template": "only read; its instances report errors",
	"Capability": "written by zae", "PostgresArchive": "written by zae",
	"ZaentrumAddonPreview": "a one-time request", "ZaentrumBackupTask": "a one-time request",
}

// healthCase is a resource, and its health once its controller has reconciled it.
type healthCase struct {
	ref, spec string
	want      kstatus.Status
}

func (f *fixture) healthCases() []healthCase {
	const ready, waiting, failed = kstatus.CurrentStatus, kstatus.InProgressStatus, kstatus.FailedStatus
	f.create("Deployment/their-operator", "metadata: {labels: {app.kubernetes.io/name: cloudnative-pg}}, "+strings.Replace(workloadSpec, "{", "{replicas: 0, ", 1))
	f.Cleanup(func() { f.delete("Deployment/their-operator") })
	cases := []healthCase{
		{"ZaentrumAddon/failed", "chart: {ref: 'oci://" + f.registry + "/missing', version: 1.0.0}", failed},
		{"CapabilityRequest/ready", "capabilities: [cert-manager]", ready},
		{"CapabilityRequest/waiting", "capabilities: [cert-manager, cloudnative-pg]", waiting},
		{"CapabilityRequest/failed", "capabilities: [external-secret]", failed},
	}
	addService := func(alias, spec string) {
		f.create("Secret/failed-"+alias+"-connection", "")
		cases = append(cases, healthCase{alias + "/main", fmt.Sprintf(spec, "main"), ready},
			healthCase{alias + "/waiting", fmt.Sprintf(spec, "missing"), waiting}, healthCase{alias + "/failed", fmt.Sprintf(spec, "main"), failed})
	}
	for alias, scheme := range map[string]string{"postgres": "postgres", "clickhouse": "clickhouse", "redis": "redis", "meilisearch": "http"} {
		f.create("Secret/their-main-"+alias, "stringData: {uri: '"+scheme+"://user:"+canary+"@db.invalid/0'}")
		addService(alias, "mode: external, external: {secretName: their-%s-"+alias+"}")
	}
	addService("gateway", "postgresRef: {name: %s}")
	addService("chatui", "gatewayRef: {name: %s}")

	addInstance := func(name, text string, want kstatus.Status) {
		f.create("Template/"+name, fmt.Sprintf("spec: {gotemplate: %q}", text))
		cases = append(cases, healthCase{"TemplateInstance/" + name, "templateRef: {name: " + name + "}", want})
	}
	for want, text := range map[kstatus.Status]string{
		ready:   "{apiVersion: v1, kind: ConfigMap, metadata: {name: {{ .instance.name }} } }",
		waiting: "{apiVersion: v1, kind: ConfigMap, metadata: {name: missing, annotations: {templates.zaentrum.io/ownership: Fields} }, data: {a: b} }",
		failed:  `{{ fail "broken" }}`,
	} {
		name := strings.ToLower(string(want))
		addInstance(name, text, want)
		addInstance(name+"-parent", fmt.Sprintf(
			"{apiVersion: templates.zaentrum.io/v1alpha1, kind: TemplateInstance, metadata: {name: %s-child}, spec: {templateRef: {name: %[1]s} } }", name), want)
	}
	return cases
}

// The real controllers write each status. kstatus judges it, and so do the shipped checks if argocd is in PATH.
func TestHealthConventions(t *testing.T) {
	f := newCluster(t)
	cases := f.healthCases()
	var checked []string
	for _, c := range cases {
		f.create(c.ref, "spec: {"+c.spec+"}")
		if u := f.get(c.ref); !slices.Contains(checked, u.GetKind()) {
			checked = append(checked, u.GetKind())
			f.equal(c.ref+" before its first reconcile", kstatus.InProgressStatus, f.health(u))
			f.checkArgoHealth(u)
		}
		if strings.HasPrefix(c.ref, "CapabilityRequest/") {
			defer f.delete(c.ref)
		}
	}
	for _, crd := range f.list("CustomResourceDefinition") {
		kind, _, _ := unstructured.NestedString(crd.Object, "spec", "names", "kind")
		if strings.HasSuffix(crd.GetName(), ".zaentrum.io") && !slices.Contains(checked, kind) && kindsWithoutHealth[kind] == "" {
			t.Errorf("add %s to healthCases or kindsWithoutHealth", kind)
		}
	}

	f.start(nil)
	f.startTemplates()
	f.installAddon()
	for _, c := range slices.Backward(cases) {
		f.waitHealth(c.ref, c.want)
	}
	f.waitHealth(notes, kstatus.CurrentStatus)
	f.must(f.fakeStatus("Deployment/notes", "replicas: 2"))
	f.waitHealth(notes, kstatus.InProgressStatus)

	t.Log("a parent follows its child")
	f.patch("Template/current", `spec: {gotemplate: '{{ fail "broken" }}'}`)
	f.waitHealth("TemplateInstance/current-parent", kstatus.FailedStatus)
}

func (f *fixture) startTemplates() {
	fetcher, pool := f.fetcher(f.registry), workertest.Pool(f, worker.Options{Max: 1, Limits: workertest.GenerousLimits()})
	o := template.Options{Options: f.options.Options, Namespace: f.namespace, Telemetry: telemetry.NewTemplates(fetcher.Stats, pool.Stats)}
	o.Config, o.Renderer.Workers, o.Renderer.Charts = clustertest.Config(f), pool, fetcher
	f.Cleanup(f.background(func(ctx context.Context) error { return template.Run(ctx, o) }))
}

func (f *fixture) health(u *unstructured.Unstructured) kstatus.Status {
	result, err := kstatus.Compute(u)
	f.must(err)
	return result.Status
}

func (f *fixture) waitHealth(ref string, want kstatus.Status) {
	f.Helper()
	var u *unstructured.Unstructured
	wait.For(f, func() error {
		u = f.get(ref)
		if observed, _, _ := unstructured.NestedInt64(u.Object, "status", "observedGeneration"); observed != u.GetGeneration() || f.health(u) != want {
			return fmt.Errorf("%s is not %s: %v", ref, want, u.Object["status"])
		}
		return nil
	})
	f.checkArgoHealth(u)
}

// checkArgoHealth checks that Argo CD has a health check for a resource, and that it agrees with kstatus.
func (f *fixture) checkArgoHealth(u *unstructured.Unstructured) {
	f.Helper()
	text, err := os.ReadFile(argoSettings)
	f.must(err)
	var settings corev1.ConfigMap
	f.must(yaml.Unmarshal(text, &settings))
	if key := "resource.customizations.health." + u.GroupVersionKind().Group + "_" + u.GetKind(); settings.Data[key] == "" {
		f.Errorf("%s lacks %s", argoSettings, key)
	}
	if _, err := exec.LookPath("argocd"); err != nil {
		return
	}
	dir := f.TempDir()
	text, err = yaml.Marshal(u.Object)
	f.must(err)
	live, kubeconfig := filepath.Join(dir, "live.yaml"), filepath.Join(dir, "kubeconfig")
	f.must(os.WriteFile(live, text, 0o600))
	f.must(os.WriteFile(kubeconfig, server.env.KubeConfig, 0o600))
	out, err := exec.CommandContext(f.Context(), "argocd", "admin", "settings", "resource-overrides", "health", live,
		"--argocd-cm-path", argoSettings, "--kubeconfig", kubeconfig).CombinedOutput()
	want := map[kstatus.Status]string{kstatus.CurrentStatus: "Healthy", kstatus.InProgressStatus: "Progressing", kstatus.FailedStatus: "Degraded"}[f.health(u)]
	if err != nil || !strings.Contains(string(out), "STATUS: "+want) {
		f.Errorf("%s/%s: want %s from Argo CD, got %v\n%s", u.GetKind(), u.GetName(), want, err, out)
	}
}
