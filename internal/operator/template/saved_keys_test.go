package template

import (
	"encoding/base64"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
	"zaentrum.io/zae/internal/test/wait"
)

// keyFields renders the Secret s with a random key for each entry of the parameter "names", and nothing without any.
const keyFields = `{{ with .parameters.names }}
{apiVersion: v1, kind: Secret, type: example.org/keys, metadata: {name: s, labels: {app: db}},
  stringData: { {{ range . }}{{ . }}: {{ randAlphaNum 32 | quote }}, {{ end }}user: admin}}
{{ end }}`

// savedKeys returns the keys that are saved in the fixture's namespace.
func (f *fixture) savedKeys() []template.SavedKey {
	var list corev1.SecretList
	f.must(f.admin.List(f.Context(), &list, client.InNamespace(f.ns), client.HasLabels{templatesv1.LabelSavedKey}))
	return template.SavedKeys(list.Items)
}

func (f *fixture) awaitSavedFields(want ...string) {
	f.Helper()
	wait.For(f, func() error {
		var fields []string
		for _, key := range f.savedKeys() {
			fields = append(fields, key.Field)
		}
		slices.Sort(fields)
		return wait.Equal("saved keys", fields, want)
	})
}

func TestRetiredKeys_LeaveAtOnceAndReturnForSevenDays(t *testing.T) {
	f, advance := newDataFixture(t)
	f.grant(f.ns, allVerbs, "secrets")
	stop := f.start()
	f.template("x", keyFields)
	render := func(fields ...string) {
		t.Helper()
		f.instance("x", literal(fields...))
		f.await("x", "Ready")
	}
	value := func() any { return f.field(secretKind, "s", "data", "password") }
	render("password")
	password := value()

	t.Log("a mistyped field")
	render("pasword")
	f.equal(value(), nil)
	saved := f.ref(secretKind, f.savedKeys()[0].Name)
	f.must(f.admin.Get(t.Context(), client.ObjectKeyFromObject(saved), saved))
	f.equal([]any{len(saved.GetLabels()), saved.Object["type"], saved.Object["data"]}, []any{1, templatesv1.LabelSavedKey, map[string]any{"zae-saved-value": password}})
	render("password")
	f.equal(value(), password)
	f.awaitSavedFields("pasword")
	f.awaitEvent("KeyRestored")

	t.Log("a pruned Secret")
	render()
	f.equal(f.owned(secretKind), "[]")
	advance(template.KeyReturnPeriod - time.Hour)
	render("password")
	f.equal(value(), password)

	t.Log("a later return gets a new key, and the event names the old one")
	render()
	advance(template.KeyReturnPeriod + time.Hour)
	render("password")
	f.equal(value() != password, true)
	f.equal(strings.Contains(f.awaitEvent("KeySuperseded"), "replaces the key password of Secret/"+f.ns+"/s (saved in Secret/"), true)
	f.awaitSavedFields("password", "pasword")

	t.Log("the teardown deletes them, without a permission to search all namespaces")
	stop()
	f.must(f.delete(instanceKind, "x"))
	f.start()
	f.awaitGone(instanceKind, "x")
	f.equal([]any{f.owned(secretKind), f.savedKeys()}, "[[] []]")
}

func TestRetiredKeys_ReturnToAnotherInstanceAsInherited(t *testing.T) {
	f := newFixture(t)
	f.grant(f.ns, allVerbs, "secrets")
	f.start()
	f.template("x", keyFields, "ignoreFields: [data]")
	f.instance("x", literal("password"))
	f.await("x", "Ready")
	password := f.field(secretKind, "s", "data", "password")
	f.instance("x", literal())
	f.awaitGone(secretKind, "s")

	f.template("other", keyFields)
	f.instance("other", literal("password"))
	f.equal(f.await("other", "Ready").Random[0].InheritedFrom, f.ns+"/x")
	f.equal(f.field(secretKind, "s", "data", "password"), password)
	f.awaitSavedFields()
}

