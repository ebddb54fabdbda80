package backup

import (
	"context"
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
)

func secretSource(addon, suffix, path string) v1alpha1.ValuesSource {
	return v1alpha1.ValuesSource{Kind: v1alpha1.ValuesFromSecret, Name: v1alpha1.ValuesSecretPrefix(addon) + suffix, TargetPath: path}
}

// putSecret creates or replaces a values Secret of an addon.
func (c *fakeCluster) putSecret(addon, name, key, value string) {
	c.Helper()
	s := &corev1.Secret{ObjectMeta: named(name, v1alpha1.LabelAddon, addon)}
	if c.get(name, &corev1.Secret{}) {
		c.must(c.api.Delete(c.Context(), s))
	}
	s.Data = map[string][]byte{key: []byte(value)}
	c.create(s)
}

func (c *fakeCluster) editAddon(name string, edit func(*v1alpha1.ZaentrumAddon)) {
	c.Helper()
	a := c.addon(name)
	edit(a)
	c.must(c.api.Update(c.Context(), a))
	c.settle()
}

// setInputs gives notes the secret input apiKey, from the Secret with that suffix, and plain values.
func (c *fakeCluster) setInputs(suffix, apiKey, plain string) {
	c.Helper()
	source := secretSource("notes", suffix, "apiKey")
	c.putSecret("notes", source.Name, source.Key(), apiKey)
	c.editAddon("notes", func(a *v1alpha1.ZaentrumAddon) {
		a.Spec.ValuesFrom = []v1alpha1.ValuesSource{source}
		a.Spec.Values = &runtime.RawExtension{Raw: []byte(plain)}
	})
}

// inputs returns the apiKey and the plain values of notes.
func (c *fakeCluster) inputs() string {
	spec := c.addon("notes").Spec
	source := spec.ValuesFrom[0]
	return c.secretValue(source.Name, source.Key()) + " " + string(spec.Values.Raw)
}

func TestRestore_RotatedSecretNeedsAChoice(t *testing.T) {
	for name, suffix := range map[string]string{"in a new Secret": "new", "in the same Secret": "old"} {
		t.Run(name, func(t *testing.T) {
			c := newCluster(t)
			generated := v1alpha1.GeneratedSecretName("notes")
			c.putSecret("notes", generated, "key", "saved")
			c.setInputs("old", "leaked", `{"tag":1}`)
			id := c.backUp()
			c.putSecret("notes", generated, "key", "later")
			c.setInputs(suffix, "fresh", `{"tag":2}`)

			refused := c.restore(taskSpec{}, v1alpha1.BackupSecretsDiffer)
			c.equal("the plan", fmt.Sprint(refused.Plan.Values, refused.Plan.Secrets, refused.Plan.Alerts),
				"[tag] [apiKey] [{Earlier secret restores the secret apiKey from the backup}]")
			c.equal("stopped", refused.StoppedAt != nil, false)
			c.equal("after the refusal", c.inputs(), `fresh {"tag":2}`)

			kept := c.restore(taskSpec{KeepSecrets: new(true)}, "")
			c.equal("the alerts", kept.Plan.Alerts, "[]")
			c.equal("with the current secrets", c.inputs(), `fresh {"tag":1}`)
			c.equal("the generated value", c.secretValue(generated, "key"), "saved")

			replaced := c.restore(taskSpec{Backup: id, KeepSecrets: new(false)}, "")
			c.equal("with the backup's secrets", c.inputs(), `leaked {"tag":1}`)
			c.restore(taskSpec{Backup: replaced.Backup.ID, KeepSecrets: new(false)}, "")
			c.equal("after undoing that", c.inputs(), `fresh {"tag":1}`)
		})
	}
}

func TestRestore_NeedsNoChoiceOfSecrets(t *testing.T) {
	for name, change := range map[string]func(*fakeCluster){
		"the same value in another Secret": func(c *fakeCluster) { c.setInputs("new", "saved", `{"tag":2}`) },
		"a lost Secret": func(c *fakeCluster) {
			c.must(c.api.Delete(c.Context(), &corev1.Secret{ObjectMeta: named(secretSource("notes", "old", "").Name)}))
		},
		"a removed addon": func(c *fakeCluster) {
			c.setInputs("old", "other", `{}`)
			c.must(c.api.Delete(c.Context(), c.addon("notes")))
		},
	} {
		t.Run(name, func(t *testing.T) {
			c := newCluster(t)
			c.setInputs("old", "saved", `{"tag":1}`)
			c.backUp()
			change(c)
			c.equal("the secrets in the plan", c.restore(taskSpec{}, "").Plan.Secrets, "[]")
			c.equal("the inputs", c.inputs(), `saved {"tag":1}`)
		})
	}
}

