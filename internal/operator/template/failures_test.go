package template

import (
	"fmt"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/runtime/schema"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/template"
	"zaentrum.io/zae/internal/test/wait"
)

const isolate = "isolateFailures: true"

func TestIsolation_PrunesNothingThatAFailureExplains(t *testing.T) {
	f := newFixture(t)
	f.apply(`{apiVersion: v1, kind: ConfigMap, metadata: {name: foreign}, data: {theirs: kept}}`)
	f.start()
	f.template("x", configMaps)
	f.instance("x", literal("old"), isolate)
	f.await("x", "Ready")

	f.instance("x", literal("foreign", "Not_Valid", "new"), isolate, "suspend: true")
	f.await("x", "Planned", "1 to create, 0 to update, 0 to delete", "2 objects would fail")
	f.instance("x", literal("foreign", "Not_Valid", "new"), isolate)
	status := f.await("x", "Failed", "applied 1 of 3 objects, postponed pruning 1 object", "foreign: already exists", "Not_Valid")
	f.equal([]any{status.FailedObjects, status.Failures[0].Reason, status.Failures[1].Reason}, []any{2, template.ReasonApplyFailed, templatesv1.ReasonOwnershipConflict})
	f.equal(f.owned(configMapKind), "[new old]")

	t.Log("drift is still corrected")
	f.must(f.patch(configMapKind, "new", "data: {key: edited}"))
	f.awaitField("value", configMapKind, "new", "data", "key")

	f.annotate(configMapKind, "foreign", templatesv1.AnnotationAdopt, f.ns+"/x")
	f.instance("x", literal("foreign", "new"), isolate)
	f.equal(f.await("x", "Ready").FailedObjects, 0)
	f.equal(f.owned(configMapKind), "[foreign new]")
}

func TestIsolation_SkipsDependentsAndMissingPermissions(t *testing.T) {
	f := newFixture(t)
	f.grant("", allVerbs+" bind", "namespaces", "roles.rbac.authorization.k8s.io", "rolebindings.rbac.authorization.k8s.io")
	f.grant("", readVerbs, "serviceaccounts")
	f.addNamespace("$NS-foreign", "")
	f.apply(`{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: foreign}}`)
	f.start()
	f.template("x", `{apiVersion: v1, kind: Namespace, metadata: {name: $NS-foreign}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: inside, namespace: $NS-foreign}}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: foreign}}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: b}, roleRef: {kind: Role, name: foreign}}
---
{apiVersion: v1, kind: Secret, metadata: {name: unlisted}}
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: unwritten}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: applied}}`)
	f.instance("x", literal(), isolate)
	failures := fmt.Sprint(f.await("x", "Failed", "applied 1 of 7 objects").Failures)
	for _, want := range []string{"inside: skipped because Namespace/", "b: skipped because Role/", "unlisted: missing permission to list", "unwritten: missing permission to patch"} {
		f.equal(matching([]string{failures}, want), []string{failures})
	}
	f.equal([]any{f.owned(configMapKind), f.owned(bindingKind), f.field(configMapKind, f.ns+"-foreign/inside", "metadata", "uid")}, "[[applied] [] <nil>]")

	f.must(f.delete(instanceKind, "x"))
	f.awaitGone(instanceKind, "x")
	f.equal(f.alive(namespaceKind), "[foreign]")
}

func TestImmutableChange_ReplacesOnlyIfNothingIsLost(t *testing.T) {
	f := newFixture(t)
	gadget := schema.FromAPIVersionAndKind(f.ns+".example.com/v1", "Gadget")
	f.apply(`{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: gadgets.$NS.example.com},
  spec: {group: $NS.example.com, scope: Namespaced, names: {kind: Gadget, plural: gadgets}, versions: [{name: v1, served: true, storage: true,
  schema: {openAPIV3Schema: {type: object, properties: {v: {type: string, x-kubernetes-validations: [{rule: self == oldSelf, message: is immutable}]}}}}}]}}`)
	f.grant("", allVerbs, "deployments.apps", "statefulsets.apps", "secrets", "gadgets."+gadget.Group)
	f.start()
	const pods = `selector: {matchLabels: {a: $V}}, template: {metadata: {labels: {a: $V}}, spec: {containers: [{name: a, image: a}]}}`
	f.template("x", strings.ReplaceAll(`{apiVersion: apps/v1, kind: Deployment, metadata: {name: a}, spec: {`+pods+`}}
---
{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: a}, spec: {`+pods+`}}
---
{apiVersion: v1, kind: Secret, metadata: {name: replaced}, type: $V}
---
{apiVersion: v1, kind: Secret, metadata: {name: shared}, type: $V}
---
{apiVersion: $NS.example.com/v1, kind: Gadget, metadata: {name: replaced, annotations: {templates.zaentrum.io/deletion-policy: Delete}}, v: $V}
---
{apiVersion: $NS.example.com/v1, kind: Gadget, metadata: {name: kept}, v: $V}`, "$V", `"{{ .parameters.names }}"`))
	f.instance("x", "value: old")
	f.await("x", "Ready")
	f.must(f.patch(secretKind, "shared", "stringData: {theirs: kept}"))
	types := func() any {
		return []any{f.field(secretKind, "replaced", "type"), f.field(secretKind, "shared", "type"), f.field(gadget, "replaced", "v"), f.field(gadget, "kept", "v")}
	}

	f.instance("x", "value: new")
	f.equal(f.await("x", "Failed", "to have it replaced").NeedsDeletion, []string{"Secret/" + f.ns + "/shared", "Gadget/" + f.ns + "/kept"})
	f.equal(types(), "[old old old old]")
	f.instance("x", "value: new", isolate, "suspend: true")
	var plan []string
	for _, change := range f.await("x", "Planned").Plan.Changes {
		plan = append(plan, string(change.Action)+" "+change.Kind)
	}
	f.equal(plan, "[replace Deployment replace StatefulSet replace Secret replace Gadget]")
	f.instance("x", "value: new", isolate)
	wait.For(f, func() error { return wait.Equal("types", types(), "[new old new old]") })
	for _, kind := range []string{"Deployment", "StatefulSet"} {
		f.awaitField("new", schema.FromAPIVersionAndKind("apps/v1", kind), "a", "spec", "selector", "matchLabels", "a")
	}
	f.awaitEvent("Replaced")

	t.Log("an object is kept if its replacement would be refused")
	f.instance("x", "value: kubernetes.io/tls", isolate)
	f.await("x", "Failed")
	f.equal(f.field(secretKind, "replaced", "type"), "new")

	t.Log("an unknown field of a custom kind is named")
	f.template("x", `{apiVersion: $NS.example.com/v1, kind: Gadget, metadata: {name: kept}, v: old, typo: 1}`)
	f.await("x", "Failed", "kept: typo not accepted")
}