func TestRetiredKeys_StayIfTheyCannotBeSaved(t *testing.T) {
	f := newFixture(t)
	f.grant(f.ns, allVerbs, "secrets")
	var refuse atomic.Bool
	f.intercept(func(r *http.Request, next http.RoundTripper) (*http.Response, error) {
		if refuse.Load() && r.Method == http.MethodPost && strings.HasSuffix(r.URL.Path, "/secrets") {
			return nil, errors.New("refused by the test")
		}
		return next.RoundTrip(r)
	})
	f.start()
	f.template("x", configMaps+"\n---\n"+keyFields)
	f.instance("x", literal("a", "b"))
	f.await("x", "Ready")
	data := f.field(secretKind, "s", "data")

	refuse.Store(true)
	for _, names := range [][]string{{"a"}, nil} {
		f.instance("x", literal(names...))
		f.equal(f.await("x", "Failed", "saves the obsolete key", "access remains in Secret/"+f.ns+"/s").AccessRemains, true)
		f.equal(f.field(secretKind, "s", "data"), data)
		f.equal(f.owned(configMapKind), names)
	}

	t.Log("a full quota is named")
	f.apply(`{apiVersion: v1, kind: ResourceQuota, metadata: {name: few}, spec: {hard: {secrets: "1"}}}`)
	f.fillSecretQuota("few", "1")
	refuse.Store(false)
	f.await("x", "Failed", "ResourceQuota few is full; raise that quota, or delete another Secret")
	f.must(f.delete(quotaKind, "few"))
	f.awaitGone(secretKind, "s")
	f.awaitSavedFields("a", "b")
}

func TestRetiredKeys_LiveCopiesWinAndAnEmptiedKeyIsNew(t *testing.T) {
	f := newFixture(t)
	f.grant(f.ns, allVerbs, "secrets")
	f.start()
	f.template("x", `{{ $key := randAlphaNum 24 }}{{ range .parameters.names }}
---
{apiVersion: v1, kind: Secret, metadata: {name: {{ . }} }, stringData: {key: {{ quote $key }} }}
{{ end }}`)
	value := func(name string) any { return f.field(secretKind, name, "data", "key") }
	f.instance("x", literal("a", "b"))
	f.await("x", "Ready")
	old := value("b")
	f.instance("x", literal("a"))
	f.awaitGone(secretKind, "b")
	const own = "bXkgb3duIGtleQ=="
	f.must(f.patch(secretKind, "a", "data: {key: "+own+"}"))
	f.instance("x", literal("a", "b"))
	f.await("x", "Ready")
	f.equal(value("b"), own)
	f.awaitSavedFields("key")

	f.instance("x", literal("a", "b"), "suspend: true")
	f.await("x", "Planned")
	f.must(f.patch(secretKind, "a", `data: {key: ""}`))
	f.must(f.delete(secretKind, "b"))
	f.instance("x", literal("a", "b"))
	f.await("x", "Ready")
	f.equal([]bool{value("b") == nil, value("b") == old, value("b") == own}, "[false false false]")
}

