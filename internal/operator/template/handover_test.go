package template

import (
	"fmt"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/test/wait"
)

func TestHandover_RelabelingKeepsThePVC(t *testing.T) {
	f, _ := newDataFixture(t)
	stop := f.start()
	f.template("child", `{{ range .parameters.names }}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: home, namespace: {{ . }} }, `+pvcSpec+`}
{{ end }}`)
	f.template("x", `{{ $teams := dict }}
{{ range .parameters.names }}{{ $team := get .labels "$NS/team" }}{{ $_ := set $teams $team (append (get $teams $team | default list) .name) }}{{ end }}
{{ range $team, $names := $teams }}
---
{apiVersion: templates.zaentrum.io/v1alpha1, kind: TemplateInstance, metadata: {name: {{ $team }} },
  spec: {templateRef: {name: child}, parameters: [{name: names, value: {{ toJson $names }} }]}}
{{ end }}`)
	f.instance("x", selectNamespaces)
	uids := map[string]any{}
	awaitOwners := func(teams ...string) {
		t.Helper()
		for i, team := range teams {
			pvc := fmt.Sprint(f.ns, "-", i, "/home")
			f.awaitField(f.ns+"/"+team, pvcKind, pvc, "metadata", "annotations", templatesv1.AnnotationOwner)
			f.await(team, "Ready")
			if uids[pvc] == nil {
				uids[pvc] = f.field(pvcKind, pvc, "metadata", "uid")
			}
			f.equal([]any{f.field(pvcKind, pvc, "metadata", "uid"), f.field(pvcKind, pvc, "metadata", "deletionTimestamp")}, []any{uids[pvc], nil})
		}
	}
	relabel := func(teams ...string) []string {
		for i, team := range teams {
			f.setTeam(fmt.Sprint(i), team)
		}
		return teams
	}
	awaitOwners(relabel("red", "red", "blue", "green")...)
	awaitOwners(relabel("red", "blue", "blue", "green")...)

	t.Log("two tenants swap namespaces while the controller is down")
	stop()
	teams := relabel("blue", "red", "blue", "green")
	f.start()
	awaitOwners(teams...)

	t.Log("a plan lists only the data that no other child would render")
	f.instance("x", selectNamespaces, "suspend: true")
	f.await("x", "Planned")
	relabel("red", "red", "", "new")
	lost := &templatesv1.DataList{Count: 1, Objects: []string{"PersistentVolumeClaim/" + f.ns + "-2/home"}}
	f.equal(f.await("x", "Planned", "1 to create", "2 to delete").Plan.Data, lost)

	t.Log("a child that loses its last namespace hands it over without a grace period")
	f.instance("x", selectNamespaces)
	f.awaitGone(instanceKind, "green")
	wait.For(f, func() error {
		return wait.Equal("data pending deletion", f.await("x", "will be deleted after").PendingPrune.Data, *lost)
	})
	awaitOwners(relabel("red", "red", "blue", "new")...)
}

func TestHandover_WaitsForARelativeThatCannotRender(t *testing.T) {
	f, _ := newDataFixture(t)
	f.grant("", allVerbs+" bind", "rolebindings.rbac.authorization.k8s.io", "roles.rbac.authorization.k8s.io")
	f.options.GracePeriod = 0
	f.start()
	f.template("child", `{{ if has "broken" .parameters.names }}{{ fail "broken" }}{{ end }}
{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: {{ .instance.name }} },
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: none}}
`+pvcs)
	f.template("x", `{{ range .parameters.names }}{{ $words := splitList "." . }}
---
{apiVersion: templates.zaentrum.io/v1alpha1, kind: TemplateInstance, metadata: {name: {{ first $words }} },
  spec: {templateRef: {name: child}, parameters: [{name: names, value: {{ rest $words | toJson }} }]}}
{{ end }}`)
	f.instance("x", literal("red.moved.dropped", "green.last", "blue.broken"))
	f.await("red", "Ready")
	f.await("green", "Ready")
	f.await("blue", "Failed")
	f.instance("x", literal("red", "blue.broken.moved.last"))
	f.await("red", "Ready", "until instance "+f.ns+"/blue renders again")
	f.await("x", "Ready", "keeping the data in PersistentVolumeClaim/"+f.ns+"/last", "until instance "+f.ns+"/blue renders again")
	f.await("green", "Pending", "no longer rendered by "+f.ns+"/x")
	wait.For(f, func() error { return wait.Equal("owned objects", f.owned(bindingKind), "[red]") })
	f.equal(f.alive(pvcKind), "[dropped last moved]")

	f.instance("x", literal("red", "blue.moved.last"))
	f.await("blue", "Ready")
	f.awaitGone(instanceKind, "green")
	f.awaitAlive(pvcKind, "[last moved]")
}

