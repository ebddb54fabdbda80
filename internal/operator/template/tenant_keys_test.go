package template

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/template"
	"zaentrum.io/zae/internal/test/wait"
)

// deskTemplates render a child for each team. Each of its namespaces has a key of its own, and one that the team shares.
const deskTemplates = `
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata: {name: child}
spec:
  parameters: [{name: tenant}, {name: names}]
  gotemplate: |
    {{ $shared := randAlphaNum 32 }}{{ range .parameters.names }}
    ---
    apiVersion: v1
    kind: Secret
    metadata: {name: login, namespace: {{ . }} }
    stringData: {own: {{ randAlphaNum 32 | quote }}, shared: {{ quote $shared }} }
    {{ end }}
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata: {name: x}
spec:
  parameters: [{name: names}]
  gotemplate: |
    {{ $teams := dict }}{{ range .parameters.names }}{{ $team := get .labels "$NS/team" }}
    {{ $_ := set $teams $team (append (get $teams $team | default list) .name) }}{{ end }}
    {{ range $team, $namespaces := $teams }}
    ---
    apiVersion: templates.zaentrum.io/v1alpha1
    kind: TemplateInstance
    metadata: {name: desk-{{ $team }} }
    spec:
      templateRef: {name: child}
      parameters: [{name: tenant, value: {{ $team }} }, {name: names, value: {{ toJson $namespaces }} }]
    {{ end }}`

func newDeskFixture(t *testing.T, templates string) (f *fixture, advance func(time.Duration)) {
	f, advance = newDataFixture(t)
	f.grant("", allVerbs, "secrets")
	f.apply(templates)
	f.instance("x", selectNamespaces)
	return f, advance
}

func (f *fixture) addClaimIn(name string) {
	f.apply("{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: db, namespace: $NS-" + name + "}, " + pvcSpec + "}")
}

type deskKeys struct{ own, shared string }

// moveDesk labels a namespace, and returns its keys once the team has them.
func (f *fixture) moveDesk(name, team string) deskKeys {
	f.Helper()
	f.setTeam(name, team)
	if team == "" {
		f.awaitGone(secretKind, f.ns+"-"+name+"/login")
		return deskKeys{}
	}
	return f.awaitDesk(name+"/login", "desk-"+team)
}

func (f *fixture) awaitDesk(secret, instance string) (keys deskKeys) {
	f.Helper()
	wait.For(f, func() error {
		u := f.ref(secretKind, f.ns+"-"+secret)
		f.must(client.IgnoreNotFound(f.admin.Get(f.Context(), client.ObjectKeyFromObject(u), u)))
		data, _ := u.Object["data"].(map[string]any)
		keys = deskKeys{fmt.Sprint(data["own"]), fmt.Sprint(data["shared"])}
		return wait.Equal("the owner of "+secret, ownerKey(u), f.ns+"/"+instance)
	})
	return keys
}

// readableIn returns the values, in base64, of all Secrets in the namespace $NS-NAME.
func (f *fixture) readableIn(name string) (values []string) {
	var secrets corev1.SecretList
	f.must(f.admin.List(f.Context(), &secrets, client.InNamespace(f.ns+"-"+name)))
	for _, secret := range secrets.Items {
		for _, value := range secret.Data {
			values = append(values, base64.StdEncoding.EncodeToString(value))
		}
	}
	return values
}

func (f *fixture) canRead(name string, keys deskKeys) bool {
	return slices.ContainsFunc(f.readableIn(name), func(value string) bool { return value == keys.own || value == keys.shared })
}

func (f *fixture) awaitWithheld(want int) {
	f.Helper()
	wait.For(f, func() error {
		data, _ := f.field(secretKind, template.WithheldKeysSecret, "data").(map[string]any)
		return wait.Equal("withheld keys", len(data), want)
	})
}

// checkOutput fails the test unless the output of a command has all parts, however it is wrapped.
func (f *fixture) checkOutput(output string, parts ...string) {
	f.Helper()
	output = strings.Join(strings.Fields(output), " ")
	for _, part := range parts {
		if !strings.Contains(output, strings.ReplaceAll(part, "$NS", f.ns)) {
			f.Errorf("the output lacks %q: %s", part, output)
		}
	}
}

