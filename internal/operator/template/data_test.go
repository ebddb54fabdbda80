package template

import (
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/template"
	"zaentrum.io/zae/internal/test/wait"
)

var (
	pvcKind    = corev1.SchemeGroupVersion.WithKind("PersistentVolumeClaim")
	markerKind = appsv1.SchemeGroupVersion.WithKind("ControllerRevision")
)

const pvcSpec = `spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}`

// pvcs renders a PVC for each entry of the parameter "names".
const pvcs = `{{ range .parameters.names }}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: {{ . }} }, ` + pvcSpec + `}
{{ end }}`

// childInstances renders an instance of the Template "child" for each entry of the parameter "names".
const childInstances = `{{ range .parameters.names }}
---
{apiVersion: templates.zaentrum.io/v1alpha1, kind: TemplateInstance, metadata: {name: {{ . }} },
  spec: {templateRef: {name: child}, parameters: [{name: names, value: [{{ . }}-1, {{ . }}-2, {{ . }}-3]}]}}
{{ end }}`

// newDataFixture returns a fixture whose grace period ends only when the test calls advance. That also reconciles the
// instances, whose timers run on the real clock.
func newDataFixture(t *testing.T) (f *fixture, advance func(time.Duration)) {
	f = newFixture(t)
	f.grant("", allVerbs, "persistentvolumeclaims", "namespaces")
	var offset atomic.Int64
	f.options.Now = func() time.Time { return time.Now().Add(time.Duration(offset.Load())) }
	f.options.GracePeriod, f.options.BrakeWindow = time.Hour, 10*time.Hour
	return f, func(d time.Duration) {
		patch := fmt.Sprintf(`metadata: {annotations: {clock: "%d"}}`, offset.Add(int64(d)))
		for _, u := range f.list(instanceKind) {
			f.must(client.IgnoreNotFound(f.patch(instanceKind, u.GetName(), patch)))
		}
	}
}

// alive returns the objects that exist and are not terminating. There is no controller manager to finish a deletion.
func (f *fixture) alive(kind schema.GroupVersionKind) (names []string) {
	for _, u := range f.list(kind) {
		if u.GetDeletionTimestamp() == nil && (kind != namespaceKind || strings.HasPrefix(u.GetName(), f.ns+"-")) {
			names = append(names, strings.TrimPrefix(u.GetName(), f.ns+"-"))
		}
	}
	return names
}

func (f *fixture) awaitAlive(kind schema.GroupVersionKind, want any) {
	f.Helper()
	wait.For(f, func() error { return wait.Equal("remaining objects", f.alive(kind), want) })
}

func TestBrake_CountsSlicesAcrossRestarts(t *testing.T) {
	f, advance := newDataFixture(t)
	stop := f.start()
	names := numbered("c", 24)
	f.template("x", configMaps)
	for _, remaining := range []int{24, 18, 12} {
		f.instance("x", literal(names[:remaining]...))
		f.await("x", "Ready")
	}
	stop()
	f.instance("x", literal(names[:11]...))
	f.start()
	f.await("x", "deleting 1 object needs approval")

	t.Log("neither time nor a lost status releases it")
	advance(24 * time.Hour)
	f.wipeStatus("x")
	held := f.await("x", "needs approval").HeldPrune
	f.equal(f.owned(configMapKind), names[:12])

	t.Log("an approval starts a new count")
	f.annotate(instanceKind, "x", templatesv1.AnnotationApprovePrune, held.Digest)
	f.await("x", "Ready")
	f.instance("x", literal(names[:10]...))
	f.await("x", "Ready")
	f.equal(f.owned(configMapKind), names[:10])
}

