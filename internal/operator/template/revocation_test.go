package template

import (
	"fmt"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/runtime/schema"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/test/wait"
)

// selectNamespaces is a parameter with the metadata of the active namespaces that have the label $NS/team.
const selectNamespaces = `valueFrom: {objectFieldRef: {apiVersion: v1, kind: Namespace, jsonPath: ".items[*].metadata",
  labelSelector: {matchExpressions: [{key: $NS/team, operator: Exists}]}, fieldSelector: status.phase=Active}}`

// setTeam creates or relabels the namespace $NS-name. An empty team removes the label.
func (f *fixture) setTeam(name, team string) {
	f.Helper()
	if team != "" {
		team = "$NS/team: " + team
	}
	f.apply(fmt.Sprintf("{apiVersion: v1, kind: Namespace, metadata: {name: $NS-%s, labels: {%s}}}", name, team))
}

func (f *fixture) grantBindings() {
	f.grant("", allVerbs+" bind", "rolebindings.rbac.authorization.k8s.io", "clusterrolebindings.rbac.authorization.k8s.io", "clusterroles.rbac.authorization.k8s.io")
	f.grant("", readVerbs, "namespaces")
}

// teamAccess renders a ConfigMap and a RoleBinding, both named after the team, in each namespace.
const teamAccess = `{{ range .parameters.names }}{{ $team := get .labels "$NS/team" }}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: {{ $team }}, namespace: {{ .name }} },
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}, subjects: [{kind: Group, name: {{ $team }} }]}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: {{ $team }}, namespace: {{ .name }} }}
{{ end }}`

func TestIsolation_NeverPostponesARevocation(t *testing.T) {
	f := newFixture(t)
	f.grantBindings()
	f.setTeam("left", "blue")
	f.setTeam("moved", "red")
	f.apply(`{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: green, namespace: $NS-moved}, roleRef: {kind: ClusterRole, name: view}}`)
	f.start()
	f.template("x", teamAccess)
	f.instance("x", selectNamespaces, isolate)
	f.await("x", "Ready", "4 objects")

	f.setTeam("moved", "green")
	f.await("x", "Failed", "green: already exists", "postponed pruning 1 object (ConfigMap/"+f.ns+"-moved/red)")
	f.awaitGone(bindingKind, f.ns+"-moved/red")
	f.setTeam("left", "")
	f.awaitGone(bindingKind, f.ns+"-left/blue")
	f.awaitGone(configMapKind, f.ns+"-left/blue")
}

func TestFailure_PrunesOnlyBindings(t *testing.T) {
	f := newFixture(t)
	f.grantBindings()
	for _, name := range []string{"left", "moved", "stays"} {
		f.setTeam(name, "blue")
	}
	f.setTeam("taken", "")
	f.apply(`{apiVersion: v1, kind: ConfigMap, metadata: {name: green, namespace: $NS-taken}}`)
	f.start()
	f.template("x", teamAccess)
	f.instance("x", selectNamespaces)
	f.await("x", "Ready", "6 objects")

	f.setTeam("taken", "green")
	f.await("x", "Failed", "green: already exists")
	f.setTeam("moved", "red")
	f.setTeam("left", "")
	f.awaitGone(bindingKind, f.ns+"-left/blue")
	f.awaitGone(bindingKind, f.ns+"-moved/blue")
	f.await("x", "Failed", "green: already exists")
	exists := func(kind schema.GroupVersionKind, name string) bool {
		return f.field(kind, f.ns+"-"+name, "metadata", "uid") != nil
	}
	f.equal([]bool{exists(bindingKind, "stays/blue"), exists(bindingKind, "moved/red"), exists(configMapKind, "left/blue")}, "[true false true]")
}

// Each name is BINDING.ROLE.GROUP..., or names a way to fail.
const bindingsAndFailures = `{{ range .parameters.names }}{{ $words := splitList "." . }}
---
{{ if eq . "conflict" }}{apiVersion: v1, kind: ConfigMap, metadata: {name: taken}}
{{ else if eq . "refusal" }}{apiVersion: v1, kind: ConfigMap, metadata: {name: invalid}, data: {"a b": c}}
{{ else if eq . "permission" }}{apiVersion: v1, kind: LimitRange, metadata: {name: forbidden}}
{{ else }}{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: {{ index $words 0 }} },
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ index $words 1 }} },
  subjects: [{{ range slice $words 2 }}{kind: Group, name: {{ . }} }, {{ end }}]}
{{ end }}{{ end }}`

