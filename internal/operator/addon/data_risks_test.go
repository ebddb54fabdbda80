package addon_test

import (
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/test/wait"
)

const keysTemplate = `apiVersion: v1
kind: Secret
metadata: {name: db}
stringData:
  KEY: {{ quote .Values.key }}
  start.sh: exec app --workers {{ .Values.workers | default 2 }} --secret-key {{ randAlphaNum 24 }}
  {{- if .Values.token }}
  TOKEN: {{ tpl "{{ randAlphaNum 32 }}" . | quote }}
  {{- end }}
`

// waitDataRisks waits until the addon has had exactly n warnings about its data, and returns the last.
func (h *fixture) waitDataRisks(addon string, n int) string {
	h.Helper()
	wait.For(h, func() error { return wait.Equal("DataAtRisk events", len(h.eventsOf(addon, "DataAtRisk")), n) })
	last := h.eventsOf(addon, "DataAtRisk")[n-1]
	if last.Type != corev1.EventTypeWarning || last.Series != nil {
		h.Errorf("got %+v, want a single warning", last)
	}
	return last.Note
}

func TestDataAtRisk_EachEffectIsReportedOnce(t *testing.T) {
	t.Parallel()
	changes := map[string]struct{ value, want string }{
		v1alpha1.DetailDataDeleted:          {`"claim":"new"`, "PersistentVolumeClaim/db-old is deleted"},
		v1alpha1.DetailKeyNotKept:           {`"token":true`, "Secret/db TOKEN cannot be kept"},
		v1alpha1.DetailKeyReplaced:          {`"workers":4`, "replaces a key in Secret/db start.sh"},
		v1alpha1.DifferenceMountChanged:     {`"mount":"/moved"`, "/moved"},
		v1alpha1.DifferenceGeneratedDropped: {`"key":"my-own-key"`, "key: "},
	}
	const mount = `volumeMounts: [{name: data, mountPath: {{ .Values.mount | default "/data" }}}], envFrom:`
	template := strings.Replace(statefulTemplate, "envFrom:", mount, 1) + "---\n" + keysTemplate
	schema := strings.Replace(generatedKeySchema, `"writeOnly":true,`, "", 1)
	h := newFixture(t)
	h.pushChartWithSchema("db", "1.0.0", schema, template)
	h.pushChartWithSchema("db", "1.1.0", schema, strings.Replace(template, "mountPath:", "subPath: sub, mountPath:", 1))
	h.create(h.addon("db", "db", "1.0.0"), v1alpha1.PhaseInstalling)
	h.annotateKeepData("false")

	var reported int
	wantEvent := func(want string) {
		t.Helper()
		h.waitPhase("db", v1alpha1.PhaseInstalling)
		h.stop()
		h.start()
		h.waitReconciled("db")
		h.rollout("db", 1, 1)
		h.waitPhase("db", v1alpha1.PhaseReady)
		h.waitReconciled("db")
		reported++
		if logged := h.lines("data at risk"); len(logged) != reported {
			t.Fatalf("%d changes were reported as %v", reported, logged)
		}
		note := h.waitDataRisks("db", reported)
		if !strings.Contains(note, want) || !strings.Contains(note, "a rollback restores") {
			t.Errorf("got the event %q, want it to name %q and the rollback", note, want)
		}
	}
	values := `"harmless":true`
	h.setDBValues("{" + values + "}")
	h.waitPhase("db", v1alpha1.PhaseInstalling)
	for _, id := range plan.DataEffectIDs() {
		if id == v1alpha1.DetailDatastoreReplaced { // TestDataAtRisk_ReplacedDatastore has the bindings that it needs
			continue
		}
		change, listed := changes[id]
		if !listed {
			t.Fatalf("add a change with the effect %s, and make sure that findDataRisks finds it", id)
		}
		values += "," + change.value
		h.setDBValues("{" + values + "}")
		wantEvent(change.want)
	}
	h.change("db", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Chart.Version = "1.1.0" })
	wantEvent("sub")
}

func TestDataAtRisk_ReplacedDatastore(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	a := h.boundExample()
	a.Spec.Suspend = false
	other := servicesv1.Ref{Kind: servicesv1.Bindings(a)[0].Service.Kind, Name: "copy"}.BindingSecretName("example")
	for _, name := range []string{a.Spec.ValuesFrom[0].Name, other} {
		h.secret(name, "example", map[string]string{"uri": canary})
	}
	h.create(a, v1alpha1.PhaseInstalling)
	h.change("example", func(live *v1alpha1.ZaentrumAddon) { live.Spec.ValuesFrom[0].Name = other })
	const want = "database.url switches from postgres/main to postgres/copy"
	if note := h.waitDataRisks("example", 1); !strings.Contains(note, want) {
		t.Errorf("got the event %q, want %q", note, want)
	}
}

func TestDataAtRisk_EditedSourceAndIncompleteApply(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushChartWithSchema("db", "1.0.0", generatedKeySchema, statefulTemplate+"---\n"+keysTemplate)
	source := h.secret("zaentrum-addon-db-source", "db", map[string]string{"workers": "several"})
	a := h.addon("db", "db", "1.0.0")
	a.Spec.ValuesFrom = []v1alpha1.ValuesSource{{Kind: v1alpha1.ValuesFromSecret, Name: source.Name, ValuesKey: "workers", TargetPath: "workers"}}
	h.create(a, v1alpha1.PhaseInstalling)

	h.refuseWrites("deployments/db")
	source = h.getSecret(source.Name)
	source.Data["workers"] = []byte(canary)
	h.must(h.Update(t.Context(), source))
	h.waitMessage("db", v1alpha1.PhaseFailed, "Deployment/db")
	if note := h.waitDataRisks("db", 1); !strings.Contains(note, "start.sh") {
		t.Errorf("got the event %q, want the replaced key", note)
	}

	t.Log("the deployed revision cannot be rendered without its source")
	h.must(h.Delete(t.Context(), source))
	h.waitMessage("db", v1alpha1.PhaseFailed, "not found")
	h.api.hook(nil)
	h.change("db", func(a *v1alpha1.ZaentrumAddon) { a.Spec.ValuesFrom = nil })
	h.waitFor("the event DataNotChecked", func() bool { return len(h.eventsOf("db", "DataNotChecked")) == 1 })
}

func TestDataAtRisk_KeptDatabaseWithoutItsKeys(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	a := h.installBound()
	h.removeExample()
	h.must(h.Delete(t.Context(), h.getSecret(exampleKeys)))
	h.stop() // the cache must not have the Secret
	h.start()

	const want = "what is generated now: key, Secret/db start.sh"
	if warnings := fmt.Sprint(h.waitPreview(h.createPreview(a, ""), v1alpha1.PhasePlanned).Plan.Warnings); !strings.Contains(warnings, want) {
		t.Errorf("got the warnings %s, want %q", warnings, want)
	}
	h.create(a, v1alpha1.PhaseReady)
	if note := h.waitDataRisks("example", 1); !strings.HasSuffix(note, want) {
		t.Errorf("got the event %q, want %q", note, want)
	}
}