func TestBrake_SeesASlowRemovalBeforeTheFirstLoss(t *testing.T) {
	f, advance := newDataFixture(t)
	f.start()
	names := numbered("v", 12)
	f.template("x", pvcs)
	f.instance("x", literal(names...))
	f.await("x", "Ready")
	for remaining := 11; remaining > 5; remaining-- {
		f.instance("x", literal(names[:remaining]...))
		f.equal(f.await("x", "Ready", "will be deleted after").PendingPrune.Data.Count, 12-remaining)
		advance(40 * time.Minute)
	}
	f.instance("x", literal(names[:5]...))
	f.await("x", "deleting 7 objects needs approval")
	f.instance("x", literal(names[0]))
	f.equal(f.await("x", "needs approval", "the data in PersistentVolumeClaim/"+f.ns+"/v0001").HeldPrune.Data.Count, 11)

	t.Log("restoring only some of the sources does not release the others")
	advance(24 * time.Hour)
	f.instance("x", literal(names[:11]...))
	held := f.await("x", "deleting 1 object needs approval").HeldPrune
	f.equal(f.alive(pvcKind), names)
	f.annotate(instanceKind, "x", templatesv1.AnnotationApprovePrune, held.Digest)
	f.awaitAlive(pvcKind, names[:11])
}

func TestDataBrake_HoldsMostOfASmallFleet(t *testing.T) {
	f, advance := newDataFixture(t)
	stop := f.start()
	f.template("x", configMaps+namespaces)
	f.instance("x", literal("sun", "tide", "wind"))
	f.await("x", "Ready")

	t.Log("replacements do not dilute the count, and other objects are pruned at once")
	f.instance("x", literal("a", "b", "c"))
	f.await("x", "deleting 3 objects needs approval")
	f.equal(f.owned(configMapKind), "[a b c]")
	stop()
	f.start()
	advance(24 * time.Hour)
	f.instance("x", literal("a", "b", "c", "sun", "tide"))
	held := f.await("x", "deleting 1 object needs approval").HeldPrune
	f.equal(f.alive(namespaceKind), "[a b c sun tide wind]")
	f.annotate(instanceKind, "x", templatesv1.AnnotationApprovePrune, held.Digest)
	f.awaitAlive(namespaceKind, "[a b c sun tide]")

	t.Log("removing one of several finishes unattended")
	f.instance("x", literal("a", "b", "c", "sun"))
	f.await("x", "Ready", "will be deleted after")
	advance(2 * time.Hour)
	f.awaitAlive(namespaceKind, "[a b c sun]")
}

func TestBrake_CountsWhatIsBeneathAChild(t *testing.T) {
	f, _ := newDataFixture(t)
	f.start()
	f.template("child", configMaps)
	f.template("x", childInstances)
	f.instance("x", literal("a", "b", "c"))
	for _, name := range []string{"a", "b", "c"} {
		f.await(name, "Ready")
	}
	f.idle()

	t.Log("the objects of the replacements do not dilute the count")
	renamed := []string{"d", "e", "f", "g", "h"}
	f.instance("x", literal(renamed...))
	for _, name := range renamed {
		f.await(name, "Ready")
	}
	f.annotate(instanceKind, "x", "reconcile", "again")
	f.idle()
	held := f.await("x", "deleting 12 objects needs approval").HeldPrune
	f.awaitField(8, instanceKind, "x", "status", "objects")
	f.equal([]int{held.Count, held.Nested, len(f.owned(configMapKind))}, "[3 9 24]")
}

func TestGrace_DelaysOnlyData(t *testing.T) {
	f, advance := newDataFixture(t)
	f.start()
	f.template("child", pvcs)
	f.template("x", configMaps+pvcs+childInstances)
	f.instance("x", literal("a", "b"))
	f.await("a", "Ready")
	f.await("b", "Ready")
	all := f.alive(pvcKind)
	f.instance("x", literal("a"), "suspend: true")
	f.equal(f.await("x", "Planned", "the deletions include the data in").Plan.Data.Count, 4)

	f.instance("x", literal("a"))
	pending := f.await("x", "Ready").PendingPrune
	f.equal(strings.ReplaceAll(fmt.Sprint(pending.Data.Objects), "PersistentVolumeClaim/"+f.ns+"/", ""), "[b b-1 b-2 b-3]")
	f.equal(f.alive(configMapKind), "[a]")
	f.awaitEvent("PrunePending")
	f.idle()

	t.Log("a source that returns in time loses nothing, and its next removal waits again")
	f.instance("x", literal("a", "b"))
	f.equal(f.await("x", "Ready").PendingPrune, nil)
	advance(2 * time.Hour)
	f.instance("x", literal("a"))
	f.await("x", "will be deleted after")
	f.equal(f.alive(pvcKind), all)
	advance(2 * time.Hour)
	f.awaitAlive(pvcKind, all[:4])
}

