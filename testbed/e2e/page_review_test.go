package e2e

import (
	"fmt"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/oidc"
)

// applicationWithFile has a configuration file of 60 lines, and rolls its pods without downtime.
const applicationWithFile = `
apiVersion: v1
kind: ConfigMap
metadata: {name: NAME}
data:
  site.conf: |
    {{- range until 30 }}
    option_{{ . }} = on
    {{- end }}
    timeout = {{ .Values.timeout }}
    banner = <b>welcome</b>
    {{- range until 28 }}
    limit_{{ . }} = 100
    {{- end }}
---
apiVersion: v1
kind: Secret
metadata: {name: NAME}
stringData:
  login.conf: |
    user = site
    password = {{ .Values.password }}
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
    metadata:
      labels: {app: NAME}
      annotations: {testbed.zaentrum.io/fault: "{{ .Values.fault }}"}
    spec:
      containers:
        - {name: app, image: "registry.example.org/NAME:{{ .Chart.Version }}"}
`

func TestPage_Review(t *testing.T) {
	slow(t)
	names := []string{"site", "shop", "store"}
	var args []string
	for _, name := range names {
		manifest := fmt.Sprintf(`{"service":%q,"kind":"addon","version":"1.0.0","ui":{"console":true}}`, name)
		args = append(args, "--resolve", name+"="+serveDocs(t, map[string]string{"/.well-known/zaentrum-capability.json": manifest}))
	}

	h := newPageHarnessWith(t, oidc.Options{}, options{apps: true, apiArgs: args})
	h.omitChartPrefix()
	for _, name := range names {
		for _, version := range []string{"1.0.0", "1.1.0"} {
			h.push(name, version, map[string]string{
				"values.yaml":            `{timeout: 30, fault: "", extra: {}}`,
				"values.schema.json":     `{"properties": {"password": {"type": "string", "writeOnly": true}}}`,
				"templates/objects.yaml": strings.ReplaceAll(applicationWithFile, "NAME", name),
			})
		}
	}
	h.browse("review.test.ts")
}