func TestHandover_AGrantDoesNotWaitForARelativeThatCannotRender(t *testing.T) {
	f := newFixture(t)
	f.start()
	const broken = `{{ if eq .instance.name "broken" }}{{ fail "broken" }}{{ end }}`
	f.template("child", broken+configMaps)
	f.template("x", strings.Replace(childInstances, "{{ . }} }", `{{ . }}, annotations: {templates.zaentrum.io/grant: "{{ eq . "grant" }}"}}`, 1))
	f.instance("x", literal("broken", "grant", "plain"))
	f.await("grant", "Ready")
	f.await("plain", "Ready")
	f.template("child", broken)
	f.await("grant", "Ready", "0 objects")
	f.await("plain", "Ready", "until instance "+f.ns+"/broken renders again")
	f.equal(f.owned(configMapKind), "[plain-1 plain-2 plain-3]")
}

func TestHandover_ToAFailingSuccessorEndsOnlyTheGrants(t *testing.T) {
	f, _ := newCrewFixture(t, false)
	moved := numbered("moved", 4)
	for _, name := range append(moved, "stays") {
		f.setTeam(name, "red")
	}
	f.setTeam("taken", "gold")
	f.apply("{apiVersion: v1, kind: ResourceQuota, metadata: {name: crew, namespace: $NS-taken}}")
	f.start()
	f.await("red", "Ready", "25 objects")
	policy := f.ns + "-" + moved[0] + "/crew"
	uid := f.field(modelPolicyKind, policy, "metadata", "uid")
	for _, name := range moved {
		f.setTeam(name, "gold")
	}
	for _, name := range moved {
		wait.For(f, func() error { return wait.Equal("access", f.allows("red", f.ns+"-"+name), false) })
	}
	f.await("red", "Ready", "5 objects", "for a handover from "+f.ns+"/red to "+f.ns+"/gold")

	t.Log("what the successor drops before it has recovered is still pruned")
	f.setTeam(moved[1], "")
	f.awaitGone(modelPolicyKind, f.ns+"-"+moved[1]+"/crew")
	f.must(f.delete(modelQuotaKind, f.ns+"-taken/crew"))
	f.awaitField(f.ns+"/gold", modelPolicyKind, policy, "metadata", "annotations", templatesv1.AnnotationOwner)
	f.equal(f.field(modelPolicyKind, policy, "metadata", "uid"), uid)
}

// The children select their namespaces themselves, so their specs do not show a move.
func TestHandover_BetweenChildrenThatReadTheSameSource(t *testing.T) {
	f := newFixture(t)
	f.grant("", readVerbs, "namespaces")
	f.options.Workers = 1
	f.start()
	f.template("child", `{{ range .parameters.names }}{{ if eq (get .labels "$NS/team") $.instance.name }}
{apiVersion: v1, kind: ConfigMap, metadata: {name: settings, namespace: {{ .name }} }}
{{ end }}{{ end }}`)
	f.template("x", strings.Replace(childInstances, "value: [{{ . }}-1, {{ . }}-2, {{ . }}-3]", selectNamespaces, 1))
	f.instance("x", literal("red", "blue"))
	uids := map[any]bool{}
	for _, team := range []string{"red", "blue", "red", "blue", "red", "blue"} {
		f.setTeam("home", team)
		f.awaitField(f.ns+"/"+team, configMapKind, f.ns+"-home/settings", "metadata", "annotations", templatesv1.AnnotationOwner)
		uids[f.field(configMapKind, f.ns+"-home/settings", "metadata", "uid")] = true
	}
	f.equal(len(uids), 1)
}

func TestHandover_IsNotPredictedBetweenDeletedChildren(t *testing.T) {
	f, _ := newDataFixture(t)
	f.start()
	f.template("child", pvcs)
	f.template("x", strings.ReplaceAll(childInstances, "{{ . }}-1, {{ . }}-2, {{ . }}-3", "home"))
	f.instance("x", literal("a"))
	f.await("a", "Ready")
	f.instance("x", literal("a", "b"))
	f.await("b", "Failed", "already exists")
	f.instance("x", literal())
	f.equal(f.await("x", "needs approval").HeldPrune.Data.Objects, "[PersistentVolumeClaim/"+f.ns+"/home]")
}

func TestHandover_OutsideTheFamilyPassesOnData(t *testing.T) {
	f, _ := newDataFixture(t)
	f.start()
	f.template("x", pvcs)
	f.template("other", pvcs)
	f.instance("x", literal("a"))
	f.await("x", "Ready")
	uid := f.field(pvcKind, "a", "metadata", "uid")
	f.instance("other", literal("a"))
	f.await("other", "Failed", "already exists")
	f.instance("x", literal(), "suspend: true")
	f.equal(f.await("x", "Planned", "0 to delete, 1 to orphan").Plan.Data, "<nil>")
	f.must(f.delete(instanceKind, "x"))
	f.awaitGone(instanceKind, "x")
	f.await("other", "Ready")
	f.equal([]any{f.field(pvcKind, "a", "metadata", "uid"), f.alive(pvcKind), f.owned(pvcKind)}, []any{uid, "[a]", "[a]"})
}

