package template

import (
	"fmt"
	"strings"
	"testing"
	"time"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/test/wait"
)

// dataKeys renders a Secret with a random key, which is marked as data, for each entry of the parameter "names".
const dataKeys = `{{ range .parameters.names }}
---
{apiVersion: v1, kind: Secret, metadata: {name: {{ . }}, annotations: {templates.zaentrum.io/data: "true"}}, stringData: {key: {{ randAlphaNum 32 | quote }} }}
{{ end }}`

// newKeysFixture starts four children with three such Secrets each.
func newKeysFixture(t *testing.T) (f *fixture, advance func(time.Duration), stop func()) {
	f, advance = newDataFixture(t)
	f.grant(f.ns, allVerbs, "secrets")
	stop = f.start()
	f.template("child", dataKeys+configMaps)
	f.template("x", childInstances)
	f.instance("x", literal("a", "b", "c", "d"))
	for _, name := range []string{"a", "b", "c", "d"} {
		f.await(name, "Ready")
	}
	return f, advance, stop
}

func TestChildBrake_HoldsOnlyData(t *testing.T) {
	f, advance, stop := newKeysFixture(t)
	key := f.field(secretKind, "a-1", "data", "key")
	f.template("child", "# nothing")
	f.await("x", "Pending", "deleting 12 objects needs approval", "the data in Secret/")
	wait.For(f, func() error { return wait.Equal("ConfigMaps", f.owned(configMapKind), "[]") })

	t.Log("neither a restart nor time releases it, and a revert loses nothing")
	stop()
	f.start()
	f.await("a", "needs the approval of instance "+f.ns+"/x")
	f.idle()
	advance(24 * time.Hour)
	f.idle()
	f.equal(len(f.owned(secretKind)), 12)
	f.template("child", dataKeys)
	f.equal(f.await("x", "Ready").ChildBrake.Engaged, false)
	f.equal(f.field(secretKind, "a-1", "data", "key"), key)

	t.Log("replacements do not dilute the count, and one approval deletes exactly the held set")
	f.template("child", strings.ReplaceAll(dataKeys, "{{ . }}", "new-{{ . }}"))
	held := f.await("x", "deleting 12 objects needs approval").HeldPrune
	f.annotate(instanceKind, "x", templatesv1.AnnotationApprovePrune, held.Digest)
	wait.For(f, func() error { return wait.Equal("Secrets", len(f.owned(secretKind)), 12) })
	f.equal(len(matching(f.owned(secretKind), "new-")), 12)
	f.template("child", "# nothing")
	wait.For(f, func() error {
		return wait.Equal("the old approval matches", f.await("x", "deleting 12 objects needs approval").HeldPrune.Digest == held.Digest, false)
	})
}

func TestChildBrake_CountsSlicesAndPrunedChildrenAcrossRestarts(t *testing.T) {
	f, advance, stop := newKeysFixture(t)
	f.instance("x", literal("a", "b", "c"))
	f.await("x", "will be deleted after")
	advance(2 * time.Hour)
	f.awaitGone(instanceKind, "d")
	stop()
	f.template("child", "# nothing")
	f.start()
	f.await("x", "deleting 9 objects needs approval")
}

func TestChildBrake_IsNotDilutedByNewChildren(t *testing.T) {
	f, _ := newDataFixture(t)
	stop := f.start()
	f.template("child", namespaces)
	f.template("x", childPerName)
	f.instance("x", literal("a", "b"))
	f.awaitField("map[Namespace:2]", instanceKind, "x", "status", "childBrake", "baselineByKind")
	f.instance("x", literal("c", "d"))
	f.await("x", "deleting 2 objects needs approval")

	wait.For(f, func() error {
		want := fmt.Sprintf("[{HeldByParent 2 [TemplateInstance/%s/a TemplateInstance/%[1]s/b]}]", f.ns)
		return wait.Equal("status.kept", f.await("x").Kept, want)
	})

	t.Log("neither a suspension nor a restart counts them")
	f.instance("x", literal("c", "d"), "suspend: true")
	f.await("x", "Planned")
	stop()
	f.instance("x", literal("c", "d"))
	f.start()
	f.equal(f.await("x", "deleting 2 objects needs approval").ChildBrake.Baseline, 2)
}
