package e2e

import (
	"fmt"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/oidc"
)

// ledgerSchema has enough inputs to make the form taller than any window.
func ledgerSchema() string {
	var options strings.Builder
	for i := range 12 {
		fmt.Fprintf(&options, `"option%d": {"type": "string"}, `, i)
	}
	return `{"type": "object", "properties": {` + options.String() + `
		"password": {"type": "string", "writeOnly": true}, "fault": {"type": "string"}, "volume": {"type": "string"},
		"image": {"type": "object", "properties": {"repository": {"type": "string"}, "tag": {"type": "string"}}}}}`
}

const ledgerSecret = `---
apiVersion: v1
kind: Secret
metadata: {name: ledger}
stringData: {password: {{ .Values.password | quote }} }
`

func TestPage_Decisions(t *testing.T) {
	manifest := serveDocs(t, map[string]string{"/.well-known/zaentrum-capability.json": `{"service":"ledger","kind":"addon","version":"1.0.0"}`})
	h := newPageHarnessWith(t, oidc.Options{}, options{apps: true, apiArgs: []string{"--resolve", "ledger=" + manifest}})
	h.omitChartPrefix()
	edits := strings.NewReplacer("registry.example.org/NAME:{{ .Chart.Version }}", "{{ .Values.image.repository }}:{{ .Values.image.tag }}", "NAME", "ledger")
	h.push("ledger", "1.0.0", map[string]string{
		"values.yaml":            `{volume: data, fault: "", image: {repository: registry.example.org/ledger, tag: 2.0.0}}`,
		"values.schema.json":     ledgerSchema(),
		"templates/objects.yaml": edits.Replace(applicationWithVolume) + ledgerSecret,
	})
	h.browse("decisions.test.ts")
}
