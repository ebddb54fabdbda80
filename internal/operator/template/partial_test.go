package template

import (
	"fmt"
	"maps"
	"slices"
	"testing"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/template"
)

func TestPartial_Lifecycle(t *testing.T) {
	f := newFixture(t)
	f.grant("", "list watch patch", "resourcequotas")
	f.apply(`{apiVersion: v1, kind: ConfigMap, metadata: {name: c}, data: {theirs: kept}}
---
{apiVersion: v1, kind: ResourceQuota, metadata: {name: q}}`)
	stop := f.start()
	// The API server stores the quantity as 1.
	f.template("x", `{apiVersion: v1, kind: ResourceQuota, metadata: {name: q, annotations: {templates.zaentrum.io/ownership: Fields}}, spec: {hard: {cpu: 1000m}}}
{{ with .parameters.names }}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: c, annotations: {templates.zaentrum.io/ownership: Fields}}, {{ . }} }
{{ end }}`, "outputs: [{name: theirs, apiVersion: v1, kind: ConfigMap, jsonPath: .data.theirs}]")
	set := func(fields string, spec ...string) { f.instance("x", fmt.Sprintf("value: %q", fields), spec...) }

	t.Log("a conflict or a refusal changes nothing")
	set("data: {theirs: taken}")
	f.equal(f.await("x", "Failed", "data.theirs already has another value").Failures[0].Reason, templatesv1.ReasonOwnershipConflict)
	set("typo: 1")
	f.await("x", "Failed", `unknown field "typo"`)
	f.equal(f.field(quotaKind, "q", "spec", "hard"), nil)

	set("data: {first: a}")
	f.equal(f.await("x", "Ready", "2 objects").Outputs["theirs"][f.ns+"/c"], "kept")
	f.must(f.patch(configMapKind, "c", "data: {first: edited}"))
	f.awaitField("map[first:a theirs:kept]", configMapKind, "c", "data")
	set("data: {second: b}")
	f.awaitField("map[second:b theirs:kept]", configMapKind, "c", "data")

	set("", "suspend: true")
	plan := f.await("x", "Planned").Plan
	f.equal([]any{plan.Unchanged, len(plan.Changes), plan.Changes[0].Action, plan.Changes[0].Fields}, []any{1, 1, templatesv1.ActionRelease, "[data.second]"})
	set("")
	f.equal(len(f.await("x", "Ready").Kinds), 1)
	f.equal(f.field(configMapKind, "c", "data"), "map[theirs:kept]")

	t.Log("a deleted object is not recreated")
	set("data: {second: b}")
	f.await("x", "Ready")
	f.must(f.delete(configMapKind, "c"))
	f.await("x", "Pending", "waiting for ConfigMap")
	f.idle()
	f.equal(len(f.list(configMapKind)), 0)

	t.Log("teardown finds the fields without a status")
	stop()
	f.must(f.admin.Status().Patch(t.Context(), f.ref(instanceKind, "x"), client.RawPatch(types.MergePatchType, []byte(`{"status": null}`))))
	f.must(f.delete(instanceKind, "x"))
	f.start()
	f.awaitGone(instanceKind, "x")
	f.equal(f.field(quotaKind, "q", "spec"), "map[]")
}

func TestPartial_ChangingTheOwnershipKeepsTheObject(t *testing.T) {
	f := newFixture(t)
	f.start()
	f.template("x", `{apiVersion: v1, kind: ConfigMap, metadata: {name: c, annotations: {templates.zaentrum.io/ownership: {{ .parameters.names }} }},
  data: {k: {{ .parameters.names }} }}`)
	f.instance("x", "value: Object")
	f.await("x", "Ready")
	uid := f.field(configMapKind, "c", "metadata", "uid")
	switchTo := func(ownership, owned string) {
		f.instance("x", "value: "+ownership)
		f.await("x", "Ready")
		f.equal([]any{f.field(configMapKind, "c", "metadata", "uid"), f.field(configMapKind, "c", "data", "k"), f.owned(configMapKind)}, []any{uid, ownership, owned})
	}
	switchTo("Fields", "[]")
	for _, field := range []string{"labels", "annotations"} {
		marks, _ := f.field(configMapKind, "c", "metadata", field).(map[string]any)
		f.equal(slices.Collect(maps.Keys(marks)), []string{template.FieldOwner(f.ns + "/x").Key()})
	}
	switchTo("Object", "[c]")
}
