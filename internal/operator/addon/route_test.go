package addon_test

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/operator/addon/netpol"
	"zaentrum.io/zae/internal/test/wait"
)

const ingressPolicy = "zaentrum-addon-web-ingress"

// withApps configures a domain and pushes the chart "web". Its pods show their platform values, and claim to belong to
// another addon.
func withApps(h *fixture) {
	h.apps = route.Apps{Scheme: "https", Domain: "example.org", Issuer: "http://zae-api.test.svc/api/portal/identity"}
	h.pushChart("web", "1.0.0", strings.Replace(deployment("web", "web", "1"), "{labels: {",
		`{annotations: {platform: "{{ .Values.zaentrum.url }} {{ .Values.zaentrum.issuer }}"}, labels: {zaentrum.io/addon: other, `, 1))
}

func (h *fixture) isolated(name string) *v1alpha1.ZaentrumAddon {
	a := h.addon(name, "web", "1.0.0")
	a.Spec.Route = &v1alpha1.Route{Mode: v1alpha1.RouteIsolated}
	return a
}

func (h *fixture) hasIngressPolicy() bool {
	return h.exists(&networkingv1.NetworkPolicy{}, ingressPolicy)
}

func (h *fixture) waitIngressPolicy(peers ...v1alpha1.Peer) {
	h.Helper()
	wait.For(h, func() error {
		p := &networkingv1.NetworkPolicy{}
		h.exists(p, ingressPolicy)
		want := netpol.IngressSpec("web", peers)
		if diff := cmp.Diff(want, p.Spec); diff != "" {
			return fmt.Errorf("policy (-want +got): %s", diff)
		}
		return nil
	})
}

func TestRoute_IsolatedLifecycle(t *testing.T) {
	t.Parallel()
	h := newFixture(t, withApps)
	a := h.isolated("web")
	a.Spec.Suspend = true
	previewed := h.waitPreview(h.createPreview(a, ""), v1alpha1.PhasePlanned).Plan
	planned := h.create(a, v1alpha1.PhasePlanned).Status
	if planned.Plan.Route.URL != "https://web.example.org" || planned.Route != nil || h.hasIngressPolicy() ||
		!strings.Contains(fmt.Sprint(planned.Plan.Effects), ingressPolicy) || apitype.PlanDigest(previewed) != apitype.PlanDigest(planned.Plan) {
		t.Fatalf("a plan must match its preview, and list the route and the policy without applying them: %+v", planned)
	}
	h.api.hook(func(r *http.Request) *http.Response {
		if isWrite(r) && resourcePath(r) == "deployments/web" && !h.hasIngressPolicy() {
			t.Error("the Deployment was applied before its policy")
		}
		return nil
	})
	h.change("web", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Suspend = false })
	if route := h.waitPhase("web", v1alpha1.PhaseInstalling).Status.Route; !cmp.Equal(route, planned.Plan.Route) {
		t.Errorf("status.route = %+v", route)
	}
	h.api.hook(nil)
	d, service := h.startRollout("web"), &corev1.Service{}
	if pod := d.Spec.Template; pod.Labels[v1alpha1.LabelAddon] != "web" || pod.Annotations["platform"] != "https://web.example.org "+h.apps.Issuer+"/web" {
		t.Errorf("pod metadata = %+v", pod.ObjectMeta)
	}
	if h.exists(service, "web"); service.Spec.Selector[v1alpha1.LabelAddon] != "web" {
		t.Errorf("the primary Service can select other addons' pods: %v", service.Spec.Selector)
	}

	// A pending change leaves the deployed policy in force, and drift is still corrected.
	peer := v1alpha1.Peer{Namespace: "monitoring"}
	h.change("web", func(a *v1alpha1.ZaentrumAddon) {
		a.Spec.Suspend, a.Spec.Route.Access, a.Spec.Route.Peers = true, v1alpha1.AccessPublic, []v1alpha1.Peer{peer}
	})
	a = h.waitPhase("web", v1alpha1.PhasePlanned)
	if ready := meta.FindStatusCondition(a.Status.Conditions, v1alpha1.ConditionReady); ready.Reason != v1alpha1.ReasonPlanPending || a.Status.Route.Access != "" {
		t.Errorf("the changed route is not pending: %+v, %+v", ready, a.Status.Route)
	}
	policy := &networkingv1.NetworkPolicy{}
	h.edit(policy, ingressPolicy, `{"spec":{"ingress":[{}]}}`)
	h.waitIngressPolicy()
	h.must(h.Delete(t.Context(), policy))
	h.waitIngressPolicy()

	h.change("web", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Suspend = false })
	a = h.waitPhase("web", v1alpha1.PhaseInstalling)
	h.waitIngressPolicy(peer)
	if after := h.startRollout("web"); after.Generation != d.Generation || a.Status.Route.Access != v1alpha1.AccessPublic || len(a.Status.History) != 1 {
		t.Errorf("generation %d after %d, route %+v, %d revisions", after.Generation, d.Generation, a.Status.Route, len(a.Status.History))
	}

	h.change("web", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Route = &v1alpha1.Route{Mode: v1alpha1.RouteShared} })
	a = h.waitPhase("web", v1alpha1.PhaseInstalling)
	if !slices.ContainsFunc(a.Status.Plan.Findings, func(f v1alpha1.Finding) bool { return f.ID == "shared-origin" }) ||
		meta.FindStatusCondition(a.Status.Conditions, v1alpha1.ConditionNetworkIsolated) != nil || !h.hasIngressPolicy() {
		t.Errorf("a shared addon needs a warning, no condition, and its policy until the rollout ends: %+v", a.Status)
	}
	if platform := h.startRollout("web").Spec.Template.Annotations["platform"]; platform != " http://media.example.org/auth/realms/zaentrum" {
		t.Errorf("platform values of a shared addon: %q", platform)
	}
	h.rollout("web", 1, 1)
	h.waitFor("the policy to be deleted", func() bool { return !h.hasIngressPolicy() })
	h.waitFor("a warning", func() bool { return slices.Contains(h.events(), "web: IsolationRemoved (1)") })
}