func TestTenantKeys_StayWithTheirTenant(t *testing.T) {
	f, _ := newDeskFixture(t, deskTemplates)
	f.start()
	one := f.moveDesk("one", "ann")
	two := f.moveDesk("two", "ann")

	t.Log("a live key and a saved one leave their namespace")
	bobs := f.moveDesk("one", "bob")
	f.equal(f.canRead("one", one), false)
	f.moveDesk("two", "")
	f.equal(f.canRead("two", two), true)
	cats := f.moveDesk("two", "cat")
	f.equal(f.canRead("two", two), false)
	f.awaitEvent("KeyWithheld")
	f.equal(f.await("desk-bob", "Ready").Random[0].InheritedFrom, "")

	t.Log("they return to their tenant")
	f.equal(f.moveDesk("one", "ann"), one)
	f.equal(f.moveDesk("two", "ann"), two)
	f.equal([]bool{f.canRead("one", bobs), f.canRead("two", cats)}, "[false false]")
	f.awaitWithheld(4)

	t.Log("the teardown deletes the others")
	f.must(f.delete(instanceKind, "x"))
	f.awaitGone(instanceKind, "x")
	f.awaitWithheld(0)
}

func TestTenantKeys_AreListedWithTheCommandThatDeletesThem(t *testing.T) {
	f, _ := newDeskFixture(t, deskTemplates)
	kubeconfig := f.adminKubeconfig()
	f.start()
	anns := f.moveDesk("one", "ann")
	bobs := f.moveDesk("two", "bob")
	f.moveDesk("one", "cat")
	f.moveDesk("two", "dan")
	f.awaitWithheld(4)

	output := f.runCLI("", "list", "--kubeconfig", kubeconfig)
	f.checkOutput(output, "Keys of $NS/desk-ann that are withheld", "Keys of $NS/desk-bob that are withheld", "Secret/$NS-one/")
	encoded := f.runCLI("", "list", "-o", "json", "--kubeconfig", kubeconfig)
	for _, key := range []string{anns.own, anns.shared} {
		f.equal(strings.Contains(output+encoded, key), false)
	}

	var list struct {
		Withheld []struct{ DeleteCommand string } `json:"withheldKeys"`
	}
	f.must(json.Unmarshal([]byte(encoded), &list))
	f.runSuggestion(list.Withheld[0].DeleteCommand)
	f.awaitWithheld(2)
	f.equal(f.moveDesk("one", "ann") == anns, false)
	f.equal(f.moveDesk("two", "bob"), bobs)
}

func TestTenantKeys_ThatAreSavedAfterTheNextTenantArrivesAreWithheld(t *testing.T) {
	f, _ := newDataFixture(t)
	f.grant("", allVerbs, "secrets")
	f.start()
	f.setTeam("one", "")
	f.apply(strings.Replace(deskTemplates, "name: login", "name: {{ $.parameters.tenant }}", 1))
	assign := func(team, namespaces string) { f.apply(deskInstance(team, team, namespaces)) }
	assign("ann", "$NS-one")
	keys := f.awaitDesk("one/ann", "ann")
	assign("bob", "$NS-one")
	f.await("bob", "Ready")
	f.equal(f.canRead("one", keys), true)

	assign("ann", "")
	f.awaitWithheld(2)
	wait.For(f, func() error { return wait.Equal("bob can read the keys", f.canRead("one", keys), false) })
	assign("ann", "$NS-one")
	f.equal(f.awaitDesk("one/ann", "ann"), keys)
}

func deskInstance(name, team, namespaces string) string {
	return fmt.Sprintf(`---
{apiVersion: templates.zaentrum.io/v1alpha1, kind: TemplateInstance, metadata: {name: %s},
  spec: {templateRef: {name: child}, parameters: [{name: tenant, value: %s}, {name: names, value: [%s]}]}}
`, name, team, namespaces)
}

