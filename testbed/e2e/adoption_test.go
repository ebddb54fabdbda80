package e2e

import (
	"cmp"
	"os"
	"os/exec"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"zaentrum.io/zae/testbed/internal/wait"
)

const statefulTemplates = `apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: NAME}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Secret
metadata: {name: NAME}
stringData: {key: {{ .Values.key | quote }}}
---
apiVersion: v1
kind: Service
metadata: {name: NAME}
spec: {selector: {app: NAME}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: NAME}
spec:
  selector: {matchLabels: {app: NAME}}
  template:
    metadata: {labels: {app: NAME}}
    spec:
      volumes: [{name: data, persistentVolumeClaim: {claimName: NAME}}]
      containers:
        - name: app
          image: example.org/app:1
          envFrom: [{secretRef: {name: NAME}}]
          {{- if .Values.debug }}
          args: [--debug]
          {{- end }}
`

// newAdoptionHarness signs in and pushes a chart with a PVC and a generated input.
func newAdoptionHarness(t *testing.T, name string) *harness {
	t.Helper()
	h := newHarness(t)
	h.login()
	h.push(name, "1.0.0", map[string]string{
		"values.schema.json": `{"type":"object","properties":{"key":{"type":"string","writeOnly":true,"x-zaentrum-generate":"random-hex-32"}}}`,
		"templates/all.yaml": strings.ReplaceAll(statefulTemplates, "NAME", name),
	})
	return h
}

// backup returns objects as backup tools restore them: without UIDs, owners, status and allocated fields.
func (h *harness) backup(args ...string) string {
	var list unstructured.UnstructuredList
	h.must(list.UnmarshalJSON([]byte(h.kubectl(append([]string{"get", "-o", "json"}, args...)...))))
	for _, u := range list.Items {
		for path := range strings.FieldsSeq(`status metadata.uid metadata.resourceVersion metadata.ownerReferences
			spec.clusterIP spec.clusterIPs spec.volumeName`) {
			unstructured.RemoveNestedField(u.Object, strings.Split(path, ".")...)
		}
		for _, key := range []string{"bind-completed", "bound-by-controller"} {
			unstructured.RemoveNestedField(u.Object, "metadata", "annotations", "pv.kubernetes.io/"+key)
		}
	}
	text, err := list.MarshalJSON()
	h.must(err)
	return string(text)
}

// adopt runs zae addon adopt, checks that the addon becomes Ready with the same objects, and returns the output.
func (h *harness) adopt(name string, flags ...string) string {
	h.Helper()
	uids := map[string]string{}
	for _, kind := range []string{"pvc", "secret", "svc", "deploy"} {
		uids[kind] = h.get(kind+"/"+name, ".metadata.uid")
		if owners := h.get(kind+"/"+name, ".metadata.ownerReferences"); owners != "" {
			h.Fatalf("%s was adopted automatically by %s", kind, owners)
		}
	}
	r := h.zae(0, append([]string{"addon", "adopt", name, "--yes"}, flags...)...)
	if !strings.Contains(r.Stdout, "PersistentVolumeClaim/"+name) {
		h.Errorf("the plan does not name the PVC:\n%s", r)
	}
	h.waitPhase(name, "Ready")
	for kind, uid := range uids {
		want := uid + " " + h.get("zaddon/"+name, ".metadata.uid")
		owner := ".metadata.ownerReferences[*].uid"
		if kind == "pvc" {
			want, owner = want+"/"+name, `.metadata.annotations.zaentrum\.io/owner`
		}
		if got := h.get(kind+"/"+name, ".metadata.uid} {"+owner); got != want {
			h.Errorf("%s has the UID and owner %s, want %s", kind, got, want)
		}
	}
	if strings.Contains(h.get("zaddon/"+name, ".metadata.annotations"), "zaentrum.io/adopt") {
		h.Error("the annotation was not removed")
	}
	return r.Stdout + r.Stderr
}

func TestAdopt_RestoredBackup(t *testing.T) {
	const name, selector = "restored", "zaentrum.io/addon=restored"
	h := newAdoptionHarness(t, name)
	h.zae(0, "addon", "add", h.ref(name), "--version", "1.0.0", "--yes")
	h.waitPhase(name, "Ready")
	key := h.get("secret/"+name, ".data.key")

	backups := []string{h.backup(allKinds, "-l", selector), h.backup("zaddon")}
	h.kubectl("delete", "zaddon", name)
	wait.For(h, "everything is deleted", func() error { return wait.Len(h.list(allKinds, selector), 0) })
	for _, backup := range backups {
		_, err := h.Kubectl(h.ctx, backup, "create", "-f", "-")
		h.must(err)
	}
	h.waitPhase(name, "Failed")
	if text := h.get("zaddon/"+name, ".status.plan.violations"); strings.Count(text, "zae addon adopt "+name) != 4 || strings.Contains(text, "delet") {
		t.Errorf("violations: %s", text)
	}

	if out := h.adopt(name); strings.Contains(out, "new pods") {
		t.Error(out)
	}
	if key == "" || h.get("secret/"+name, ".data.key") != key {
		t.Error("the generated value changed")
	}
}

