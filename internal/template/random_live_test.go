package template

import (
	"fmt"
	"maps"
	"strings"
	"testing"
	"time"

	"golang.org/x/crypto/bcrypt"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/render/random"
)

// keyCluster applies each render as a newly started controller does.
type keyCluster struct {
	*testing.T
	renderer Renderer
	live     map[manifest.ID]manifest.Object
	status   []templatesv1.RandomFields
}

// apply returns the key "v" of each object, by name.
func (c *keyCluster) apply(template, parameter string) map[string]string {
	c.Helper()
	s, resources := load(c.T, template+instanceOf("t", "i", "value: '"+parameter+"'"))
	results, err := c.renderer.RenderTree(c.Context(), s, resources, false)
	check(c, err)
	result := results[0]
	check(c, result.Err)
	plan, err := result.Random.PlanKeys(KeyInventory{Instance: result.Instance, Live: c.live})
	check(c, err)
	keys := result.Random.Resolve("home/i", plan.Secrets)
	c.status = keys.List()
	applied := map[manifest.ID]manifest.Object{}
	data := map[string]string{}
	for id, tree := range StoredByID(result.Objects) {
		applied[id] = manifest.Object{Tree: tree}
		keys.Apply(applied[id])
		if live := plan.Preserved(c.live[id]).Tree; live != nil {
			keys.KeepWithheld(tree, live)
			result.Random.Preserve(tree, live)
			tree["metadata"] = live["metadata"]
		}
		data[id.Name], _ = object.Map(tree["data"])["v"].(string)
		if object.IsSecret(tree) {
			data[id.Name] = decodedKey(tree, "v")
		}
	}
	c.live = applied
	return data
}

func secretWith(name, value string) string {
	return "\n---\n{apiVersion: v1, kind: Secret, metadata: {name: " + name + " }, stringData: {v: \"" + value + "\"}}\n"
}

func configMapWith(name, value string) string {
	return strings.NewReplacer("Secret", "ConfigMap", "stringData", "data").Replace(secretWith(name, value))
}

func verifies(hash, password string) bool {
	return bcrypt.CompareHashAndPassword([]byte(hash), []byte(password)) == nil
}

func expectAll(t *testing.T, data any, conditions map[string]bool) {
	t.Helper()
	for name, holds := range conditions {
		if !holds {
			t.Errorf("want that %s, got %q", name, data)
		}
	}
}

// addonApplier keeps a chart's keys as the addon operator does.
func addonApplier(t *testing.T, dir fakeChartDir) func(string) map[string]string {
	archive, err := chart.ReadLocal(string(dir))
	check(t, err)
	loaded, err := chart.Load(archive)
	check(t, err)
	state := random.State{Record: random.Record{}}
	return func(p string) map[string]string {
		input := render.Input{Chart: loaded, Name: "i", Values: map[string]any{"p": p}}
		keeper := &random.Keeper{Input: input, State: state, Now: time.Now(), ChartDigest: archive.Digest, ValuesDigest: p, OnTrace: func() {}}
		objects, outcome, errs := keeper.Render(t.Context())
		if len(errs) > 0 {
			t.Fatal(errs)
		}
		maps.Copy(state.Record, outcome.Record)
		state.Live = random.Fields(objects)
		data := map[string]string{}
		for field, value := range state.Live {
			data[field.Name] = value
		}
		return data
	}
}

func TestRandomKeys_SameInAddonsAndTemplates(t *testing.T) {
	t.Parallel()
	text := "{{ $key := randAlphaNum 24 }}" + secretWith("plain", "{{ randAlphaNum 24 }}") + secretWith("server", "{{ $key }}") +
		secretWith("{{ $p }}", "{{ $key }}") + secretWith("auth", "{{ htpasswd `user` $p }}")
	dir := chartWith(t, "{{ $p := .Values.p }}"+text)
	renderer := newRenderer(t, Limits{})
	renderer.Charts = dir
	templateApplier := func(template string) func(string) map[string]string {
		c := &keyCluster{T: t, renderer: renderer}
		return func(p string) map[string]string { return c.apply(template, p) }
	}
	for system, apply := range map[string]func(string) map[string]string{
		"addon":          addonApplier(t, dir),
		"Go template":    templateApplier(goTemplate("t", "{{ $p := .parameters.p }}"+text)),
		"chart template": templateApplier(helmTemplate("p: {{ .parameters.p }}")),
	} {
		before := apply("old")
		after := apply("new")
		expectAll(t, []any{system, before, after}, map[string]bool{
			"a plain key stays":            after["plain"] == before["plain"],
			"independent keys differ":      after["plain"] != after["server"],
			"a shared key stays":           after["server"] == before["server"],
			"a new copy has the live key":  after["new"] == before["server"],
			"a hash follows its parameter": verifies(strings.TrimPrefix(after["auth"], "user:"), "new"),
			"a restart changes nothing":    maps.Equal(apply("new"), after),
		})
	}
}

func TestRandomKeys_NewCopies(t *testing.T) {
	t.Parallel()
	const variables = "{{ $key := randAlphaNum 24 }}{{ $user := randAlpha 8 }}{{ $short := randAlpha 6 }}"
	renderer := newRenderer(t, Limits{})
	for name, test := range map[string]struct {
		existing, added string
		agree           func(existing, added string) bool
	}{
		"a short key":         {"{{ $short }}", "{{ $short }}", strings.Contains},
		"into a URL":          {"{{ $key }}", "db://u:{{ $key }}@host", func(key, url string) bool { return url == "db://u:"+key+"@host" }},
		"from a changed URL":  {"db://{{ $user }}:{{ $key }}@{{ .parameters.p }}", "{{ $key }}", strings.Contains},
		"encoded":             {"{{ $key }}", "{{ b64enc $key }}", func(key, encoded string) bool { return encoded == base64Of(key) }},
		"an independent call": {"{{ $key }}", "{{ randAlphaNum 24 }}", func(a, b string) bool { return a != b }},
	} {
		c := &keyCluster{T: t, renderer: renderer}
		text := variables + secretWith("b", test.existing)
		before := c.apply(goTemplate("t", text), "old")
		after := c.apply(goTemplate("t", text+secretWith("a", test.added)), "new")
		if after["b"] != before["b"] || after["a"] == "" || !test.agree(after["b"], after["a"]) {
			t.Errorf("%s: got %q after %q", name, after, before)
		}
	}
}

