package template

import (
	"fmt"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/template"
)

const (
	ownsFields = "annotations: {templates.zaentrum.io/ownership: Fields}"
	levelLabel = "pod-security.kubernetes.io/enforce"

	// restrict sets the Pod Security level of the namespaces in the parameter "names".
	restrict = `{{ range .parameters.names }}
---
{apiVersion: v1, kind: Namespace, metadata: {name: {{ .name }}, labels: {` + levelLabel + `: restricted}, ` + ownsFields + `}}
{{ end }}`
)

func newLabelFixture(t *testing.T) *fixture {
	f := newFixture(t)
	f.grant("", "list watch patch", "namespaces")
	f.start()
	return f
}

func (f *fixture) setLevel(name, level string) {
	f.Helper()
	f.must(f.patch(namespaceKind, f.ns+"-"+name, "metadata: {labels: {"+levelLabel+": "+level+"}}"))
}

func (f *fixture) awaitLevel(name string, want any) {
	f.Helper()
	f.awaitField(want, namespaceKind, f.ns+"-"+name, "metadata", "labels", levelLabel)
}

// applyAs applies one object server-side. Unlike apply, it can fail with a conflict.
func (f *fixture) applyAs(manager, text string, opts ...client.ApplyOption) error {
	objects, err := template.DecodeFile("test", []byte(text))
	f.must(err)
	u := objects[0].Unstructured()
	u.SetNamespace(f.ns)
	return f.admin.Apply(f.Context(), client.ApplyConfigurationFromUnstructured(u), append(opts, client.FieldOwner(manager))...)
}

func TestPartial_EnforcesWhateverTheHistory(t *testing.T) {
	f := newLabelFixture(t)
	names := []string{"added", "equal", "overwritten"}
	for _, name := range names {
		f.setTeam(name, "a")
	}
	f.setLevel("equal", "restricted")
	f.setLevel("overwritten", "baseline")
	f.template("x", restrict)
	f.instance("x", selectNamespaces, isolate)
	f.await("x", "Failed", "applied 2 of 3", templatesv1.AnnotationOverwrite)
	f.annotate(namespaceKind, f.ns+"-overwritten", templatesv1.AnnotationAdopt, f.ns+"/x")
	f.await("x", "Ready")
	for _, name := range names {
		f.setLevel(name, "privileged")
		f.awaitLevel(name, "restricted")
	}

	t.Log("kubectl replace removes the record too")
	replaced := f.ref(namespaceKind, f.ns+"-added")
	replaced.SetLabels(map[string]string{f.ns + "/team": "a", levelLabel: "privileged"})
	f.must(f.admin.Update(t.Context(), replaced))
	f.awaitLevel("added", "restricted")

	t.Log("a second instance keeps the value, and only what was added is removed")
	f.template("second", restrict)
	f.instance("second", selectNamespaces)
	f.await("second", "Ready")
	f.idle()
	f.must(f.delete(instanceKind, "x"))
	f.awaitGone(instanceKind, "x")
	f.equal(len(matching(f.idle(), "PATCH", "/namespaces/"+f.ns+"-added")), 1)
	f.awaitLevel("added", "restricted")
	f.must(f.delete(instanceKind, "second"))
	f.awaitGone(instanceKind, "second")
	f.awaitLevel("added", nil)
	f.awaitLevel("equal", "restricted")
	f.awaitLevel("overwritten", "restricted")
}

func TestPartial_FieldsAreNewAfterAnUnseenReplace(t *testing.T) {
	f := newFixture(t)
	f.grant("", "list watch patch", "namespaces")
	stop := f.start()
	f.setTeam("app", "a")
	f.template("x", restrict)
	f.instance("x", selectNamespaces)
	f.await("x", "Ready")
	stop()

	replaced := f.ref(namespaceKind, f.ns+"-app")
	replaced.SetLabels(map[string]string{f.ns + "/team": "a", levelLabel: "privileged"})
	f.must(f.admin.Update(t.Context(), replaced))
	f.start()
	f.await("x", "Failed", templatesv1.AnnotationOverwrite)
	f.awaitLevel("app", "privileged")
}

