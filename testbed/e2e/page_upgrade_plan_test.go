package e2e

import (
	"testing"

	"zaentrum.io/zae/testbed/oidc"
)

const handbookSchema = `{"type":"object","required":["apiKey"],"properties":{
	"title":{"type":"string","title":"Site title"},
	"replicas":{"type":"integer","title":"Replicas","minimum":1},
	"apiKey":{"type":"string","title":"API key","writeOnly":true}}}`

// handbookObjects has a configuration file whose lines differ between the chart's versions.
const handbookObjects = `
apiVersion: v1
kind: ConfigMap
metadata: {name: handbook}
data:
  app.ini: |
    title = {{ .Values.title }}
    {{- if eq .Chart.Version "1.4.0" }}
    session_timeout = 24h
    {{- else }}
    session_timeout = 8h
    full_text_search = true
    {{- end }}
    max_upload = 20M
---
apiVersion: v1
kind: Secret
metadata: {name: handbook}
stringData: {apiKey: {{ .Values.apiKey | quote }} }
---
apiVersion: v1
kind: Service
metadata: {name: handbook}
spec: {selector: {app: handbook}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: handbook}
spec:
  replicas: {{ .Values.replicas }}
  selector: {matchLabels: {app: handbook}}
  template:
    metadata: {labels: {app: handbook}}
    spec:
      containers:
        - {name: app, image: "registry.example.org/handbook:{{ .Chart.Version }}"}
`

// TestPage_UpgradePlan also takes the README's picture.
func TestPage_UpgradePlan(t *testing.T) {
	slow(t)
	manifest := serveDocs(t, map[string]string{"/.well-known/zaentrum-capability.json": `{"service":"handbook","kind":"addon","version":"1.4.0"}`})
	h := newPageHarnessWith(t, oidc.Options{}, options{apps: true, apiArgs: []string{"--resolve", "handbook=" + manifest}})
	h.omitChartPrefix()
	for _, version := range []string{"1.4.0", "1.5.0"} {
		h.push("handbook", version, map[string]string{
			"values.yaml":            "{title: Handbook, replicas: 1}",
			"values.schema.json":     handbookSchema,
			"templates/objects.yaml": handbookObjects,
		})
	}
	h.browse("upgrade-plan.test.ts")
}
