package engine_test

import (
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	admissionv1 "k8s.io/api/admission/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/applytest"
	"zaentrum.io/zae/internal/test/wait"
)

// mirrorImages registers a webhook that rewrites the images of workloads in the test's namespace.
func (s *fixture) mirrorImages() {
	s.Helper()
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var review admissionv1.AdmissionReview
		var workload struct {
			Spec struct{ Template corev1.PodTemplateSpec }
		}
		if json.NewDecoder(r.Body).Decode(&review) != nil || json.Unmarshal(review.Request.Object.Raw, &workload) != nil {
			w.WriteHeader(http.StatusBadRequest)
			return
		}
		image := "mirror/" + strings.TrimPrefix(workload.Spec.Template.Spec.Containers[0].Image, "mirror/")
		review.Response = &admissionv1.AdmissionResponse{
			UID: review.Request.UID, Allowed: true, PatchType: new(admissionv1.PatchTypeJSONPatch),
			Patch: fmt.Appendf(nil, `[{"op":"replace","path":"/spec/template/spec/containers/0/image","value":%q}]`, image),
		}
		_ = json.NewEncoder(w).Encode(review)
	}))
	s.Cleanup(server.Close)
	ca := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
	s.create(fmt.Sprintf(`{apiVersion: admissionregistration.k8s.io/v1, kind: MutatingWebhookConfiguration, metadata: {name: %s}, webhooks: [{
  name: mirror.example.org, admissionReviewVersions: [v1], sideEffects: None, timeoutSeconds: 30,
  namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %[1]s}}, clientConfig: {url: %q, caBundle: %q},
  rules: [{apiGroups: [apps, batch], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [deployments, jobs]}]}]}`,
		s.owner.Namespace, server.URL, base64.StdEncoding.EncodeToString(ca)))
	wait.For(s, func() error {
		probe := applytest.Parse(s, applytest.Job)[0].Unstructured()
		probe.SetNamespace(s.owner.Namespace)
		if err := s.client.Create(s.Context(), probe, client.DryRunAll); err != nil {
			return err
		}
		return wait.Equal("the webhook changed the image", strings.Contains(fmt.Sprint(probe), "mirror/"), true)
	})
}

func TestPreview_MutatingWebhookCausesNoChange(t *testing.T) {
	s := newFixture(t)
	s.mirrorImages()
	chart := app("{own: app}", "{own: app}") + "---" + applytest.Job
	if got := s.converge(s.request(chart)); !got.Applied {
		t.Fatalf("not applied: %v", got.Plan.Violations)
	}
	for name, tc := range map[string]struct {
		from, to                  string
		modified, images, effects int
	}{
		"nothing":          {},
		"Job label":        {"l: a", "l: b", 1, 0, 0},
		"Job env":          {"value: a", "value: c", 1, 0, 1},
		"Job image":        {"setup:1", "setup:2", 1, 1, 1},
		"Deployment image": {"image: x", "image: z", 1, 1, 1},
	} {
		p := s.preview(s.request(strings.Replace(chart, tc.from, tc.to, 1))).Plan
		if len(p.Changes.Modified) != tc.modified || len(p.Changes.Images) != tc.images || len(p.Effects) != tc.effects {
			t.Errorf("%s: changes %+v, effects %q", name, p.Changes, p.Effects)
		}
	}
}

func TestConverge_RepairsDriftDespiteARefusal(t *testing.T) {
	s := newFixture(t)
	request := s.request(app("{own: app}", "{own: app}") + "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: app}, data: {a: b}}")
	live := s.converge(request).Live
	config, service := live[0].Unstructured(), live[1].Unstructured()
	freeze := client.RawPatch(types.MergePatchType, []byte(`{"immutable":true,"data":{"a":"edited"}}`))
	if err := errors.Join(s.client.Patch(t.Context(), config, freeze), s.client.Delete(t.Context(), service)); err != nil {
		t.Fatal(err)
	}
	if got := s.converge(request); !got.Refused() || got.Applied || !slices.Equal(got.Report.Created, live[1:2].IDs()) {
		t.Errorf("created %v, violations %q", got.Report.Created, got.Plan.Violations)
	}
}

func TestConverge_AllowedRuleOnlyWarns(t *testing.T) {
	s := newFixture(t)
	request := s.request(app("{own: app}", `{own: app, sidecar.istio.io/inject: "true"}`))
	refused := s.converge(request)
	if refused.Applied || len(refused.Findings) != 1 {
		t.Fatalf("findings: %v", refused.Findings)
	}
	if err := s.engine.AllowRules.Set(refused.Findings[0].Rule); err != nil {
		t.Fatal(err)
	}
	if got := s.converge(request); !got.Applied || got.Plan.Findings[0].ID != refused.Findings[0].Rule || got.Plan.Findings[0].Level != v1alpha1.FindingWarns {
		t.Errorf("applied %t, findings %v", got.Applied, got.Plan.Findings)
	}
}
