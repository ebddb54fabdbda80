package e2e

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

// revisionChart shows its inputs in a ConfigMap and a Secret. Its values add a Job, a PVC or a pod fault.
const revisionChart = `
{{- $name := .Release.Name }}
apiVersion: v1
kind: Service
metadata: {name: {{ $name }}}
spec: {selector: {app: {{ $name }}}, ports: [{port: 80}]}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: {{ $name }}}
data:
  version: {{ .Chart.Version | quote }}
  level: {{ .Values.level | quote }}
  document: {{ .Values.document | quote }}
  notes: {{ .Values.notes | sha256sum | quote }}
---
apiVersion: v1
kind: Secret
metadata: {name: {{ $name }}}
stringData: {token: {{ .Values.token | default "none" | quote }}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{ $name }}}
spec:
  selector: {matchLabels: {app: {{ $name }}}}
  template:
    metadata:
      labels: {app: {{ $name }}}
      {{- with .Values.fault }}
      annotations: {testbed.zaentrum.io/fault: {{ . }}}
      {{- end }}
    spec:
      containers: [{name: app, image: "registry.example.org/app:{{ .Chart.Version }}"}]
{{- with .Values.migration }}
---
apiVersion: batch/v1
kind: Job
metadata: {name: {{ $name }}}
spec:
  backoffLimit: 0
  template:
    {{- if eq . "fail" }}
    metadata: {annotations: {testbed.zaentrum.io/fault: fail}}
    {{- end }}
    spec:
      restartPolicy: Never
      containers: [{name: migrate, image: "registry.example.org/app:1.0.0"}]
{{- end }}
{{- with .Values.size }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: {{ $.Values.claim | default $name }}}
spec:
  accessModes: [ReadWriteOnce]
  {{- with $.Values.class }}
  storageClassName: {{ . }}
  {{- end }}
  resources: {requests: {storage: {{ . }}}}
{{- end }}
`

// revisions drives one addon with revisionChart. Its primary serves no manifest.
type revisions struct {
	*harness
	name, token string
}

// newRevisions pushes versions 1.0.0 and 1.1.0 of a chart with this name, which no other test may use.
func (h *harness) newRevisions(name string) *revisions {
	h.Helper()
	r := &revisions{harness: h, name: name, token: h.token("admin", "zae")}
	r.publish("1.0.0", "")
	r.publish("1.1.0", "")
	return r
}

func (r *revisions) publish(version, comment string) {
	r.Helper()
	r.push(r.name, version, map[string]string{
		"values.yaml":        "# " + comment + "\n{level: info, document: none, notes: '', token: '', fault: '', migration: '', size: '', claim: '', class: ''}\n",
		"templates/all.yaml": revisionChart,
	})
}

// call returns zae addon VERB NAME ARGS for a command "VERB ARGS".
func (r *revisions) call(command string, env ...string) stack.Call {
	words := strings.Fields(command)
	target := r.name
	if words[0] == "add" {
		target = r.ref(r.name) + ":1.0.0"
	}
	return stack.Call{Args: append([]string{"addon", words[0], target}, words[1:]...), Env: append(env, "ZAE_TOKEN="+r.token)}
}

func (r *revisions) try(command string, env ...string) stack.Result {
	r.Helper()
	result, err := r.Zae(r.ctx, r.call(command, env...))
	r.must(err)
	r.record(result.Stdout, result.Stderr)
	return result
}

// run runs a command and checks its exit code, and that its output contains each of want.
func (r *revisions) run(exit int, command string, want ...string) stack.Result {
	r.Helper()
	return r.check(r.try(command), exit, want...)
}

func (r *revisions) check(result stack.Result, exit int, want ...string) stack.Result {
	r.Helper()
	if result.Exit != exit {
		r.Fatalf("exit %d, want %d\n%s", result.Exit, exit, result)
	}
	output := strings.Join(strings.Fields(result.Stderr+" "+result.Stdout), " ")
	for _, part := range want {
		if !strings.Contains(output, part) {
			r.Errorf("missing %q in %s", part, result)
		}
	}
	return result
}

// deploy runs a command that installs a plan, and waits until the result is healthy.
func (r *revisions) deploy(command string, want ...string) {
	r.Helper()
	r.run(0, command+" --yes", want...)
	r.waitHealthy()
}

func (r *revisions) field(path string) string { return r.get("zaddon/"+r.name, path) }

func (r *revisions) waitHealthy() {
	r.Helper()
	r.waitPhase(r.name, "Ready")
	wait.For(r, "the deployed revision of "+r.name+" is healthy", func() error {
		return wait.Equal(r.field(".status.history[0].ready"), "true")
	})
}