func TestRoute_PolicyOutlivesPods(t *testing.T) {
	t.Parallel()
	h := newFixture(t, withApps)
	h.create(h.isolated("web"), v1alpha1.PhaseInstalling)
	d := h.startRollout("web")
	pod := h.pod("web-1-a", "ReplicaSet", "web-1", "u", d.Spec.Template)
	h.stop()
	h.must(h.Delete(t.Context(), h.getAddon("web")))
	h.must(h.Delete(t.Context(), d))
	h.start()
	lists := len(h.api.of("pods"))
	h.waitFor("the pods to be checked", func() bool { return len(h.api.of("pods")) > lists+2 })
	if !h.hasIngressPolicy() {
		t.Fatal("the policy was deleted before its pod")
	}
	h.must(h.Delete(t.Context(), pod, client.GracePeriodSeconds(0)))
	h.waitFor("the policy to be deleted", func() bool { return !h.hasIngressPolicy() })
}

func TestRoute_NeverFallsBackToShared(t *testing.T) {
	t.Parallel()
	h := newFixture(t, withApps)
	h.must(h.Create(t.Context(), h.isolated("media")))
	h.waitMessage("media", v1alpha1.PhaseFailed, "the portal's host")
	h.stop()
	h.apps = route.Apps{}
	h.start()
	a := h.create(h.isolated("web"), v1alpha1.PhaseFailed)
	if !strings.Contains(a.Status.Message, "set apps.domain") || a.Status.Route != nil || a.Status.Plan.SuggestedRoute != nil ||
		h.exists(&appsv1.Deployment{}, "web") || h.hasIngressPolicy() {
		t.Errorf("without a domain: %+v", a.Status)
	}
}

