package template

import (
	"fmt"
	"strings"
	"testing"
	"time"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/test/wait"
)

// childPerEntry renders an instance of the Template "child" for each entry CHILD.NAME.NAME...
const childPerEntry = `{{ range .parameters.names }}{{ $words := splitList "." . }}
---
{apiVersion: templates.zaentrum.io/v1alpha1, kind: TemplateInstance, metadata: {name: {{ first $words }} },
  spec: {templateRef: {name: child}, parameters: [{name: names, value: {{ rest $words | toJson }} }]}}
{{ end }}`

func TestHeldTenant_LosesOnlyItsAccess(t *testing.T) {
	f, advance := newDataFixture(t)
	f.useCrews(homes)
	f.template("x", childPerEntry)
	f.instance("x", literal("large.a.b.c", "small.d"))
	stop := f.start()
	for _, name := range []string{"large", "small", "x"} {
		f.await(name, "Ready")
	}
	names := []string{"a", "b", "c"}
	uids := f.homeUIDs(names...)
	keys := f.homeKeys(names...)
	awaitAccess := func(want bool) {
		t.Helper()
		for _, name := range names {
			f.awaitAccess("large", name, want)
		}
	}
	awaitAccess(true)

	plan := strings.Join(strings.Fields(f.diff(f.adminKubeconfig(), "table", instanceManifest("x", "small.d"))), " ")
	f.equal(strings.Contains(plan, "NetworkPolicy/deny in 3 namespaces waits (Held)"), true)
	f.equal(strings.Contains(plan, "RoleBinding/crew in 3 namespaces waits"), false)

	f.instance("x", literal("small.d"))
	digest := f.await("x", "needs approval").HeldPrune.Digest
	awaitAccess(false)

	t.Log("everything else waits, despite a restart and the end of the grace period")
	stop()
	f.start()
	f.idle()
	advance(24 * time.Hour)
	f.idle()
	f.await("large", "which will delete it after an approval")
	f.equal(f.await("x", "needs approval").HeldPrune.Digest, digest)
	f.equal([]any{f.homeUIDs(names...), f.homeKeys(names...)}, []any{uids, keys})
	awaitAccess(false)
	f.awaitAccess("small", "d", true)

	t.Log("a revert restores the access, and an approval deletes the rest")
	f.instance("x", literal("large.a.b.c", "small.d"))
	awaitAccess(true)
	f.await("large", "Ready")
	f.equal([]any{f.homeUIDs(names...), f.homeKeys(names...)}, []any{uids, keys})
	f.instance("x", literal("small.d"))
	f.annotate(instanceKind, "x", templatesv1.AnnotationApprovePrune, f.await("x", "needs approval").HeldPrune.Digest)
	f.awaitField("Deleting", instanceKind, "large", "status", "phase")
}

// Without data or keys, only the count keeps the brake engaged, and half of what it counted is deleted.
func TestHeldTenant_StaysHeldOnceItsGrantsAreGone(t *testing.T) {
	f, advance := newDataFixture(t)
	f.useCrews(ownBinding + configMaps)
	f.template("x", childPerEntry)
	f.instance("x", literal("large.a.b.c.d.e.f", "small.g"))
	stop := f.start()
	for _, name := range []string{"large", "small", "x"} {
		f.await(name, "Ready")
	}

	f.instance("x", literal("small.g"))
	digest := f.await("x", "needs approval").HeldPrune.Digest
	wait.For(f, func() error { return wait.Equal("the bindings", f.owned(bindingKind), "[g]") })
	stop()
	f.start()
	f.idle()
	advance(24 * time.Hour)
	f.idle()
	f.equal(f.await("x", "needs approval").HeldPrune.Digest, digest)
	f.equal(f.owned(configMapKind), "[a b c d e f g]")
}

func TestFailedParent_RevokesNothing(t *testing.T) {
	f, _ := newDataFixture(t)
	f.startHomes("a", "b", "c")
	f.template("x", `{{ fail "broken" }}`)
	f.await("x", "Failed", "broken")

	f.instance("x", literal("a", "b"))
	f.await("x", "Failed", "broken")
	f.idle()
	f.equal(f.allows("c", f.ns+"-c"), true)

	f.template("x", childPerName)
	f.awaitAccess("c", "c", false)
}

// ownBinding renders a RoleBinding for each name. The one named "own" also admits the controller.
const ownBinding = `{{ range .parameters.names }}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: {{ . }} },
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view},
  subjects: [{kind: Group, name: crew}{{ if eq . "own" }}, {kind: ServiceAccount, name: zae-templates}{{ end }}]}
{{ end }}`

func TestHeldGrants_KeepWhatARevertCannotRestore(t *testing.T) {
	names := append(numbered("crew", 5), "own")
	subjects := func(f *fixture, binding string) (list []any) {
		for _, subject := range object.Items(f.field(bindingKind, binding, "subjects")) {
			list = append(list, subject["name"])
		}
		return list
	}
	start := func(t *testing.T, spec ...string) *fixture {
		f := newFixture(t)
		f.grantBindings()
		f.template("x", ownBinding+configMaps, spec...)
		f.instance("x", literal(names...))
		f.start()
		f.await("x", "Ready")
		f.instance("x", literal())
		return f
	}

	t.Run("the controller's subject", func(t *testing.T) {
		f := start(t)
		f.await("x", "deleting 7 objects needs approval")
		f.idle()
		f.equal(f.await("x", "deleting 7 objects needs approval").AccessRemains, false)
		f.equal([]any{f.owned(bindingKind), subjects(f, "own"), len(f.owned(configMapKind))}, "[[own] [zae-templates] 6]")

		f.instance("x", literal(names...))
		f.await("x", "Ready")
		f.equal([]any{f.owned(bindingKind), subjects(f, "own")}, []any{names, "[crew zae-templates]"})
	})
	t.Run("ignored subjects", func(t *testing.T) {
		f := start(t, "ignoreFields: [subjects]")
		f.equal(f.await("x", "deleting 12 objects needs approval", "access remains in RoleBinding/").AccessRemains, true)
		f.equal([]any{f.owned(bindingKind), subjects(f, "own")}, []any{names, "[crew zae-templates]"})
	})
}

// Each name is a member. The name "invalid" fails the first render.
const revocableProject = `{{ if and (has "invalid" .parameters.names) (not .parameters.revokeOnly) }}{{ fail "invalid" }}{{ end }}
{apiVersion: argoproj.io/v1alpha1, kind: AppProject, metadata: {name: team},
  spec: {destinations: [{{ range .parameters.names }}{namespace: {{ . }} }, {{ end }}], roles: [{name: owner, groups: {{ toJson .parameters.names }} }]}}`

func TestFailedRender_RemovesProjectMembersAndAddsNone(t *testing.T) {
	f := newFixture(t)
	f.useProjects()
	f.apply(fmt.Sprintf(`{apiVersion: templates.zaentrum.io/v1alpha1, kind: Template, metadata: {name: x},
  spec: {parameters: [{name: names}, {name: revokeOnly, value: false}], gotemplate: %q}}`, revocableProject))
	f.instance("x", literal("rye", "spelt"))
	f.start()
	f.await("x", "Ready")

	f.instance("x", literal("invalid", "oat", "spelt"))
	f.awaitField("map[destinations:[map[namespace:spelt]] roles:[map[groups:[spelt] name:owner]]]", projectKind, "team", "spec")
	f.await("x", "Failed", "invalid")

	f.instance("x", literal("rye", "spelt"))
	f.awaitField("[map[groups:[rye spelt] name:owner]]", projectKind, "team", "spec", "roles")
}