func TestRandomKeys_ComposedOnesFollowTheirParameters(t *testing.T) {
	t.Parallel()
	c := &keyCluster{T: t, renderer: newRenderer(t, Limits{})}
	const url = "{{ $url }}"
	template := goTemplate("t", "{{ $key := randAlphaNum 24 }}{{ $url := printf `db://u:%s@%s` $key .parameters.p }}"+
		secretWith("key", "{{ $key }}")+secretWith("url", url)+secretWith("encoded", "url={{ b64enc $url }}")+
		secretWith("edited", url+"/app")+secretWith("salted", url+"?salt={{ randAlphaNum 24 }}")+configMapWith("config", url)+
		strings.Replace(secretWith("immutable", url+"/other"), "stringData", "immutable: true, stringData", 1))
	before := c.apply(template, "old")
	const own = "db://u:another-password@old/app"
	object.Map(c.live[secretID("home", "edited").Unversioned()].Tree["data"])["v"] = base64Of(own)

	after := c.apply(template, "new")
	want := "db://u:" + before["key"] + "@new"
	expectAll(t, after, map[string]bool{
		"the key stays":                        after["key"] == before["key"],
		"the URL has the key and the new host": after["url"] == want,
		"its copies follow":                    after["encoded"] == "url="+base64Of(want) && after["config"] == want,
		"a field without the live key stays":   after["edited"] == own,
		"one with its own random part stays":   after["salted"] == before["salted"],
		"one that cannot be changed stays":     after["immutable"] == before["immutable"],
		"another restart changes nothing":      maps.Equal(c.apply(template, "new"), after),
	})
}

func TestRandomKeys_HashesOfAKeptKey(t *testing.T) {
	t.Parallel()
	c := &keyCluster{T: t, renderer: newRenderer(t, Limits{})}
	template := goTemplate("t", "{{ $key := uuidv4 }}"+secretWith("key", "{{ $key }}")+configMapWith("config", "{{ bcrypt $key }}")+
		secretWith("auth", "{{ range splitList `,` .parameters.p }}{{ htpasswd . $key }}\\n{{ end }}"))
	before := c.apply(template, "contractor,staff")
	after := c.apply(template, "staff")
	_, staff, _ := strings.Cut(before["auth"], "\n")
	expectAll(t, after, map[string]bool{
		"only the removed user's line changes": after["auth"] == staff,
		"a hash outside a Secret matches":      verifies(after["config"], before["key"]),
	})
}

func TestRandomKeys_InheritedKeyStaysInItsNamespace(t *testing.T) {
	t.Parallel()
	c := &keyCluster{T: t, renderer: newRenderer(t, Limits{})}
	const key = "{{ $key }}"
	text := "{{ $key := uuidv4 }}" + secretWith("moved, namespace: a", key) + configMapWith("beside, namespace: a", key)
	inherited := c.apply(goTemplate("t", text), "")["moved"]
	for _, o := range c.live {
		o.Unstructured().SetAnnotations(map[string]string{templatesv1.AnnotationInherited: "home/other"})
	}

	text += configMapWith("elsewhere", key)
	data := c.apply(goTemplate("t", text), "")
	expectAll(t, data, map[string]bool{
		"another namespace does not get the key": data["elsewhere"] != inherited,
		"a restart changes nothing":              maps.Equal(c.apply(goTemplate("t", text), ""), data),
	})

	text += secretWith("own", key) + secretWith("sibling, namespace: a", key)
	c.apply(goTemplate("t", text), "")
	data = c.apply(goTemplate("t", text), "")
	expectAll(t, data, map[string]bool{
		"the key and its copy stay":      data["moved"] == inherited && data["beside"] == inherited,
		"new Secrets share another key":  data["own"] != inherited && data["own"] == data["sibling"],
		"another namespace has that key": data["elsewhere"] == data["own"],
	})
	expect(t, fmt.Sprint(c.status), "{Secret a moved [v] false [] 1 [{v Secret/")
}

func TestRandomKeys_NewCertificateKeepsItsOwnCA(t *testing.T) {
	t.Parallel()
	c := &keyCluster{T: t, renderer: newRenderer(t, Limits{})}
	const ca = "{{ $ca := genCAWithKey `ca` 1 (genPrivateKey `ecdsa`) }}"
	secret := func(name, more string) string {
		return "\n---\n{apiVersion: v1, kind: Secret, metadata: {name: " + name + "}, stringData: {v: {{ quote $ca.Cert }}, " + more + " }}"
	}
	c.apply(goTemplate("t", ca+secret("a", "")), "")
	const issued = "cert: {{ (genSignedCertWithKey `c` nil nil 1 $ca (genPrivateKey `ecdsa`)).Cert | quote }}"
	data := c.apply(goTemplate("t", ca+secret("a", "")+secret("b", "")+secret("c", issued)), "")
	expectAll(t, data, map[string]bool{
		"a CA alone is copied":                 data["b"] == data["a"],
		"a new certificate has its own issuer": data["c"] != data["a"],
	})
}
