package addon_test

import (
	"crypto/sha256"
	"fmt"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	kstatus "sigs.k8s.io/cli-utils/pkg/kstatus/status"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/addon/engine/decorate"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/operator/addon/contention"
	"zaentrum.io/zae/internal/values"
)

const plainJob = `{apiVersion: batch/v1, kind: Job, metadata: {name: setup},
  spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: "example/x:1"}]}}}}
`

// applyAsOtherController simulates another controller with zae's field manager but not its annotations. Its checksum
// covers the platform values of earlier releases, followed by moreValues.
func (h *fixture) applyAsOtherController(a *v1alpha1.ZaentrumAddon, moreValues, object string) {
	h.Helper()
	sum := sha256.Sum256(fmt.Appendf(nil, `{"zaentrum":{"events":{"brokers":"kafka:9092","tlsSecret":"","topicPrefix":"stube."},`+
		`"hostname":"media.example.org","imagePullSecrets":[],"issuer":"http://media.example.org/auth/realms/zaentrum",`+
		`"issuerHostAliasIP":"","media":{"claimName":"media"},"namespace":"%s","partOf":"%[1]s-addons"%s}}`, h.namespace, moreValues))
	tree, err := values.Decode([]byte(object))
	h.must(err)
	owner := apply.Owner{APIVersion: v1alpha1.GroupVersion.String(), Kind: v1alpha1.KindZaentrumAddon, Namespace: a.Namespace, Name: a.Name, UID: a.UID}
	u := decorate.Objects(manifest.Set{{Tree: tree}}, engine.Decoration(owner, h.namespace+"-addons", fmt.Sprintf("%x", sum)))[0].Unstructured()
	unstructured.RemoveNestedField(u.Object, "metadata", "annotations")
	h.must(h.Apply(h.Context(), client.ApplyConfigurationFromUnstructured(u), client.FieldOwner(v1alpha1.FieldManager), client.ForceOwnership))
}

func TestTakeover_RollsNoPodAndRerunsNoJob(t *testing.T) {
	t.Parallel()
	const tls = `{"spec":{"tls":{"secretName":"cert"}}}`
	for name, tc := range map[string]struct {
		moreValues, platform, data string
		rolls                      bool
	}{
		"from the platform":                {`,"vpn":{"proxy":""}`, "{}", ".Values.zaentrum.vpn.proxy", false},
		"from an earlier release":          {"", "{}", "toJson .Values", false},
		"with a VPN that is not used":      {"", vpnSpec, ".Values.zaentrum.issuer", false},
		"except for an issuer that is new": {"", tls, ".Values.zaentrum.issuer", true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			web, before, job := deployment("web", "jobs", "1"), &appsv1.Deployment{}, ""
			h := newFixture(t, func(h *fixture) {
				h.edit(&v1alpha1.Zaentrum{}, "platform", tc.platform)
				h.pushChart("jobs", "1.0.0", web+"---\n"+plainJob+"---\n"+configMap("c")+"data: {x: {{ "+tc.data+" | quote }} }")
				a := h.addon("jobs", "jobs", "1.0.0")
				h.must(h.Create(t.Context(), a))
				h.applyAsOtherController(a, tc.moreValues, web)
				h.applyAsOtherController(a, tc.moreValues, plainJob)
				h.exists(before, "web")
				job = h.jobUID()
			})
			check := func(wantRoll bool) {
				t.Helper()
				h.waitPhase("jobs", v1alpha1.PhaseInstalling)
				h.waitReconciled("jobs")
				after := &appsv1.Deployment{}
				h.waitFor("the Deployment", func() bool { return h.exists(after, "web") })
				if rolled := !equality.Semantic.DeepEqual(before.Spec.Template, after.Spec.Template); rolled != wantRoll || (h.jobUID() != job) != wantRoll {
					t.Fatalf("rolled = %t, Job %q became %q", rolled, job, h.jobUID())
				}
			}
			if check(tc.rolls); tc.rolls {
				return
			}
			// Now only the Job's recorded run shows which checksum is deployed.
			h.finishJob(batchv1.JobComplete)
			h.must(h.Delete(t.Context(), &batchv1.Job{Namespace: h.namespace, Name: "setup"},
				client.PropagationPolicy(metav1.DeletePropagationBackground)))
			h.waitJob(v1alpha1.JobComplete, true)
			h.must(h.Delete(t.Context(), before))
			job = ""
			check(false)
			h.change("jobs", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Values = rawValues(`{"x":1}`) })
			check(true)
		})
	}
}

func TestTakeover_SchemaThatPredatesVPN(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushChartWithSchema("app", "1.0.0", `{"properties":{"zaentrum":{"additionalProperties":false,"properties":{"namespace":{},
		"hostname":{},"issuer":{},"issuerHostAliasIP":{},"imagePullSecrets":{},"partOf":{},"events":{},"media":{}}}}}`, "")
	h.create(h.addon("app", "app", "1.0.0"), v1alpha1.PhaseReady)
}

func TestSecondController_IsReportedNotFought(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.clock.stop()
	h.pushChart("web", "1.0.0", deployment("web", "web", "1"))
	a := h.create(h.addon("web", "web", "1.0.0"), v1alpha1.PhaseInstalling)
	ours := func() bool {
		d := &appsv1.Deployment{}
		return h.exists(d, "web") && d.Annotations[v1alpha1.AnnotationApplied] != ""
	}
	h.edit(&appsv1.Deployment{}, "web", `{"metadata":{"annotations":null}}`)
	h.waitFor("a manual edit to be reverted", ours)

	h.waitFor("the conflict to be reported", func() bool {
		h.applyAsOtherController(a, "", deployment("web", "web", "other"))
		return len(h.eventsOf("web", v1alpha1.ReasonControllerConflict)) > 0
	})
	h.waitMessage("web", v1alpha1.PhaseFailed, "another addon controller applied Deployment/web")
	h.assertKstatus("web", kstatus.FailedStatus)
	h.patchStatus("web", `{"phase":"Ready"}`)
	h.triggerReconcile("web", 1)
	if h.waitPhase("web", v1alpha1.PhaseFailed); ours() {
		t.Error("the operator wrote back")
	}
	h.clock.step(contention.Pause)
	h.triggerReconcile("web", 1)
	h.waitFor("the operator to resume", ours)
}

func TestShutdown_LogsNoError(t *testing.T) {
	t.Parallel()
	h := newFixture(t, func(h *fixture) { h.elect = true })
	h.create(h.addon("tiny", "tiny", "0.1.0"), v1alpha1.PhaseInstalling)
	h.stop()
	if strings.Contains(h.log.String(), "leader election lost") {
		t.Error("a clean shutdown logged an error")
	}
}
