package e2e

import (
	"fmt"
	"testing"
)

const diaryObjects = `{{ $old := lookup "v1" "Secret" .Release.Namespace "diary" }}
apiVersion: v1
kind: Service
metadata: {name: diary}
spec: {selector: {app: {{ .Values.selects }}}, ports: [{port: 80}]}
---
apiVersion: v1
kind: Secret
metadata: {name: diary}
data:
  KEY: {{ if $old }}{{ $old.data.KEY }}{{ else }}{{ randAlphaNum 32 | b64enc }}{{ end }}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: diary}
spec:
  selector: {matchLabels: {app: diary}}
  template:
    metadata: {labels: {app: diary}}
    spec:
      containers:
        - {name: app, image: "{{ .Values.image.repository }}:{{ .Values.image.tag }}", args: ["{{ .Chart.Version }} {{ .Values.memory }}"]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: diary}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
`

func (h *harness) pushDiary(t *testing.T, version string) {
	t.Helper()
	_, _, err := h.PushArchive(h.ctx, tarball(t,
		tarEntry{name: "diary/Chart.yaml", text: `{apiVersion: v2, name: diary, version: ` + version + `,
  annotations: {zaentrum.io/addon: "true", zaentrum.io/primary: diary, zaentrum.io/manifest: "{}"}}`},
		tarEntry{name: "diary/values.yaml", text: `{selects: diary, memory: 1Gi, image: {repository: registry.invalid/diary, tag: 28.4.0}}`},
		tarEntry{name: "diary/values.schema.json", text: `{"properties": {"image": {"type": "object",
  "properties": {"repository": {"type": "string"}, "tag": {"type": "string"}}}}}`},
		tarEntry{name: "diary/templates/all.yaml", text: diaryObjects},
	), "diary", version)
	h.must(err)
}

// With a domain for applications, the CLI learns of the kept revision from a preview. Without one, it does so from the
// stored plan.
func TestKeptData_KeepsVersionValuesAndKeys(t *testing.T) {
	for _, apps := range []bool{true, false} {
		t.Run(fmt.Sprint("apps=", apps), func(t *testing.T) {
			h := dayTwo{newHarnessWith(t, options{apps: apps})}
			h.pushDiary(t, "1.0.0")
			h.login()
			add := "add " + h.ref("diary")
			h.run(0, add+" --set image.tag=29.0.0 --set memory=2Gi --yes --wait")
			key := h.get("secret/diary", ".data.KEY")
			h.run(0, "remove diary --dry-run", "Secret/diary KEY")
			h.run(0, "remove diary --keep-data --yes --wait")
			h.eventually("the objects are deleted", func() bool { return len(h.list("zaddon,deploy,service", "")) == 0 })
			h.pushDiary(t, "1.1.0")

			const downgrade = "downgraded from 29.0.0 to 28.4.0"
			h.run(0, add+" --dry-run", "starts from the kept version 1.0.0 and values: image.tag, memory")
			h.run(0, add+" --dry-run --unset image.tag", downgrade)
			h.run(0, add+" --dry-run --reset-values --version 1.1.0", "upgrades the kept data from version 1.0.0", "not set now: image.tag, memory")

			h.run(0, add+" --set memory=3Gi --yes --wait")
			const container = ".spec.template.spec.containers[0]"
			got := h.get("deploy/diary", container+".image") + " " + h.get("deploy/diary", container+".args[0]")
			if want := "registry.invalid/diary:29.0.0 1.0.0 3Gi"; got != want {
				t.Errorf("the new addon runs %q, want %q", got, want)
			}
			if key == "" || h.get("secret/diary", ".data.KEY") != key {
				t.Error("the random key was replaced")
			}
		})
	}
}

func TestAtomic_RollsBackAPrimaryWithoutPods(t *testing.T) {
	h := dayTwo{newHarness(t)}
	h.pushDiary(t, "1.0.0")
	h.login()
	h.run(0, "add "+h.ref("diary")+" --yes --wait")
	h.run(1, "upgrade diary --set selects=board --atomic --timeout 3s --yes", "will not be Ready", "rolled back")
	if got := h.get("service/diary", ".spec.selector.app"); got != "diary" {
		t.Errorf("the primary Service selects %q after the rollback", got)
	}
}
