package template

import (
	"fmt"
	"testing"

	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

var guestBindingKind = rbacv1.SchemeGroupVersion.WithKind("RoleBinding")

// startTeam runs a parent that passes a map of guests to a child, which renders a RoleBinding for each.
func startTeam(f *fixture) (stop func()) {
	f.grant("", readVerbs, "rolebindings.rbac.authorization.k8s.io")
	f.grant(f.ns, allVerbs, "rolebindings.rbac.authorization.k8s.io", "templateinstances.templates.zaentrum.io")
	f.grant(f.ns, "bind", "clusterroles.rbac.authorization.k8s.io")
	f.template("teams", `{apiVersion: templates.zaentrum.io/v1alpha1, kind: TemplateInstance, metadata: {name: team},
  spec: {templateRef: {name: team}, parameters: [{name: names, value: {{ toJson .parameters.names.guests }} }]}}`)
	f.template("team", `{{ range $group, $role := .parameters.names }}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: guest-{{ $group }} },
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ $role }} },
  subjects: [{apiGroup: rbac.authorization.k8s.io, kind: Group, name: {{ $group }} }]}
{{ end }}`)
	f.instance("teams", "value: {guests: {contractors: view}}")
	stop = f.start()
	f.await("team", "Ready")
	f.equal(f.owned(guestBindingKind), "[guest-contractors]")
	return stop
}

// removeGuests uses a merge patch, because the user's own server-side apply would store null.
func removeGuests(f *fixture) {
	f.must(f.patch(instanceKind, "teams", "spec: {parameters: [{name: names, value: {guests: {}}}]}"))
}

// expectNoWrites reconciles an instance several times, and fails on any request but a read.
func expectNoWrites(f *fixture, name string) {
	f.Helper()
	f.idle()
	for i := range 3 {
		f.annotate(templateKind, name, "touched", fmt.Sprint(i))
		f.annotate(instanceKind, name, "touched", fmt.Sprint(i))
		requests := f.idle()
		if len(matching(requests, "GET ")) != len(requests) {
			f.Fatalf("the idle instance %s sent %q, want only reads", name, requests)
		}
	}
}

func TestEmptyMap_RemovingTheLastGuestDeletesItsBinding(t *testing.T) {
	f := newFixture(t)
	startTeam(f)

	removeGuests(f)
	f.awaitGone(guestBindingKind, "guest-contractors")
	f.await("teams", "Ready")
	f.await("team", "Ready")
	f.equal(f.field(instanceKind, "team", "spec", "parameters"), "[map[name:names value:map[]]]")
	f.equal(f.field(instanceKind, "team", "metadata", "generation"), 2)
	expectNoWrites(f, "teams")
}

func TestEmptyMap_RepairsAChildThatLostItsValue(t *testing.T) {
	f := newFixture(t)
	stop := startTeam(f)
	removeGuests(f)
	f.awaitGone(guestBindingKind, "guest-contractors")
	stop()

	// Two plain applies under the controller's name leave the child as version 0.12.0 did, with the current digest.
	child := f.ref(instanceKind, "team")
	f.must(f.admin.Get(f.Context(), client.ObjectKeyFromObject(child), child))
	for _, value := range []map[string]any{{"contractors": "view"}, {}} {
		applied := f.ref(instanceKind, "team")
		applied.SetLabels(child.GetLabels())
		applied.SetAnnotations(child.GetAnnotations())
		applied.SetOwnerReferences(child.GetOwnerReferences())
		applied.Object["spec"] = map[string]any{
			"templateRef": map[string]any{"name": "team"},
			"parameters":  []any{map[string]any{"name": "names", "value": value}},
		}
		f.must(f.admin.Apply(f.Context(), client.ApplyConfigurationFromUnstructured(applied), client.FieldOwner(Name), client.ForceOwnership))
	}
	f.equal(f.field(instanceKind, "team", "spec", "parameters"), "[map[name:names]]")

	f.start()
	f.awaitField("[map[name:names value:map[]]]", instanceKind, "team", "spec", "parameters")
	f.await("team", "Ready")
}

func TestEmptyMap_CustomResource(t *testing.T) {
	f := newFixture(t)
	kind := schema.FromAPIVersionAndKind("emptied.example.org/v1", "Gadget")
	f.apply(`{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: gadgets.emptied.example.org},
  spec: {group: emptied.example.org, scope: Namespaced, names: {kind: Gadget, plural: gadgets}, versions: [{name: v1, served: true, storage: true,
  schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {
    labels: {type: object, additionalProperties: {type: string}},
    values: {type: object, x-kubernetes-preserve-unknown-fields: true},
    pruned: {type: object},
    users: {type: array, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [name],
      items: {type: object, required: [name], properties: {name: {type: string}}}}}}}}}}]}}`)
	f.grant("", allVerbs, "gadgets.emptied.example.org")
	render := func(spec string) {
		f.template("gadget", `{apiVersion: emptied.example.org/v1, kind: Gadget, metadata: {name: g}, spec: {`+spec+`}}
---
{apiVersion: emptied.example.org/v1, kind: Gadget, metadata: {name: pruned}, spec: {pruned: {inner: {}} }}`)
	}
	render("labels: {a: b}, values: {storage: {size: 1Gi}}, users: [{name: a}]")
	f.instance("gadget", literal())
	f.start()
	f.await("gadget", "Ready")

	render("labels: {}, values: {storage: {}}, users: []")
	f.awaitField("map[labels:map[] users:[] values:map[storage:map[]]]", kind, "g", "spec")
	expectNoWrites(f, "gadget")
	f.await("gadget", "Ready")
	f.equal(f.field(kind, "g", "metadata", "generation"), 2)
	f.equal(f.field(kind, "pruned", "spec"), "map[pruned:map[]]")
	f.equal(f.metric("zae_template_objects_total", "applied"), 3) // two creates and one update
	f.equal(f.metric("zae_template_objects_total", "reverted"), 0)
}
