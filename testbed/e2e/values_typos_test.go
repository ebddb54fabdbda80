package e2e

import (
	"fmt"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/oidc"
)

// pushMail publishes a chart whose outline does not fit a plan, unless it is chosen for the values.
func (h *harness) pushMail() {
	var defaults strings.Builder
	defaults.WriteString("auth: {tokenMode: basic}\nworker: {replicas: 1, extra: {level: a}}\nweb:\n  auth:\n    signup: true\n")
	for i := range 2500 {
		fmt.Fprintf(&defaults, "    setting%d: x\n", i)
	}
	h.push("mail", "1.0.0", map[string]string{
		"values.yaml": defaults.String(),
		"values.schema.json": `{"properties": {"smtpPassword": {"type": "string", "writeOnly": true}, "seed": {"type": "string", "writeOnly": true},
			"auth": {"properties": {"tokenMode": {"type": "string"}}}}}`,
		"templates/app.yaml": `
{apiVersion: v1, kind: Service, metadata: {name: mail}, spec: {selector: {app: mail}, ports: [{port: 80}]}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: mail}
spec:
  selector: {matchLabels: {app: mail}}
  template:
    metadata: {labels: {app: mail}}
    spec:
      securityContext: {runAsUser: 1000}
      containers: [{name: mail, image: "example.org/mail:1"}]
---
{apiVersion: v1, kind: Secret, metadata: {name: mail}, stringData: {password: {{ quote .Values.smtpPassword }} } }
---
apiVersion: v1
kind: ConfigMap
metadata: {name: mail}
data:
  tokenMode: {{ .Values.auth.tokenMode }}
  signup: {{ if .Values.web.auth.signup }}open{{ else }}closed{{ end }}
  worker: "{{ .Values.worker.replicas }} {{ .Values.worker.extra }}"
`,
	})
}

func TestValuesFile_IsCheckedAlikeInTheCLIAndOnThePage(t *testing.T) {
	h := newPageHarness(t, oidc.Options{})
	h.omitChartPrefix()
	h.pushMail()
	h.browse("values-files.test.ts")
}
