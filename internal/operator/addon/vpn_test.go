package addon_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	networkingv1 "k8s.io/api/networking/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/test/wait"
)

const (
	vpnPolicy = "zaentrum-addon-web-vpn"
	vpnSpec   = `{"spec":{"vpn":{"proxy":"socks5h://tunnel:1080","clusterCIDRs":["192.0.2.0/24"]}}}`
)

// withVPN configures a VPN and pushes the chart "web", which uses it in 1.0.0 but not in 2.0.0.
func withVPN(h *fixture) {
	h.edit(&v1alpha1.Zaentrum{}, "platform", vpnSpec)
	h.pushChart("web", "1.0.0", strings.Replace(deployment("web", "web", "1"), "{labels: {",
		`{annotations: {proxy: {{ quote .Values.zaentrum.vpn.proxy }} }, labels: {zaentrum.io/vpn: "true", `, 1))
	h.pushChart("web", "2.0.0", deployment("web", "web", "2"))
}

func (h *fixture) hasPolicy() bool { return h.exists(&networkingv1.NetworkPolicy{}, vpnPolicy) }

func (h *fixture) waitPolicy(cidr string) {
	h.Helper()
	wait.For(h, func() error {
		p := &networkingv1.NetworkPolicy{}
		h.exists(p, vpnPolicy)
		want := networkingv1.NetworkPolicySpec{
			PodSelector: metav1.LabelSelector{MatchLabels: map[string]string{v1alpha1.LabelAddon: "web", v1alpha1.LabelVPN: "true"}},
			PolicyTypes: []networkingv1.PolicyType{networkingv1.PolicyTypeEgress},
			Egress:      []networkingv1.NetworkPolicyEgressRule{{To: []networkingv1.NetworkPolicyPeer{{IPBlock: &networkingv1.IPBlock{CIDR: cidr}}}}},
		}
		if diff := cmp.Diff(want, p.Spec); diff != "" {
			return fmt.Errorf("policy (-want +got): %s", diff)
		}
		return nil
	})
}

func TestVPN_PolicyPrecedesWorkloadsAndIsRepaired(t *testing.T) {
	t.Parallel()
	h := newFixture(t, withVPN)
	a := h.addon("web", "web", "1.0.0")
	a.Spec.Suspend = true
	if effects := h.create(a, v1alpha1.PhasePlanned).Status.Plan.Effects; h.hasPolicy() || !strings.Contains(strings.Join(effects, ""), vpnPolicy) {
		t.Errorf("a plan must list the policy without creating it: %q", effects)
	}
	h.api.hook(func(r *http.Request) *http.Response {
		if isWrite(r) && resourcePath(r) == "deployments/web" && !h.hasPolicy() {
			t.Error("the Deployment was applied before its policy")
		}
		return nil
	})
	h.change("web", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Suspend = false })
	h.waitPhase("web", v1alpha1.PhaseInstalling)
	if pod := h.startRollout("web").Spec.Template; pod.Labels[v1alpha1.LabelVPN] != "true" || pod.Annotations["proxy"] != "socks5h://tunnel:1080" {
		t.Errorf("pod metadata = %+v", pod.ObjectMeta)
	}
	h.waitReconciled("web")

	policy := &networkingv1.NetworkPolicy{}
	h.edit(policy, vpnPolicy, `{"spec":{"egress":[{}],"podSelector":{"matchLabels":{"x":"y"}}}}`)
	h.waitPolicy("192.0.2.0/24")
	h.edit(&v1alpha1.Zaentrum{}, "platform", `{"spec":{"vpn":{"clusterCIDRs":["10.1.2.3/8"]}}}`)
	h.waitPolicy("10.0.0.0/8")

	h.change("web", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Chart.Version = "9.9.9" })
	h.waitPhase("web", v1alpha1.PhaseFailed)
	h.must(h.Delete(t.Context(), policy))
	h.waitPolicy("10.0.0.0/8")

	h.edit(&v1alpha1.Zaentrum{}, "platform", `{"spec":{"vpn":null}}`)
	h.change("web", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Chart.Version = "1.0.0" })
	h.waitMessage("web", v1alpha1.PhaseFailed, "requires a VPN")
	h.waitPolicy("10.0.0.0/8")
}

func TestVPN_PolicyOutlivesPods(t *testing.T) {
	t.Parallel()
	for name, stopUsing := range map[string]func(*fixture, *appsv1.Deployment){
		"upgrade": func(h *fixture, _ *appsv1.Deployment) {
			h.change("web", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Chart.Version = "2.0.0" })
			h.waitPhase("web", v1alpha1.PhaseInstalling)
			h.rollout("web", 1, 1)
			h.waitPhase("web", v1alpha1.PhaseReady)
		},
		"removal while the operator is down": func(h *fixture, d *appsv1.Deployment) {
			h.stop()
			h.must(h.Delete(h.Context(), h.getAddon("web")))
			h.must(h.Delete(h.Context(), d))
			h.start()
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h := newFixture(t, withVPN)
			h.create(h.addon("web", "web", "1.0.0"), v1alpha1.PhaseInstalling)
			d := h.startRollout("web")
			pod := h.pod("web-1-a", "ReplicaSet", "web-1", "u", d.Spec.Template)
			stopUsing(h, d)
			lists := len(h.api.of("pods"))
			h.waitFor("the pods to be checked", func() bool { return len(h.api.of("pods")) > lists+2 })
			if !h.hasPolicy() {
				t.Fatal("the policy was deleted before its pod")
			}
			h.must(h.Delete(t.Context(), pod, client.GracePeriodSeconds(0)))
			h.waitFor("the policy to be deleted", func() bool { return !h.hasPolicy() })
		})
	}
}

func TestVPN_FailsClosedWithoutPermission(t *testing.T) {
	t.Parallel()
	rules := inFile[rbacv1.Role](t, "operator.yaml", "Role")[0].Rules
	h := newFixture(t, withVPN, func(h *fixture) {
		earlier := rules
		for _, p := range permissionsOf(rules) {
			if strings.HasPrefix(p.resource, "networkpolicies") {
				earlier = withoutOwner(earlier, p)
			}
		}
		h.grant(earlier)
		h.bind(h.namespace)
		h.as = "system:serviceaccount:" + h.namespace + ":zae-operator"
	})
	h.create(h.addon("tiny", "tiny", "0.1.0"), v1alpha1.PhaseInstalling)
	h.create(h.addon("web", "web", "1.0.0"), v1alpha1.PhaseFailed)
	if message := h.rbacCondition("web"); !strings.Contains(message, "networkpolicies") || h.exists(&appsv1.Deployment{}, "web") {
		t.Fatalf("the workload was applied, or the permission is not named: %q", message)
	}
	h.grant(rules)
	h.waitPhase("web", v1alpha1.PhaseInstalling)
	h.waitPolicy("192.0.2.0/24")
}
