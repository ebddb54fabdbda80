package e2e

import (
	"fmt"
	"strings"
	"testing"
)

// TestCLI_DayTwo runs dry runs, pending plans, atomic changes, GitOps and adoption against one addon.
func TestCLI_DayTwo(t *testing.T) {
	slow(t)
	d := dayTwo{newHarness(t)}
	d.login()
	d.dryRuns()
	d.abandonedPlan()
	d.atomicUpgrade()
	d.gitOps()
	d.adoptAndRemove()
}

type dayTwo struct{ *harness }

// run runs zae addon with the words of line, and checks that its output contains each of want.
func (d dayTwo) run(exit int, line string, want ...string) {
	d.Helper()
	r := d.zae(exit, strings.Fields("addon "+strings.ReplaceAll(line, "CHART", d.ref("example")))...)
	for _, text := range want {
		if !strings.Contains(strings.Join(strings.Fields(r.Stdout+r.Stderr), " "), text) {
			d.Errorf("%s: no %q in\n%s", line, text, r)
		}
	}
}

// expect waits until the addon is Ready, and checks its deployed version, its workers and that nothing is left behind.
func (d dayTwo) expect(version, workers string) {
	d.Helper()
	d.waitPhase("example", "Ready")
	got := d.get("zaddon/example", ".status.lastAppliedChart.version}{.spec.chart.digest") + " " + d.get("deploy/example-worker", ".spec.replicas")
	if want := version + " " + workers; got != want {
		d.Fatalf("version, digest and workers are %q, want %q", got, want)
	}
}

func (d dayTwo) dryRuns() {
	d.run(1, "add CHART --dry-run", "Plan for example 1.3.0", "--set-secret database.url")
	d.run(0, "add CHART --dry-run --set-secret database.url=env:DATABASE_URL", "add Deployment/example")
	d.run(3, "status example")
	d.run(0, "add CHART --version ~1.2 --set worker.replicas=2 --set-secret database.url=env:DATABASE_URL --yes --wait")
	d.run(0, "values example --reset-values --yes --wait")
	d.expect("1.2.0", "1")

	before := d.get("zaddon/example", ".metadata.generation")
	d.run(0, "add CHART --dry-run", "warning: example is already installed")
	d.run(0, "upgrade example --version * --dry-run", "1.2.0 → 1.3.0")
	d.run(0, "values example --set worker.replicas=3 --dry-run", "update Deployment/example-worker")
	d.run(0, "diff example --set worker.replicas=3", "spec.replicas")
	d.run(0, "rollback example --revision 1 --dry-run", "update Deployment/example-worker")
	d.run(0, "remove example --dry-run", "Deployment/example-worker")
	if after := d.get("zaddon/example", ".metadata.generation"); after != before {
		d.Errorf("dry runs changed the generation from %s to %s", before, after)
	}
}

func (d dayTwo) abandonedPlan() {
	const rotate = "values example --set-secret database.url=env:DATABASE_URL --yes --wait"
	d.run(0, "upgrade example --version 1.3.0 --plan-only --yes", "zae addon discard example")
	d.run(0, "list", "Planned,suspended 1.3.0 1.2.0")
	d.run(1, rotate, "--include-pending")
	d.run(1, "resume example", "has a pending change")
	d.run(0, "discard example --yes")
	d.expect("1.2.0", "1")

	d.run(0, "values example --set worker.replicas=2 --plan-only --yes")
	d.run(1, rotate, "zae addon discard example")
	d.run(0, rotate+" --include-pending")
	d.run(0, "history example -o name", "3 2 1")
	d.run(0, "suspend example")
	d.run(0, "status example", "zae addon resume example")
	d.run(0, "resume example")
	d.expect("1.2.0", "2")
}