func TestTenantKeys_PassWithAVolumeOrToTheSameTenant(t *testing.T) {
	f, _ := newDeskFixture(t, deskTemplates)
	f.start()
	one := f.moveDesk("one", "ann")
	two := f.moveDesk("two", "cat")
	f.addClaimIn("one")
	f.equal(f.moveDesk("one", "bob"), one)
	f.equal(f.await("desk-bob", "Ready").Random[0].InheritedFrom, f.ns+"/desk-ann")

	t.Log("renaming the children replaces no key, and inherits none")
	f.apply(strings.Replace(deskTemplates, "name: desk-", "name: team-", 1))
	f.equal([]deskKeys{f.awaitDesk("one/login", "team-bob"), f.awaitDesk("two/login", "team-cat")}, []deskKeys{one, two})
	f.awaitGone(instanceKind, "desk-cat")
	f.equal(f.await("team-cat", "Ready").Random[0].InheritedFrom, "")
	f.equal(f.await("team-bob", "Ready").Random[0].InheritedFrom, f.ns+"/desk-ann")

	t.Log("a key that comes back names the tenant that had it meanwhile")
	f.addClaimIn("two")
	for _, team := range []string{"dan", "cat"} {
		f.setTeam("two", team)
		f.equal(f.awaitDesk("two/login", "team-"+team), two)
	}
	f.equal(f.await("team-cat", "Ready").Random[0].InheritedFrom != "", true)
	f.awaitWithheld(0)
}

func TestTenantKeys_SplittingAParentReplacesNone(t *testing.T) {
	f, _ := newDeskFixture(t, deskTemplates)
	f.setTeam("one", "ann")
	f.template("x", `{{ range .parameters.names }}
---
{apiVersion: v1, kind: Secret, metadata: {name: login, namespace: {{ .name }} }, stringData: {own: {{ randAlpha 32 }}, shared: {{ randAlpha 32 }} }}
{{ end }}`)
	f.start()
	keys := f.awaitDesk("one/login", "x")
	f.apply(deskTemplates)
	f.equal(f.awaitDesk("one/login", "desk-ann"), keys)
}

func TestTenantKeys_DiffPredictsAChangeOfTenant(t *testing.T) {
	f, _ := newDataFixture(t)
	f.grant("", allVerbs, "secrets")
	f.start()
	f.setTeam("one", "")
	f.setTeam("two", "")
	f.addClaimIn("two")
	f.apply(deskTemplates + "\n" + deskInstance("ann", "ann", "$NS-one, $NS-two"))
	f.await("ann", "Ready")

	kubeconfig := f.adminKubeconfig()
	move := deskInstance("ann", "ann", "") + deskInstance("bob", "bob", "$NS-one, $NS-two")
	f.checkOutput(f.diff(kubeconfig, "table", move), "data.own", "only to that tenant Secret/$NS-one/login: own Secret/$NS-one/login: shared")
	f.equal(strings.Count(f.diff(kubeconfig, "json", move), `"withhold"`), 2)

	f.apply(deskInstance("bob", "bob", "$NS-one, $NS-two") + deskInstance("ann", "ann", ""))
	f.await("bob", "Ready")
	f.awaitWithheld(2)
	revert := deskInstance("ann", "ann", "$NS-one") + deskInstance("bob", "bob", "$NS-two")
	f.checkOutput(f.diff(kubeconfig, "table", revert), "Saved keys that return Secret/$NS-one/login:", "only to that tenant")
}

func TestTenantKeys_PassWithoutThePermissionToListVolumes(t *testing.T) {
	f, _ := newDeskFixture(t, deskTemplates)
	f.intercept(func(r *http.Request, next http.RoundTripper) (*http.Response, error) { // a fake of a role without it
		if !strings.HasSuffix(r.URL.Path, "/persistentvolumeclaims") {
			return next.RoundTrip(r)
		}
		const status = `{"apiVersion": "v1", "kind": "Status", "status": "Failure", "code": 403, "reason": "Forbidden", "message":
			"persistentvolumeclaims is forbidden: User \"u\" cannot list resource \"persistentvolumeclaims\" in API group \"\" in the namespace \"n\""}`
		header := http.Header{"Content-Type": {"application/json"}}
		return &http.Response{StatusCode: http.StatusForbidden, Header: header, Body: io.NopCloser(strings.NewReader(status)), Request: r}, nil
	})
	f.start()
	keys := f.moveDesk("one", "ann")
	f.equal(f.moveDesk("one", "bob"), keys)
	f.await("desk-bob", "Ready", "kept a former tenant's key", "list", "persistentvolumeclaims")
}