func TestRestore_SecretRotatedAfterThePlan(t *testing.T) {
	c := newCluster(t)
	c.setInputs("old", "leaked", `{"tag":1}`)
	c.backUp()

	planned := c.await(c.start(taskSpec{Action: v1alpha1.ActionRestore, Addon: "notes"}), v1alpha1.BackupPlanned)
	c.setInputs("old", "fresh", `{"tag":2}`)
	planned.Spec.Confirmed = true
	c.must(c.api.Update(c.Context(), planned))
	c.finish(planned, v1alpha1.BackupSecretsDiffer)

	c.setInputs("old", "leaked", `{"tag":2}`)
	running := c.await(c.start(taskSpec{Action: v1alpha1.ActionRestore, Addon: "notes", Confirmed: true}), v1alpha1.BackupStaging)
	c.setInputs("old", "fresh", `{"tag":2}`)
	c.contains(c.finish(running, "").Warnings, "keep their new values: apiKey")
	c.equal("the inputs", c.inputs(), `fresh {"tag":1}`)
}

func TestValuesComparer_KindsOfSecrets(t *testing.T) {
	const schema = `{"properties": {"apiKey": {"type": "string", "writeOnly": true}}}`
	binding := servicesv1.Binding{Path: "apiKey", Service: database, Key: "uri"}.ValuesSource("notes")
	input := secretSource("notes", "input", "apiKey")
	document := secretSource("notes", "document", "")

	// A side has plain values, and at most one entry in valuesFrom.
	type side struct {
		plain   string
		source  v1alpha1.ValuesSource
		content string
	}
	build := func(s side) *record {
		rec := &record{}
		rec.Addon.ObjectMeta = named("notes")
		rec.Addon.Spec.Values = &runtime.RawExtension{Raw: []byte("{" + s.plain + "}")}
		if s.source.Name != "" {
			rec.Addon.Spec.ValuesFrom = []v1alpha1.ValuesSource{s.source}
		}
		if s.content != "" {
			data := map[string][]byte{s.source.Key(): []byte(s.content)}
			rec.Secrets = []corev1.Secret{{ObjectMeta: named(s.source.Name, v1alpha1.LabelAddon, "notes"), Data: data}}
		}
		return rec
	}

	for name, tc := range map[string]struct {
		saved, current side
		secrets, kept  string
	}{
		"moved into a document": {side{"", input, "a"}, side{"", document, "apiKey: a"}, "", "map[apiKey:a] map[]"},
		"changed in a document": {
			side{"", document, "users: {c4n4ry: a}"}, side{"", document, "users: {c4n4ry: b}"},
			"values in Secret/" + document.Name, "map[users:map[c4n4ry:b]] map[]",
		},
		"cleared since":           {side{"", input, "a"}, side{}, "apiKey", "map[] map[]"},
		"set since":               {side{}, side{"", input, "b"}, "apiKey", "map[apiKey:b] map[]"},
		"changed in spec.values":  {side{plain: `"apiKey":"a","n":1`}, side{plain: `"apiKey":"b","n":2`}, "apiKey", "map[apiKey:b] map[n:1]"},
		"moved from spec.values":  {side{plain: `"apiKey":"a"`}, side{"", input, "b"}, "apiKey", "map[apiKey:b] map[]"},
		"replaced by a binding":   {side{"", input, "a"}, side{source: binding}, "apiKey", "map[] map[apiKey:postgres/ledger:uri]"},
		"a binding in the backup": {side{source: binding}, side{"", input, "b"}, "", "map[] map[apiKey:postgres/ledger:uri]"},
	} {
		t.Run(name, func(t *testing.T) {
			c := newCluster(t)
			current := build(tc.current)
			for i := range current.Secrets {
				c.create(&current.Secrets[i])
			}
			r := c.controller.newRun(&task{ObjectMeta: named("restore"), Spec: taskSpec{Action: v1alpha1.ActionRestore, Addon: "notes", KeepSecrets: new(true)}})
			r.addon = c.addon("notes")
			r.addon.Spec = current.Addon.Spec
			r.addon.Status.Plan = &v1alpha1.Plan{ValuesSchema: schema}

			p := &v1alpha1.RestorePlan{}
			written, err := r.planner.values.plan(t.Context(), build(tc.saved), p)
			c.must(err)
			c.equal("the secrets that differ", strings.Join(p.Secrets, ","), tc.secrets)
			c.equal("the secret and the other values", fmt.Sprint(written.splitValues([][]string{{"apiKey"}})), tc.kept)
		})
	}
}

func TestRestorePlan_AlertsOfADowngrade(t *testing.T) {
	c := newCluster(t)
	c.backUp()
	c.editStatus = func(s *v1alpha1.ZaentrumAddonStatus) { s.History[0].ChartVersion = "1.1.0" }
	c.controller.addons.Plan = func(context.Context, *v1alpha1.ZaentrumAddon, v1alpha1.ZaentrumAddonSpec, []client.Object) (SpecPlan, error) {
		return SpecPlan{Downgrade: "an older application"}, nil
	}
	c.settle()
	planned := c.await(c.start(taskSpec{Action: v1alpha1.ActionRestore, Addon: "notes"}), v1alpha1.BackupPlanned)
	c.equal("the alerts", planned.Status.Plan.Alerts, "[{Downgrade the chart is downgraded from 1.1.0 to 1.0.0} {Downgrade an older application}]")
}
