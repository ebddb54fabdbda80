package netpol_test

import (
	"context"
	"net"
	"os"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/intstr"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/operator/addon/netpol"
)

func TestIngressSpec_Admits(t *testing.T) {
	spec := netpol.IngressSpec("notes", []v1alpha1.Peer{
		{Namespace: "monitoring"},
		{PodLabels: map[string]string{"app": "backup"}},
		{PodLabels: map[string]string{v1alpha1.LabelAddon: "friend"}},
	})
	matches := func(s *metav1.LabelSelector, set labels.Set) bool {
		selector, err := metav1.LabelSelectorAsSelector(s)
		if err != nil {
			t.Fatal(err)
		}
		return selector.Matches(set)
	}
	for pod, want := range map[string]bool{
		"home zaentrum.io/addon=notes":                                true,
		"other zaentrum.io/addon=notes":                               false,
		"home app.kubernetes.io/name=zae-api":                         true,
		"other app.kubernetes.io/name=zae-api":                        false,
		"home app.kubernetes.io/name=zae-api,zaentrum.io/addon=other": false,
		"home app.kubernetes.io/name=zae-operator":                    false,
		"home app=backup":                                             true,
		"home app=backup,zaentrum.io/addon=other":                     false,
		"home zaentrum.io/addon=friend":                               true,
		"monitoring app=any":                                          true,
		"monitoring zaentrum.io/addon=other":                          false,
	} {
		namespace, text, _ := strings.Cut(pod, " ")
		set, _ := labels.ConvertSelectorToLabelsMap(text)
		got := slices.ContainsFunc(spec.Ingress[0].From, func(p networkingv1.NetworkPolicyPeer) bool {
			if p.NamespaceSelector == nil {
				return namespace == "home" && matches(p.PodSelector, set)
			}
			return matches(p.NamespaceSelector, labels.Set{corev1.LabelMetadataName: namespace}) && matches(p.PodSelector, set)
		})
		if got != want {
			t.Errorf("%s: admitted = %t, want %t", pod, got, want)
		}
	}
}

func TestProbe(t *testing.T) {
	dropped, rejected := os.ErrDeadlineExceeded, os.NewSyscallError("connect", syscall.ECONNREFUSED)
	for name, tc := range map[string]struct {
		change  func(*netpol.Target)
		answers []error // of the addon; the last one repeats
		control error
		want    string
	}{
		"connected":                {answers: []error{nil}, want: "False"},
		"dropped":                  {answers: []error{dropped}, want: "True"},
		"enforced late":            {answers: []error{nil, nil, dropped}, want: "True"},
		"rejected on an open port": {answers: []error{rejected}, want: "True"},
		"rejected on another port": {answers: []error{rejected}, want: "Unknown", change: func(t *netpol.Target) {
			t.Service.Spec.Ports[0].TargetPort = intstr.FromInt32(9090)
		}},
		"no route":         {answers: []error{syscall.ENETUNREACH}, want: "Unknown"},
		"egress is denied": {answers: []error{dropped}, control: dropped, want: "Unknown"},
		"headless":         {want: "Unknown", change: func(t *netpol.Target) { t.Service.Spec.ClusterIP = corev1.ClusterIPNone }},
		"no endpoints":     {want: "Unknown", change: func(t *netpol.Target) { t.Deployments[0].Status.ReadyReplicas = 0 }},
		"admitted":         {want: "Unknown", change: func(t *netpol.Target) { t.Peers = []v1alpha1.Peer{{Namespace: "home"}} }},
		"other peers": {answers: []error{nil}, want: "False", change: func(t *netpol.Target) {
			t.Peers = []v1alpha1.Peer{{Namespace: "monitoring"}, {PodLabels: map[string]string{"app": "backup"}}}
		}},
	} {
		pods := map[string]string{"app": "notes"}
		target := netpol.Target{Control: "api:80", Deployments: []appsv1.Deployment{{Status: appsv1.DeploymentStatus{ReadyReplicas: 1}}}}
		target.Service.Namespace, target.Service.Spec = "home", corev1.ServiceSpec{
			ClusterIP: "192.0.2.1", Selector: pods, Ports: []corev1.ServicePort{{Port: 80, Protocol: corev1.ProtocolTCP, TargetPort: intstr.FromString("http")}},
		}
		template := &target.Deployments[0].Spec.Template
		template.Labels, template.Spec.Containers = pods, []corev1.Container{{
			Ports:          []corev1.ContainerPort{{Name: "http", ContainerPort: 8080}},
			ReadinessProbe: &corev1.Probe{HTTPGet: &corev1.HTTPGetAction{Port: intstr.FromInt32(8080)}},
		}}
		if tc.change != nil {
			tc.change(&target)
		}
		attempt := 0
		prober := netpol.Prober{Namespace: "home", Delay: time.Nanosecond, Dial: func(_ context.Context, _, address string) (net.Conn, error) {
			conn, _ := net.Pipe()
			if address == target.Control {
				return conn, tc.control
			}
			if attempt++; len(tc.answers) == 0 || address != "192.0.2.1:80" {
				t.Fatalf("%s: unexpected connection to %s", name, address)
			}
			return conn, tc.answers[min(attempt, len(tc.answers))-1]
		}}
		if got := prober.Probe(t.Context(), target); string(got.Status) != tc.want {
			t.Errorf("%s: got %+v, want %s", name, got, tc.want)
		}
	}
}
