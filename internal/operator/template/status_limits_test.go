package template

import (
	"strings"
	"testing"

	"zaentrum.io/zae/internal/test/tier"
)

func TestStatus_FitsALargeInstance(t *testing.T) {
	tier.Slow(t)
	f := newFixture(t)
	f.start()
	f.template("large", `{{ range until 140 }}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: c{{ . }} }, data: {a: {{ repeat 1000 "x" }} }}
{{ end }}`, "outputs: [{name: a, apiVersion: v1, kind: ConfigMap, jsonPath: .data.a}]")
	f.instance("large", "value: "+strings.Repeat("x", 1_480_000))
	status := f.await("large", "Ready")
	f.equal(len(status.Outputs["a"]) > 0, true)
	f.equal(len(status.Outputs["a"])+status.OutputsOmitted, 140)
	f.idle()

	f.template("parent", `{apiVersion: templates.zaentrum.io/v1alpha1, kind: TemplateInstance, metadata: {name: child},
  spec: {templateRef: {name: large}, parameters: [{name: names, value: {{ repeat 1700000 "x" }} }]}}`)
	f.instance("parent", literal())
	f.await("parent", "Failed", "request is too large")
}