func TestGrace_CoversTheKeySecretOfAChild(t *testing.T) {
	f, _ := newDataFixture(t)
	f.grant(f.ns, allVerbs, "secrets")
	f.start()
	f.template("child", `{apiVersion: v1, kind: Secret, metadata: {name: {{ .instance.name }} }}`)
	f.template("x", childInstances)
	f.instance("x", literal("cache-redis-auth", "other-redis-auth", "plain"))
	f.await("other-redis-auth", "Ready")
	f.await("cache-redis-auth", "Ready")
	f.await("plain", "Ready")
	f.instance("x", literal("other-redis-auth"))
	f.await("x", "the data in Secret/"+f.ns+"/cache-redis-auth will be deleted")
	wait.For(f, func() error {
		return wait.Equal("owned objects", f.owned(secretKind), "[cache-redis-auth other-redis-auth]")
	})
}

func TestGrace_EndsWithoutAnEvent(t *testing.T) {
	f, _ := newDataFixture(t)
	f.options.GracePeriod = 500 * time.Millisecond
	f.start()
	f.template("x", pvcs)
	f.instance("x", literal("a", "b"))
	f.await("x", "Ready")
	f.instance("x", literal("a"))
	f.awaitAlive(pvcKind, "[a]")
	f.awaitField(nil, instanceKind, "x", "status", "pendingPrune")
}

const namespaces = `{{ range .parameters.names }}
---
{apiVersion: v1, kind: Namespace, metadata: {name: $NS-{{ . }}, labels: {hardened: "true"}}}
{{ end }}`

func TestAdoptedData_IsOrphanedByDefault(t *testing.T) {
	f, advance := newDataFixture(t)
	f.start()
	f.template("x", namespaces)
	f.instance("x", literal("created", "u", "v"))
	f.await("x", "Ready")
	for _, name := range []string{"pruned", "purged", "torn-down"} {
		f.addNamespace("$NS-"+name, "")
	}
	f.instance("x", literal("created", "pruned", "purged", "torn-down", "u", "v"))
	f.await("x", "Failed", "adopted data is kept")
	for _, name := range []string{"pruned", "purged", "torn-down"} {
		f.annotate(namespaceKind, f.ns+"-"+name, templatesv1.AnnotationAdopt, f.ns+"/x")
	}
	f.await("x", "Ready")
	f.must(f.patch(namespaceKind, f.ns+"-pruned", "metadata: {annotations: {"+templatesv1.AnnotationAdopt+": null}}"))
	f.annotate(namespaceKind, f.ns+"-purged", templatesv1.AnnotationDeletionPolicy, "Delete")
	f.idle()

	f.instance("x", literal("torn-down", "u", "v"))
	f.equal(f.await("x", "Ready").PendingPrune.Data.Count, 2)
	advance(2 * time.Hour)
	f.awaitAlive(namespaceKind, "[pruned torn-down u v]")
	f.must(f.delete(instanceKind, "x"))
	f.awaitField(nil, namespaceKind, f.ns+"-torn-down", "metadata", "labels", templatesv1.LabelOwner)
	f.awaitAlive(namespaceKind, "[pruned torn-down]") // deletions follow the orphans
}