func TestPartial_ReleasesCountTowardTheBrake(t *testing.T) {
	f := newLabelFixture(t)
	names := numbered("app", 11)
	for _, name := range names {
		f.setTeam(name, "a")
	}
	f.template("x", restrict)
	f.instance("x", selectNamespaces)
	f.await("x", "Ready", "11 objects")
	f.instance("x", strings.Replace(selectNamespaces, "/team", "/typo", 1))
	held := f.await("x", "deleting 11 objects needs approval").HeldPrune
	f.equal(held.Objects[0], "fields of Namespace/"+f.ns+"-app0000")
	for _, name := range names {
		f.awaitLevel(name, "restricted")
	}
	f.annotate(instanceKind, "x", templatesv1.AnnotationApprovePrune, held.Digest)
	for _, name := range names {
		f.awaitLevel(name, nil)
	}
}

func TestPartial_AddIfMissingSettles(t *testing.T) {
	f := newLabelFixture(t)
	f.setTeam("fresh", "a")
	f.template("x", restrict)
	f.instance("x", strings.Replace(selectNamespaces, "Exists}", "Exists}, {key: "+levelLabel+", operator: DoesNotExist}", 1))
	f.awaitLevel("fresh", "restricted")
	f.idle()
	f.await("x", "Ready", "1 object")
	f.awaitLevel("fresh", "restricted")

	t.Log("a level that an admin sets is no longer missing")
	f.setLevel("fresh", "baseline")
	f.await("x", "Ready", "0 objects")
	f.idle()
	f.awaitLevel("fresh", "baseline")
}

func TestPartial_ReleaseNeverBlocksATeardown(t *testing.T) {
	f := newFixture(t)
	f.grantBindings()
	f.grant("", "list watch patch", "deployments.apps")
	f.apply(`{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 5, selector: {matchLabels: {a: b}},
  template: {metadata: {labels: {a: b}}, spec: {containers: [{name: web, image: "web:1"}]}}}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: frozen}}`)
	f.start()
	f.template("x", `{apiVersion: apps/v1, kind: Deployment, spec: {replicas: 8, template: {spec: {containers: [{name: web, image: "web:2"}, {name: proxy, image: p}]}}},
  metadata: {name: web, annotations: {templates.zaentrum.io/ownership: Fields, templates.zaentrum.io/overwrite: "true"}}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: frozen, `+ownsFields+`}, data: {k: v}}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: contractors}, roleRef: {kind: ClusterRole, name: edit}}`)
	f.instance("x", literal())
	f.await("x", "Ready")
	f.must(f.patch(configMapKind, "frozen", "immutable: true"))
	f.must(f.delete(instanceKind, "x"))
	f.awaitGone(instanceKind, "x")
	f.awaitEvent("ReleaseRefused")
	kind := appsv1.SchemeGroupVersion.WithKind("Deployment")
	containers := object.Items(f.field(kind, "web", "spec", "template", "spec", "containers"))
	f.equal([]any{f.field(kind, "web", "spec", "replicas"), len(containers), containers[0]["image"]}, "[8 1 web:2]")
	f.equal([]any{f.owned(bindingKind), f.field(configMapKind, "frozen", "data"), f.field(configMapKind, "frozen", "metadata", "labels")}, "[[] map[k:v] <nil>]")
}

func (f *fixture) subjects(name string) (names []string) {
	for _, s := range object.Items(f.field(bindingKind, name, "subjects")) {
		names = append(names, strings.TrimPrefix(fmt.Sprint(s["namespace"], "/", s["name"]), "<nil>/"))
	}
	return names
}