// An ignored field would keep the former tenant's subjects, so such a binding is deleted and created again.
func TestHandover_BetweenRootsKeepsObjectsButNoIgnoredSubjects(t *testing.T) {
	f := newFixture(t)
	f.useCrews(crewChild)
	f.template("child", crewChild, "ignoreFields: [subjects]")
	f.setTeam("moved", "")
	moved := f.ns + "-moved"
	root := func(name string, spaces ...string) {
		f.apply(fmt.Sprintf(`{apiVersion: templates.zaentrum.io/v1alpha1, kind: TemplateInstance, metadata: {name: %s},
			spec: {templateRef: {name: child}, parameters: [{name: names, %s}]}}`, name, literal(spaces...)))
	}
	kept := func() []any {
		return []any{
			f.field(modelPolicyKind, moved+"/crew", "metadata", "uid"),
			f.field(modelQuotaKind, moved+"/crew", "metadata", "uid"),
			f.field(secretKind, moved+"/crew", "data", "key"),
		}
	}
	const space = `{name: $NS-moved, size: small, guests: ""}`
	f.start()
	root("red", space)
	f.await("red", "Ready")
	before := kept()

	root("blue", space)
	root("red")
	f.await("blue", "Ready")
	f.await("red", "Ready", "0 objects")
	f.equal(kept(), before)
	f.equal(f.field(bindingKind, moved+"/crew", "subjects"), "[map[apiGroup:rbac.authorization.k8s.io kind:Group name:blue]]")
}

func TestGrace_ClassifiesTheLiveObject(t *testing.T) {
	f, advance := newDataFixture(t)
	f.grant("", allVerbs, "statefulsets.apps")
	f.start()
	f.template("child", configMaps)
	f.template("x", configMaps+childInstances+`{{ range .parameters.names }}
---
{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: {{ . }} }, spec: {selector: {matchLabels: {a: b}},
  {{ if has . (list "db" "new") }}persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete},{{ end }}
  template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: a}]}}, volumeClaimTemplates: [{metadata: {name: data}, `+pvcSpec+`}]}}
{{ end }}`)
	f.instance("x", literal("db", "web", "new"))
	f.await("new", "Ready")
	f.await("db", "Ready")
	f.await("web", "Ready")
	f.await("x", "Ready")
	for _, name := range []string{"db", "db-1"} {
		f.annotate(configMapKind, name, "templates.zaentrum.io/data", "true")
	}
	f.idle()
	f.instance("x", literal("new"))
	held := f.await("x", "needs approval").HeldPrune
	f.equal(held.Data.Objects, fmt.Sprintf("[ConfigMap/%s/db ConfigMap/%[1]s/db-1 StatefulSet/%[1]s/db]", f.ns))
	f.instance("x", literal("db", "web", "new"))
	f.await("x", "Ready")
	for _, name := range []string{"new", "web", "web-1"} { // so that the data of db is not most of it
		f.annotate(configMapKind, name, "templates.zaentrum.io/data", "true")
	}
	f.idle()

	statefulSetKind := appsv1.SchemeGroupVersion.WithKind("StatefulSet")
	f.instance("x", literal("web", "new"))
	f.equal(f.await("x", "Ready", "will be deleted after").PendingPrune.Data, *held.Data)
	f.equal([]any{f.alive(statefulSetKind), f.owned(instanceKind)}, "[[db new web] [db new web]]")
	advance(2 * time.Hour)
	f.awaitAlive(statefulSetKind, "[new web]")
}

func TestHandover_ARelativeThatCannotRenderDelaysOnlyALeftNamespace(t *testing.T) {
	f, _ := newDataFixture(t)
	f.useCrews(strings.ReplaceAll(fleetChild, `data: "true"`, `data: "false"`) + `{{ range .parameters.names }}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: crew, namespace: {{ .name }} }}
{{ end }}`)
	f.grant("", allVerbs, "roles.rbac.authorization.k8s.io")
	f.applyCrewParent(true)
	assign := func(name, team, annotations string) {
		f.apply(fmt.Sprintf("{apiVersion: v1, kind: Namespace, metadata: {name: $NS-%s, labels: {$NS/team: %s}, annotations: {%s}}}", name, team, annotations))
	}
	assign("games", "fun", "size: huge")
	assign("payroll", "finance", "guests: contractors")
	assign("moved", "finance", "")
	assign("last", "offboarded", "")
	f.start()
	f.await("fun", "Failed")
	f.await("finance", "Ready", "19 objects")
	f.await("offboarded", "Ready")

	assign("payroll", "finance", "")
	f.awaitGone(modelPolicyKind, f.ns+"-payroll/contractors")
	f.equal(f.field(secretKind, f.ns+"-payroll/db", "data", "contractors"), nil)

	t.Log("a namespace that moves to the failing tenant keeps everything but its bindings and roles")
	assign("moved", "fun", "")
	f.awaitGone(rbacv1.SchemeGroupVersion.WithKind("Role"), f.ns+"-moved/crew")
	f.await("finance", "Ready", "until instance "+f.ns+"/fun renders again")
	for _, kind := range []schema.GroupVersionKind{modelPolicyKind, modelQuotaKind, secretKind} {
		f.equal(f.field(kind, f.ns+"-moved/crew", "metadata", "annotations", templatesv1.AnnotationOwner), f.ns+"/finance")
	}

	t.Log("a child with nothing left is deleted")
	assign("last", "finance", "")
	f.awaitGone(instanceKind, "offboarded")
}