// Earlier versions adopted data without marking it, and the user may have removed the adopt annotation since.
func TestAdoptedData_OfAnEarlierVersion(t *testing.T) {
	f, _ := newDataFixture(t)
	f.template("x", namespaces)
	f.instance("x", literal())
	for _, name := range []string{"annotated", "created", "no-longer-annotated"} {
		name = f.ns + "-" + name
		if !strings.HasSuffix(name, "created") {
			f.must(f.admin.Create(t.Context(), f.ref(namespaceKind, name)))
			f.annotate(namespaceKind, name, templatesv1.AnnotationAdopt, f.ns+"/x")
		}
		u := f.ref(namespaceKind, name)
		u.SetLabels(map[string]string{templatesv1.LabelOwner: fmt.Sprint(f.field(instanceKind, "x", "metadata", "uid"))})
		u.SetAnnotations(map[string]string{templatesv1.AnnotationOwner: f.ns + "/x", template.AnnotationObject: "Namespace/" + name})
		f.must(f.admin.Apply(t.Context(), client.ApplyConfigurationFromUnstructured(u), client.FieldOwner(Name)))
	}
	f.must(f.patch(namespaceKind, f.ns+"-no-longer-annotated", "metadata: {annotations: {"+templatesv1.AnnotationAdopt+": null}}"))
	f.annotate(namespaceKind, f.ns+"-created", "example.com/note", "edited by someone else")
	f.patchStatus("x", `{"status": {"phase": "Ready", "kinds": [{"apiVersion": "v1", "kind": "Namespace"}]}}`)
	f.start()
	f.equal(f.await("x", "needs approval").HeldPrune.Data.Objects, "[Namespace/"+f.ns+"-created]")
	f.equal(f.field(namespaceKind, f.ns+"-no-longer-annotated", "metadata", "labels", templatesv1.LabelOwner), nil)
}

func TestTeardown_KeepsWhatHoldsAdoptedData(t *testing.T) {
	f, _ := newDataFixture(t)
	f.start()
	f.template("x", namespaces)
	f.instance("x", literal("empty", "home"))
	f.await("x", "Ready")
	pvc := `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: db, namespace: $NS-home, %s}, ` + pvcSpec + `}`
	f.template("child", "{apiVersion: v1, kind: ConfigMap, metadata: {name: owner, namespace: $NS-home}}\n---\n"+fmt.Sprintf(pvc, ""))
	f.template("x", namespaces+"\n---\n{apiVersion: templates.zaentrum.io/v1alpha1, kind: TemplateInstance, metadata: {name: child}, spec: {templateRef: {name: child}}}")
	f.await("child", "Ready")
	// Stands for a PVC that was adopted, and that another tool made a dependent of one of the child's objects.
	f.must(f.patch(pvcKind, f.ns+"-home/db", fmt.Sprintf("metadata: {annotations: {%s: $NS/child}, ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: owner, uid: %s}]}",
		templatesv1.AnnotationAdopt, f.field(configMapKind, f.ns+"-home/owner", "metadata", "uid"))))
	f.awaitField("true", pvcKind, f.ns+"-home/db", "metadata", "annotations", templatesv1.AnnotationAdopted)
	f.idle()

	f.must(f.delete(instanceKind, "x"))
	f.awaitAlive(namespaceKind, "[home]")
	metadata, _ := f.field(pvcKind, f.ns+"-home/db", "metadata").(map[string]any)
	f.equal([]any{metadata["name"], metadata["deletionTimestamp"], metadata["ownerReferences"]}, "[db <nil> <nil>]")
	f.awaitField(nil, namespaceKind, f.ns+"-home", "metadata", "labels", templatesv1.LabelOwner)
}

func TestRenderedData_HasNoOwnerReferences(t *testing.T) {
	f, _ := newDataFixture(t)
	f.start()
	f.template("x", strings.ReplaceAll(configMaps+pvcs, "{{ . }} }", "{{ . }}, ownerReferences: [{apiVersion: v1, kind: Node, name: node, uid: u}]}"))
	f.instance("x", literal("a"))
	f.await("x", "Ready")
	f.equal([]int{len(f.list(pvcKind)[0].GetOwnerReferences()), len(f.list(configMapKind)[0].GetOwnerReferences())}, "[0 1]")
}

