package e2e

import (
	"fmt"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/wait"
)

// updatedChart keeps its data in a PVC, so it uses the Recreate strategy.
const updatedChart = `
{{- $name := .Release.Name }}
apiVersion: v1
kind: Service
metadata: {name: {{ $name }}}
spec: {selector: {app: {{ $name }}}, ports: [{port: 80}]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: {{ $name }}}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{ $name }}}
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {app: {{ $name }}}}
  template:
    metadata:
      labels: {app: {{ $name }}}
      annotations: {testbed.zaentrum.io/fault: none}
    spec:
      containers:
        - name: app
          image: "registry.example.org/app:{{ .Chart.Version }}"
          env: [{name: LEVEL, value: {{ .Values.level }}}]
          volumeMounts: [{name: data, mountPath: /data}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: {{ $name }}}}]
`

var (
	movedMount = []string{"mountPath: /data", "mountPath: /var/lib/app"}
	crashLoop  = []string{"fault: none", "fault: crash-loop"}
)

// newUpdated installs version 1.0.0 of updatedChart under a name that no other test may use.
func newUpdated(t *testing.T, name string) *revisions {
	t.Helper()
	return newHarnessWith(t, options{apiArgs: []string{"--update-interval=1s"}}).installUpdated(name)
}

func (h *harness) installUpdated(name string) *revisions {
	h.Helper()
	h.login()
	r := &revisions{harness: h, name: name, token: h.token("admin", "zae")}
	r.release("1.0.0")
	r.deploy("add")
	return r
}

// release pushes a version of updatedChart. edits are pairs of old and new text.
func (r *revisions) release(version string, edits ...string) {
	r.Helper()
	r.push(r.name, version, map[string]string{"values.yaml": "level: info\n", "templates/all.yaml": strings.NewReplacer(edits...).Replace(updatedChart)})
}

// wantRunning checks the image tag and level of the Deployment, such as "1.0.0 info".
func (r *revisions) wantRunning(want string) {
	r.Helper()
	got := r.get("deploy/"+r.name, ".spec.template.spec.containers[0].image} {.spec.template.spec.containers[0].env[0].value")
	if got != "registry.example.org/app:"+want {
		r.Fatalf("%s runs %q, want %q", r.name, got, want)
	}
}

// runAll runs zae addon with a command that takes no name, and checks its output like run.
func (r *revisions) runAll(exit int, command string, want ...string) {
	r.Helper()
	r.check(r.zae(exit, strings.Fields("addon "+command)...), exit, want...)
}

func (r *revisions) waitUpdateStatus(text string) {
	r.Helper()
	wait.For(r, "the update status of "+r.name+" has "+text, func() error {
		return wait.Contains(r.field(`.metadata.annotations.zaentrum\.io/auto-update-status`), text)
	})
}

func TestAutoUpdate_InstallsPatchBelowHeldVersion(t *testing.T) {
	r := newUpdated(t, "fallback")
	r.release("1.0.1")
	r.release("1.1.0", movedMount...)
	r.run(0, "auto-update --range ^1")
	r.waitUpdateStatus(`"version":"1.0.1","outcome":"Installed"`)
	r.wantRunning("1.0.1 info")
	r.runAll(0, "outdated", "fallback 1.0.1 1.1.0 waiting for review: it is not known to be harmless", "/var/lib/app")
	r.run(0, "auto-update", "1.0.1 was installed", "1.1.0 is waiting for review")
	if got := fmt.Sprint(r.api(200, "admin", "GET", "/api/portal/addon-charts/fallback", nil)["autoUpdate"]); !strings.Contains(got, "difference:mount-changed") {
		t.Errorf("the review lacks the difference's ID: %s", got)
	}
}

func TestUpgradeAll_KeepsToRangeAndHarmlessVersions(t *testing.T) {
	r := newUpdated(t, "bulk")
	r.release("1.0.1")
	r.release("1.1.0", movedMount...)
	r.runAll(0, "upgrade --all --yes", "bulk 1.0.0 1.0.1 upgraded 1.1.0 is waiting for review", "/var/lib/app")
	r.waitHealthy()
	r.wantRunning("1.0.1 info")

	r.release("2.0.0")
	r.run(0, "auto-update --range ^1")
	r.waitUpdateStatus(`"version":"1.1.0","outcome":"Held"`)
	r.runAll(0, "upgrade --all --yes", "skipped 1.1.0 is waiting for review", "2.0.0 is outside the range; to install it: zae addon upgrade bulk --version 2.0.0")
	r.wantRunning("1.0.1 info")
}

// The timeout is an hour, so only the crash loop can cause the rollback.
func TestAtomic_ChangeWaitsForRollbackOfCrashLoop(t *testing.T) {
	tier.Slow(t)
	r := newUpdated(t, "crashing")
	r.release("1.0.1", crashLoop...)
	r.run(0, "upgrade --version 1.0.1 --plan-only --yes")
	r.api(202, "admin", "POST", "/api/portal/addon-charts/crashing/install", `{"atomic":{"timeoutSeconds":3600}}`)
	r.run(0, "upgrade --set level=debug --dry-run", "atomic install of crashing is undecided")
	r.run(1, "upgrade --set level=debug --yes --timeout 100ms", "still undecided; nothing was sent")
	r.deploy("upgrade --set level=debug", "a change would end its automatic rollback", "was rolled back to 1.0.0 because it kept crashing")
	r.wantRunning("1.0.0 debug")
	r.run(0, "history", "rolled back to revision 1")
}

func TestRollback_IsTheSameForEveryClient(t *testing.T) {
	r := newUpdated(t, "clients")
	const path = "/api/portal/addon-charts/clients"
	r.release("1.1.0")
	page := func() {
		r.api(202, "admin", "PATCH", path, r.api(200, "admin", "GET", path+"/rollback?revision=1", nil)["patch"])
		r.waitPhase(r.name, "Planned")
		r.api(202, "admin", "POST", path+"/install", nil)
		r.waitHealthy()
	}
	for i, rollBack := range []func(){page, func() { r.deploy("rollback --revision 1") }} {
		r.patchSpec(map[string]any{"chart": map[string]string{"version": "1.1.0"}}) // a leftover digest would block this
		r.waitHealthy()
		r.wantRunning("1.1.0 info")
		r.release("1.0.0", movedMount...) // the rollback must not follow the tag
		rollBack()
		r.wantRunning("1.0.0 info")
		got := r.field(".spec.chart.digest}{.status.history[0].rollbackTo") + r.get("deploy/clients", "..mountPath")
		if got != "1/data" {
			t.Errorf("rollback %d: the digest, restored revision and mount are %q, want 1/data", i, got)
		}
		for _, command := range []string{"addon history clients", "audit clients"} {
			if out := r.zae(0, strings.Fields(command)...).Stdout; strings.Count(out, "rolled back to revision 1") != i+1 {
				t.Errorf("zae %s does not show %d rollbacks:\n%s", command, i+1, out)
			}
		}
	}
}