func TestTenantKeys_FullSecretDropsOnlyKeysThatCannotReturn(t *testing.T) {
	f, advance := newDeskFixture(t, deskTemplates)
	large := template.SavedKey{Instance: "other", WithheldFrom: "uid", Time: time.Now()}
	_, empty := large.EncodeWithheld()
	large.Value = strings.Repeat("a", (corev1.MaxSecretSize-len(empty)-100)/4*3)
	name, value := large.EncodeWithheld()
	f.must(f.patch(secretKind, template.WithheldKeysSecret, fmt.Sprintf("data: {%q: %s}", name, base64.StdEncoding.EncodeToString(value))))
	f.start()
	keys := f.moveDesk("one", "ann")

	f.setTeam("one", "bob")
	f.await("desk-bob", "Failed", "Secret zae-templates-keys is full")
	f.equal(f.awaitDesk("one/login", "desk-ann"), keys)
	advance(template.KeyReturnPeriod + time.Hour)
	f.equal(f.moveDesk("one", "bob") != keys, true)
	f.awaitWithheld(2)
}

func TestSharedKey_ReturnsToTheNamespaceThatLeftFirst(t *testing.T) {
	f, _ := newDeskFixture(t, deskTemplates)
	stop := f.start()
	one := f.moveDesk("one", "ann")
	two := f.moveDesk("two", "ann")
	f.await("desk-ann", "Ready", "2 objects")
	f.addClaimIn("one")
	f.addClaimIn("two")
	f.moveDesk("one", "")
	f.equal(f.readableIn("one"), []string{one.own})
	f.moveDesk("two", "")
	f.awaitGone(instanceKind, "desk-ann")
	wait.For(f, func() error {
		checkpoint := fmt.Sprint(f.field(instanceKind, "x", "metadata", "annotations"))
		return wait.Equal("the checkpoint lists the namespace", strings.Contains(checkpoint, f.ns+"-two"), true)
	})
	stop()
	f.start()

	t.Log("a newer key that another tenant has planted does not count")
	f.setTeam("other", "")
	planted := template.SavedKey{Field: "shared", Value: "chosen", Instance: f.ns + "/desk-ann", Time: time.Now(), Shared: true}
	planted.Secret.Namespace, planted.Secret.Name = f.ns+"-other", "login"
	f.must(f.admin.Create(t.Context(), planted.Sealed("guessed").Encode(f.ns+"/x")))

	third := f.moveDesk("three", "ann")
	f.equal([]bool{third.shared == two.shared, third.own == two.own}, "[true false]")
	f.equal(f.moveDesk("one", "ann"), one)
	f.moveDesk("three", "")

	t.Log("once it is replaced, it does not return again")
	f.await("desk-ann", "Ready", "1 object")
	f.must(f.delete(secretKind, f.ns+"-one/login"))
	f.equal(f.awaitDesk("one/login", "desk-ann").shared != one.shared, true)
}

