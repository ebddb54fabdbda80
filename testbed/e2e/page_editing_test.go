package e2e

import (
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/oidc"
)

// journalSchema requires mailHost only while mail is on.
const journalSchema = `{"type": "object", "properties": {
	"mail": {"type": "boolean"}, "mailHost": {"type": "string"}, "volume": {"type": "string"}, "fault": {"type": "string"},
	"password": {"type": "string", "writeOnly": true}},
	"if": {"properties": {"mail": {"const": true}}, "required": ["mail"]}, "then": {"required": ["mailHost"]}}`

// journalStore follows the application in the order of applying.
const journalStore = `---
apiVersion: apps/v1
kind: Deployment
metadata: {name: journal-store}
spec:
  selector: {matchLabels: {app: store}}
  template:
    metadata: {labels: {app: store}}
    spec:
      containers:
        - {name: store, image: "registry.example.org/store:{{ .Values.image.tag }}", resources: {requests: {cpu: 1m, memory: 16Mi}}}
`

func TestPage_Editing(t *testing.T) {
	slow(t)
	manifest := serveDocs(t, map[string]string{"/.well-known/zaentrum-capability.json": `{"service":"journal","kind":"addon","version":"1.0.0"}`})
	h := newPageHarness(t, oidc.Options{}, "--resolve", "journal="+manifest)
	h.omitChartPrefix()
	for _, version := range []string{"1.0.0", "1.1.0", "1.2.0"} {
		h.push("journal", version, map[string]string{
			"values.yaml":            `{volume: data, fault: "", mail: false, image: {tag: "7.2"}}`,
			"values.schema.json":     journalSchema,
			"templates/objects.yaml": strings.ReplaceAll(applicationWithVolume, "NAME", "journal") + journalStore,
		})
	}
	h.browse("editing.test.ts")
}