func TestTeardown_CascadeOrphanKeepsData(t *testing.T) {
	f, _ := newDataFixture(t)
	stop := f.start()
	f.grant(f.ns, allVerbs, "secrets")
	f.template("x", configMaps+pvcs+"\n---\n"+keyFields)
	f.template("z", pvcs)
	f.instance("x", literal("orphaned"))
	f.instance("z", literal("deleted"))
	f.await("x", "Ready")
	f.await("z", "Ready")
	stop()
	// There is no garbage collector here, so do what it does to the marker of x.
	markers := f.list(markerKind)
	marker := markers[slices.IndexFunc(markers, func(u unstructured.Unstructured) bool { return u.GetOwnerReferences()[0].Name == "x" })]
	f.must(f.patch(markerKind, marker.GetName(), "metadata: {ownerReferences: null}"))
	f.must(f.delete(instanceKind, "x"))
	f.must(f.delete(instanceKind, "z"))
	f.start()
	f.awaitGone(instanceKind, "x")
	f.awaitGone(markerKind, marker.GetName())
	f.awaitAlive(pvcKind, "[orphaned]")
	f.equal(f.alive(configMapKind), "[]")
	f.equal(f.field(secretKind, "s", "data", "orphaned") != nil, true)
}

func (f *fixture) patchStatus(name, patch string) {
	f.Helper()
	f.must(f.admin.Status().Patch(f.Context(), f.ref(instanceKind, name), client.RawPatch(types.MergePatchType, []byte(patch))))
}

func (f *fixture) wipeStatus(name string) {
	f.Helper()
	f.patchStatus(name, `{"status": null}`)
}

func TestLostStatus_IsRebuiltAndLeaksNothing(t *testing.T) {
	f := newFixture(t)
	f.grant(f.ns, allVerbs, "secrets")
	stop := f.start()
	f.template("x", configMaps+"\n---\n{apiVersion: v1, kind: Secret, metadata: {name: s}}")
	f.template("once", configMaps, "sync: once")
	f.instance("x", literal("a"))
	f.instance("once", literal("first"))
	f.await("x", "Ready")
	f.await("once", "Ready")
	f.instance("once", literal("second"))
	for _, name := range []string{"x", "once"} {
		before := f.await(name, "Ready")
		f.wipeStatus(name)
		after := f.await(name, "Ready")
		f.equal([]any{after.Kinds, after.Objects}, []any{before.Kinds, before.Objects})
	}

	t.Log("the teardown needs neither the status nor the Template")
	stop()
	f.wipeStatus("x")
	f.template("x", `{{ fail "broken" }}`)
	f.must(f.delete(instanceKind, "x"))
	f.start()
	f.awaitGone(instanceKind, "x")
	f.equal([]any{f.owned(configMapKind), f.owned(secretKind)}, "[[first] []]")
}

func TestWaitingNamespace_KeepsItsPolicyWithoutCallingItAccess(t *testing.T) {
	f, _ := newDataFixture(t)
	f.grant("", allVerbs, "networkpolicies.networking.k8s.io")
	f.start()
	f.template("x", `{{ range .parameters.names }}
---
{apiVersion: v1, kind: Namespace, metadata: {name: $NS-{{ . }} }}
---
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny, namespace: $NS-{{ . }} }, spec: {podSelector: {}}}
{{ end }}`)
	f.instance("x", literal("a", "b"))
	f.await("x", "Ready")

	f.instance("x", literal("a"))
	status := f.await("x", "unless an instance renders it by then", "keeping NetworkPolicy/"+f.ns+"-b/deny until the Namespace is deleted")
	f.equal(strings.Contains(status.Message, "access remains"), false)
	f.equal(status.AccessRemains, true)
}