func TestFailure_RemovesSubjectsAndAddsNone(t *testing.T) {
	f := newFixture(t)
	f.grantBindings()
	f.apply("{apiVersion: v1, kind: ConfigMap, metadata: {name: taken}}")
	f.start()
	f.template("x", bindingsAndFailures)
	awaitBindings := func(want ...string) {
		t.Helper()
		wait.For(f, func() error {
			var got []string
			for _, u := range f.list(bindingKind, client.HasLabels{templatesv1.LabelOwner}) {
				text := fmt.Sprint(u.GetName(), ".", object.Map(u.Object["roleRef"])["name"])
				for _, subject := range object.Items(u.Object["subjects"]) {
					text += fmt.Sprint(".", subject["name"])
				}
				got = append(got, text)
			}
			return wait.Equal("bindings", got, want)
		})
	}
	before := []string{"demoted.admin.a", "dropped.view.gone", "members.edit.a.gone", "old.edit.b.gone", "promoted.view.a"}
	for _, failure := range []string{"conflict", "refusal", "permission"} {
		f.instance("x", literal(before...))
		awaitBindings(before...)
		f.await("x", "Ready")
		f.instance("x", literal(failure, "demoted.view.a", "members.edit.a.new", "renamed.edit.b", "promoted.edit.a"))
		awaitBindings("demoted.admin", "members.edit.a", "old.edit.b", "promoted.view.a")
		f.equal(f.await("x", "Failed").AccessRemains, false)
	}
	f.template("x", `{{ fail "broken" }}`)
	f.equal(f.await("x", "Failed", "broken; existing access remains").AccessRemains, true)
}

func TestRetiredChild_RevokesDuringTheGracePeriod(t *testing.T) {
	f, _ := newDataFixture(t)
	f.useCrews(strings.Replace(crewChild, " }} }, stringData", ` }}, annotations: {templates.zaentrum.io/data: "true"}}, stringData`, 1))
	f.applyCrewParent(true)
	home := f.ns + "-home"
	f.setTeam("home", "red")
	f.setTeam("other", "blue") // so that the data of red is not the last
	stop := f.start()
	f.await("x", "Ready", "2 objects")
	f.await("blue", "Ready")
	f.await("red", "Ready")
	key := f.field(secretKind, home+"/crew", "data", "key")
	f.setTeam("home", "")
	f.await("x", "the data in Secret/"+home+"/crew will be deleted after")
	wait.For(f, func() error { return wait.Equal("access", f.allows("red", home), false) })

	t.Log("a restart restores nothing, even if the parent cannot render")
	stop()
	f.template("x", `{{ fail "broken" }}`)
	f.wipeStatus("red")
	f.start()
	f.await("red", "no longer rendered")
	f.equal(f.allows("red", home), false)

	f.setTeam("home", "red")
	f.template("x", strings.ReplaceAll(crewParent, "$ISOLATE", "true"))
	wait.For(f, func() error { return wait.Equal("access", f.allows("red", home), true) })
	f.equal(f.field(secretKind, home+"/crew", "data", "key"), key)
}

func TestBrake_IgnoresTerminatingNamespaces(t *testing.T) {
	for name, parent := range map[string]string{"objects": teamAccess, "children": `{{ range .parameters.names }}
---
{apiVersion: templates.zaentrum.io/v1alpha1, kind: TemplateInstance, metadata: {name: {{ .name }} },
  spec: {templateRef: {name: child}, parameters: [{name: names, value: [{{ toJson (pick . "name" "labels") }}]}]}}
{{ end }}`} {
		t.Run(name, func(t *testing.T) {
			f, _ := newDataFixture(t)
			f.grantBindings()
			f.start()
			f.template("child", teamAccess)
			f.template("x", parent)
			f.instance("x", selectNamespaces, isolate)
			previews := numbered("preview", 6)
			for _, name := range append(previews, "env") {
				f.setTeam(name, "devs")
			}
			wait.For(f, func() error { return wait.Equal("objects that name devs", f.countInTeams("devs"), 7) })
			f.idle()
			for _, name := range previews {
				f.must(f.delete(namespaceKind, f.ns+"-"+name))
			}
			wait.For(f, func() error { return wait.Equal("objects that name devs", f.countInTeams("devs"), 1) })
			f.setTeam("env", "")
			f.awaitGone(bindingKind, f.ns+"-env/devs")
			f.equal(f.await("x", "Ready", "0 objects").Brake.Engaged, false)
		})
	}
}

// countInTeams counts the ConfigMaps of that name in the namespaces of setTeam.
func (f *fixture) countInTeams(name string) (n int) {
	all := &corev1.ConfigMapList{}
	f.must(f.admin.List(f.Context(), all, client.MatchingFields{"metadata.name": name}))
	for _, u := range all.Items {
		if strings.HasPrefix(u.GetNamespace(), f.ns+"-") {
			n++
		}
	}
	return n
}