// wantDeployed checks the deployed version and level, such as "1.0.0 info".
func (r *revisions) wantDeployed(want string) {
	r.Helper()
	if got := r.get("cm/"+r.name, ".data.version} {.data.level"); got != want {
		r.Fatalf("%s runs %q, want %q", r.name, got, want)
	}
}

// setDocument creates or edits a ConfigMap with a values document, and returns its name.
func (r *revisions) setDocument(suffix, document string) string {
	r.Helper()
	name := "zaentrum-addon-" + r.name + "-" + suffix
	r.apply(fmt.Sprintf("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: %s, labels: {zaentrum.io/addon: %s}}\ndata: {values.yaml: %q}\n", name, r.name, document))
	return name
}

func (r *revisions) patchSpec(spec any) {
	r.Helper()
	patch, err := json.Marshal(map[string]any{"spec": spec})
	r.must(err)
	r.kubectl("patch", "zaddon", r.name, "--type=merge", "-p", string(patch))
}

// notesFile writes a values file with notes of this size, which compress poorly.
func (r *revisions) notesFile(size int) string {
	r.Helper()
	const letters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
	random, notes := rand.New(rand.NewPCG(1, uint64(size))), make([]byte, size)
	for i := range notes {
		notes[i] = letters[random.IntN(len(letters))]
	}
	path := filepath.Join(r.TempDir(), "notes.yaml")
	r.must(os.WriteFile(path, fmt.Appendf(nil, "notes: %s\n", notes), 0o600))
	return path
}

func TestRollback_SkipsRevisionWithFailedJob(t *testing.T) {
	r := newHarness(t).newRevisions("failed-job")
	r.deploy("add --set migration=ok")
	r.run(0, "upgrade --set migration=fail --yes")
	r.waitPhase(r.name, "Degraded")
	r.run(0, "upgrade --set level=debug --yes")
	r.waitPhase(r.name, "Degraded")
	if got := r.field(".status.history[?(@.ready)].revision"); got != "1" {
		t.Errorf("the healthy revisions are %q, want 1", got)
	}
	r.run(0, "history", "admin values: level", "admin values: migration")
	r.run(0, "diff --revision 1", "data.level", "debug", "info")

	r.deploy("rollback")
	r.wantDeployed("1.0.0 info")
	if got := r.get("job/"+r.name, ".status.succeeded"); got != "1" {
		t.Errorf("the Job has %q successful pods, want 1", got)
	}
	r.run(0, "rollback --revision 1 --yes", "is up to date")
}

func TestRollback_RestoresValuesDocuments(t *testing.T) {
	r := newHarness(t).newRevisions("documents")
	old, updated := r.setDocument("old", "level: old"), r.setDocument("new", "level: new")
	r.apply(fmt.Sprintf("apiVersion: zaentrum.io/v1alpha1\nkind: ZaentrumAddon\nmetadata: {name: %s}\n"+
		"spec: {chart: {ref: %q, version: 1.0.0}, valuesFrom: [{kind: ConfigMap, name: %s}]}\n", r.name, r.ref(r.name), old))
	r.waitHealthy()
	r.patchSpec(map[string]any{"valuesFrom": []any{map[string]string{"kind": "ConfigMap", "name": updated}}})
	r.waitHealthy()
	r.run(0, "history", "kubectl-patch valuesFrom: ConfigMap/"+updated+", ConfigMap/"+old)
	r.run(0, "diff --revision 1", "data.level")
	r.run(2, "diff --revision 1 --set level=x", "cannot be combined")

	r.deploy("rollback --revision 1")
	r.wantDeployed("1.0.0 old")

	waitState := func(state string) {
		wait.For(r, "revision 2 reports its document as "+state, func() error {
			return wait.Equal(r.field(".status.history[1].sources[0].state"), state)
		})
	}
	r.setDocument("new", "level: edited")
	waitState("Changed")
	r.run(0, "rollback --revision 2 --dry-run", "ConfigMap/"+updated+" was modified after the revision was deployed")
	r.kubectl("delete", "cm", updated)
	waitState("Deleted")
	r.run(1, "rollback --revision 2 --yes", "nothing of that revision can be restored", "ConfigMap/"+updated+" no longer exists")
	r.wantDeployed("1.0.0 old")
}