func TestPartial_MatchesSubjectsByValue(t *testing.T) {
	f := newFixture(t)
	f.grantBindings()
	f.apply(`{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: readers}, roleRef: {kind: ClusterRole, name: view}, subjects: [{kind: Group, name: ops}]}`)
	stop := f.start()
	// The API server adds an apiGroup to each Group.
	f.template("x", `{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: readers, `+ownsFields+`},
  subjects: [{kind: Group, name: ops}, {kind: Group, name: devs}, {{ range .parameters.names }}{kind: ServiceAccount, name: agent, namespace: {{ . }} },{{ end }}]}`)
	f.instance("x", literal("a", "b"))
	f.await("x", "Ready")
	f.equal(f.subjects("readers"), "[ops devs a/agent b/agent]")

	var binding rbacv1.RoleBinding
	f.must(f.admin.Get(t.Context(), client.ObjectKey{Namespace: f.ns, Name: "readers"}, &binding))
	binding.Subjects = append(binding.Subjects, rbacv1.Subject{Kind: "ServiceAccount", Name: "agent", Namespace: "monitoring"})
	f.must(f.admin.Update(t.Context(), &binding))
	stop()
	f.start()
	f.instance("x", literal("b"))
	f.await("x", "Ready")
	f.equal(f.subjects("readers"), "[ops devs b/agent monitoring/agent]")
	f.must(f.delete(instanceKind, "x"))
	f.awaitGone(instanceKind, "x")
	f.equal(f.subjects("readers"), "[ops monitoring/agent]")
}

func TestPartial_UsesTheListKeysOfACRD(t *testing.T) {
	f := newFixture(t)
	kind := schema.FromAPIVersionAndKind(f.ns+".example.com/v1", "Router")
	const items = "type: array, items: {type: object, required: [id], properties: {id: {type: integer}, name: {type: string}, to: {type: string}}}"
	f.apply(strings.Replace(crd(kind, "Namespaced"), "x-kubernetes-preserve-unknown-fields: true",
		"properties: {keyed: {x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [id], "+items+"}, atomic: {"+items+"}}", 1))
	f.apply(`{apiVersion: $NS.example.com/v1, kind: Router, metadata: {name: r}, keyed: [{id: 1, name: a}], atomic: [{id: 1, name: a}]}`)
	f.grant("", "list watch patch", "routers."+kind.Group)
	f.start()
	f.template("x", `{apiVersion: $NS.example.com/v1, kind: Router, metadata: {name: r, `+ownsFields+`}, {{ .parameters.names }}: [{id: 1, name: a, to: b}]}`)
	f.instance("x", "value: keyed")
	f.awaitField("[map[id:1 name:a to:b]]", kind, "r", "keyed")
	f.instance("x", "value: atomic")
	f.await("x", "Failed", `atomic already has another item named "a"`)
}

func TestPartial_SharesAnAtomicList(t *testing.T) {
	f := newFixture(t)
	f.grant("", allVerbs, "serviceaccounts")
	f.start()
	const account = `{apiVersion: v1, kind: ServiceAccount, metadata: {name: app}, imagePullSecrets: [{name: own}]}`
	awaitSecrets := func(want string) { f.awaitField(want, accountKind, "app", "imagePullSecrets") }
	f.must(f.applyAs("helm", account))
	f.template("x", `{apiVersion: v1, kind: ServiceAccount, metadata: {name: app, `+ownsFields+`}, imagePullSecrets: [{name: regcred}]}`)
	f.instance("x", literal())
	f.await("x", "Ready")
	f.must(f.applyAs("helm", account))
	awaitSecrets("[map[name:own] map[name:regcred]]")

	t.Log("an instance that owns the whole object wins")
	f.must(f.delete(accountKind, "app"))
	f.template("owner", account)
	f.instance("owner", literal())
	f.await("owner", "Ready")
	f.await("x", "Failed", "imagePullSecrets already has another value from instance "+f.ns+"/owner")
	awaitSecrets("[map[name:own]]")

	f.template("owner", account, "ignoreFields: [imagePullSecrets]")
	f.await("x", "Ready")
	f.idle()
	awaitSecrets("[map[name:own] map[name:regcred]]")
}

func TestTeardown_RevokesDespiteAMissingPermission(t *testing.T) {
	f := newFixture(t)
	f.grantBindings()
	stop := f.start()
	f.template("x", `{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: b}, roleRef: {kind: ClusterRole, name: edit}}`)
	f.instance("x", literal())
	f.await("x", "Ready")
	stop()
	f.patchStatus("x", `{"status": {"kinds": [{"apiVersion": "v1", "kind": "LimitRange"}]}}`)
	f.must(f.delete(instanceKind, "x"))
	f.start()
	f.awaitGone(bindingKind, "b")
	f.await("x", "Deleting", "limitranges")
}