func TestRoute_AnnotationsReachThePlan(t *testing.T) {
	t.Parallel()
	h := newFixture(t, withApps)
	plan := func(name, manifest string, phase v1alpha1.Phase) *v1alpha1.Plan {
		dir := t.TempDir()
		h.must(os.CopyFS(dir, os.DirFS("../../../examples/tiny")))
		text := fmt.Sprintf("apiVersion: v2\nname: %s\nversion: 1.0.0\nappVersion: \"1\"\nannotations:\n  zaentrum.io/addon: \"true\"\n  zaentrum.io/primary: tiny\n"+
			"  zaentrum.io/roles: family\n  zaentrum.io/public-paths: /\n  zaentrum.io/manifest: %q\n", name, manifest)
		for i := range 300 {
			text += fmt.Sprintf("  example.org/a%d: x\n", i)
		}
		h.must(os.WriteFile(filepath.Join(dir, "Chart.yaml"), []byte(text), 0o600))
		h.registry.Push(dir)
		a := h.addon(name, name, "1.0.0")
		a.Spec.Suspend = true
		return h.create(a, phase).Status.Plan
	}
	manifest := `{"padding": "` + strings.Repeat("x", 60<<10) + `"}`
	p := plan("large", manifest, v1alpha1.PhasePlanFailed)
	if len(p.Violations) != 1 || !strings.Contains(p.Violations[0], "the chart limits access") {
		t.Errorf("only the missing route must be refused: %q", p.Violations)
	}
	if got := p.Chart.Annotations[v1alpha1.ChartAnnotationManifest]; got != manifest {
		t.Errorf("the status has %d of the manifest's %d bytes", len(got), len(manifest))
	}
	want := &v1alpha1.Route{Mode: v1alpha1.RouteIsolated, Access: v1alpha1.AccessRoles, Roles: []string{"family"}}
	if !cmp.Equal(p.SuggestedRoute, want) || p.Route != nil || !strings.Contains(fmt.Sprint(p.Warnings), "zaentrum.io/public-paths is ignored") {
		t.Errorf("suggested %+v, planned %+v, warnings %q", p.SuggestedRoute, p.Route, p.Warnings)
	}
	if p := plan("too-large", manifest+strings.Repeat(" ", 8<<10), v1alpha1.PhasePlanFailed); !strings.Contains(fmt.Sprint(p.Violations), "larger than 64 KiB") {
		t.Errorf("violations: %q", p.Violations)
	}
}

func TestRoute_ReportsWhetherThePolicyIsEnforced(t *testing.T) {
	t.Parallel()
	var enforcing atomic.Bool
	var dials atomic.Int64
	h := newFixture(t, withApps, func(h *fixture) {
		h.resync = 200 * time.Millisecond
		h.prober = &netpol.Prober{Delay: time.Millisecond, Dial: func(_ context.Context, _, address string) (net.Conn, error) {
			if dials.Add(1); enforcing.Load() && address != "zae-api.test.svc:http" {
				return nil, os.ErrDeadlineExceeded
			}
			conn, _ := net.Pipe()
			return conn, nil
		}}
	})
	waitIsolation := func(status metav1.ConditionStatus, phase v1alpha1.Phase) {
		t.Helper()
		wait.For(h, func() error {
			if s := h.getAddon("web").Status; !meta.IsStatusConditionPresentAndEqual(s.Conditions, v1alpha1.ConditionNetworkIsolated, status) || s.Phase != phase {
				return fmt.Errorf("want %s and NetworkIsolated=%s, got %s and %+v", phase, status, s.Phase, s.Conditions)
			}
			return nil
		})
	}
	h.create(h.isolated("web"), v1alpha1.PhaseInstalling)
	if waitIsolation(metav1.ConditionUnknown, v1alpha1.PhaseInstalling); dials.Load() > 0 {
		t.Error("the addon was probed before it was ready")
	}
	h.rollout("web", 1, 1)
	waitIsolation(metav1.ConditionFalse, v1alpha1.PhaseReady)

	// Repeated probes and full reconciles send no request for the policy and do not write the status.
	version, gets, before := h.getAddon("web").ResourceVersion, len(h.api.of("networkpolicies/"+ingressPolicy)), dials.Load()
	h.waitFor("more probes", func() bool { return dials.Load() > before+9 })
	if got := h.getAddon("web").ResourceVersion; got != version {
		t.Error("a repeated result changed the addon")
	}
	if h.waitReconciled("web"); gets == 0 || len(h.api.of("networkpolicies/"+ingressPolicy)) != gets {
		t.Errorf("requests for an unchanged policy: %v", h.api.of("networkpolicies/"+ingressPolicy))
	}
	enforcing.Store(true)
	waitIsolation(metav1.ConditionTrue, v1alpha1.PhaseReady)
	h.waitFor("one event", func() bool { return slices.Contains(h.events(), "web: NetworkPolicyNotEnforced (1)") })
}