func TestRollback_KeepsGrownClaim(t *testing.T) {
	r := newHarness(t).newRevisions("grown")
	r.apply(strings.ReplaceAll(`
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: CLASS}
provisioner: testbed.zaentrum.io/volumes
allowVolumeExpansion: true
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: CLASS}
spec:
  storageClassName: CLASS
  accessModes: [ReadWriteOnce]
  capacity: {storage: 1Gi}
  csi: {driver: testbed.zaentrum.io, volumeHandle: CLASS}
`, "CLASS", r.Namespace))
	r.deploy("add --set size=1Gi --set class=" + r.Namespace)
	wait.For(r, "the PVC is bound", func() error { return wait.Equal(r.get("pvc/"+r.name, ".status.phase"), "Bound") })
	uid := r.get("pvc/"+r.name, ".metadata.uid")
	wantSize := func(size string) {
		t.Helper()
		if got := r.get("pvc/"+r.name, ".metadata.uid} {.spec.resources.requests.storage"); got != uid+" "+size {
			t.Fatalf("the PVC is %q, want %s %s", got, uid, size)
		}
	}
	r.deploy("upgrade --set size=2Gi --set level=debug")
	// No driver expands the volume, and Kubernetes lets a request shrink until that has happened.
	r.kubectl("patch", "pvc", r.name, "--subresource=status", "--type=merge", "-p", `{"status":{"capacity":{"storage":"2Gi"}}}`)
	r.run(1, "upgrade --set size=1500Mi --yes", "cannot shrink")

	r.deploy("rollback", "PersistentVolumeClaim/grown keeps its size of 2Gi")
	r.wantDeployed("1.0.0 info")
	wantSize("2Gi")

	// The values still say 1Gi, which must not block the next change.
	r.deploy("upgrade --version 1.1.0")
	r.run(1, "upgrade --set size=3Gi --set migration=fail --set level=debug --atomic --yes", "it was rolled back")
	r.wantDeployed("1.1.0 info")
	wantSize("3Gi")
}

func TestRollback_RestoresLargeValues(t *testing.T) {
	r := newHarness(t).newRevisions("large")
	notes := func() string { return r.get("cm/"+r.name, ".data.notes") }
	stored := func() int { return len(r.list("cm", "zaentrum.io/revision-values")) }
	r.deploy("add -f " + r.notesFile(1000<<10))
	first := notes()
	r.deploy("upgrade --version 1.1.0 -f " + r.notesFile(17000))
	second := notes()

	r.run(0, "suspend")
	r.waitPhase(r.name, "Planned")
	r.run(0, "resume")
	r.waitHealthy()
	r.run(0, "upgrade --set level=debug --plan-only --yes")
	r.run(0, "discard --yes")
	r.waitHealthy()
	r.wantDeployed("1.1.0 info")
	if got := r.field(".status.history[*].revision"); got != "2 1" || notes() != second {
		t.Fatalf("after a resume and a discard, the revisions are %q, want 2 1 with the same notes", got)
	}

	r.run(0, "diff --revision 1", "data.notes")
	r.deploy("rollback")
	r.wantDeployed("1.0.0 info")
	if notes() != first || stored() != 2 {
		t.Errorf("the notes are %s, want %s; %d ConfigMaps hold values, want 2", notes(), first, stored())
	}

	r.patchSpec(map[string]any{"revisionHistoryLimit": 2})
	r.deploy("upgrade --reset-values --set level=debug")
	wait.For(r, "the values of the dropped revision are deleted", func() error { return wait.Equal(stored(), 1) })
}

func TestRollback_KeepsSuspensionByAnotherAdmin(t *testing.T) {
	r := newHarness(t).newRevisions("suspension")
	r.deploy("add")
	for _, test := range []struct{ name, command, before, want string }{
		{"while the plan is shown", "upgrade --set level=debug --yes", "GET /events", "another admin suspended"},
		{"as the install is sent", "upgrade --set level=debug --yes", "POST /install", "another admin suspended"},
		{"and the change is reverted", "upgrade --set fault=[ --yes", "GET /events", "because another admin suspended it"},
	} {
		proxy := r.interceptCLI(func(_ int, request string) bool { return request == test.before }, false, func() {
			if result, err := r.Zae(r.ctx, r.call("suspend")); err != nil || result.Exit != 0 {
				t.Errorf("suspend: %v\n%s", err, result)
			}
		})
		r.check(r.try(test.command, "ZAE_URL="+proxy.url), 1, test.want, "zae addon resume")
		if got := r.field(".spec.suspend} {.spec.values"); strings.TrimSpace(got) != "true" {
			t.Fatalf("suspended %s: suspend and values are %q, want a suspended addon without values", test.name, got)
		}
		r.waitPhase(r.name, "Planned")
		r.run(0, "resume")
		r.waitHealthy()
		r.wantDeployed("1.0.0 info")
	}
}