func TestFixedValue_IsReplacedUnlessDataMayNeedIt(t *testing.T) {
	f, _ := newDataFixture(t)
	f.grant("", allVerbs, "secrets")
	stop := f.start()
	names := []string{"plain", "volume", "adopted", "immutable"}
	for _, name := range names {
		f.setTeam(name, "")
	}
	f.addClaimIn("volume")
	f.apply("{apiVersion: v1, kind: Secret, metadata: {name: s, namespace: $NS-adopted, annotations: {templates.zaentrum.io/adopt: $NS/x}}}")
	manifests := func(own, shared string) string {
		return fmt.Sprintf(`---
{apiVersion: templates.zaentrum.io/v1alpha1, kind: Template, metadata: {name: x}, spec: {parameters: [{name: names}], gotemplate: %q}}`,
			`{{ $shared := `+shared+` }}{{ range .parameters.names }}
---
{apiVersion: v1, kind: Secret, metadata: {name: s, namespace: $NS-{{ . }} }, immutable: {{ eq . "immutable" }},
  stringData: {own: {{ `+own+` }}, shared: {{ $shared }} }}
{{ end }}`)
	}
	f.apply(manifests(`"changeme"`, `"changeme"`))
	f.instance("x", literal(names...))
	f.await("x", "Ready")
	fixed := f.awaitDesk("plain/s", "x")

	kubeconfig := f.adminKubeconfig()
	edit := manifests("randAlpha 32", "randAlpha 32")
	diff := f.diff(kubeconfig, "table", edit)
	f.checkOutput(diff, "data.own", "replaced by random keys Secret/$NS-plain/s: own Random keys that still have their fixed value")
	f.apply(edit)
	f.awaitEvent("FixedValueReplaced")
	wait.For(f, func() error {
		return wait.Equal("the fixed value stays", f.awaitDesk("plain/s", "x").own == fixed.own, false)
	})
	f.equal(f.awaitDesk("plain/s", "x").shared, fixed.shared)
	for _, name := range names[1:] {
		f.equal(f.awaitDesk(name+"/s", "x"), fixed)
	}

	t.Log("the status names the others, also after a restart, until they are emptied")
	stop()
	f.wipeStatus("x")
	f.start()
	awaitFixed := func(want string) {
		wait.For(f, func() error {
			var fields [][]string
			for _, secret := range f.await("x", "Ready").Random {
				fields = append(fields, secret.Fixed)
			}
			return wait.Equal("the fixed keys", fields, want)
		})
	}
	awaitFixed("[[own shared] [own shared] [shared] [own shared]]")
	f.checkOutput(f.runCLI("", "status", "x", "--all", "--kubeconfig", kubeconfig), "may need it", "Secret/$NS-volume/s: own, shared",
		"another value has replaced Secret/$NS-plain/zae-saved-s-")
	f.must(f.patch(secretKind, f.ns+"-volume/s", `data: {own: ""}`))
	awaitFixed("[[own shared] [own shared] [shared] [shared]]")
	f.equal(f.awaitDesk("volume/s", "x").own != fixed.own, true)
}

func TestComposedKey_FollowsItsHost(t *testing.T) {
	f, _ := newDataFixture(t)
	f.grant(f.ns, allVerbs, "secrets")
	f.start()
	f.template("x", `{{ $p := randAlphaNum 24 }}
{apiVersion: v1, kind: Secret, metadata: {name: db}, stringData: {password: {{ quote $p }}, url: 'app:{{ $p }}@{{ first .parameters.names }}'}}`)
	f.instance("x", literal("old-db"))
	f.await("x", "Ready")
	encoded := f.field(secretKind, "db", "data", "password")
	password, err := base64.StdEncoding.DecodeString(encoded.(string))
	f.must(err)

	const edit = `---
{apiVersion: templates.zaentrum.io/v1alpha1, kind: TemplateInstance, metadata: {name: x},
  spec: {templateRef: {name: x}, parameters: [{name: names, value: [new-db]}]}}`
	diff := f.diff(f.adminKubeconfig(), "table", edit)
	f.checkOutput(diff, "data.url")
	f.equal([]bool{strings.Contains(diff, "data.password"), strings.Contains(diff, string(password))}, "[false false]")

	f.apply(edit)
	f.awaitField(base64.StdEncoding.EncodeToString(fmt.Appendf(nil, "app:%s@new-db", password)), secretKind, "db", "data", "url")
	f.equal(f.field(secretKind, "db", "data", "password"), encoded)
	f.await("x", "Ready")
	f.equal(f.savedKeys(), "[]")

	t.Log("emptying only the password replaces it in both fields")
	f.must(f.patch(secretKind, "db", `data: {password: ""}`))
	wait.For(f, func() error {
		var secret corev1.Secret
		f.must(f.admin.Get(t.Context(), client.ObjectKey{Namespace: f.ns, Name: "db"}, &secret))
		f.equal(string(secret.Data["password"]) == string(password), false)
		return wait.Equal("the URL", string(secret.Data["url"]), "app:"+string(secret.Data["password"])+"@new-db")
	})
}