// helm runs the real helm, and returns its output.
func (h *harness) helm(args ...string) string {
	h.Helper()
	helm, err := exec.LookPath(cmp.Or(os.Getenv("ZAE_HELM"), "helm"))
	if err != nil {
		h.Fatalf("needs helm: run make e2e, or set ZAE_HELM: %v", err)
	}
	cmd := exec.CommandContext(h.ctx, helm, append(args, "--kubeconfig", bed.Kubeconfig, "-n", h.Namespace)...)
	cmd.Env = []string{"HOME=" + h.TempDir()}
	out, err := cmd.CombinedOutput()
	if err != nil {
		h.Fatalf("%v: %s", err, out)
	}
	return string(out)
}

// helmInstall installs version 1.0.0 of a chart with the real helm, or upgrades its release.
func (h *harness) helmInstall(name string) {
	h.Helper()
	h.helm("upgrade", "--install", name, h.ref(name), "--version", "1.0.0", "--plain-http", "--wait", "--set", "key=from-helm,debug=true")
}

func TestAdopt_HelmHooksAfterRefusal(t *testing.T) {
	const name = "hooked"
	h := newHarness(t)
	h.login()
	h.push(name, "1.0.0", map[string]string{"templates/all.yaml": strings.ReplaceAll(statefulTemplates+`---
apiVersion: v1
kind: ConfigMap
metadata: {name: NAME-hook, annotations: {helm.sh/hook: pre-install}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: NAME-migrate, annotations: {helm.sh/hook: post-install}}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: migrate, image: example.org/app:1}]}}}
`, "NAME", name)})
	h.helmInstall(name)
	hook, job := h.get("cm/hooked-hook", ".metadata.uid"), h.get("job/hooked-migrate", ".metadata.uid")
	flags := []string{"--helm-release", name, "--chart", h.ref(name), "--version", "1.0.0"}

	h.kubectl("annotate", "svc", name, "--overwrite", "meta.helm.sh/release-name=other")
	h.zae(1, append([]string{"addon", "adopt", name, "--yes"}, flags...)...)
	h.kubectl("annotate", "svc", name, "--overwrite", "meta.helm.sh/release-name="+name)
	h.adopt(name, flags...)
	if got, want := h.get("cm/hooked-hook", ".metadata.uid} {.metadata.ownerReferences[*].name"), hook+" "+name; got != want {
		t.Errorf("the hook has the UID and owner %s, want %s", got, want)
	}
	wait.For(h, "the hook Job runs again", func() error {
		uid := h.get("job/hooked-migrate", ".metadata.uid")
		return wait.NotEqual(uid, "", job)
	})
}

func TestAdopt_HelmRelease(t *testing.T) {
	const name = "migrated"
	h := newAdoptionHarness(t, name)
	h.helmInstall(name)
	if r := h.zae(1, "addon", "add", h.ref(name), "--version", "1.0.0", "--yes"); !strings.Contains(r.Stdout+r.Stderr, "--helm-release "+name) {
		t.Error(r)
	}

	out := h.adopt(name, "--helm-release", name)
	if !strings.Contains(out, "helm uninstall") || !strings.Contains(out, "overwritten with different data") {
		t.Errorf("a warning is missing:\n%s", out)
	}
	if args := h.get("deploy/"+name, ".spec.template.spec.containers[0].args"); args != "" {
		t.Errorf("a field that only Helm set remains: %s", args)
	}
	if text := h.kubectl("get", allKinds, "-l", "zaentrum.io/addon", "-o", "json", "--show-managed-fields"); strings.Contains(text, `"manager": "helm"`) {
		t.Error("Helm still owns fields")
	}
	if out := h.kubectl("delete", "secret", "-l", "owner=helm,name="+name); !strings.Contains(out, "sh.helm.release") {
		t.Errorf("the suggested command did not remove the release: %s", out)
	}
}

func TestAdopt_HelmUninstallDeletesOnlyTheRecords(t *testing.T) {
	const name = "uninstalled"
	h := newAdoptionHarness(t, name)
	h.helmInstall(name)
	h.helmInstall(name) // Helm decides by the newest revision
	flags := []string{"--helm-release", name, "--chart", h.ref(name), "--version", "1.0.0"}

	h.zae(0, append([]string{"addon", "adopt", name, "--dry-run"}, flags...)...)
	if status := h.helm("status", name); !strings.Contains(status, "STATUS: deployed") {
		t.Errorf("a dry run changed the release:\n%s", status)
	}

	h.adopt(name, flags...)
	if values := h.helm("get", "values", name); !strings.Contains(values, "key: from-helm") {
		t.Errorf("the release lost its values:\n%s", values)
	}

	objects := func() string {
		const identity = "jsonpath={range .items[*]}{.kind} {.metadata.uid} {.metadata.deletionTimestamp}, {end}"
		return h.kubectl("get", "pvc,secret,svc,deploy", "--field-selector", "metadata.name="+name, "-o", identity)
	}
	adopted := objects()
	h.helm("uninstall", name)
	if got := objects(); got != adopted || !strings.Contains(got, "PersistentVolumeClaim") {
		t.Errorf("after helm uninstall, the objects are %s\nwant %s", got, adopted)
	}
	if records := h.list("secret", "owner=helm,name="+name); len(records) > 0 {
		t.Errorf("helm uninstall left %v", records)
	}
}