func (d dayTwo) atomicUpgrade() {
	d.push("unpullable", "1.0.0", map[string]string{"templates/all.yaml": `apiVersion: v1
kind: Service
metadata: {name: unpullable}
spec: {selector: {app: unpullable}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: unpullable}
spec:
  selector: {matchLabels: {app: unpullable}}
  template:
    metadata: {labels: {app: unpullable}, annotations: {testbed.zaentrum.io/fault: image-pull}}
    spec: {containers: [{name: web, image: "example.org/web:1"}]}
`})
	before := d.get("zaddon/example", ".spec")
	d.run(1, "upgrade example --atomic --yes --delete-data --reset-values --clear-secret database.url --chart "+d.ref("unpullable"), "ImagePullBackOff", "it was rolled back")
	if after := d.get("zaddon/example", ".spec"); after != before {
		d.Errorf("spec = %s, want %s", after, before)
	}
	d.expect("1.2.0", "2")
}

func (d dayTwo) gitOps() {
	commit := func(version string) {
		manifest := fmt.Sprintf(`{"apiVersion": "zaentrum.io/v1alpha1", "kind": "ZaentrumAddon", "metadata": {"name": "example"},
			"spec": {"chart": {"ref": %q, "version": %q}, "values": {"worker": {"replicas": 2, "replica": 3}}, "valuesFrom": %s}}`,
			d.ref("example"), version, d.get("zaddon/example", ".spec.valuesFrom"))
		_, err := d.Kubectl(d.ctx, manifest, "apply", "-f", "-")
		d.must(err)
		d.expect(version, "2")
	}
	commit("1.3.0")
	d.run(0, "status example", "managed by kubectl", "worker.replica ")
	d.run(0, "rollback example --yes --wait", "warning: example is managed by kubectl")
	d.expect("1.2.0", "2")
	commit("1.3.0")
	d.run(0, "upgrade example --version 1.2.0 --plan-only --yes", "warning: example is managed by kubectl")
	commit("1.2.0")
}

func (d dayTwo) adoptAndRemove() {
	const pvc = `apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: archive, labels: {%s}, annotations: {helm.sh/resource-policy: keep}}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
`
	d.push("archive", "1.0.0", map[string]string{
		"templates/pvc.yaml":     fmt.Sprintf(pvc, ""),
		"templates/service.yaml": "apiVersion: v1\nkind: Service\nmetadata: {name: archive}\nspec: {selector: {app: archive}, ports: [{port: 80}]}\n",
	})
	d.apply(fmt.Sprintf(pvc, "zaentrum.io/addon: archive, app.kubernetes.io/managed-by: zaentrum-operator"))
	uid := d.get("pvc/archive", ".metadata.uid")
	d.run(1, "add --yes "+d.ref("archive"), "zae addon adopt")
	d.run(0, "adopt archive --dry-run", "adopt PersistentVolumeClaim/archive")
	d.kubectl("annotate", "zaddon/archive", "zaentrum.io/adopt=restored")
	d.waitPhase("archive", "Planned")
	if got := d.get("zaddon/archive", ".status.volumeClaims"); got != "" {
		d.Errorf("volumeClaims = %s before the adoption, want none", got)
	}
	d.kubectl("annotate", "zaddon/archive", "zaentrum.io/adopt-")
	d.waitPhase("archive", "PlanFailed")
	d.run(0, "adopt archive --yes", "adopt PersistentVolumeClaim/archive", "resource-policy")
	want := uid + " " + d.get("zaddon/archive", ".metadata.uid") + "/archive"
	if got := d.get("pvc/archive", `.metadata.uid} {.metadata.annotations.zaentrum\.io/owner`); got != want {
		d.Errorf("UID and owner = %q, want %s", got, want)
	}
	if got := d.get("zaddon/archive", ".metadata.annotations"); strings.Contains(got, "zaentrum.io/adopt") {
		d.Errorf("the annotation was left behind: %s", got)
	}

	// The PVC is named even if no revision can be planned.
	d.kubectl("delete", "zaentrums", "--all")
	d.kubectl("patch", "zaddon/archive", "--type=merge", "-p", `{"spec": {"suspend": true, "chart": {"version": "9.9.9"}}}`)
	d.waitPhase("archive", "Failed") // a missing platform fails even a suspended addon
	d.run(0, "remove archive --yes", "deleting PersistentVolumeClaim/archive")
}
