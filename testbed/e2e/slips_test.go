package e2e

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

const slipsChart = `
{{- $name := .Release.Name }}
apiVersion: v1
kind: Service
metadata: {name: {{ $name }}}
spec: {selector: {app: {{ $name }}}, ports: [{port: 80}]}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: {{ $name }}}
data: {level: {{ .Values.level | quote }}, rules.txt: {{ .Values.rules | quote }}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{ $name }}}
spec:
  strategy: {type: {{ .Values.strategy }}}
  selector: {matchLabels: {app: {{ $name }}}}
  template:
    metadata: {labels: {app: {{ $name }}}}
    spec:
      containers:
        - name: app
          image: "registry.example.org/app:{{ .Values.image.tag }}"
          env: [{name: MODE, value: chart}]
          resources: {limits: {memory: {{ .Values.memory }}}}
`

// newSlips pushes a chart without a schema.
func (h *harness) newSlips(name string) *revisions {
	h.Helper()
	h.push(name, "1.0.0", map[string]string{
		"values.yaml":        "{level: info, rules: none, strategy: RollingUpdate, memory: 64Mi, image: {tag: '5.2'}}",
		"templates/all.yaml": slipsChart,
	})
	return &revisions{harness: h, name: name, token: h.token("admin", "zae")}
}

// Before it is split, the value makes the chart render an invalid Deployment.
func TestSlips_AddSplitsASetAtItsCommas(t *testing.T) {
	r := newHarness(t).newSlips("commas")
	r.run(0, "add --set strategy=Recreate,level=debug --yes")
	wait.For(r, "both values are deployed", func() error {
		return wait.Equal(r.get("deploy/"+r.name, ".spec.strategy.type")+" "+r.get("cm/"+r.name, ".data.level"), "Recreate debug")
	})
}

func TestSlips_WrongUnitsAreRefused(t *testing.T) {
	r := newHarness(t).newSlips("units")
	r.run(1, "add --set memory=768m --yes", "write Mi for mebibytes")
	r.run(1, "add --set memory=128MiB --yes", "write the unit as Mi", "Write a quantity such as 128Mi")
	if got := r.get("deploy/"+r.name, ".metadata.name"); got != "" {
		t.Errorf("a refused add has created the Deployment %s", got)
	}

	r.deploy("add")
	r.run(1, "upgrade --set memory=768m --yes", "write Mi for mebibytes")
}

func TestSlips_StatusAndDiffNameWhatDiffersFromTheChart(t *testing.T) {
	r := newHarness(t).newSlips("differs")
	r.deploy("add --set image.tag=6.1", "(application 6.1)")

	r.kubectl("set", "env", "deploy/"+r.name, "MODE=edited", "SKIP_LOGIN=1")
	const manual = "added with kubectl, and that zae keeps: spec.containers[app].env[SKIP_LOGIN];"
	wait.For(r, "the operator reports the variable", func() error { return wait.Contains(r.field(".status.plan.warnings"), manual) })
	r.waitHealthy()
	r.run(0, "status", manual, "(application 6.1)")
	r.run(0, "diff", manual, "no changes")

	rules := filepath.Join(t.TempDir(), "rules.txt")
	r.must(os.WriteFile(rules, []byte(strings.Repeat("a rule\n", 12_000)), 0o600))
	r.run(0, "diff --set-file rules="+rules, "data[rules.txt]: changed (too large)")
}
