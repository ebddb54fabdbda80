package template

import (
	"fmt"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/internal/test/wait"
)

// leftBehind returns the metadata of an object that an earlier instance x owned, as a cluster backup restores it.
func leftBehind(name, id string) string {
	return fmt.Sprintf(`metadata: {name: %s, labels: {templates.zaentrum.io/owner: earlier},
  annotations: {templates.zaentrum.io/instance: $NS/x, templates.zaentrum.io/object: %s}}`, name, id)
}

func (f *fixture) restoreConfigMaps(names ...string) {
	for _, name := range names {
		f.apply("{apiVersion: v1, kind: ConfigMap, " + leftBehind(name, "ConfigMap/$NS/"+name) + "}")
	}
}

func TestRestoredInstance_PrunesWhatItInherits(t *testing.T) {
	f := newFixture(t)
	f.restoreConfigMaps("stays", "left", "orphan")
	f.must(f.patch(configMapKind, "orphan", "metadata: {labels: null}"))
	f.apply("{apiVersion: v1, kind: ConfigMap, " + leftBehind("copy", "ConfigMap/$NS/left") + "}")
	stop := f.start()
	f.template("x", configMaps)
	f.instance("x", literal("stays"))
	f.await("x", "Ready")
	f.equal(f.owned(configMapKind), "[copy stays]")
	f.restoreConfigMaps("late")
	f.awaitGone(configMapKind, "late")

	t.Log("the brake applies, and a teardown removes the rest")
	stop()
	f.restoreConfigMaps(numbered("many", 12)...)
	stop = f.start()
	f.await("x", "deleting 12 objects needs approval")
	stop()
	f.must(f.delete(instanceKind, "x"))
	f.start()
	f.awaitGone(instanceKind, "x")
	f.equal(f.owned(configMapKind), "[copy]")
	f.equal(f.field(configMapKind, "orphan", "metadata", "uid") != nil, true)
}

func TestRestoredInstance_OrphansInheritedData(t *testing.T) {
	const pvc = "{apiVersion: v1, kind: PersistentVolumeClaim, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}, "
	kind := corev1.SchemeGroupVersion.WithKind("PersistentVolumeClaim")
	f := newFixture(t)
	f.grant("", allVerbs, "persistentvolumeclaims")
	f.start()
	f.template("x", pvc+"metadata: {name: current} }")
	f.instance("x", literal())
	f.await("x", "Ready")
	f.apply(pvc + leftBehind("old", "PersistentVolumeClaim/$NS/old") + "}")
	wait.For(f, func() error { return wait.Equal("owned objects", f.owned(kind), "[current]") })
	f.equal(len(f.list(kind)), 2)
	f.equal(f.field(kind, "old", "metadata", "deletionTimestamp"), nil)
}

// Each name has an account, and a grant that requires it.
const accountsAndGrants = `{{ range .parameters.names }}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: {{ . }} }}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: {{ . }}-grant,
  annotations: {templates.zaentrum.io/grant: "true", templates.zaentrum.io/requires: ConfigMap/$NS/{{ . }} }}}
{{ end }}`

func TestIsolation_MarkedGrants(t *testing.T) {
	f := newFixture(t)
	f.apply("{apiVersion: v1, kind: ConfigMap, metadata: {name: taken}}")
	f.start()
	f.template("x", accountsAndGrants)
	f.instance("x", literal("left"), isolate)
	f.await("x", "Ready")
	f.instance("x", literal("new", "taken"), isolate)
	f.await("x", "Failed", "taken: already exists", "taken-grant: requires")
	f.equal(f.owned(configMapKind), "[left new new-grant]")
	f.must(f.delete(configMapKind, "taken"))
	f.await("x", "Ready")
	f.equal(f.owned(configMapKind), "[new new-grant taken taken-grant]")

	for annotation, want := range map[string]string{"requires: ConfigMap/misspelled": "must name rendered objects", "grant: always": "must be true or false"} {
		f.template("x", "{apiVersion: v1, kind: ConfigMap, metadata: {name: a, annotations: {templates.zaentrum.io/"+annotation+"} } }")
		f.await("x", "Failed", want)
	}
}