func TestRetiredKeys_SharedKeyIsSavedOnlyBesideOrphanedData(t *testing.T) {
	f, _ := newDataFixture(t)
	f.grant("", allVerbs, "secrets")
	stop := f.start()
	f.template("x", `{{ $key := randAlpha 24 }}{{ $orphan := "annotations: {templates.zaentrum.io/deletion-policy: Orphan}" }}
{{ range .parameters.names }}{{ $ns := print "$NS-" (trimSuffix "-pvc" .) }}
---
{apiVersion: v1, kind: Namespace, metadata: {name: {{ $ns }}, {{ if eq . "empty" }}{{ $orphan }}{{ end }} }}
---
{apiVersion: v1, kind: Secret, metadata: {name: s, namespace: {{ $ns }} }, stringData: {key: {{ $key }} }}
{{ if hasSuffix "-pvc" . }}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: db, namespace: {{ $ns }}, {{ $orphan }} }, `+pvcSpec+`}
{{ end }}{{ end }}`)
	f.instance("x", literal("home", "empty", "now-pvc", "earlier-pvc"))
	f.await("x", "Ready")
	key := f.field(secretKind, f.ns+"-home/s", "data", "key")

	f.instance("x", literal("home", "empty", "now-pvc", "earlier"))
	f.await("x", "Ready")
	f.awaitEvent("Orphaned")
	stop()

	const edit = `---
{apiVersion: templates.zaentrum.io/v1alpha1, kind: TemplateInstance, metadata: {name: x},
  spec: {templateRef: {name: x}, parameters: [{name: names, value: [home]}]}}`
	diff := strings.Join(strings.Fields(f.diff(f.adminKubeconfig(), "table", edit)), " ")
	for _, want := range []string{
		"within 7 days Secret/$NS-now/s: key to list",
		"until their Namespace is deleted Secret/$NS-earlier/s: key Copies",
		"without being saved Secret/$NS-empty/s: key, still in",
	} {
		if !strings.Contains(diff, strings.ReplaceAll(want, "$NS", f.ns)) {
			t.Errorf("the diff lacks %q: %s", want, diff)
		}
	}

	f.instance("x", literal("home"))
	f.start()
	f.awaitNoSecrets(f.ns + "-empty")
	for _, namespace := range []string{f.ns + "-now", f.ns + "-earlier"} {
		f.awaitGone(secretKind, namespace+"/s")
		var secrets corev1.SecretList
		f.must(f.admin.List(t.Context(), &secrets, client.InNamespace(namespace)))

		var values []string
		for _, secret := range secrets.Items {
			values = append(values, base64.StdEncoding.EncodeToString(secret.Data["zae-saved-value"]))
		}
		f.equal(values, []any{key})
	}
}

// Version 0.9.0 marked a Secret with a random key as data, and did not record its keys.
func TestRetiredKeys_OfASecretThatWasMarkedAsData(t *testing.T) {
	f, _ := newDataFixture(t)
	f.grant(f.ns, allVerbs, "secrets")
	stop := f.start()
	f.template("x", strings.Replace(dataKeys, `, annotations: {templates.zaentrum.io/data: "true"}`, " ", 1))
	f.instance("x", literal("obsolete", "rendered"))
	f.await("x", "Ready")
	stop()
	keys := map[string]any{}
	for _, u := range f.list(secretKind, client.HasLabels{templatesv1.LabelOwner}) {
		keys[u.GetName()] = f.field(secretKind, u.GetName(), "data", "key")
		annotations := u.GetAnnotations()
		delete(annotations, template.AnnotationKeys)
		annotations[templatesv1.AnnotationData] = "true"
		u.SetAnnotations(annotations)
		object.Normalize(manifest.Object{Tree: u.Object})
		object.Stamp(manifest.Object{Tree: u.Object})
		f.must(f.admin.Apply(t.Context(), client.ApplyConfigurationFromUnstructured(&u), client.FieldOwner(Name)))
	}
	f.instance("x", literal("rendered"))
	f.start()
	held := f.await("x", "needs approval", "the data in Secret/"+f.ns+"/obsolete").HeldPrune // it is now the last data
	f.equal(f.field(secretKind, "rendered", "metadata", "annotations", templatesv1.AnnotationData), nil)
	f.annotate(instanceKind, "x", templatesv1.AnnotationApprovePrune, held.Digest)
	f.awaitGone(secretKind, "obsolete")
	f.instance("x", literal())
	f.awaitGone(secretKind, "rendered")

	f.instance("x", literal("obsolete", "rendered"))
	for name, key := range keys {
		f.awaitField(key, secretKind, name, "data", "key")
	}
}

func TestKeys_ThatAreHandedOverKeepTheirNamespace(t *testing.T) {
	f, _ := newDataFixture(t)
	f.grant("", allVerbs, "secrets")
	f.start()
	f.template("child", `{{ if eq .instance.name "a" }}
{apiVersion: v1, kind: Namespace, metadata: {name: $NS-home}}
{{ end }}
---
{apiVersion: v1, kind: Secret, metadata: {name: s, namespace: $NS-home}, stringData: {key: {{ randAlpha 32 }} }}`)
	f.template("x", childPerName)
	f.instance("x", literal("a"))
	f.await("a", "Ready")
	key := f.field(secretKind, f.ns+"-home/s", "data", "key")

	f.instance("x", literal("b"))
	f.await("b", "Ready")
	f.awaitGone(instanceKind, "a")
	f.equal(f.alive(namespaceKind), "[home]")
	f.equal(f.field(secretKind, f.ns+"-home/s", "data", "key"), key)
}

func TestKeys_OutliveTheRootBesideItsData(t *testing.T) {
	f, _ := newDataFixture(t)
	f.grant("", allVerbs, "secrets")
	f.addNamespace("$NS-other", "")
	f.apply(`{apiVersion: v1, kind: Secret, stringData: {key: old},
  metadata: {name: adopted, annotations: {templates.zaentrum.io/adopt: $NS/adopted}}}`)
	stop := f.start()
	f.template("child", `{{ $name := .instance.name }}{{ if eq $name "volume" }}
{apiVersion: v1, kind: PersistentVolumeClaim,
  metadata: {name: db, annotations: {templates.zaentrum.io/deletion-policy: Orphan}}, `+pvcSpec+`}
{{ else }}{{ range list "$NS" "$NS-other" }}
---
{apiVersion: v1, kind: Secret, metadata: {name: {{ $name }}, namespace: {{ . }} }, stringData: {key: {{ randAlpha 32 }} }}
{{ end }}{{ end }}`)
	f.template("x", childPerName)
	children := []string{"adopted", "created", "volume", "offboarded"}
	f.instance("x", literal(children...))
	for _, name := range children {
		f.await(name, "Ready")
	}
	f.instance("x", literal(children[:3]...))
	f.awaitGone(instanceKind, "offboarded")
	f.must(f.patch(secretKind, "adopted", fmt.Sprintf(
		"metadata: {ownerReferences: [{apiVersion: v1, kind: Secret, name: sibling, uid: %s}]}",
		f.field(secretKind, f.ns+"-other/adopted", "metadata", "uid"))))

	stop()
	f.must(f.delete(instanceKind, "x"))
	f.start()
	f.awaitGone(instanceKind, "x")

	f.equal(f.field(secretKind, "adopted", "data", "key"), "b2xk")
	f.equal(f.field(secretKind, "adopted", "metadata", "ownerReferences"), nil)
	f.equal(f.savedKeys(), fmt.Sprintf("[key of Secret/%s/created key of Secret/%[1]s/offboarded]", f.ns))
	f.awaitNoSecrets(f.ns + "-other")
}

func TestKeys_ThatCannotBeSavedDoNotBlockTheDeletionOfTheRoot(t *testing.T) {
	f, _ := newDataFixture(t)
	f.grant(f.ns, allVerbs, "secrets")
	f.grant("", allVerbs, "resourcequotas")
	var refuse atomic.Bool // a fake of the quota's admission
	f.intercept(func(r *http.Request, next http.RoundTripper) (*http.Response, error) {
		if r.Method == http.MethodDelete && strings.Contains(r.URL.Path, "/resourcequotas/") {
			refuse.Store(false)
		}
		if refuse.Load() && r.Method == http.MethodPost && strings.HasSuffix(r.URL.Path, "/secrets") {
			return nil, errors.New("refused by the test")
		}
		return next.RoundTrip(r)
	})
	f.start()

	f.template("x", keyFields+`
---
{apiVersion: v1, kind: ResourceQuota, metadata: {name: q}, spec: {hard: {secrets: 1}}}
---
{apiVersion: v1, kind: PersistentVolumeClaim,
  metadata: {name: db, annotations: {templates.zaentrum.io/deletion-policy: Orphan}}, `+pvcSpec+`}`)
	f.instance("x", literal("password"))
	f.await("x", "Ready")
	data := f.field(secretKind, "s", "data")

	refuse.Store(true)
	f.must(f.delete(instanceKind, "x"))
	f.awaitGone(instanceKind, "x")
	f.equal(f.field(secretKind, "s", "data"), data)
	f.awaitEvent("Orphaned")
	f.equal(f.savedKeys(), "[]")

	t.Log("a new root adopts the Secret")
	f.instance("x", literal("password"))
	f.await("x", "Ready")
	f.equal(f.field(secretKind, "s", "data"), data)
}
